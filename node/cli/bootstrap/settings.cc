#include "node/cli/bootstrap/settings.h"

#include <map>
#include <optional>
#include <utility>

#include "node/admin/settings/sections.h"

namespace node::cli {
namespace {

using SettingPath = std::pair<std::string, std::optional<std::string>>;
using FlatSettings = std::map<SettingPath, nlohmann::json>;

FlatSettings flat_settings(const nlohmann::json& config) {
  FlatSettings flat;
  if (!config.is_object()) return flat;
  for (const auto& [top, value] : config.items()) {
    if (value.is_object()) {
      for (const auto& [key, inner] : value.items()) flat[{top, key}] = inner;
    } else {
      flat[{top, std::nullopt}] = value;
    }
  }
  return flat;
}

nlohmann::json nested_settings(const FlatSettings& flat) {
  nlohmann::json config = nlohmann::json::object();
  for (const auto& [path, value] : flat) {
    const auto& [top, key] = path;
    (key ? config[top][*key] : config[top]) = value;
  }
  return config;
}

std::string dotted_setting(const SettingPath& path) {
  return path.second ? path.first + '.' + *path.second : path.first;
}

// `bot_token_file` and `bot_token_env` are two forms of one setting.
std::string without_secret_form(const std::string& key) {
  return key.ends_with("_file") || key.ends_with("_env") ? key.substr(0, key.rfind('_')) : key;
}

void erase_flat_setting(FlatSettings& flat, const SettingPath& path) {
  std::erase_if(flat, [&](const auto& entry) {
    const SettingPath& other = entry.first;
    if (other.first != path.first) return false;
    if (!other.second || !path.second) return true;
    return without_secret_form(*other.second) == without_secret_form(*path.second);
  });
}

// Erases what `layer` replaces or removes.
void erase_overridden(FlatSettings& flat, const FlatSettings& layer) {
  for (const auto& [path, value] : layer) {
    erase_flat_setting(flat, path);
    if (path != SettingPath("slack", "enabled") || value != false) continue;
    std::erase_if(flat, [](const auto& entry) {
      return entry.first.first == "slack" && entry.first.second != "listen";
    });
  }
}

// The shipped files have these values unless the operator has chosen others.
bool is_shipped_value(const SettingPath& path, const nlohmann::json& value) {
  const std::string name = dotted_setting(path);
  return (name == "admin.public_url" && value == "http://127.0.0.1:8081") ||
         (name == "admin.listen" && value == "0.0.0.0:8081") ||
         (name == "peers.seeds" && value == nlohmann::json::array({"muster-peers:7100"}));
}

bool has_slack_credential(FlatSettings flat) {
  const std::size_t before = flat.size();
  for (const char* key : kSlackCredentials) erase_flat_setting(flat, {"slack", key});
  return flat.size() < before;
}

}  // namespace

MergedSettings merge_setting_sources(const SettingSources& sources) {
  FlatSettings kept = flat_settings(sources.previous);
  kept.erase({"slack", "enabled"});
  std::vector<FlatSettings> layers{flat_settings(sources.defaults)};
  for (const char* source : {"option", "file"}) {
    if (!sources.own.contains(source)) continue;
    layers.push_back(flat_settings(sources.own.at(source)));
    for (const auto& entry : flat_settings(sources.applied.value(source, nlohmann::json())))
      kept.erase(entry.first);
  }
  std::erase_if(layers.front(), [&](const auto& entry) {
    const auto found = kept.find(entry.first);
    return found != kept.end() && found->second != entry.second &&
           is_shipped_value(entry.first, entry.second);
  });

  FlatSettings all = kept;
  for (const FlatSettings& layer : layers) {
    erase_overridden(kept, layer);
    erase_overridden(all, layer);
    for (const auto& [path, value] : layer) {
      if (!value.is_null()) all[path] = value;
    }
  }
  if (!has_slack_credential(all) && !all.contains({"slack", std::nullopt}))
    all.try_emplace({"slack", "enabled"}, kSlackIfConfigured);

  MergedSettings merged{nested_settings(all), {}};
  for (const auto& entry : kept) merged.kept.push_back(dotted_setting(entry.first));
  return merged;
}

nlohmann::json settings_beyond(const nlohmann::json& base, const nlohmann::json& config) {
  FlatSettings flat = flat_settings(config);
  for (const auto& [path, value] : flat_settings(base)) {
    if (flat.contains(path) && flat.at(path) == value) flat.erase(path);
  }
  return nested_settings(flat);
}

std::vector<std::string> dropped_settings(const nlohmann::json& before,
                                          const nlohmann::json& after) {
  FlatSettings dropped = flat_settings(before);
  dropped.erase({"slack", "enabled"});  // Its absence turns nothing off.
  for (const auto& entry : flat_settings(after)) erase_flat_setting(dropped, entry.first);
  std::vector<std::string> names;
  names.reserve(dropped.size());
  for (const auto& entry : dropped) names.push_back(dotted_setting(entry.first));
  return names;
}

}  // namespace node::cli
