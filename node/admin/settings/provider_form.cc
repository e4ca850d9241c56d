#include "node/admin/settings/provider_form.h"

#include <nlohmann/json.hpp>

#include "crdt/base/bytes.h"
#include "slack/base/json/json_reader.h"
#include "slack/domain/oncall/entries/values.h"

namespace node {
namespace {

class FormServices final : public slack::ConfigServices {
 public:
  void secret(slack::ValueReader& section, const std::string& name, bool required,
              UseSecret use) override {
    const std::string text = section.text_or(name, "");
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

nlohmann::json provider_form(const slack::oncall::ProviderSection& section,
                             const slack::oncall::ProviderSettings& settings) {
  nlohmann::json form = nlohmann::json::object();
  if (settings.url.empty()) return form;
  const nlohmann::json copy = section.copy_of(settings);
  for (const auto& item : copy.items()) {
    const std::string& key = item.key();
    if (item.value().is_string() ? !slack::string_at(copy, key).empty()
                                 : item.value().is_primitive() && !item.value().is_null())
      form[key.substr(0, key.rfind("_file"))] = item.value();
  }
  for (const nlohmann::json& service : slack::child(copy, "services"))
    form[crdt::concat(kServiceSecretPrefix, slack::string_at(service, "name"))] =
        slack::string_at(service, "routing_key_file");
  return form;
}

crdt::Result<slack::oncall::ProviderSettings> read_provider_form(
    const slack::oncall::ProviderSection& section, const nlohmann::json& form) {
  nlohmann::json nested = nlohmann::json::object();
  nlohmann::json services;
  for (const auto& item : form.items()) {
    if (item.key().starts_with(kServiceSecretPrefix)) {
      services.push_back({{"name", item.key().substr(kServiceSecretPrefix.size())},
                          {"routing_key", item.value()}});
    } else {
      nested[item.key()] = item.value();
    }
  }
  if (!services.is_null()) nested["services"] = std::move(services);
  std::optional<crdt::Error> error;
  slack::ValueReader reader(nested, error, "");
  FormServices inline_secrets;
  slack::oncall::ProviderSettings settings;
  section.load(reader, inline_secrets, settings);
  if (error) return *error;
  return settings;
}

}  // namespace node
