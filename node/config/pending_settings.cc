#include "node/config/pending_settings.h"

#include <filesystem>

#include "node/os/text_file.h"
#include "slack/base/json/json_reader.h"

namespace node {
namespace {

std::string pending_file(const std::string& data_dir, const std::string& section) {
  return data_dir + '/' + section + ".pending";
}

nlohmann::json read_pending_file(const std::string& path) {
  const auto file = read_text_file(path);
  nlohmann::json changes = slack::parse_json(file ? file->text : "{}").value_or(nullptr);
  return changes.is_object() ? changes : nlohmann::json::object();
}

}  // namespace

SettingForms read_pending_settings(const std::string& data_dir) {
  SettingForms pending;
  for (const ConfigSection& section : setting_sections()) {
    nlohmann::json changes = read_pending_file(pending_file(data_dir, section.name));
    if (!changes.empty()) pending[section.name] = std::move(changes);
  }
  return pending;
}

SettingForms with_pending_settings(SettingForms forms, const SettingForms& pending) {
  for (const auto& [name, changes] : pending) forms[name].merge_patch(changes);
  return forms;
}

crdt::Result<void> add_pending_settings(const std::string& data_dir, const SettingForms& changes) {
  for (const auto& [name, more] : changes) {
    const std::string path = pending_file(data_dir, name);
    nlohmann::json all = read_pending_file(path);
    all.update(more);
    if (auto written = replace_file(path, slack::json_text(all)); !written) return written;
  }
  return {};
}

crdt::Result<void> remove_pending_settings(const std::string& data_dir, const std::string& section,
                                           const nlohmann::json& stored) {
  const std::string path = pending_file(data_dir, section);
  std::error_code error;
  if (read_pending_file(path) == stored) std::filesystem::remove(path, error);
  if (error) return crdt::Error("cannot delete " + path + ": " + error.message());
  return {};
}

}  // namespace node
