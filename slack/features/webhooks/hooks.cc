#include "slack/features/webhooks/hooks.h"

#include <algorithm>
#include <cstdint>
#include <nlohmann/json.hpp>
#include <utility>

#include "slack/base/json/json_reader.h"
#include "slack/base/json/value_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"
#include "slack/features/webhooks/feature.h"
#include "slack/features/webhooks/message.h"
#include "slack/features/webhooks/settings.h"
#include "slack/runtime/feature/settings_table.h"
#include "slack/runtime/work/outbox.h"
#include "slack/runtime/work/webhook_signature.h"

namespace slack::webhooks {
namespace {

constexpr std::size_t kWebhookPatternsMax = 64;

void check_webhook_events(ValueReader& section, std::vector<std::string>& patterns) {
  if (section.has("events") && (patterns.empty() || patterns.size() > kWebhookPatternsMax)) {
    section.fail("events", "expected 1 to 64 event types; leave the key out to select all");
  }
  for (std::string& pattern : patterns) {
    pattern = to_lower(pattern);
    if (!types_matching(pattern).empty()) continue;
    section.fail("events", "there is no event type \"" + pattern +
                               "\"; write one such as followup.created, or a group such as "
                               "incident.*");
  }
}

// Moves the endpoint that the rows have filled in to the list.
void load_webhook(ValueReader& section, ConfigServices& services, const SettingOwners& owners) {
  auto& endpoints = owners.of<WebhookEndpoints>();
  WebhookEndpoint endpoint = std::exchange(owners.of<WebhookEndpoint>(), {});
  endpoint.name = section.name("name");
  if (endpoint.name.size() > kEndpointNameBytesMax) {
    section.fail("name", "expected at most 24 characters");
  } else if (std::ranges::contains(endpoints, endpoint.name, &WebhookEndpoint::name)) {
    section.fail("name", "another webhook has this name");
  }
  check_webhook_events(section, endpoint.events);
  const auto add_secret = [&endpoints, index = endpoints.size()](const std::string& text) {
    const auto secret = work::decode_secret(text);
    if (secret) endpoints[index].secrets.push_back(*secret);
    return error_of(secret);
  };
  services.secret(section, "secret", true, add_secret);
  services.secret(section, "previous_secret", false, add_secret);
  endpoints.push_back(std::move(endpoint));
}

Findings check_webhook_listing(const nlohmann::json& listing) {
  Findings findings;
  for (const nlohmann::json& webhook : child(listing, "webhooks")) {
    const std::string subject = escape_control("The webhook " + string_at(webhook, "name") + " (" +
                                               string_at(webhook, "host") + ")");
    const nlohmann::json& failure = child(webhook, "last_failure");
    const std::int64_t waiting = number_at(webhook, "waiting").value_or(0);
    const std::int64_t given_up = number_at(webhook, "given_up").value_or(0);
    if (failure.is_object() && waiting > 0) {
      findings.push_back({"failing-webhook",
                          subject + " is failing, and " + std::to_string(waiting) +
                              (waiting == 1 ? " event is waiting: " : " events are waiting: ") +
                              escape_control(string_at(failure, "error")),
                          "Check the receiver, and this webhook's url and secret in the "
                          "configuration. Each event is retried for 72 hours"});
    }
    if (given_up > 0) {
      findings.push_back(
          {"lost-webhook-events",
           subject + " never received " + std::to_string(given_up) +
               (given_up == 1 ? " event" : " events"),
           "Search the peers' logs for \"gave up\", and read the events with `muster events`",
           failure.is_object()});
    }
  }
  return findings;
}

}  // namespace

Hooks webhook_hooks() {
  using namespace setting;
  static const ConfigSection kSection{
      .name = "webhooks",
      .settings = {text("name", {}, kReloads),
                   web_url(&WebhookEndpoint::url, kShared | kRequired | kSecretPath),
                   flag("allow_http", {}, kShared), secret("secret", {}, kShared),
                   secret("previous_secret", {}, kShared),
                   flag("include_private", &WebhookEndpoint::include_private, kShared),
                   list("events", &WebhookEndpoint::events, kSharedAlone)},
      .load = load_webhook,
      .adopt = adopt_all<WebhookEndpoints>,
      .items_max = kEndpointsMax};
  return {.config_sections = {&kSection},
          .health_checks = {{"/api/v1/webhooks", check_webhook_listing}},
          .requests_max = kEndpointsMax * work::kRequestsInFlightMax};
}

}  // namespace slack::webhooks
