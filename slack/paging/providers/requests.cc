#include "slack/paging/providers/requests.h"

#include <nlohmann/json.hpp>

#include "slack/json/json_reader.h"
#include "slack/paging/providers/mail.h"
#include "slack/paging/providers/twilio.h"
#include "slack/text/ascii.h"
#include "slack/text/calendar.h"
#include "slack/text/typed_text.h"
#include "slack/work/webhook_signature.h"

namespace slack::paging {
namespace {

constexpr std::size_t kPushTitleBytesMax = 250;  // Pushover's limits. Those of ntfy are higher.
constexpr std::size_t kPushTextBytesMax = 1'024;
constexpr std::size_t kPushoverUrlCharsMax = 512;

HttpCall with_ntfy_token(const PagingSettings& settings, HttpCall call) {
  const std::string& token = settings.ntfy.secret;
  if (!token.empty()) call.headers.emplace_back("Authorization", "Bearer " + token);
  return call;
}

HttpCall ntfy_call(const PagingSettings& settings, const Notification& notification) {
  const nlohmann::json acknowledge{{"action", "http"},
                                   {"label", "Acknowledge"},
                                   {"url", notification.link()},
                                   {"method", "POST"},
                                   {"clear", true}};
  nlohmann::json body{{"topic", notification.contact.address},
                      {"title", cut_to_bytes(notification.title, kPushTitleBytesMax)},
                      {"message", cut_to_bytes(notification.text, kPushTextBytesMax)},
                      {"priority", 5},
                      {"tags", {"rotating_light"}},
                      {"click", notification.link()},
                      {"actions", nlohmann::json::array({acknowledge})},
                      {"sequence_id", notification.id}};
  if (notification.is_only_sign_in()) {
    for (const char* key : {"priority", "tags", "actions"}) body.erase(key);
    body["click"] = notification.link(kSignInPath);
  }
  return with_ntfy_token(settings, {.url = settings.ntfy.url + '/', .body = json_text(body)});
}

// Only a push about one page repeats, since only that can be canceled when the page ends.
HttpCall pushover_call(const PagingSettings& settings, const Notification& notification) {
  const bool repeats = notification.subjects.size() == 1;
  const bool pages = !notification.is_only_sign_in();
  const std::string link = notification.link(pages ? kAcknowledgePath : kSignInPath);
  const bool fits = link.size() <= kPushoverUrlCharsMax;
  return form_call(
      settings.pushover.url + "/1/messages.json",
      {{"token", settings.pushover.secret},
       {"user", notification.contact.address},
       {"title", cut_to_bytes(notification.title, kPushTitleBytesMax)},
       {"message", cut_to_bytes(notification.text, kPushTextBytesMax)},
       {"url", fits ? link : notification.incident_url},
       {"url_title", !pages ? "Sign in"
                     : fits ? "Acknowledge"
                            : "Open the incident"},
       {"priority", !pages    ? "0"
                    : repeats ? "2"
                              : "1"},
       {"retry", repeats ? "60" : ""},
       {"expire", repeats ? std::to_string(std::chrono::seconds(kPushoverRepeatsFor).count()) : ""},
       {"tags", repeats ? notification.subjects.front().page : ""},
       {"callback", repeats && !settings.public_url.empty() ? link : ""}});
}

HttpCall page_webhook_call(const PagingSettings& settings, const Notification& notification,
                           crdt::WallTime now) {
  nlohmann::json pages = nlohmann::json::array();
  for (const Notification::Subject& subject : notification.subjects) {
    pages.push_back({{"incident", subject.incident}, {"id", subject.page}});
  }
  const nlohmann::json data{{"person", notification.user},
                            {"label", notification.contact.address},
                            {"title", notification.title},
                            {"text", notification.text},
                            {"pages", pages},
                            {"incident_url", notification.incident_url},
                            {"acknowledge_url", notification.link()}};
  HttpCall call{.url = settings.webhook.url,
                .body = json_text({{"type", pages.empty() ? "page.test" : "page"},
                                   {"timestamp", timestamp_text(now)},
                                   {"data", data}})};
  const std::int64_t second =
      std::chrono::floor<std::chrono::seconds>(now.time_since_epoch()).count();
  call.headers = {{"webhook-id", notification.id}, {"webhook-timestamp", std::to_string(second)}};
  if (const auto secret = work::decode_secret(settings.webhook.secret)) {
    call.headers.emplace_back(
        "webhook-signature", work::signature_header({*secret}, notification.id, second, call.body));
  }
  return call;
}

HttpCall pagerduty_call(const PagingSettings& settings, const Contact& contact,
                        const std::string& page, nlohmann::json event) {
  event["routing_key"] = settings.routing_keys.at(contact.address);
  event["dedup_key"] = "muster-" + page;
  return {.url = settings.pagerduty.url, .body = json_text(event)};
}

// A lower severity could let PagerDuty notify without urgency, but the policy asks to wake someone.
HttpCall pagerduty_trigger(const PagingSettings& settings, const Notification& notification) {
  const Notification::Subject& subject = notification.subjects.at(0);
  const nlohmann::json links{{{"href", notification.link()}, {"text", "Acknowledge in Muster"}},
                             {{"href", notification.incident_url}, {"text", "Open the incident"}}};
  return pagerduty_call(
      settings, notification.contact, subject.page,
      {{"event_action", "trigger"},
       {"client", "Muster"},
       {"client_url", notification.incident_url},
       {"links", links},
       {"payload",
        {{"summary", cut_to_bytes(notification.title, kPushTextBytesMax)},
         {"source", "Muster"},
         {"severity", "critical"},
         {"custom_details", {{"incident", subject.incident}, {"text", notification.text}}}}}});
}

HttpCall with_provider_timeout(HttpCall call) {
  call.timeout = kProviderTimeout;
  return call;
}

SendResult read_refusal(Channel channel, int status, const nlohmann::json& body) {
  if (channel == Channel::kEmail) {
    const bool login = status == 530 || status == 535;
    return {"SMTP " + std::to_string(status) + (login ? ", the login was refused" : ""),
            status >= 550};
  }
  std::string error = "HTTP " + std::to_string(status);
  if (status == 401 || status == 403 || string_at(body, "token") == "invalid") {
    return {error + ", the credentials were refused"};
  }
  if (status == 429) return {error + ", the provider's rate limit was reached"};
  if (string_at(body, "user") == "invalid") return {error + ", the user key is invalid", true};
  if (const auto code = number_at(body, "code")) error += ", error " + std::to_string(*code);
  return {error, status == 400 || status == 413 || status == 422};
}

}  // namespace

HttpCall notification_call(const PagingSettings& settings, const Notification& notification,
                           crdt::WallTime now) {
  switch (notification.contact.channel) {
    case Channel::kNtfy:
      return with_provider_timeout(ntfy_call(settings, notification));
    case Channel::kPushover:
      return with_provider_timeout(pushover_call(settings, notification));
    case Channel::kEmail:
      return with_provider_timeout(mail_call(settings, notification, now));
    case Channel::kSms:
    case Channel::kVoice:
      return with_provider_timeout(twilio_call(settings, notification));
    case Channel::kPagerDuty:
      return with_provider_timeout(pagerduty_trigger(settings, notification));
    default:
      return with_provider_timeout(page_webhook_call(settings, notification, now));
  }
}

SendResult read_send_result(const Notification& notification, const HttpResult& result) {
  if (result.status == 0) return {result.error.empty() ? "there was no answer" : result.error};
  const Channel channel = notification.contact.channel;
  const nlohmann::json body = parse_json(result.body).value_or(nullptr);
  if (channel == Channel::kPagerDuty && result.status == 400 &&
      to_lower(result.body).find("routing") != std::string::npos) {
    return {"HTTP 400, the routing key was refused", true};
  }
  if (result.status / 100 != 2) return read_refusal(channel, result.status, body);
  if (channel == Channel::kNtfy || channel == Channel::kPagerDuty)
    return {.external_id = notification.id};
  if (channel == Channel::kSms) return {.external_id = notification.code};
  const std::string receipt = channel == Channel::kPushover ? string_at(body, "receipt") : "";
  return {.external_id = is_name(receipt) ? receipt : ""};
}

std::optional<HttpCall> withdrawal_call(const PagingSettings& settings, const Contact& contact,
                                        const std::string& page, const std::string& external_id) {
  if (external_id.empty()) return std::nullopt;
  if (contact.channel == Channel::kNtfy && !settings.ntfy.url.empty()) {
    const std::string url = settings.ntfy.url + '/' + contact.address + '/' + external_id;
    return with_provider_timeout(
        with_ntfy_token(settings, {.url = url + "/clear", .method = "PUT"}));
  }
  if (contact.channel == Channel::kPagerDuty && settings.routing_keys.contains(contact.address)) {
    return with_provider_timeout(
        pagerduty_call(settings, contact, page, {{"event_action", "resolve"}}));
  }
  if (contact.channel != Channel::kPushover || settings.pushover.url.empty()) return std::nullopt;
  return with_provider_timeout(
      form_call(settings.pushover.url + "/1/receipts/cancel_by_tag/" + page + ".json",
                {{"token", settings.pushover.secret}}));
}

HttpCall receipt_call(const PagingSettings& settings, const std::string& external_id) {
  return with_provider_timeout({.url = settings.pushover.url + "/1/receipts/" + external_id +
                                       ".json?" + form_encode("token", settings.pushover.secret),
                                .method = "GET"});
}

bool receipt_is_acknowledged(const HttpResult& result) {
  return result.status == 200 &&
         number_at(parse_json(result.body).value_or(nullptr), "acknowledged") == 1;
}

}  // namespace slack::paging
