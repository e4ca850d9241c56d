#include "slack/features/paging/providers/ntfy.h"

#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/features/paging/providers/readers.h"

namespace slack::paging {
namespace {

constexpr std::size_t kSecretTopicCharsMin = 20;  // Anyone who guesses a topic can read it.
constexpr std::int64_t kNtfyDailyQuotaCode = 42908;

HttpCall with_ntfy_token(const ProviderSettings& settings, HttpCall call) {
  const std::string& token = settings.secret;
  if (!token.empty()) call.headers.emplace_back("Authorization", "Bearer " + token);
  return call;
}

HttpCall ntfy_call(const Outgoing& outgoing) {
  const auto& [notification, settings, app, now] = outgoing;
  // Apple discards a push of more than 4,096 bytes, and a bundle's link is long.
  const bool is_long = notification.link().size() > kPushUrlCharsMax;
  nlohmann::json actions = nlohmann::json::array();
  for (const auto& [label, url] : notification.actions()) {
    actions.push_back(
        {{"action", "http"}, {"label", label}, {"url", url}, {"method", "POST"}, {"clear", true}});
    if (is_long) break;
  }
  nlohmann::json body{{"topic", notification.contact.address},
                      {"title", cut_to_bytes(notification.title, kPushTitleBytesMax)},
                      {"message", cut_to_bytes(notification.text, kPushTextBytesMax)},
                      {"priority", 5},
                      {"tags", {"rotating_light"}},
                      {"click", notification.action_url()},
                      {"actions", actions},
                      {"sequence_id", notification.id}};
  if (is_long) body["click"] = notification.incident_url;
  if (!notification.is_urgent) body.update({{"priority", 3}, {"tags", {"bell"}}});
  if (!notification.can_acknowledge()) body.erase("actions");
  if (notification.is_only_sign_in()) {
    for (const char* key : {"priority", "tags"}) body.erase(key);
  }
  return with_ntfy_token(settings, {.url = settings.url + '/', .body = json_text(body)});
}

SendResult read_ntfy_result(const Notification& notification, const HttpResult& response) {
  if (number_at(parse_json(response.body).value_or(nullptr), "code") == kNtfyDailyQuotaCode) {
    SendResult result = SendResult::bad_account("HTTP 429, the daily quota of messages is used up");
    result.retry_after = response.retry_after;
    return result;
  }
  SendResult result = read_http_status(notification, response);
  if (result.error.empty()) result.external_id = notification.id;
  return result;
}

HttpCall ntfy_withdrawal(const ProviderSettings& settings, const Contact& contact,
                         const std::string&, const std::string& external_id) {
  const std::string url = settings.url + '/' + contact.address + '/' + external_id;
  return with_ntfy_token(settings, {.url = url + "/clear", .method = "PUT"});
}

}  // namespace

Provider ntfy_provider() {
  using namespace setting;
  static const ConfigSection kSection =
      provider_section("ntfy", {web_url(&ProviderSettings::url, kShared | kRequired | kBaseUrl),
                                flag("allow_http", {}, kShared),
                                secret("token", &ProviderSettings::secret, kShared)});
  return {
      .name = "ntfy",
      .read_address =
          [](const ValueReader& value) {
            return read_address_word(value, "a topic without the server's address");
          },
      .is_personal = [](std::string_view topic) { return topic.size() >= kSecretTopicCharsMin; },
      .sign_in_method = "push",
      .section = &kSection,
      .send = send_request<ntfy_call, read_ntfy_result>,
      .withdrawal = ntfy_withdrawal};
}

}  // namespace slack::paging
