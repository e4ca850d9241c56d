// What a provider can do with the answers and reports that it receives.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "slack/base/text/form.h"
#include "slack/domain/oncall/contacts/contact.h"

namespace slack::oncall {

// Stored as numbers. Of two reports about one message, the greater counts.
enum class DeliveryState {
  kAccepted,    // The provider has taken the message, and has said no more.
  kUnanswered,  // The contact works, but nobody has taken the call.
  kFailed,
  kDelivered,
};

struct Provider;

inline constexpr std::string_view kAcknowledgementFailed =
    "The acknowledgement could not be stored. Please try again.";
inline constexpr std::string_view kTestWorked =
    "The test worked. Real pages are acknowledged in the same way.";

// A page that waits for an answer from the owner of a contact. It may not have been sent there.
struct WaitingPage {
  std::string incident;  // Its document's key.
  std::string page;
  std::string user;
  std::string code;         // See Notification::code.
  std::string external_id;  // Of the last message. Empty if this peer does not know of one.
  bool was_sent = false;    // This peer knows of a message to the contact that has not failed.
};

// A `token` is that of a Notification.
class PageAnswers {
 public:
  virtual ~PageAnswers() = default;

  // Whether the token is genuine and has not expired.
  [[nodiscard]] virtual bool is_valid(std::string_view token) = 0;
  // Acknowledges the token's pages. Returns a plain sentence for the person who has answered, or
  // nothing if the change could not be stored. REQUIRES is_valid().
  [[nodiscard]] virtual std::optional<std::string> acknowledge(std::string_view token) = 0;
  // Records what has become of a message that the provider had accepted. `callback` is the query of
  // its Notification::callback(). REQUIRES is_valid() for its "t".
  virtual void report(const Form& callback, DeliveryState state, const std::string& error) = 0;
  // Records whether an address takes messages. Returns false if it is nobody's contact.
  virtual bool report(const Provider& provider, std::string_view address, DeliveryState state,
                      const std::string& error) = 0;

  // For an answer without a token. The first returns whether it is a contact's answer to a test.
  [[nodiscard]] virtual bool answer_test(const Provider& provider, std::string_view address,
                                         std::string_view code) = 0;
  [[nodiscard]] virtual std::vector<WaitingPage> waiting_for(const Provider& provider,
                                                             std::string_view address) = 0;
  // Returns plain text.
  [[nodiscard]] virtual std::string title_of(const WaitingPage& page) = 0;
  // Returns false if the change could not be stored.
  [[nodiscard]] virtual bool acknowledge(const WaitingPage& page) = 0;
  // Passes the pages on to their next steps. Returns plain text. REQUIRES at least one.
  [[nodiscard]] virtual std::string escalate(const std::vector<WaitingPage>& pages,
                                             std::string_view message_id) = 0;
};

}  // namespace slack::oncall
