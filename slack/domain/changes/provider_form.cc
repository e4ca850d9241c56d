#include "slack/domain/changes/provider_form.h"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>

#include "crdt/base/bytes.h"
#include "crdt/base/parse_integer.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/oncall/values.h"

namespace slack::oncall {
namespace {

constexpr std::string_view kSecretFileSuffix = "_file";
constexpr std::string_view kServiceSecretPrefix = "services.";

class FormServices final : public ConfigServices {
 public:
  void secret(ValueReader& section, const std::string& name, bool required,
              UseSecret use) override {
    const std::string text = section.text_or(name, "");
    if (text.empty() && required) section.fail(name, "is missing");
    if (text.empty()) return;
    if (const auto used = use(text); !used) section.fail(name, used.error().message);
  }

  std::string url(ValueReader& section) override {
    if (!section.has("url")) section.fail("url", "is missing");
    return read_web_url(section["url"], section.flag_or("allow_http", false), false);
  }
};

std::vector<std::string> form_keys(const ProviderSection& section) {
  std::vector<std::string> keys;
  for (std::string_view key : section.settings) {
    if (key.ends_with(kSecretFileSuffix)) key.remove_suffix(kSecretFileSuffix.size());
    if (!key.ends_with("_env")) keys.emplace_back(key == "services" ? "services.NAME" : key);
  }
  return keys;
}

// A command line and a browser's form give every value as text.
nlohmann::json typed_setting(const std::string& key, const nlohmann::json& value) {
  if (!value.is_string()) return value;
  const std::string text(without_padding(value.get_ref<const std::string&>()));
  if (key == "allow_http" && (to_lower(text) == "true" || to_lower(text) == "false"))
    return to_lower(text) == "true";
  const auto number =
      key.starts_with("max_") ? crdt::parse_integer<std::uint64_t>(text) : std::nullopt;
  return number ? nlohmann::json(*number) : text_or_null(text);
}

std::string host_of_url(const std::string& url) {
  const std::size_t start = std::min(url.find("://") + 3, url.size());
  const char* ends = url[start] == '[' ? "]" : ":/?";  // An IPv6 address has colons.
  return to_lower(url.substr(start, url.find_first_of(ends, start) - start));
}

bool is_url_setting(std::string_view key) { return key == "url" || key.ends_with("_url"); }

// Returns the host of each setting that has one, which for `url` can be a default.
std::map<std::string, std::string> hosts_in_form(const ProviderSection& section,
                                                 const nlohmann::json& form) {
  std::map<std::string, std::string> hosts;
  for (const auto& item : form.items()) {
    if (is_url_setting(item.key())) hosts[item.key()] = host_of_url(string_at(form, item.key()));
  }
  if (const auto settings = read_form(section, form)) hosts["url"] = host_of_url(settings->url);
  return hosts;
}

// OAuth replaces the password, so its server never gets that.
bool may_be_sent_to(std::string_view url_key, std::string_view secret_key) {
  return url_key != "token_url" || secret_key != "password";
}

constexpr const char* kHiddenUrlPath = "/(hidden)";

// A query, or the path of a webhook, is often the credential.
std::string shown_url(const ProviderSection& section, std::string url) {
  url.resize(std::min(url.size(), url.find('?')));
  const std::size_t path = url.find('/', url.find("//") + 2);
  return section.key == "webhook" && path < url.size() - 1 ? url.substr(0, path) + kHiddenUrlPath
                                                           : url;
}

}  // namespace

crdt::Result<const ProviderSection*> find_provider_section(std::string_view name) {
  std::string wanted = to_lower(trim(name));
  std::ranges::replace(wanted, '-', '_');
  for (const ProviderSection* section : provider_sections()) {
    if (section->key == wanted) return section;
  }
  const Provider* provider = find_provider(wanted);
  if (provider != nullptr && provider->section != nullptr) return provider->section;
  return crdt::Error("there is no such provider; expected one of " +
                     comma_list(provider_sections(), &ProviderSection::key));
}

bool is_secret_setting(const ProviderSection& section, std::string_view key) {
  const std::string setting =
      key.starts_with(kServiceSecretPrefix) ? "services" : crdt::concat(key, kSecretFileSuffix);
  return std::ranges::count(section.settings, setting) > 0;
}

nlohmann::json form_of(const ProviderSection& section, const ProviderSettings& settings) {
  nlohmann::json form = nlohmann::json::object();
  if (settings.url.empty()) return form;
  const nlohmann::json copy = section.copy_of(settings);
  for (const auto& item : copy.items()) {
    const std::string& key = item.key();
    if (item.value().is_primitive() && !typed_setting(key, item.value()).is_null())
      form[key.substr(0, key.rfind(kSecretFileSuffix))] = item.value();
  }
  for (const nlohmann::json& service : child(copy, "services"))
    form[crdt::concat(kServiceSecretPrefix, string_at(service, "name"))] =
        string_at(service, "routing_key_file");
  return form;
}

crdt::Result<ProviderSettings> read_form(const ProviderSection& section,
                                         const nlohmann::json& form) {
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
  ValueReader reader(nested, error, "");
  FormServices inline_secrets;
  ProviderSettings settings;
  section.load(reader, inline_secrets, settings);
  if (error) return *error;
  return settings;
}

crdt::Result<nlohmann::json> changed_form(const ProviderSection& section,
                                          const nlohmann::json& form,
                                          const nlohmann::json& changes) {
  if (!changes.is_object()) return crdt::Error("expected an object with the settings to change");
  const std::vector<std::string> keys = form_keys(section);
  nlohmann::json changed = form;
  for (const auto& item : changes.items()) {
    const std::string& key = item.key();
    if (!is_secret_setting(section, key) && std::ranges::count(keys, key) == 0)
      return crdt::Error(crdt::concat(section.key, " has no setting ", quote_typed(key),
                                      "; it has ", comma_list(keys)));
    changed[key] = typed_setting(key, item.value());
    if (changed[key].is_null()) changed.erase(key);
  }
  if (string_at(changed, "url").ends_with(kHiddenUrlPath))
    return crdt::Error("url: give the whole address");
  const auto after = read_form(section, changed);
  if (!after) return after.error();
  auto old_hosts = hosts_in_form(section, form);
  for (const auto& [url_key, host] : hosts_in_form(section, changed)) {
    if (old_hosts[url_key] == host) continue;
    for (const auto& item : changed.items()) {
      if (is_secret_setting(section, item.key()) && may_be_sent_to(url_key, item.key()) &&
          !changes.contains(item.key()))
        return crdt::Error(item.key() +
                           ": the stored one is for another server; give it again, or remove it");
    }
  }
  return {boost::system::in_place_value, std::move(changed)};
}

nlohmann::json describe_form(const ProviderSection& section, const nlohmann::json& form) {
  nlohmann::json out{{"settings", nlohmann::json::object()}, {"secrets", nlohmann::json::array()}};
  const std::vector<std::string> keys = form_keys(section);
  for (const auto& item : form.items()) {
    // What only a later release knows may be a secret too.
    if (is_secret_setting(section, item.key()) || std::ranges::count(keys, item.key()) == 0) {
      out["secrets"].push_back(item.key());
    } else if (is_url_setting(item.key())) {
      out["settings"][item.key()] = shown_url(section, string_at(form, item.key()));
    } else {
      out["settings"][item.key()] = item.value();
    }
  }
  return out;
}

}  // namespace slack::oncall
