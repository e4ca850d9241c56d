#include "node/cli/bootstrap/peer_config.h"

#include "node/cli/bootstrap/peer_directory.h"
#include "node/cli/bootstrap/settings.h"
#include "node/config/config.h"
#include "node/config/files.h"
#include "node/os/privileges.h"
#include "node/os/text_file.h"
#include "slack/base/json/json_file.h"

namespace node::cli {
namespace {

constexpr const char* kAppliedSettingsFile = "/settings.applied";

nlohmann::json settings_in_text(const std::string& text) {
  const auto parsed = parse_config(text, "");
  return parsed ? *parsed : nlohmann::json::object();
}

nlohmann::json settings_stored_at(const std::string& path) {
  const auto file = read_text_file(path);
  return settings_in_text(file ? file->text : "{}");
}

std::string setting_list(const std::vector<std::string>& names) {
  std::string list;
  for (const std::string& name : names) list.append(list.empty() ? "" : ", ").append(name);
  return list;
}

std::string kept_settings_warning(const std::vector<std::string>& kept, const std::string& file) {
  std::string text = "kept from the previous config.json, because nothing else sets them: ";
  text += setting_list(kept);
  text += ". A new volume would lack them, and the peer needs the secrets that they name. ";
  text += "Restore their variables, or set them in " + (file.empty() ? "the settings" : file);
  return text +
         ". To remove one, set it to null there; to remove Slack, set slack.enabled to false";
}

// Skipping an unchanged file lets a peer with a full disk restart.
crdt::Result<void> record_applied_settings(const std::string& dir, const SettingSources& sources) {
  nlohmann::json applied = sources.applied;
  applied.update(sources.own);
  if (applied == sources.applied) return {};
  return replace_file(dir + kAppliedSettingsFile, applied.dump(2) + "\n");
}

}  // namespace

crdt::Result<nlohmann::json> read_settings_file(const std::string& path) {
  if (path.empty() || is_missing_file(path)) return nlohmann::json();
  const ScopedOwnerPrivileges rights(path);
  const auto file = read_text_file(path);
  if (!file) return file.error();
  if (slack::is_empty_edited_file(file->text)) return nlohmann::json();
  return parse_config(file->text, path);
}

crdt::Result<std::vector<std::string>> rewrite_peer_config(
    const std::string& dir, const ClusterKeys& keys, const PeerKeys& peer,
    const SettingOptions& options, const crdt::Result<nlohmann::json>& file) {
  const auto only =
      [](const crdt::Result<std::string>& warning) -> crdt::Result<std::vector<std::string>> {
    if (!warning) return warning.error();
    return std::vector{*warning};
  };
  if (!file) return only(keep_previous_config(dir, file.error(), options.strict));
  const nlohmann::json before = settings_stored_at(dir + "/config.json");
  SettingSources sources{
      settings_beyond(settings_in_text(bootstrap_config(keys, peer, "").value()), before),
      settings_in_text(options.defaults), nlohmann::json::object(),
      settings_stored_at(dir + kAppliedSettingsFile)};
  MergedSettings merged{settings_in_text(options.settings), {}};
  if (!options.defaults.empty() || !options.file.empty()) {
    if (!without_padding(options.settings).empty()) sources.own["option"] = merged.settings;
    if (!file->is_null()) sources.own["file"] = *file;
    merged = merge_setting_sources(sources);
  }

  const auto config = bootstrap_config(keys, peer, merged.settings.dump());
  if (!config) return only(keep_previous_config(dir, config.error(), options.strict));
  const auto warning = install_config(dir, *config, options.strict);
  if (!warning || !warning->empty()) return only(warning);
  if (const auto recorded = record_applied_settings(dir, sources); !recorded)
    return recorded.error();

  std::vector<std::string> warnings;
  const auto dropped = dropped_settings(before, settings_in_text(*config));
  if (!dropped.empty()) warnings.push_back("dropped from config.json: " + setting_list(dropped));
  if (!merged.kept.empty()) warnings.push_back(kept_settings_warning(merged.kept, options.file));
  return warnings;
}

}  // namespace node::cli
