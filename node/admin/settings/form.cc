#include "node/admin/settings/form.h"

#include <algorithm>
#include <map>
#include <sstream>

#include "crdt/base/bytes.h"
#include "crdt/base/parse_integer.h"
#include "node/admin/settings/provider_form.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/oncall/contacts/provider.h"

namespace node {
namespace {

// Takes "a, b" and a list in JSON.
nlohmann::json typed_list(std::string text) {
  if (auto list = slack::parse_json(text); list && list->is_array()) return *std::move(list);
  std::ranges::replace(text, ',', ' ');
  nlohmann::json list;
  std::istringstream words(text);
  for (std::string word; words >> word;) list.push_back(word);
  return list;
}

// A command line and a browser's form give every value as text.
nlohmann::json typed_setting(const Setting& key, const nlohmann::json& value) {
  using Type = Setting::Type;
  if (!value.is_string()) return value;
  const std::string text(slack::without_padding(value.get_ref<const std::string&>()));
  const std::string lower = slack::to_lower(text);
  if (key.type == Type::kFlag && (lower == "true" || lower == "false")) return lower == "true";
  if (key.type == Type::kList) return typed_list(text);
  const auto number =
      key.type == Type::kNumber ? crdt::parse_integer<std::uint64_t>(text) : std::nullopt;
  return number ? nlohmann::json(*number) : slack::text_or_null(text);
}

std::string host_of_url(const std::string& url) {
  const std::size_t start = std::min(url.find("://") + 3, url.size());
  const char* ends = url[start] == '[' ? "]" : ":/?";  // An IPv6 address has colons.
  return slack::to_lower(url.substr(start, url.find_first_of(ends, start) - start));
}

bool names_server(const ConfigSection& section, std::string_view key) {
  const Setting* row = section.find(key);
  return row != nullptr && row->has(slack::setting::kServer);
}

// Returns the host of each setting that has one, which for a provider's `url` can be a default.
std::map<std::string, std::string> hosts_in_form(const ConfigSection& section,
                                                 const nlohmann::json& form) {
  std::map<std::string, std::string> hosts;
  for (const auto& item : form.items()) {
    if (names_server(section, item.key()))
      hosts[item.key()] = host_of_url(slack::string_at(form, item.key()));
  }
  // Without a `url`, a tracker's kind selects the server.
  if (section.name == kTrackerSection)
    hosts.emplace("url", slack::to_lower(slack::string_at(form, "kind")));
  if (!section.is_provider) return hosts;
  if (const auto settings = read_provider_form(section, form))
    hosts["url"] = host_of_url(settings->url);
  return hosts;
}

// OAuth replaces the password, so its server never gets that.
bool may_be_sent_to(std::string_view url_key, std::string_view secret_key) {
  return url_key != "token_url" || secret_key != "password";
}

constexpr const char* kHiddenUrlPath = "/(hidden)";

// A query is often the credential.
std::string shown_url(const Setting& row, std::string url) {
  url.resize(std::min(url.size(), url.find('?')));
  const std::size_t path = url.find('/', url.find("//") + 2);
  return row.has(slack::setting::kSecretPath) && path < url.size() - 1
             ? url.substr(0, path) + kHiddenUrlPath
             : url;
}

// Spells equal settings alike. A file that `muster join` has written spells out some defaults.
nlohmann::json comparable_form(const ConfigSection& section, nlohmann::json form) {
  if (section.is_provider) {
    if (const auto settings = read_provider_form(section, form))
      form = provider_form(section, *settings);
  }
  if (section.name == kS3Section) {
    const std::string endpoint = slack::string_at(form, "endpoint");
    form.emplace("path_style", !endpoint.empty() && !is_aws_host(host_of_url(endpoint)));
  }
  for (const Setting& key : section.settings) {
    if (!section.mixes) form.emplace(key.name, key.field.fallback);
    if (!form.contains(key.name)) continue;
    nlohmann::json& value = form[key.name];
    if (value.is_array()) std::sort(value.begin(), value.end());
    if (!key.is_secret() && slack::string_at(form, key.name).ends_with('/'))
      value.get_ref<std::string&>().pop_back();
  }
  form.erase("allow_http");  // The URL decides.
  return form;
}

// Mail from anyone wakes people only by choice. That is stored as no list, which 0.6.0 reads
// too. A mailbox that has no list already keeps it so.
crdt::Result<void> settle_senders(const nlohmann::json& before, nlohmann::json& after) {
  const std::string senders = slack::string_at(after, "senders");
  if (slack::equal_ignoring_case(senders, "anyone")) {
    after.erase("senders");
    return {};
  }
  const bool was_open = !before.empty() && !before.contains("senders");
  if (was_open || senders.contains('@')) return {};
  return crdt::Error(
      "senders: list those whose mail may wake someone, such as ups@example.com, @example.net. "
      "With `anyone`, all who can mail it can raise and resolve alerts");
}

}  // namespace

crdt::Result<void> check_form(const ConfigSection& section, const nlohmann::json& form) {
  if (section.is_provider) return slack::error_of(read_provider_form(section, form));
  if (section.name != kRetentionSection) return {};
  const std::int64_t days = slack::number_at(form, "days").value_or(0);
  if (days >= kRetentionDaysMin && days <= kRetentionDaysMax) return {};
  return crdt::Error("days: expected a whole number from " + std::to_string(kRetentionDaysMin) +
                     " to " + std::to_string(kRetentionDaysMax));
}

crdt::Result<nlohmann::json> changed_form(const ConfigSection& section, const nlohmann::json& form,
                                          const nlohmann::json& changes) {
  if (!changes.is_object()) return crdt::Error("expected an object with the settings to change");
  nlohmann::json changed = form.is_object() ? form : nlohmann::json::object();
  for (const auto& item : changes.items()) {
    const std::string& name = item.key();
    const Setting* key = section.find(name);
    if (key == nullptr)
      return crdt::Error(crdt::concat(section.name, " has no setting ", slack::quote_typed(name),
                                      " that the cluster stores; it has ", key_names_of(section)));
    changed[name] = typed_setting(*key, item.value());
    if (changed[name].is_null()) {
      changed.erase(name);
    } else if (key->is_secret() && !changed[name].is_string()) {
      return crdt::Error(slack::escape_control(name) + ": expected a string");
    }
  }
  if (slack::string_at(changed, "url").ends_with(kHiddenUrlPath))
    return crdt::Error("url: give the whole address");
  if (const auto valid = check_form(section, changed); !valid) return valid.error();
  if (section.name == slack::oncall::kMailboxSection) {
    if (const auto chosen = settle_senders(form, changed); !chosen) return chosen.error();
  }
  auto old_hosts = hosts_in_form(section, form);
  for (const auto& [url_key, host] : hosts_in_form(section, changed)) {
    if (old_hosts[url_key] == host) continue;
    for (const auto& item : changed.items()) {
      if (section.is_secret(item.key()) && may_be_sent_to(url_key, item.key()) &&
          !changes.contains(item.key()))
        return crdt::Error(item.key() +
                           ": the stored one is for another server; give it again, or remove it");
    }
  }
  return {boost::system::in_place_value, std::move(changed)};
}

nlohmann::json with_implied_keys(const ConfigSection& section, nlohmann::json in_file) {
  for (const char* key : kSlackCredentials) {
    if (section.name == kSlackSection && in_file.contains(key)) in_file.emplace("enabled", true);
  }
  return in_file;
}

std::vector<std::string> overridden_keys(const ConfigSection& section,
                                         const nlohmann::json& in_file,
                                         const nlohmann::json& in_cluster) {
  if (in_file.empty() || in_cluster.empty()) return {};
  const nlohmann::json own = comparable_form(section, with_implied_keys(section, in_file));
  nlohmann::json shared = comparable_form(section, in_cluster);
  if (section.name == kSlackSection) shared.emplace("enabled", true);
  nlohmann::json both = own;
  both.update(shared);
  std::vector<std::string> keys;
  for (const auto& item : both.items()) {
    const std::string& key = item.key();
    if (section.mixes && !(own.contains(key) && shared.contains(key))) continue;
    if (slack::child(own, key) != slack::child(shared, key)) keys.push_back(key);
  }
  return keys;
}

nlohmann::json describe_form(const ConfigSection& section, const nlohmann::json& form) {
  nlohmann::json out{{"settings", nlohmann::json::object()}, {"secrets", nlohmann::json::array()}};
  for (const auto& item : form.items()) {
    // What only a later release knows may be a secret too.
    if (section.is_secret(item.key()) || section.find(item.key()) == nullptr) {
      out["secrets"].push_back(item.key());
    } else if (names_server(section, item.key())) {
      out["settings"][item.key()] =
          shown_url(*section.find(item.key()), slack::string_at(form, item.key()));
    } else {
      out["settings"][item.key()] = item.value();
    }
  }
  return out;
}

}  // namespace node
