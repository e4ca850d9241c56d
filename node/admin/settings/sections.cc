#include "node/admin/settings/sections.h"

#include <algorithm>
#include <utility>

#include "slack/base/text/ascii.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/oncall/contacts/provider.h"
#include "slack/features.h"

namespace node {
namespace {

ConfigSection shared_part_of(ConfigSection section) {
  std::erase_if(section.settings,
                [](const Setting& row) { return !row.has(slack::setting::kShared); });
  return section;
}

Setting stored_as(const char* name, Setting row, const std::string& object) {
  row.place = object + '/' + std::exchange(row.name, name);
  return row;
}

ConfigSection section_of_webhook(std::string_view name) {
  ConfigSection section = shared_part_of(
      **std::ranges::find(slack::app_hooks().config_sections, "webhooks", &ConfigSection::name));
  section.name = std::string(kWebhookSectionPrefix).append(name);
  return section;
}

std::vector<ConfigSection> make_setting_sections() {
  std::vector<ConfigSection> all{
      shared_part_of(slack_section()),
      {.name = "urls",
       .settings = {stored_as("console", console_url_setting(), "/admin"),
                    stored_as("links", slack::oncall::links_url_setting(), "/paging")},
       .mixes = true},
      shared_part_of(s3_section()),
      {kRetentionSection, {stored_as("days", retention_setting(), "")}}};
  for (const ConfigSection* section : slack::app_hooks().config_sections) {
    if (section->items_max == 0 && section->parts.empty()) all.push_back(shared_part_of(*section));
  }
  for (const ConfigSection* provider : slack::oncall::provider_sections())
    all.push_back(shared_part_of(*provider));
  std::erase_if(all, [](const ConfigSection& section) { return section.settings.empty(); });
  return all;
}

}  // namespace

const std::vector<ConfigSection>& setting_sections() {
  static const std::vector<ConfigSection> kSections = make_setting_sections();
  return kSections;
}

crdt::Result<ConfigSection> find_setting_section(std::string_view name) {
  std::string wanted = slack::to_lower(slack::trim(name));
  if (wanted.starts_with(kWebhookSectionPrefix)) {
    const std::string_view webhook = slack::trim(name).substr(kWebhookSectionPrefix.size());
    if (slack::is_name(webhook)) return section_of_webhook(webhook);
    return crdt::Error(
        "a webhook's name has up to 24 letters, digits, dots, dashes and underscores");
  }
  std::ranges::replace(wanted, '-', '_');
  for (const ConfigSection& section : setting_sections()) {
    if (section.name == wanted) return section;
  }
  const slack::oncall::Provider* provider = slack::oncall::find_provider(wanted);
  if (provider != nullptr && provider->section != nullptr)
    return shared_part_of(*provider->section);
  return crdt::Error("the cluster stores no such section; expected one of webhooks.NAME, " +
                     slack::comma_list(setting_sections(), &ConfigSection::name));
}

crdt::Result<ConfigSection> find_provider_section(std::string_view name) {
  auto found = find_setting_section(name);
  if (found && found->is_provider) return found;
  return crdt::Error("there is no such provider; expected one of " +
                     slack::comma_list(slack::oncall::provider_sections(), &ConfigSection::name));
}

std::string document_of(const ConfigSection& section) {
  return std::string(kSettingsDocuments.at(section.is_provider ? 0 : 1));
}

std::string key_names_of(const ConfigSection& section) {
  return slack::comma_list(section.settings, [](const Setting& row) {
    return row.type == Setting::Type::kRoutingKeys ? row.name + ".NAME" : row.name;
  });
}

const nlohmann::json& form_in(const SettingForms& forms, std::string_view section) {
  static const nlohmann::json kNone;
  const auto found = forms.find(section);
  return found == forms.end() ? kNone : found->second;
}

}  // namespace node
