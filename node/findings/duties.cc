#include "node/findings/duties.h"

#include <string_view>

#include "node/core/socket_state.h"
#include "slack/domain/oncall/contacts/provider_settings.h"
#include "slack/domain/people/oidc_settings.h"
#include "slack/features.h"

namespace node {

std::set<std::string> announced_duties(const gossip::FeatureVersions& features) {
  constexpr std::string_view kWebhook = "webhook:";
  std::set<std::string> duties;
  for (const auto& [name, version] : features) {
    if (name == "board") duties.insert("posts to Slack");
    if (name.starts_with(kWebhook))
      duties.insert("sends the webhook " + name.substr(kWebhook.size()));
  }
  return duties;
}

std::set<std::string> own_duties(const ReplicaConfig& config, const SystemFacts& system) {
  std::set<std::string> duties = announced_duties(config.gossip.features);
  const slack::AppSettings& app = config.app;
  if (system.backup.every_seconds > 0) duties.insert(kBackupDuty);
  if (socket_state_in(system.metrics)) duties.insert("connects to Slack in Socket Mode");
  if (app.oauth()) duties.insert("serves Slack's OAuth");
  if (app.serves_status_page) duties.insert("serves the status page");
  if (!app.of<slack::OidcSettings>().issuer.empty()) duties.insert("offers single sign-on");
  if (slack::sends_heartbeat(app)) duties.insert("sends Muster's heartbeat");
  const auto& paging = app.of<slack::oncall::PagingSettings>();
  for (const auto* providers : {&paging.providers, &paging.shared.providers}) {
    for (const auto& [key, settings] : *providers) {
      if (!settings.url.empty()) duties.insert("uses the provider " + key);
    }
  }
  return duties;
}

}  // namespace node
