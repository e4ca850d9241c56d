#include "slack/domain/oncall/contacts/provider.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/runtime/feature/documents.h"

namespace slack::oncall {

nlohmann::json ProviderSection::copy_of(const ProviderSettings& provider) const {
  nlohmann::json section{{"url", provider.url}};
  if (provider.url.starts_with("http://")) section["allow_http"] = true;
  if (!provider.from.empty()) section["from"] = provider.from;
  copy(provider, section);
  return section;
}

const ProviderSection* Provider::section_in(const AppSettings& app) const {
  const bool is_replaced =
      alternative != nullptr && !app.of<PagingSettings>().section(alternative->key).url.empty();
  return is_replaced ? alternative : section;
}

bool Provider::has_section(std::string_view key) const {
  return (section != nullptr && section->key == key) ||
         (alternative != nullptr && alternative->key == key);
}

const ProviderSettings& Provider::settings_in(const AppSettings& app) const {
  return app.of<PagingSettings>().section(section == nullptr ? "" : section_in(app)->key);
}

std::string Provider::outbox_key() const { return documents::kPageOutbox.key(name); }

const Provider* find_provider(std::string_view name) {
  const auto found = std::ranges::find(providers(), name, &Provider::name);
  return found == providers().end() ? nullptr : &*found;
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
