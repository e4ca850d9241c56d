#include "slack/features/paging/providers/pushover.h"

#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/form.h"
#include "slack/base/text/typed_text.h"
#include "slack/features/paging/providers/readers.h"

namespace slack::paging {
namespace {

constexpr std::chrono::minutes kPushoverRepeatsFor{30};
constexpr std::size_t kPushoverUrlCharsMax = 512;

void load_pushover(ValueReader& section, ConfigServices& services, ProviderSettings& settings) {
  settings.url =
      without_trailing_slashes(load_provider_url(section, services, "https://api.pushover.net"));
  load_provider_secret(section, services, "token", true, settings);
}

// Only a push about one page repeats, since only that can be canceled when the page ends.
HttpCall pushover_call(const Outgoing& outgoing) {
  const auto& [notification, settings, app, now] = outgoing;
  const bool repeats = notification.is_urgent && notification.subjects.size() == 1;
  const bool pages = !notification.is_only_sign_in();
  const std::string link = notification.link(pages ? kAcknowledgePath : kSignInPath);
  const bool fits = link.size() <= kPushoverUrlCharsMax;
  return form_call(
      settings.url + "/1/messages.json",
      {{"token", settings.secret},
       {"user", notification.contact.address},
       {"title", cut_to_bytes(notification.title, kPushTitleBytesMax)},
       {"message", cut_to_bytes(notification.text, kPushTextBytesMax)},
       {"url", fits ? link : notification.incident_url},
       {"url_title", !pages ? "Sign in"
                     : fits ? "Acknowledge"
                            : "Open the incident"},
       {"priority", !pages || !notification.is_urgent ? "0"
                    : repeats                         ? "2"
                                                      : "1"},
       {"retry", repeats ? "60" : ""},
       {"expire", repeats ? std::to_string(std::chrono::seconds(kPushoverRepeatsFor).count()) : ""},
       {"tags", repeats ? notification.subjects.front().page : ""},
       {"callback", repeats && !app.of<PagingSettings>().public_url.empty() ? link : ""}});
}

SendResult read_pushover_result(const Notification& notification, const HttpResult& response) {
  const nlohmann::json body = parse_json(response.body).value_or(nullptr);
  SendResult result = read_http_status(notification, response);
  const std::string status = "HTTP " + std::to_string(response.status);
  if (result.error.empty()) {
    if (const std::string receipt = string_at(body, "receipt"); is_name(receipt))
      result.external_id = receipt;
  } else if (string_at(body, "token") == "invalid") {
    result = {status + ", the credentials were refused"};
  } else if (response.status == 400 && string_at(body, "user") == "invalid") {
    result = {status + ", the user key is invalid", true};
  }
  return result;
}

HttpCall pushover_withdrawal(const ProviderSettings& settings, const Contact&,
                             const std::string& page, const std::string&) {
  return form_call(settings.url + "/1/receipts/cancel_by_tag/" + page + ".json",
                   {{"token", settings.secret}});
}

// This way, an acknowledgement in Pushover's app needs no public address.
HttpCall receipt_call(const ProviderSettings& settings, const std::string& receipt) {
  return {.url = settings.url + "/1/receipts/" + receipt + ".json?" +
                 form_encode("token", settings.secret),
          .method = "GET"};
}

bool receipt_is_acknowledged(const HttpResult& result) {
  return result.status == 200 &&
         number_at(parse_json(result.body).value_or(nullptr), "acknowledged") == 1;
}

}  // namespace

Provider pushover_provider() {
  static const ProviderSection kSection{"pushover",
                                        {"url", "allow_http", "token_file", "token_env"},
                                        load_pushover,
                                        [](const ProviderSettings& settings, nlohmann::json& out) {
                                          copy_secret(settings, "token", out);
                                        }};
  return {.name = "pushover",
          .read_address =
              [](const ValueReader& value) { return read_address_word(value, "a user key"); },
          .is_personal = [](std::string_view) { return true; },
          .sign_in_method = "push",
          .section = &kSection,
          .send = send_request<pushover_call, read_pushover_result>,
          .withdrawal = pushover_withdrawal,
          .poll = receipt_call,
          .is_acknowledged = receipt_is_acknowledged,
          .polled_for = kPushoverRepeatsFor};
}

}  // namespace slack::paging
