#include "node/config/setting_places.h"

#include <algorithm>

#include "slack/base/json/json_reader.h"

namespace node {
namespace {

using FilePlace = nlohmann::json::json_pointer;

std::string webhook_name_of(const SettingSection& section) {
  return section.name.substr(kWebhookSectionPrefix.size());
}

std::string place_of_section(const nlohmann::json& file, const SettingSection& section) {
  if (!section.is_webhook()) return section.place;
  const nlohmann::json& list = slack::child(file, "webhooks");
  std::size_t index = 0;
  while (index < list.size() && slack::string_at(list[index], "name") != webhook_name_of(section))
    ++index;
  return section.place + '/' + std::to_string(index);
}

// Returns the key in SecretValues.
std::string secret_path_of(const SettingSection& section, std::string place) {
  place.erase(0, 1);
  if (section.is_webhook()) {
    place[place.find('/')] = '[';
    place.insert(place.find('/'), "]");
  }
  std::ranges::replace(place, '/', '.');
  return place;
}

void erase_place(nlohmann::json& file, const FilePlace& place) {
  if (place.empty() || !file.contains(place)) return;
  nlohmann::json& parent = file[place.parent_pointer()];
  if (parent.is_array()) {
    parent.erase(std::stoul(place.back()));
  } else {
    parent.erase(place.back());
  }
  if (parent.empty()) erase_place(file, place.parent_pointer());
}

}  // namespace

std::string place_of_setting(const nlohmann::json& file, const SettingSection& section,
                             const SettingKey& key) {
  return key.place.empty() ? place_of_section(file, section) + '/' + key.name : key.place;
}

SettingForms extract_forms(const nlohmann::json& file, const SecretValues& secrets) {
  std::vector<SettingSection> sections = setting_sections();
  for (const nlohmann::json& webhook : slack::child(file, "webhooks")) {
    const std::string name = std::string(kWebhookSectionPrefix) + slack::string_at(webhook, "name");
    sections.push_back(find_setting_section(name).value());
  }
  SettingForms forms;
  for (const SettingSection& section : sections) {
    if (section.provider != nullptr) continue;
    for (const SettingKey& key : section.keys) {
      const std::string place = place_of_setting(file, section, key);
      if (const auto secret = secrets.find(secret_path_of(section, place));
          secret != secrets.end()) {
        forms[section.name][key.name] = secret->second;
      } else if (file.contains(FilePlace(place)) &&
                 (key.name != "enabled" || file[FilePlace(place)] != kSlackIfConfigured)) {
        forms[section.name][key.name] = file[FilePlace(place)];
      }
    }
  }
  return forms;
}

void insert_form(nlohmann::json& file, const SettingSection& section, const nlohmann::json& form,
                 SecretValues* secrets) {
  if (section.is_webhook())
    file[FilePlace(place_of_section(file, section))]["name"] = webhook_name_of(section);
  for (const SettingKey& key : section.keys) {
    if (!form.contains(key.name)) continue;
    const std::string place = place_of_setting(file, section, key);
    if (!key.is_secret || secrets == nullptr) {
      file[FilePlace(key.is_secret ? place + "_file" : place)] = form[key.name];
      continue;
    }
    erase_setting(file, section, key);  // It may name a file that does not exist.
    (*secrets)[secret_path_of(section, place)] = slack::string_at(form, key.name);
    nlohmann::json& parent = file[FilePlace(place).parent_pointer()];
    if (parent.is_null()) parent = nlohmann::json::object();
  }
}

void erase_setting(nlohmann::json& file, const SettingSection& section, const SettingKey& key) {
  const std::string place = place_of_setting(file, section, key);
  for (const char* suffix : {"", "_file", "_env"}) erase_place(file, FilePlace(place + suffix));
}

void erase_section(nlohmann::json& file, const SettingSection& section) {
  if (section.is_webhook() || section.provider != nullptr)
    return erase_place(file, FilePlace(place_of_section(file, section)));
  for (const SettingKey& key : section.keys) erase_setting(file, section, key);
}

}  // namespace node
