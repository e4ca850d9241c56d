// What a provider can do with the answers and reports that it receives.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace slack::oncall {

struct Provider;

inline constexpr std::string_view kAcknowledgementFailed =
    "The acknowledgement could not be stored. Please try again.";

// A page that waits for an answer from one contact.
struct WaitingPage {
  std::string incident;  // Its document's key.
  std::string page;
  std::string user;
  std::string code;         // See Notification::code.
  std::string external_id;  // Of the last message. Empty if this peer does not know of one.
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
  // Records that a message which the provider had accepted was not delivered. `route` is that of
  // its Notification. REQUIRES is_valid().
  virtual void report_failure(std::string_view token, const std::string& route,
                              const std::string& error) = 0;

  // For an answer without a token.
  [[nodiscard]] virtual std::vector<WaitingPage> waiting_for(const Provider& provider,
                                                             std::string_view address) = 0;
  // Returns false if the change could not be stored.
  [[nodiscard]] virtual bool acknowledge(const WaitingPage& page) = 0;
};

}  // namespace slack::oncall
