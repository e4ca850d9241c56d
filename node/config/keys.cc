#include "node/config/keys.h"

#include <string_view>

#include "node/admin/settings/own.h"
#include "slack/domain/sites/place.h"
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

ConfigSection metrics_section() {
  using namespace slack::setting;
  ConfigSection section{"metrics", {flag("csv", &TelemetryConfig::csv, kReloads)}};
  for (std::size_t i = 0; i < kMetricCatalog.size(); ++i) {
    const auto get = [i](const slack::SettingOwners& in) {
      return !in.of<TelemetryConfig>().disabled[i];
    };
    const auto set = [i](const slack::SettingOwners& in, const nlohmann::json& is_on) {
      in.of<TelemetryConfig>().disabled[i] = !is_on.get<bool>();
    };
    section.settings.push_back(
        flag(std::string(kMetricCatalog[i].name), {get, set, true}, kReloads));
  }
  return section;
}

// It has no fixed default.
Setting reply_hold_setting() {
  using namespace slack::setting;
  const auto get = [](const slack::SettingOwners& in) {
    const auto& hold = in.of<ReplicaConfig>().reply_hold_max;
    return hold ? nlohmann::json(hold->count()) : nlohmann::json();
  };
  const auto set = [](const slack::SettingOwners& in, const nlohmann::json& value) {
    auto& hold = in.of<ReplicaConfig>().reply_hold_max;
    hold.reset();
    if (!value.is_null()) hold.emplace(value.get<std::int64_t>());
  };
  return number("reply_hold_ms", {get, set, nullptr}, 0, kReplyHoldMsMax, kReloads | kByHand);
}

// Server::reconfigure() passes the settings that reload on to the parts that use them.
ConfigSection make_file_section() {
  using namespace slack::setting;
  constexpr std::uint64_t kGib = 1 << 30;
  ConfigSection file{
      "",
      {text("name"), text("letter"), text("data_dir"), text("identity_file"), reply_hold_setting(),
       retention_setting(), number("drain_ms", &Config::drain, 0, 600'000, kReloads)}};
  file.parts = {
      slack_section(),
      {"admin", {text("listen"), console_url_setting()}},
      {"site",
       {text("name", &slack::sites::Place::site, kReloads),
        text("url", &slack::sites::Place::url, kReloads)}},
      {"peers",
       {text("listen"), text("cluster"), list("list"), text("membership_file"),
        text("cluster_secret_file"), text("address"), list("seeds")}},
      {"status", {text("listen")}},
      {"limits",
       {number("body_bytes", &Config::body_bytes_max, 4 << 10, 64 << 20, kReloads),
        number("connections", &Config::connections_max, 1, 100'000, kReloads)}},
      {"log",
       {text("level", &LogConfig::level, kReloads | kByHand),
        text("format", &LogConfig::format, kReloads | kByHand),
        text("file", &LogConfig::file, kReloads | kByHand),
        flag("stdout", &LogConfig::standard_output, kReloads),
        number("rotate_bytes", &LogConfig::rotate_bytes, 4 << 10, kGib << 10, kReloads),
        number("rotate_files", &LogConfig::rotate_files, 1, 1000, kReloads)}},
      {"store",
       {number("map_bytes", &Config::map_bytes, 1 << 20, kGib << 14),
        number("disk_reserve_bytes", &Config::disk_reserve_bytes, 0, kGib << 14, kReloads)}},
      metrics_section(),
      {"spool",
       {text("dir"),
        number("max_bytes", &TelemetryConfig::spool_bytes_max, 1 << 20, 16 * kGib, kReloads)}},
      s3_section(),
      {"network",
       {text("proxy", {}, kCopied), text("proxy_user", {}, kCopied),
        secret("proxy_password", {}, kCopied), list("no_proxy", {}, kCopied), text("ca_file")}}};
  for (const ConfigSection* section : slack::app_hooks().config_sections)
    file.parts.push_back(*section);
  return file;
}

void add_keys_in_file(const ConfigSection& section, const std::string& prefix,
                      std::vector<KeyInFile>& keys) {
  for (const Setting& row : section.settings) {
    for (const std::string& key : row.keys_in_file()) keys.push_back({prefix + key, section, row});
  }
  for (const ConfigSection& part : section.parts) {
    if (part.items_max > 0) {
      keys.push_back({prefix + part.name, part, part.settings.front()});
    } else {
      add_keys_in_file(part, prefix + part.name + '.', keys);
    }
  }
}

// While the recipient of a credential awaits a restart, so does the credential.
bool slack_key_waits(std::string_view name, const Config& running, const Config& loaded) {
  const bool is_oauth = name == "client_id" || name == "client_secret" || name == "public_url";
  if (!is_oauth && name != "bot_token" && name != "app_token") return false;
  if (!same_value(running.values, loaded.values, "slack.api_url")) return true;
  if (is_oauth) return loaded.replica.app.oauth() && !running.replica.gossip.cluster_secret;
  // A file that is suddenly empty does not remove the token.
  const bool is_named = !same_value({}, loaded.values, "slack.bot_token_file") ||
                        !same_value({}, loaded.values, "slack.bot_token_env");
  return name == "bot_token" && is_named && loaded.slack_api.token.empty() &&
         !running.slack_api.token.empty();
}

// The section changes as a whole. Its client is created with the keys that describe the machine.
bool adopt_s3(Config& running, const Config& loaded) {
  for (const char* key : {"s3.ca_file", "s3.proxy"}) {
    if (!same_value(running.values, loaded.values, key)) return false;
  }
  running.s3 = loaded.s3;
  running.telemetry.s3_export = loaded.telemetry.s3_export;
  running.log.copied = loaded.log.copied;
  return true;
}

// Returns false, and changes nothing, if this change needs a restart.
bool adopt_key(const KeyInFile& key, Config& running, Config& loaded) {
  if (!key.row.has(slack::setting::kReloads)) return false;
  if (key.section.name == kS3Section) return adopt_s3(running, loaded);
  if (key.section.name == kSlackSection && slack_key_waits(key.row.name, running, loaded))
    return false;
  if (key.section.adopt != nullptr) {
    key.section.adopt(running.replica.app, loaded.replica.app);
  } else if (key.row.field.set) {
    key.row.field.set(owners_in(running), key.row.field.get(owners_in(loaded)));
  }
  return true;
}

}  // namespace

const ConfigSection& file_section() {
  static const ConfigSection kFile = make_file_section();
  return kFile;
}

slack::SettingOwners owners_in(Config& config) {
  ReplicaConfig& replica = config.replica;
  return {&replica.app,
          {&config, &replica, &replica.app, &replica.retention, &replica.gossip, &config.slack_api,
           &config.log, &config.telemetry, &config.network}};
}

std::vector<KeyInFile> config_keys() {
  std::vector<KeyInFile> keys;
  add_keys_in_file(file_section(), "", keys);
  return keys;
}

ConfigUpdate plan_update(const Config& running, Config loaded) {
  ConfigUpdate update{running};
  for (const KeyInFile& key : config_keys()) {
    if (same_value(running.values, loaded.values, key.path)) continue;
    if (adopt_key(key, update.config, loaded)) {
      update.config.values[key.path] = loaded.values[key.path];
      update.adopted.push_back(key.path);
    } else {
      update.restart_needed.push_back(key.path);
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
