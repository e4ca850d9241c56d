#include "node/config/keys.h"

#include <array>
#include <initializer_list>
#include <string_view>

#include "node/admin/settings/own.h"
#include "slack/features.h"

namespace node {
namespace {

bool same_value(const slack::SettingTexts& a, const slack::SettingTexts& b, std::string_view key) {
  const auto value_in = [key](const slack::SettingTexts& values) {
    const auto found = values.find(key);
    return found == values.end() ? std::string_view() : std::string_view(found->second);
  };
  return value_in(a) == value_in(b);
}

// The `field` arguments below are functions that return a reference to one setting of a Config.

ConfigKey::Adopt copy_setting(auto field) {
  return [field](Config& running, const Config& loaded) {
    field(running) = field(loaded);
    return true;
  };
}

void add_secret_keys(std::vector<ConfigKey>& keys) {
  // A file that is suddenly empty does not remove a secret. `recipient` is the setting that the
  // secret belongs to. While that awaits a restart, so does the secret.
  const auto add = [&keys](const std::string& name, auto field, std::string_view recipient = {}) {
    const auto adopt = [=](Config& running, const Config& loaded) {
      const bool is_named = !same_value({}, loaded.values, name + "_file") ||
                            !same_value({}, loaded.values, name + "_env");
      if (is_named && field(loaded).empty() && !field(running).empty()) return false;
      if (!same_value(running.values, loaded.values, recipient)) return false;
      field(running) = field(loaded);
      return true;
    };
    keys.push_back({name + "_file", adopt});
    keys.push_back({name + "_env", adopt});
  };
  add(
      "slack.signing_secret", [](auto& c) -> auto& { return c.replica.signing_secret; });
  add(
      "slack.bot_token", [](auto& c) -> auto& { return c.slack_api.token; }, "slack.api_url");
  add(
      "slack.app_token", [](auto& c) -> auto& { return c.slack_api.app_token; }, "slack.api_url");
  for (const char* name :
       {"slack.previous_signing_secret_file", "slack.previous_signing_secret_env"})
    keys.push_back(
        {name, copy_setting([](auto& c) -> auto& { return c.replica.previous_signing_secret; })});
}

bool adopt_oauth(Config& running, const Config& loaded) {
  if (!same_value(running.values, loaded.values, "slack.api_url")) return false;
  if (loaded.replica.app.oauth() && !running.replica.gossip.cluster_secret) return false;
  running.replica.app.client_id = loaded.replica.app.client_id;
  running.replica.app.client_secret = loaded.replica.app.client_secret;
  running.replica.app.public_url = loaded.replica.app.public_url;
  return true;
}

// The client is created with the keys that describe the machine.
constexpr std::array kS3MachineKeys{"s3.ca_file", "s3.proxy"};

bool adopt_s3(Config& running, const Config& loaded) {
  for (const char* key : kS3MachineKeys) {
    if (!same_value(running.values, loaded.values, key)) return false;
  }
  running.s3 = loaded.s3;
  running.telemetry.s3_export = loaded.telemetry.s3_export;
  running.log.copied = loaded.log.copied;
  return true;
}

// Each of these groups changes as a whole.
void add_grouped_keys(std::vector<ConfigKey>& keys) {
  for (const char* name : {"client_id", "client_secret_file", "client_secret_env", "public_url"})
    keys.push_back({std::string("slack.") + name, adopt_oauth});
  for (const char* name : {"access_key_id",
                           "secret_access_key_file",
                           "secret_access_key_env",
                           "region",
                           "endpoint",
                           "path_style",
                           "allow_http",
                           "role_arn",
                           "read_role_arn",
                           "external_id",
                           "role_seconds",
                           "sts_endpoint",
                           "instance_profile",
                           "metadata_endpoint",
                           "bucket",
                           "prefix",
                           "export_seconds",
                           "export_logs",
                           "backup_seconds",
                           "backup_keep"})
    keys.push_back({std::string("s3.") + name, adopt_s3});
}

// Server::reconfigure() passes these settings on to the parts that use them.
void add_reloadable_keys(std::vector<ConfigKey>& keys) {
  const auto add = [&keys](const std::string& name, auto field) {
    keys.push_back({name, copy_setting(field)});
  };
  add(
      "reply_hold_ms", [](auto& c) -> auto& { return c.replica.reply_hold_max; });
  add(
      "retention_days", [](auto& c) -> auto& { return c.replica.retention.keep; });
  add(
      "slack.enabled", [](auto& c) -> auto& { return c.replica.app.has_slack; });
  add(
      "drain_ms", [](auto& c) -> auto& { return c.drain; });
  add(
      "slack.workspaces", [](auto& c) -> auto& { return c.replica.app.workspaces; });
  add(
      "admin.public_url", [](auto& c) -> auto& { return c.replica.app.console_url; });
  add(
      "limits.body_bytes", [](auto& c) -> auto& { return c.body_bytes_max; });
  add(
      "limits.connections", [](auto& c) -> auto& { return c.connections_max; });
  add(
      "log.level", [](auto& c) -> auto& { return c.log.level; });
  add(
      "log.format", [](auto& c) -> auto& { return c.log.format; });
  add(
      "log.file", [](auto& c) -> auto& { return c.log.file; });
  add(
      "log.stdout", [](auto& c) -> auto& { return c.log.standard_output; });
  add(
      "log.rotate_bytes", [](auto& c) -> auto& { return c.log.rotate_bytes; });
  add(
      "log.rotate_files", [](auto& c) -> auto& { return c.log.rotate_files; });
  add(
      "store.disk_reserve_bytes", [](auto& c) -> auto& { return c.disk_reserve_bytes; });
  add(
      "spool.max_bytes", [](auto& c) -> auto& { return c.telemetry.spool_bytes_max; });
  add(
      "metrics.csv", [](auto& c) -> auto& { return c.telemetry.csv; });
  for (const MetricInfo& metric : kMetricCatalog) {
    add(
        "metrics." + std::string(metric.name),
        [](auto& c) -> auto& { return c.telemetry.disabled; });
  }
}

void add_restart_keys(std::vector<ConfigKey>& keys) {
  const auto add = [&keys](const std::string& section, std::initializer_list<const char*> names) {
    for (const char* name : names) keys.push_back({section + name, nullptr});
  };
  add("", {"name", "letter", "data_dir", "identity_file"});
  add("slack.", {"listen", "api_url", "proxy"});
  add("admin.", {"listen"});
  add("status.", {"listen"});
  add("network.", {"proxy", "proxy_user", "proxy_password_file", "proxy_password_env"});
  add("network.", {"no_proxy", "ca_file"});
  add("peers.", {"listen", "cluster", "list", "membership_file", "cluster_secret_file", "address"});
  add("peers.", {"seeds"});
  add("store.", {"map_bytes"});
  add("spool.", {"dir"});
  for (const char* name : kS3MachineKeys) keys.push_back({name, nullptr});
}

void add_feature_keys(std::vector<ConfigKey>& keys) {
  for (const slack::ConfigSection& section : slack::app_hooks().config_sections) {
    for (const slack::ConfigSection::Setting& setting : section.settings) {
      keys.push_back({std::string(setting.path), nullptr});
      if (setting.adopt == nullptr) continue;
      keys.back().adopt = [adopt = setting.adopt](Config& running, const Config& loaded) {
        adopt(running.replica.app, loaded.replica.app);
        return true;
      };
    }
  }
}

}  // namespace

const std::vector<ConfigKey>& config_keys() {
  static const std::vector<ConfigKey> kKeys = [] {
    std::vector<ConfigKey> keys;
    add_secret_keys(keys);
    add_grouped_keys(keys);
    add_reloadable_keys(keys);
    add_restart_keys(keys);
    add_feature_keys(keys);
    return keys;
  }();
  return kKeys;
}

ConfigUpdate plan_update(const Config& running, const Config& loaded) {
  ConfigUpdate update{running};
  for (const ConfigKey& key : config_keys()) {
    if (same_value(running.values, loaded.values, key.name)) continue;
    if (key.adopt && key.adopt(update.config, loaded)) {
      update.config.values[key.name] =
          loaded.values.contains(key.name) ? loaded.values.at(key.name) : "";
      update.adopted.push_back(key.name);
    } else {
      update.restart_needed.push_back(key.name);
    }
  }
  ReplicaConfig& replica = update.config.replica;
  replica.slack_calls = replica.app.oauth() || !update.config.slack_api.token.empty();
  replica.app.of<OwnSettings>() = loaded.replica.app.of<OwnSettings>();
  update.config.slack_api.missing_token_reason = loaded.slack_api.missing_token_reason;
  update.config.source = loaded.source;
  update.config.for_joiners = loaded.for_joiners;
  update.config.lone_drain = loaded.lone_drain;
  update.config.warnings = loaded.warnings;
  return update;
}

}  // namespace node
