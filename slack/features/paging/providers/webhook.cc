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

void load_page_webhook(ValueReader& section, ConfigServices& services, ProviderSettings& settings) {
  settings.url = load_provider_url(section, services);
  load_provider_secret(section, services, "secret", false, settings,
                       [](const std::string& text) { return error_of(work::decode_secret(text)); });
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
  static const ProviderSection kSection{"webhook",
                                        {"url", "allow_http", "secret_file", "secret_env"},
                                        load_page_webhook,
                                        [](const ProviderSettings& settings, nlohmann::json& out) {
                                          copy_secret(settings, "secret", out);
                                        }};
  return {.name = "webhook",
          .read_address = read_webhook_label,
          .section = &kSection,
          .send = send_request<page_webhook_call>,
          .is_read_by_program = true};
}

}  // namespace slack::paging
