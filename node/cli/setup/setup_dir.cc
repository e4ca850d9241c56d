#include "node/cli/setup/setup_dir.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "node/config/config.h"
#include "node/os/new_file.h"
#include "node/os/privileges.h"
#include "node/os/text_file.h"
#include "slack/base/json/json_reader.h"

namespace node::cli {

crdt::Result<SetupDir> SetupDir::open(const std::string& dir) {
  SetupDir opened;
  opened.dir_ = dir;
  drop_privileges_for(opened.config_file());
  // This reports a syntax error with its position.
  if (const auto place = read_store_location(opened.config_file()); !place) return place.error();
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
  if (const auto answers = read_text_file(dir + "/setup.json")) {
    auto parsed = slack::parse_json(answers->text);
    if (parsed && parsed->is_object()) opened.answers_ = std::move(*parsed);
  }
  return opened;
}

std::string SetupDir::setting(const std::string& place) const {
  const nlohmann::ordered_json::json_pointer pointer(place);
  if (!config_.contains(pointer) || !config_.at(pointer).is_string()) return "";
  return config_.at(pointer).get<std::string>();
}

void SetupDir::set_slack(const std::string& key, const std::string& value) {
  if (value.empty()) {
    config_["slack"].erase(key);
  } else {
    config_["slack"][key] = value;
  }
}

void SetupDir::set(const std::string& place, nlohmann::ordered_json value) {
  config_[nlohmann::ordered_json::json_pointer(place)] = std::move(value);
}

bool SetupDir::has_provider() const {
  const auto paging = config_.find("paging");
  return paging != config_.end() &&
         std::ranges::any_of(*paging, &nlohmann::ordered_json::is_object);
}

crdt::Result<void> SetupDir::save_config() {
  if (config_ == saved_config_) return {};
  if (!original_.empty()) {
    if (auto kept = replace_file(config_file() + ".orig", original_); !kept) return kept;
  }
  auto saved = replace_file(config_file(), config_.dump(2) + "\n");
  if (saved) saved_config_ = config_;
  return saved;
}

std::string SetupDir::answer(const std::string& question) const {
  return slack::string_at(answers_, question);
}

crdt::Result<void> SetupDir::save_answer(const std::string& question, const std::string& value) {
  if (answer(question) == value) return {};
  answers_[question] = value;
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

crdt::Result<std::string> SetupDir::stored(Credential credential) const {
  if (!path_exists(file_of(credential))) return std::string();
  auto file = read_text_file(file_of(credential));
  if (!file) return file.error();
  return std::move(file->text);
}

crdt::Result<void> SetupDir::store(Credential credential, const std::string& value) const {
  return replace_file(file_of(credential), value + "\n");
}

void SetupDir::configure(Credential credential) {
  const CredentialInfo info = info_of(credential);
  if (!variable_of(credential).empty() || !setting("/slack/" + info.key + "_file").empty()) return;
  set_slack(info.key + "_file", info.file);
}

}  // namespace node::cli
