// The paging providers, as their documentation describes them, with their limits and errors.
#pragma once

#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <string>

#include "crdt/base/instant.h"
#include "slack/domain/oncall/contacts/provider_settings.h"
#include "slack/runtime/feature/http_call.h"

namespace slack::fake {

// Settings with which a peer reaches every fake but Telegram's.
[[nodiscard]] oncall::PagingSettings fake_provider_settings();

// Returns the path and query of a page's link, or "" if the text has none.
[[nodiscard]] std::string acknowledgement_link_in(const std::string& text);

// A request that Twilio makes to a peer.
struct TwilioCallback {
  std::string body;
  std::string signature;  // For the header X-Twilio-Signature.
};

[[nodiscard]] TwilioCallback twilio_callback(const std::string& target,
                                             const std::map<std::string, std::string>& form,
                                             const std::string& auth_token = "twilio-token");

struct ProviderRequest {
  // A text, for example, looks the same for an urgent and a quiet page.
  enum class Volume { kRing, kQuiet, kUnknown };

  std::size_t peer = 0;
  crdt::Instant time{};
  HttpCall call{};
  std::string channel{};  // "withdrawal", "receipt" or "registration" for one that is no page.
  std::string to{};
  nlohmann::json fields{};  // Of the JSON or the form.
  bool accepted = false;

  // The path and query of the acknowledgement link. REQUIRES that the request has one.
  [[nodiscard]] std::string link() const;
  // Returns a mail's subject and decoded body, or else the fields. A title comes first.
  [[nodiscard]] std::string text() const;
  // What the recipient reads or hears first.
  [[nodiscard]] std::string title() const;
  [[nodiscard]] Volume volume() const;
  // Whether it tells its reader where to choose such notices.
  [[nodiscard]] bool is_personal_notice() const { return text().contains("Choose your notices"); }
};

class FakeProviders {
 public:
  // Sets the request's channel, recipient and fields.
  [[nodiscard]] HttpResult serve(ProviderRequest& request);

  // The tags of Pushover's emergency pushes that still repeat, by receipt: "r1", "r2" and so on.
  std::map<std::string, std::string> ringing;
  std::set<std::string> acknowledged;  // Receipts.

 private:
  [[nodiscard]] HttpResult serve_pushover(ProviderRequest& request);

  int receipts_ = 0;
};

}  // namespace slack::fake
