#include "node/config/setting_places.h"

#include <algorithm>

#include "slack/base/json/json_reader.h"

namespace node {
namespace {

using FilePlace = nlohmann::json::json_pointer;

bool is_webhook(const ConfigSection& section) { return section.items_max > 0; }

std::string webhook_name_of(const ConfigSection& section) {
  return section.name.substr(kWebhookSectionPrefix.size());
}

std::string place_of_section(const nlohmann::json& file, const ConfigSection& section) {
  if (!is_webhook(section)) return (section.is_provider ? "/paging/" : "/") + section.name;
  const nlohmann::json& list = slack::child(file, "webhooks");
  std::size_t index = 0;
  while (index < list.size() && slack::string_at(list[index], "name") != webhook_name_of(section))
    ++index;
  return "/webhooks/" + std::to_string(index);
}

// Returns the key in SecretValues.
std::string secret_path_of(const ConfigSection& section, std::string place) {
  place.erase(0, 1);
  if (is_webhook(section)) {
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

std::string place_of_setting(const nlohmann::json& file, const ConfigSection& section,
                             const Setting& key) {
  return key.place.empty() ? place_of_section(file, section) + '/' + key.name : key.place;
}

SettingForms extract_forms(const nlohmann::json& file, const SecretValues& secrets) {
  std::vector<ConfigSection> sections = setting_sections();
  for (const nlohmann::json& webhook : slack::child(file, "webhooks")) {
    const std::string name = std::string(kWebhookSectionPrefix) + slack::string_at(webhook, "name");
    sections.push_back(find_setting_section(name).value());
  }
  SettingForms forms;
  for (const ConfigSection& section : sections) {
    if (section.is_provider) continue;
    for (const Setting& key : section.settings) {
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

void insert_form(nlohmann::json& file, const ConfigSection& section, const nlohmann::json& form,
                 SecretValues* secrets) {
  if (is_webhook(section))
    file[FilePlace(place_of_section(file, section))]["name"] = webhook_name_of(section);
  for (const Setting& key : section.settings) {
    if (!form.contains(key.name)) continue;
    const std::string place = place_of_setting(file, section, key);
    if (!key.is_secret() || secrets == nullptr) {
      file[FilePlace(key.is_secret() ? place + "_file" : place)] = form[key.name];
      continue;
    }
    erase_setting(file, section, key);  // It may name a file that does not exist.
    (*secrets)[secret_path_of(section, place)] = slack::string_at(form, key.name);
    nlohmann::json& parent = file[FilePlace(place).parent_pointer()];
    if (parent.is_null()) parent = nlohmann::json::object();
  }
}

void erase_setting(nlohmann::json& file, const ConfigSection& section, const Setting& key) {
  const std::string place = place_of_setting(file, section, key);
  for (const char* suffix : {"", "_file", "_env"}) erase_place(file, FilePlace(place + suffix));
}

void erase_section(nlohmann::json& file, const ConfigSection& section) {
  if (is_webhook(section) || section.is_provider)
    return erase_place(file, FilePlace(place_of_section(file, section)));
  for (const Setting& key : section.settings) erase_setting(file, section, key);
}

}  // namespace node
