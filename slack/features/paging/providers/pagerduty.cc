#include "slack/features/paging/providers/pagerduty.h"

#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/domain/oncall/entries/values.h"
#include "slack/features/paging/providers/readers.h"

namespace slack::paging {
namespace {

// ProviderSettings::secrets has the routing key of each service.
void load_pagerduty(ValueReader& section, ConfigServices& services, ProviderSettings& settings) {
  std::vector<ValueReader> list = section.list("services");
  if (list.empty()) section.fail("services", "expected at least one service");
  for (ValueReader& service : list) {
    if (!service.has("name")) service.fail("name", "is missing");
    const std::string name = read_name(service["name"]);
    service.record("name", name);
    if (!settings.secrets.emplace(name, "").second)
      service.fail("name", "another service has this name");
    services.secret(service, "routing_key", true, [&settings, name](const std::string& text) {
      settings.secrets[name] = text;
      return check_secret_word(text);
    });
    service.refuse_unknown();
  }
}

HttpCall pagerduty_call(const ProviderSettings& settings, const Contact& contact,
                        const std::string& page, nlohmann::json event) {
  event["routing_key"] = settings.secrets.at(contact.address);
  event["dedup_key"] = "muster-" + page;
  return {.url = settings.url, .body = json_text(event)};
}

// PagerDuty derives the urgency from the severity, so the alert's own would not do.
HttpCall pagerduty_trigger(const Outgoing& outgoing) {
  const auto& [notification, settings, app, now] = outgoing;
  nlohmann::json event{{"event_action", "trigger"},
                       {"client", "Muster"},
                       {"payload",
                        {{"summary", cut_to_bytes(notification.title, kPushTextBytesMax)},
                         {"source", "Muster"},
                         {"severity", notification.is_urgent ? "critical" : "warning"},
                         {"custom_details", {{"text", notification.text}}}}}};
  if (notification.can_acknowledge())
    event["links"].push_back({{"href", notification.link()}, {"text", "Acknowledge in Muster"}});
  if (!notification.incident_url.empty()) {
    event["client_url"] = notification.incident_url;
    event["links"].push_back({{"href", notification.incident_url}, {"text", "Open the incident"}});
  }
  const bool is_page = !notification.subjects.empty();
  if (is_page)
    event["payload"]["custom_details"]["incident"] = notification.subjects.front().incident;
  return pagerduty_call(settings, notification.contact,
                        is_page ? notification.tag() : notification.id, std::move(event));
}

SendResult read_pagerduty_result(const Notification& notification, const HttpResult& response) {
  SendResult result = read_http_status(notification, response);
  if (result.error.empty()) result.external_id = notification.id;
  return result;
}

HttpCall pagerduty_resolution(const ProviderSettings& settings, const Contact& contact,
                              const std::string& page, const std::string&) {
  return pagerduty_call(settings, contact, page, {{"event_action", "resolve"}});
}

}  // namespace

Provider pagerduty_provider() {
  using namespace setting;
  static const ConfigSection kSection = provider_section(
      "pagerduty",
      {web_url({&ProviderSettings::url, "https://events.pagerduty.com/v2/enqueue"}, kShared),
       flag("allow_http", {}, kShared),
       {"services", Setting::Type::kRoutingKeys, &ProviderSettings::secrets, kShared | kByHand}},
      if_present(load_pagerduty));
  return {
      .name = kPagerDuty,
      .section = &kSection,
      .knows_address = [](const ProviderSettings& settings,
                          std::string_view service) { return settings.secrets.contains(service); },
      .failure_advice = "Check paging.pagerduty and the service's routing key",
      .send = send_request<pagerduty_trigger, read_pagerduty_result>,
      .opens_alert = true,
      .rings_muted_phone = true,
      .takes_notices = false,
      .withdrawal = pagerduty_resolution,
      .withdrawn_within = std::chrono::days(30),
      .withdrawal_attempts = 10};
}

}  // namespace slack::paging
