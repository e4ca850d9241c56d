#include "slack/features/paging/providers/webhook.h"

#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/features/paging/providers/readers.h"
#include "slack/runtime/work/webhook_signature.h"

namespace slack::paging {
namespace {

// The URL is the operator's, so that users cannot make Muster call any.
std::string read_webhook_label(const ValueReader& value) {
  if (value.json() == true) return "";
  const std::string word =
      to_lower(trim(value.json().is_string() ? value.json().get<std::string>() : ""));
  if (!value.is_stored() &&
      (value.json() == false || word == "no" || word == "off" || word == "false"))
    value.fail("expected true or a label; for no webhook, leave this contact out");
  return read_address_word(value, "true or a label, not a URL");
}

crdt::Result<void> check_page_webhook_secret(const std::string& secret) {
  return error_of(work::decode_secret(secret));
}

HttpCall page_webhook_call(const Outgoing& outgoing) {
  const auto& [notification, settings, app, now] = outgoing;
  nlohmann::json pages = nlohmann::json::array();
  for (const Notification::Subject& subject : notification.subjects) {
    pages.push_back({{"incident", subject.incident}, {"id", subject.page}});
    if (!subject.service.empty())
      pages.back().update({{"incident", nullptr}, {"service", subject.service}});
  }
  nlohmann::json alerts = nlohmann::json::array();
  for (const Notification::Alert& alert : notification.alerts)
    alerts.push_back({{"id", alert.id}, {"title", alert.title}});
  nlohmann::json data{{"person", notification.user},
                      {"label", notification.contact.address},
                      {"title", notification.title},
                      {"text", notification.text},
                      {"pages", pages},
                      {"urgent", notification.is_urgent},
                      {"alerts", alerts},
                      {"alert_count", notification.alert_count},
                      {"incident_url", notification.incident_url},
                      {"acknowledge_url", notification.link()}};
  if (const auto links = notification.actions(); links.size() > 1)
    data["second_acknowledge_url"] = links.back().url;
  const char* type = pages.empty() ? "page.test" : "page";
  if (notification.is_notice()) {
    type = "notice";
    data["kind"] = notification.notice;
    if (!notification.can_acknowledge()) data["acknowledge_url"] = nullptr;
  }
  HttpCall call{
      .url = settings.url,
      .body = json_text({{"type", type}, {"timestamp", timestamp_text(now)}, {"data", data}})};
  const std::int64_t second =
      std::chrono::floor<std::chrono::seconds>(now.time_since_epoch()).count();
  call.headers = {{"webhook-id", notification.id}, {"webhook-timestamp", std::to_string(second)}};
  if (const auto secret = work::decode_secret(settings.secret)) {
    call.headers.emplace_back(
        "webhook-signature", work::signature_header({*secret}, notification.id, second, call.body));
  }
  return call;
}

}  // namespace

Provider webhook_provider() {
  using namespace setting;
  static const ConfigSection kSection = provider_section(
      "webhook",
      {web_url(&ProviderSettings::url, kShared | kRequired | kSecretPath),
       flag("allow_http", {}, kShared),
       secret("secret", &ProviderSettings::secret, kShared, {check_page_webhook_secret})});
  return {.name = "webhook",
          .read_address = read_webhook_label,
          .section = &kSection,
          .send = send_request<page_webhook_call>,
          .rings_muted_phone = true,
          .is_read_by_program = true};
}

}  // namespace slack::paging
