#include "slack/domain/oncall/contacts/provider.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "crdt/base/parse_integer.h"
#include "slack/runtime/feature/documents.h"

namespace slack::oncall {

ConfigSection provider_section(std::string_view name, std::vector<Setting> settings,
                               ConfigSection::Load load) {
  return {.name = std::string(name),
          .settings = std::move(settings),
          .load = std::move(load),
          .adopt = adopt_all<PagingSettings>,
          .is_provider = true};
}

Setting provider_text(const std::string& name, unsigned traits, const char* fallback) {
  const auto get = [name](const SettingOwners& in) { return in.of<ProviderSettings>().at(name); };
  const auto set = [name](const SettingOwners& in, const nlohmann::json& value) {
    in.of<ProviderSettings>().more[name] =
        value.is_string() ? value.get<std::string>() : value.dump();
  };
  return setting::text(name, {get, set, fallback}, traits);
}

Setting provider_number(const std::string& name, std::size_t fallback, std::size_t min,
                        std::size_t max, unsigned traits) {
  const auto get = [name, fallback](const SettingOwners& in) {
    return crdt::parse_integer<std::size_t>(in.of<ProviderSettings>().at(name)).value_or(fallback);
  };
  return setting::number(name, {get, provider_text(name, traits).field.set, fallback}, min, max,
                         traits);
}

SettingField provider_secret(const std::string& key) {
  const auto get = [key](const SettingOwners& in) {
    return in.of<ProviderSettings>().secret_at(key);
  };
  const auto set = [key](const SettingOwners& in, const nlohmann::json& value) {
    in.of<ProviderSettings>().secrets[key] = value.get<std::string>();
  };
  return {get, set, ""};
}

Setting links_url_setting() {
  return setting::text("public_url", &PagingSettings::public_url, setting::kSharedAlone);
}

const ConfigSection* Provider::section_in(const AppSettings& app) const {
  const bool is_replaced =
      alternative != nullptr && !app.of<PagingSettings>().section(alternative->name).url.empty();
  return is_replaced ? alternative : section;
}

bool Provider::has_section(std::string_view key) const {
  return (section != nullptr && section->name == key) ||
         (alternative != nullptr && alternative->name == key);
}

std::set<std::string> Provider::carriers() const {
  std::set<std::string> names;
  if (name == kDirectMessages) names.emplace(name);
  for (const ConfigSection* one : {section, alternative}) {
    if (one != nullptr) names.insert(one->name);
  }
  return names;
}

const ProviderSettings& Provider::settings_in(const AppSettings& app) const {
  return app.of<PagingSettings>().section(section == nullptr ? std::string_view()
                                                             : section_in(app)->name);
}

std::string Provider::outbox_key() const { return documents::kPageOutbox.key(name); }

const Provider* find_provider(std::string_view name) {
  const auto found = std::ranges::find(providers(), name, &Provider::name);
  return found == providers().end() ? nullptr : &*found;
}

std::set<std::string> provider_names() {
  std::set<std::string> names;
  for (const Provider& provider : providers()) names.merge(provider.carriers());
  return names;
}

std::vector<const Provider*> contact_providers() {
  std::vector<const Provider*> found;
  for (const Provider& provider : providers()) {
    if (provider.read_address != nullptr) found.push_back(&provider);
  }
  return found;
}

bool can_send(FeatureContext& context, const Provider& provider) {
  if (provider.section == nullptr)
    return provider.is_available == nullptr || provider.is_available(context);
  return !provider.settings_in(context.settings()).url.empty();
}

bool is_set_up(const AppSettings& settings, const Contact& contact) {
  const Provider& provider = *contact.provider;
  const ProviderSettings& own = provider.settings_in(settings);
  return (provider.section == nullptr || !own.url.empty()) &&
         (provider.knows_address == nullptr || provider.knows_address(own, contact.address));
}

bool can_send(FeatureContext& context, const Contact& contact) {
  return can_send(context, *contact.provider) && is_set_up(context.settings(), contact);
}

bool is_personal(const Contact& contact) {
  return contact.provider->is_personal != nullptr && contact.provider->is_personal(contact.address);
}

}  // namespace slack::oncall
