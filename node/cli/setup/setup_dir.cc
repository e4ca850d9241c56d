#include "node/cli/setup/setup_dir.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "node/admin/settings/form.h"
#include "node/config/cluster_settings.h"
#include "node/config/config.h"
#include "node/config/pending_settings.h"
#include "node/config/setting_places.h"
#include "node/os/new_file.h"
#include "node/os/privileges.h"
#include "node/os/text_file.h"
#include "slack/base/json/json_reader.h"

namespace node::cli {
namespace {

// Both are null if the cluster cannot store the setting at `place`.
std::pair<const ConfigSection*, const Setting*> shared_key_at(const std::string& place) {
  for (const ConfigSection& section : setting_sections()) {
    for (const Setting& key : section.settings) {
      if (place_of_setting({}, section, key) == place) return {&section, &key};
    }
  }
  return {};
}

std::string place_of_credential(Credential credential) {
  return "/slack/" + info_of(credential).key;
}

}  // namespace

crdt::Result<SetupDir> SetupDir::open(const std::string& dir) {
  SetupDir opened;
  opened.dir_ = dir;
  drop_privileges_for(opened.config_file());
  // This reports a syntax error with its position.
  const auto place = read_store_location(opened.config_file());
  if (!place) return place.error();
  opened.data_dir_ = place->data_dir;
  const auto file = read_text_file(opened.config_file());
  if (!file) return file.error();
  opened.config_ = nlohmann::ordered_json::parse(file->text, nullptr, false);
  if (opened.config_.is_discarded()) {  // YAML or UTF-16.
    const auto parsed = parse_config(file->text, opened.config_file());
    if (!parsed) return parsed.error();
    opened.config_ = *parsed;
    opened.original_ = file->text;
  }
  if (!opened.config_.is_object() || !opened.config_["slack"].is_object()) {
    return crdt::Error(opened.config_file() + " has no slack section");
  }
  opened.saved_config_ = opened.config_;
  opened.shared_ = read_cluster_settings(opened.config_file(), opened.config_);
  opened.has_secret_files_ = std::ranges::any_of(
      kCredentials, [&](Credential one) { return path_exists(opened.file_of(one)); });
  if (const auto answers = read_text_file(dir + "/setup.json")) {
    auto parsed = slack::parse_json(answers->text);
    if (parsed && parsed->is_object()) opened.answers_ = std::move(*parsed);
  }
  return opened;
}

bool SetupDir::file_has(const ConfigSection& section, const Setting& key) const {
  nlohmann::json without = saved_config_;
  erase_setting(without, section, key);
  return without != nlohmann::json(saved_config_);
}

bool SetupDir::shares(const std::string& place) const {
  const auto found = shared_key_at(place);
  if (found.first == nullptr || !config_.at("peers").contains("cluster_secret_file")) return false;
  const ConfigSection& section = *found.first;
  if (section.mixes && shared_.contains(section.name)) return !file_has(section, *found.second);
  if (section.name == kSlackSection && has_secret_files_) return false;
  return std::ranges::none_of(section.settings,
                              [&](const Setting& key) { return file_has(section, key); });
}

nlohmann::json SetupDir::value_at(const std::string& place) const {
  if (shares(place)) {
    const auto [section, key] = shared_key_at(place);
    return slack::child(form_in(with_pending_settings(shared_, changes_), section->name),
                        key->name);
  }
  const nlohmann::ordered_json::json_pointer pointer(place);
  return config_.contains(pointer) ? nlohmann::json(config_.at(pointer)) : nlohmann::json();
}

std::string SetupDir::setting(const std::string& place) const {
  const nlohmann::json value = value_at(place);
  return value.is_string() ? value.get<std::string>() : "";
}

void SetupDir::set_slack(const std::string& key, const std::string& value) {
  set("/slack/" + key, slack::text_or_null(value));
}

void SetupDir::set(const std::string& place, nlohmann::ordered_json value) {
  const nlohmann::ordered_json::json_pointer pointer(place);
  if (shares(place)) {
    const auto [section, key] = shared_key_at(place);
    // Another server gets a secret only if that is given again.
    if (!section->mixes || value_at(place) != nlohmann::json(value))
      changes_[section->name][key->name] = value;
  } else if (!value.is_null()) {
    config_[pointer] = std::move(value);
  } else if (config_.contains(pointer)) {
    config_[pointer.parent_pointer()].erase(pointer.back());
  }
}

bool SetupDir::has_slack() const { return value_at("/slack/enabled") != false; }

bool SetupDir::has_provider() const {
  for (const auto& [name, form] : shared_) {
    if (find_provider_section(name)) return true;
  }
  const auto paging = config_.find("paging");
  return paging != config_.end() &&
         std::ranges::any_of(*paging, &nlohmann::ordered_json::is_object);
}

crdt::Result<void> SetupDir::check_shared() const {
  for (const auto& [name, changes] : changes_) {
    const auto form =
        changed_form(find_setting_section(name).value(), form_in(shared_, name), changes);
    if (!form) return crdt::Error(crdt::concat(name, ": ", form.error().message));
  }
  return {};
}

crdt::Result<void> SetupDir::save_shared() {
  auto done = make_dir(data_dir_);
  if (done) done = add_pending_settings(data_dir_, changes_);
  if (done) shared_ = with_pending_settings(shared_, std::exchange(changes_, {}));
  for (const Credential credential : kCredentials) {
    if (done) done = save_answer(info_of(credential).key, "");
  }
  return done;
}

crdt::Result<void> SetupDir::save_config() {
  if (auto valid = check_shared(); !valid) return valid;
  // A running peer must see a new `slack.api_url` before it sees the tokens for that address.
  if (config_ != saved_config_) {
    if (!original_.empty()) {
      if (auto kept = replace_file(config_file() + ".orig", original_); !kept) return kept;
    }
    if (auto saved = replace_file(config_file(), config_.dump(2) + "\n"); !saved) return saved;
    saved_config_ = config_;
  }
  return save_shared();
}

std::string SetupDir::answer(const std::string& question) const {
  return slack::string_at(answers_, question);
}

crdt::Result<void> SetupDir::save_answer(const std::string& question, const std::string& value) {
  if (answer(question) == value) return {};
  answers_[question] = value;
  if (value.empty()) answers_.erase(question);
  return replace_file(dir_ + "/setup.json", answers_.dump(2) + "\n");
}

std::string SetupDir::variable_of(Credential credential) const {
  return setting("/slack/" + info_of(credential).key + "_env");
}

std::string SetupDir::file_of(Credential credential) const {
  const CredentialInfo info = info_of(credential);
  const std::string named = setting("/slack/" + info.key + "_file");
  return (std::filesystem::path(dir_) / (named.empty() ? info.file : named)).string();
}

bool SetupDir::is_configured(Credential credential) const {
  const std::string place = place_of_credential(credential);
  return !(setting(place) + setting(place + "_file") + variable_of(credential)).empty();
}

crdt::Result<std::string> SetupDir::stored(Credential credential) const {
  if (const std::string place = place_of_credential(credential); shares(place)) {
    const std::string given = answer(info_of(credential).key);
    return given.empty() ? setting(place) : given;
  }
  if (!path_exists(file_of(credential))) return std::string();
  auto file = read_text_file(file_of(credential));
  if (!file) return file.error();
  return std::move(file->text);
}

crdt::Result<void> SetupDir::store(Credential credential, const std::string& value) {
  if (shares(place_of_credential(credential))) return save_answer(info_of(credential).key, value);
  return replace_file(file_of(credential), value + "\n");
}

void SetupDir::configure(Credential credential) {
  const CredentialInfo info = info_of(credential);
  if (shares(place_of_credential(credential)))
    return set_slack(info.key, stored(credential).value());
  if (!is_configured(credential)) set_slack(info.key + "_file", info.file);
}

}  // namespace node::cli
