#include "slack/features/paging/providers/pushover.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/form.h"
#include "slack/base/text/typed_text.h"
#include "slack/features/paging/providers/readers.h"

namespace slack::paging {
namespace {

constexpr std::chrono::minutes kPushoverRepeatsFor{30};
constexpr std::chrono::minutes kPushoverTestRepeatsFor{2};
constexpr std::chrono::seconds kPushoverOutagePause{5};
constexpr std::size_t kPushoverRequestsMax = 2;

bool is_emergency(const Notification& notification) {
  return notification.is_urgent && !notification.is_only_sign_in();
}

// A test is sent like a page, because a phone has a separate setting for each priority.
HttpCall pushover_call(const Outgoing& outgoing) {
  const auto& [notification, settings, app, now] = outgoing;
  const bool repeats = is_emergency(notification);
  const std::string link = notification.action_url(kPushUrlCharsMax);
  const bool fits = link.size() <= kPushUrlCharsMax;
  const std::chrono::seconds expires =
      notification.subjects.empty() ? kPushoverTestRepeatsFor : kPushoverRepeatsFor;
  const std::string callback = notification.callback(kAcknowledgePath);
  const bool calls_back = repeats && notification.can_acknowledge() &&
                          !app.of<PagingSettings>().public_url.empty() &&
                          callback.size() <= kPushUrlCharsMax;
  return form_call(settings.url + "/1/messages.json",
                   {{"token", settings.secret},
                    {"user", notification.contact.address},
                    {"title", cut_to_bytes(notification.title, kPushTitleBytesMax)},
                    {"message", cut_to_bytes(notification.text, kPushTextBytesMax)},
                    {"url", fits ? link : notification.incident_url},
                    {"url_title", fits ? notification.action_label() : "Open the incident"},
                    {"priority", repeats ? "2" : "0"},
                    {"retry", repeats ? "60" : ""},
                    {"expire", repeats ? std::to_string(expires.count()) : ""},
                    {"tags", repeats ? notification.tag() : ""},
                    {"callback", calls_back ? callback : ""}});
}

// Pushover blocks an address that repeats a refused request.
SendResult read_pushover_result(const Notification& notification, const HttpResult& response) {
  const nlohmann::json body = parse_json(response.body).value_or(nullptr);
  const std::string status = "HTTP " + std::to_string(response.status);
  if (response.status / 100 == 2) {
    const std::string receipt = string_at(body, "receipt");
    if (string_at(body, "info").contains("no active devices") ||
        (is_emergency(notification) && !is_name(receipt))) {
      return SendResult::bad_address("the user has no active devices");
    }
    return {.external_id = is_name(receipt) ? receipt : ""};
  }
  if (string_at(body, "token") == "invalid")
    return SendResult::bad_account(status + ", the credentials were refused");
  if (string_at(body, "user") == "invalid")
    return SendResult::bad_address(status + ", the user key is invalid");
  SendResult result = read_http_status(notification, response);
  if (response.status == 429) {
    result = SendResult::bad_account(status + ", the monthly quota of messages is used up");
    result.retry_after = response.retry_after;
  }
  result.is_final = result.permanent;
  if (response.status >= 500)
    result.retry_after = std::max(result.retry_after, kPushoverOutagePause);
  return result;
}

HttpCall pushover_withdrawal(const ProviderSettings& settings, const Contact&,
                             const std::string& tag, const std::string&) {
  return form_call(settings.url + "/1/receipts/cancel_by_tag/" + tag + ".json",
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
  using namespace setting;
  static const ConfigSection kSection = provider_section(
      "pushover",
      {web_url({&ProviderSettings::url, "https://api.pushover.net"}, kShared | kBaseUrl),
       flag("allow_http", {}, kShared),
       secret("token", &ProviderSettings::secret, kShared | kRequired)});
  return {.name = "pushover",
          .read_address =
              [](const ValueReader& value) { return read_address_word(value, "a user key"); },
          .is_personal = [](std::string_view) { return true; },
          .sign_in_method = "push",
          .section = &kSection,
          .send = send_request<pushover_call, read_pushover_result>,
          .requests_max = kPushoverRequestsMax,
          .rings_muted_phone = true,
          .withdrawal = pushover_withdrawal,
          .withdrawal_attempts = 10,
          .poll = receipt_call,
          .is_acknowledged = receipt_is_acknowledged,
          .polled_for = kPushoverRepeatsFor};
}

}  // namespace slack::paging
