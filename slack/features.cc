#include "slack/features.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/domain/oncall/contacts/provider.h"
#include "slack/domain/people/oidc_settings.h"
#include "slack/features/alerts/feature.h"
#include "slack/features/alerts/heartbeats/settings.h"
#include "slack/features/api/feature.h"
#include "slack/features/history/feature.h"
#include "slack/features/models/feature.h"
#include "slack/features/paging/feature.h"
#include "slack/features/sign_on/feature.h"
#include "slack/features/sites/feature.h"
#include "slack/features/status/feature.h"
#include "slack/features/tickets/feature.h"
#include "slack/features/webhooks/feature.h"
#include "slack/features/webhooks/settings.h"
#include "slack/runtime/feature/shared_config.h"
#include "slack/workspace/alert_messages/feature.h"
#include "slack/workspace/chat/feature.h"
#include "slack/workspace/direct_pages/feature.h"
#include "slack/workspace/directory/feature.h"
#include "slack/workspace/install/feature.h"
#include "slack/workspace/persona/feature.h"
#include "slack/workspace/persona/model/settings.h"
#include "slack/workspace/selftest/feature.h"

namespace slack {
namespace {

Scopes scopes_of(const Features& features) {
  Scopes scopes;
  for (const auto& feature : features) {
    const SlackManifest manifest = slack_manifest_of(*feature);
    scopes.bot.insert(manifest.bot_scopes.begin(), manifest.bot_scopes.end());
    scopes.user.insert(manifest.user_scopes.begin(), manifest.user_scopes.end());
  }
  return scopes;
}

Finding unknown_key_finding(const std::string& key) {
  return {"unknown-key", "Muster does not read the stored key " + key,
          "If its name is misspelled, set the right key. Then delete this one with "
          "`muster config delete`",
          false};
}

Finding concurrent_values_finding(const std::string& key) {
  return {"concurrent-values",
          "The key " + key + " was changed on two peers at once, so one change may be incomplete",
          "Compare the values with `muster config get " + key +
              "`. Then apply the right one, or save it in the console"};
}

Finding mistake_finding(const std::string& key, const ValueWarning& warning) {
  return {"broken-alert-rule", "In the key " + key + ", " + warning.text,
          "Correct it with `muster apply`, and try it with `muster alerts test`",
          warning.is_harmful};
}

// A store can have keys and values that this release would refuse, also from a later one.
Findings check_stored_keys(const nlohmann::json& response) {
  Findings findings;
  for (const nlohmann::json& entry : child(response, "keys")) {
    const std::string key = string_at(entry, "key");
    if (!app_hooks().reads(key) && key != kAppliedKey) findings.push_back(unknown_key_finding(key));
    if (app_hooks().reads(key) && member(entry, "conflict") != nullptr)
      findings.push_back(concurrent_values_finding(key));
    const nlohmann::json& value = child(entry, "value");
    if (value.is_null()) continue;
    const auto [skipped, warnings] = app_hooks().review_of(key, json_text(value));
    if (!skipped.empty()) findings.push_back(skipped_parts_finding("the key " + key, skipped));
    for (const ValueWarning& warning : warnings) findings.push_back(mistake_finding(key, warning));
  }
  return findings;
}

}  // namespace

Features make_features(const AppSettings& settings) {
  Features features;
  auto read_models = std::make_unique<models::ModelFeature>();
  const auto pages = std::make_shared<alerts::PageDirectory>();
  auto open_incidents = chat::add_features(features, &read_models->models(), pages);
  features.push_back(api::make_api_feature(pages));
  features.push_back(std::move(read_models));
  const auto paging_health =
      std::make_shared<alerts::PagingHealthSource>([] { return alerts::PagingHealth(); });
  features.push_back(alerts::make_alert_feature(paging_health));
  webhooks::add_features(features, settings.of<WebhookEndpoints>());
  features.push_back(paging::make_feature(pages, paging_health));
  features.push_back(history::make_feature(pages));
  features.push_back(direct_pages::make_feature(pages));
  alert_messages::add_features(features, std::move(open_incidents), pages);
  features.push_back(directory::make_feature());
  features.push_back(sign_on::make_feature());
  features.push_back(sites::make_feature());
  features.push_back(status_page::make_feature());
  features.push_back(tickets::make_feature());
  features.push_back(persona::make_feature());
  // These two read the manifests of the features before them.
  features.push_back(install::make_feature(scopes_of(features)));
  features.push_back(selftest::make_feature(features, pages));
  return features;
}

const Hooks& app_hooks() {
  static const Hooks kHooks = [] {
    Hooks all;
    for (const auto& feature : make_features()) all.add(feature->manifest().hooks);
    all.health_checks.push_back({"/settings-findings", listed_warnings});
    all.health_checks.push_back({"/config?prefix=incident/", check_stored_keys, true});
    return all;
  }();
  return kHooks;
}

bool has_same_features(const AppSettings& a, const AppSettings& b) {
  return std::ranges::is_permutation(a.of<WebhookEndpoints>(), b.of<WebhookEndpoints>(), {},
                                     &WebhookEndpoint::name, &WebhookEndpoint::name);
}

bool sends_heartbeat(const AppSettings& settings) {
  return !settings.of<HeartbeatSettings>().url.empty();
}

bool fetches_private_addresses(const AppSettings& settings) {
  return settings.of<PersonaSettings>().allow_private_addresses;
}

nlohmann::json sign_in_methods(const AppSettings& settings, const std::string& console_url) {
  nlohmann::json methods{{"oidc", nullptr}};
  if (!settings.has_slack) methods["slack"] = false;
  if (!settings.of<OidcSettings>().issuer.empty())
    methods["oidc"] = console_url + "/api/v1/oidc/start";
  for (const oncall::Provider& provider : oncall::providers()) {
    if (provider.sign_in_method.empty()) continue;
    nlohmann::json& offered = methods[std::string(provider.sign_in_method)];
    offered = offered == true || !provider.settings_in(settings).url.empty();
  }
  return methods;
}

Scopes app_scopes() { return scopes_of(make_features()); }

}  // namespace slack
