#include "node/admin/settings/provider_form.h"

#include <nlohmann/json.hpp>

#include "crdt/base/bytes.h"
#include "slack/domain/oncall/entries/values.h"

namespace node {
namespace {

class FormServices final : public slack::ConfigServices {
 public:
  void secret(slack::ValueReader& section, const std::string& name, bool required,
              UseSecret use) override {
    const std::string text = section.text_or(name + "_file", "");
    if (text.empty() && required) section.fail(name, "is missing");
    if (text.empty()) return;
    if (const auto used = use(text); !used) section.fail(name, used.error().message);
  }

  std::string url(slack::ValueReader& section) override {
    if (!section.has("url")) section.fail("url", "is missing");
    return slack::oncall::read_web_url(section["url"], section.flag_or("allow_http", false), false);
  }
};

}  // namespace

nlohmann::json provider_form(const ConfigSection& section,
                             slack::oncall::ProviderSettings settings) {
  nlohmann::json form = nlohmann::json::object();
  if (settings.url.empty()) return form;
  if (settings.url.starts_with("http://")) form["allow_http"] = true;
  for (const Setting& row : section.settings) {
    if (!row.field.get) continue;
    const nlohmann::json value = row.field.get({nullptr, {&settings}});
    if (row.type == Setting::Type::kRoutingKeys) {
      for (const auto& item : value.items())
        form[crdt::concat(row.name, ".", item.key())] = item.value();
    } else if (value != "") {
      form[row.name] = value;
    }
  }
  return form;
}

SettingForms provider_forms(const slack::AppSettings& app) {
  SettingForms forms;
  const auto& providers = app.of<slack::oncall::PagingSettings>().providers;
  for (const ConfigSection* section : slack::oncall::provider_sections()) {
    nlohmann::json form = provider_form(*section, find_settings(providers, section->name));
    if (!form.empty()) forms.emplace(section->name, std::move(form));
  }
  return forms;
}

nlohmann::json provider_in_file(const ConfigSection& section, const nlohmann::json& form) {
  nlohmann::json nested = nlohmann::json::object();
  for (const auto& item : form.items()) {
    const Setting* row = section.find(item.key());
    if (row == nullptr) continue;
    if (row->type == Setting::Type::kRoutingKeys) {
      nested[row->name].push_back(
          {{"name", item.key().substr(row->name.size() + 1)}, {"routing_key_file", item.value()}});
    } else {
      nested[row->keys_in_file().front()] = item.value();
    }
  }
  return nested;
}

crdt::Result<slack::oncall::ProviderSettings> read_provider_form(const ConfigSection& section,
                                                                 const nlohmann::json& form) {
  const nlohmann::json nested = provider_in_file(section, form);
  std::optional<crdt::Error> error;
  slack::ValueReader reader(nested, error, "");
  FormServices inline_secrets;
  slack::oncall::ProviderSettings settings;
  slack::read_section(section, reader, inline_secrets, {nullptr, {&settings}});
  if (error) return *error;
  return settings;
}

}  // namespace node
