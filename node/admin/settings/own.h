// How a peer's own file relates to the cluster's settings.
#pragma once

#include <functional>
#include <map>
#include <string>

#include "node/admin/settings/sections.h"
#include "node/core/replica_config.h"
#include "slack/runtime/hooks/finding.h"

namespace node {

// with_cluster_settings() puts it into ReplicaConfig::app.
struct OwnSettings {
  SettingForms forms{};                           // Without the providers. See forms_in_file().
  std::string file_hash{};                        // SHA-256 of the file's text.
  std::map<std::string, std::string> unusable{};  // Why a section of the cluster is left out.
  std::map<std::string, std::string> unstored{};  // Why one from `muster setup` was refused.
  bool lacks_slack_secret = false;
  // Fails unless this peer could use the form, if its file did not have that section.
  std::function<crdt::Result<void>(const ConfigSection&, const nlohmann::json& form)> check{};
};

[[nodiscard]] SettingForms forms_in_file(const ReplicaConfig& config);

// The on-call review reports on the providers.
[[nodiscard]] slack::Findings review_own_settings(const ReplicaConfig& config);

}  // namespace node
