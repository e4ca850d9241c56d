#include "node/config/cluster_settings.h"

#include <filesystem>
#include <utility>

#include "crdt/repository/repository.h"
#include "node/admin/settings/form.h"
#include "node/admin/settings/own.h"
#include "node/admin/settings/store.h"
#include "node/config/member_secrets.h"
#include "node/config/pending_settings.h"
#include "node/config/source.h"
#include "node/disk/store_reader.h"
#include "node/net/tls_trust.h"
#include "slack/base/json/json_reader.h"

namespace node {
namespace {

// Returns the part of the cluster's form that the file leaves in effect.
nlohmann::json not_overridden(const ConfigSource& source, const ConfigSection& section,
                              nlohmann::json form) {
  const nlohmann::json own = with_implied_keys(section, form_in(source.forms, section.name));
  if (section.name == kRetentionSection &&
      slack::number_at(form, "days") > slack::number_at(own, "days"))
    return form;
  if ((!own.empty() && !section.mixes) || slack::child(own, "enabled") == false) return nullptr;
  for (const auto& item : own.items()) form.erase(item.key());
  if (own.contains("signing_secret")) form.erase("previous_signing_secret");
  if (slack::true_at(slack::child(source.json, section.name), "instance_profile")) {
    form.erase("access_key_id");
    form.erase("secret_access_key");
  }
  return form;
}

crdt::Result<Config> load_with_forms(ConfigSource source, const SettingForms& shared) {
  if (!source.json.contains("admin")) source.json["admin"]["listen"] = Config().admin_listen;
  for (const auto& [name, stored] : shared) {
    const ConfigSection section = find_setting_section(name).value();
    const nlohmann::json form = not_overridden(source, section, stored);
    if (!form.empty()) insert_form(source.json, section, form, &source.shared_secrets);
  }
  const bool has_own_s3 = source.forms.contains("s3");
  auto config = load_source(source);
  if (config && config->s3 && !has_own_s3 && !config->s3->ca_file.empty()) {
    if (const auto trust = TlsTrust::load(config->s3->ca_file); !trust) return trust.error();
  }
  return config;
}

crdt::Result<void> check_shared_form(ConfigSource source, SettingForms shared,
                                     const ConfigSection& section, const nlohmann::json& form) {
  erase_section(source.json, section);
  source.forms.erase(section.name);
  shared[section.name] = form;
  const auto config = load_with_forms(std::move(source), shared);
  if (!config) return config.error();
  if (section.name == kSlackSection && config->lacks_slack_secret)
    return crdt::Error(
        "slack needs signing_secret, or app_token for Socket Mode, or enabled=false");
  if (section.name == "s3" && !config->s3) return crdt::Error("s3 needs access_key_id");
  return {};
}

// A joining peer gets from the file only what the cluster lacks.
std::string secrets_for_joiners(const ConfigSource& whole, const SettingForms& shared) {
  ConfigSource source = whole;
  for (const auto& [name, form] : shared) {
    const ConfigSection section = find_setting_section(name).value();
    if (!section.mixes) erase_section(source.json, section);
    for (const Setting& key : section.settings) {
      if (form.contains(key.name)) erase_setting(source.json, section, key);
    }
  }
  auto rest = load_source(source);
  if (!rest) rest = load_source(source = whole);
  return rest ? member_secrets_text(*rest, shared.contains(kSlackSection)) : "";
}

}  // namespace

Config with_cluster_settings(const Config& config, const SettingForms& shared) {
  const std::shared_ptr<const ConfigSource>& source = config.source;
  OwnSettings own{source->forms, source->text_hash};
  SettingForms usable = shared;
  std::erase_if(usable,
                [](const auto& one) { return find_provider_section(one.first).has_value(); });
  auto loaded = load_with_forms(*source, usable);
  if (!loaded) {
    for (const auto& [name, form] : std::exchange(usable, {})) {
      usable[name] = form;
      if (loaded = load_with_forms(*source, usable); loaded) continue;
      own.unusable[name] = loaded.error().message;
      usable.erase(name);
    }
    loaded = load_with_forms(*source, usable);
  }
  Config whole = config;
  if (loaded) {
    whole = *std::move(loaded);
    whole.source = source;
    if (!usable.empty()) whole.for_joiners = secrets_for_joiners(*source, usable);
  }
  own.lacks_slack_secret = whole.lacks_slack_secret;
  own.check = [source, usable](const ConfigSection& section, const nlohmann::json& form) {
    return check_shared_form(*source, usable, section, form);
  };
  whole.replica.app.of<OwnSettings>() = std::move(own);
  return whole;
}

SettingForms read_cluster_settings(crdt::Transaction& txn, const Config& config) {
  crdt::Repository repository;
  repository.use(txn);
  SharedSettingsReader reader;
  if (repository.open()) reader.update(repository, config.replica.gossip);
  return reader.current()->forms;
}

SettingForms read_cluster_settings(const std::string& path, const nlohmann::json& file) {
  ConfigSource source{std::filesystem::absolute(path), nlohmann::json::object()};
  for (const char* key : {"name", "letter", "data_dir", "identity_file", "admin", "peers"}) {
    if (file.contains(key)) source.json[key] = file[key];
  }
  source.json["slack"]["listen"] = slack::child(slack::child(file, "slack"), "listen");
  const auto loaded = load_source(source);  // It fails without a cluster secret.
  if (!loaded) return {};
  const Config& config = *loaded;
  SettingForms forms;
  if (const auto store = StoreReader::open(config.data_dir)) {
    forms = read_cluster_settings((*store)->begin(), config);
    if (!(*store)->end()) forms.clear();
  }
  return with_pending_settings(std::move(forms), read_pending_settings(config.data_dir));
}

SecretValues add_cluster_s3(const std::string& path, nlohmann::json& file) {
  ConfigSource source{path, {{"s3", slack::child(file, "s3")}}};
  if (file.contains("s3") && !file["s3"].is_object()) return {};
  if (!extract_forms(source.json, {}).empty()) return {};
  const ConfigSection section = find_setting_section("s3").value();
  const SettingForms shared = read_cluster_settings(path, file);
  if (!shared.contains("s3")) return {};
  insert_form(file, section, not_overridden(source, section, shared.at("s3")),
              &source.shared_secrets);
  return source.shared_secrets;
}

crdt::Result<Config> load_whole_config(const std::string& path, ConfigInputs& inputs) {
  auto config = load_config(path, inputs);
  if (!config) return config;
  return with_cluster_settings(*config, read_cluster_settings(path, config->source->json));
}

crdt::Result<Config> load_whole_config(const std::string& path) {
  ConfigInputs inputs;
  return load_whole_config(path, inputs);
}

}  // namespace node
