#include "slack/runtime/feature/settings_table.h"

#include <algorithm>
#include <tuple>

#include "slack/base/text/ascii.h"

namespace slack {
namespace {

Setting row_of_type(Setting::Type type, std::string name, SettingField field, unsigned traits,
                    nlohmann::json empty) {
  if (field.fallback.is_null()) field.fallback = std::move(empty);
  return {std::move(name), type, std::move(field), traits};
}

std::string read_url_setting(const Setting& row, ValueReader& value, ConfigServices& services) {
  if (!value.present()) return "";
  std::string url = value.has(row.name) || row.has(setting::kRequired)
                        ? services.url(value)
                        : row.field.fallback.get<std::string>();
  while (row.has(setting::kBaseUrl) && url.ends_with('/')) url.pop_back();
  return url;
}

nlohmann::json read_plain_setting(const Setting& row, ValueReader& value,
                                  ConfigServices& services) {
  const nlohmann::json& fallback = row.field.fallback;
  if (row.type == Setting::Type::kUrl) return read_url_setting(row, value, services);
  if (row.type == Setting::Type::kFlag) return value.flag_or(row.name, fallback.get<bool>());
  if (row.type == Setting::Type::kList) return value.trimmed_list(row.name);
  if (row.type == Setting::Type::kText)
    return value.trimmed_or(row.name, fallback.get<std::string>());
  return value.number_or(row.name, fallback.get<std::uint64_t>(), row.min, row.max);
}

crdt::Result<void> check_secret_line(const std::string& secret) {
  if (std::ranges::any_of(secret, is_control)) return crdt::Error("expected one line");
  return {};
}

// A secret that is named must exist, even if the section can work without one.
void read_secret_setting(const Setting& row, ValueReader& value, ConfigServices& services,
                         const SettingOwners& owners) {
  const bool is_named = value.has(row.name + "_file") || value.has(row.name + "_env");
  const bool is_required = row.has(setting::kRequired) ||
                           (row.rule.is_required != nullptr && row.rule.is_required(owners));
  const auto check = row.rule.check == nullptr ? check_secret_line : row.rule.check;
  services.secret(
      value, row.name,
      (is_required && value.present()) || (is_named && !row.has(setting::kMayBeMissing)),
      [set = row.field.set, owners, check](const std::string& secret) {
        set(owners, secret);
        return check(secret);
      });
}

}  // namespace

std::vector<std::string> Setting::keys_in_file() const {
  if (type == Type::kSecret) return {name + "_file", name + "_env"};
  return {name};
}

const Setting* ConfigSection::find(std::string_view key) const {
  const auto found = std::ranges::find_if(settings, [key](const Setting& row) {
    return row.type == Setting::Type::kRoutingKeys ? key.starts_with(row.name + '.')
                                                   : key == row.name;
  });
  return found == settings.end() ? nullptr : &*found;
}

bool ConfigSection::is_secret(std::string_view key) const {
  const Setting* found = find(key);
  return found != nullptr && found->is_secret();
}

void read_section(const ConfigSection& section, ValueReader& value, ConfigServices& services,
                  const SettingOwners& owners) {
  std::vector<const Setting*> plain;
  std::vector<const Setting*> secrets;
  for (const Setting& row : section.settings) {
    for (const std::string& key : row.keys_in_file()) std::ignore = value.has(key);
    if (row.field.set && !row.has(setting::kByHand))
      (row.is_secret() ? secrets : plain).push_back(&row);
  }
  for (const ConfigSection& part : section.parts) std::ignore = value.has(part.name);
  value.refuse_unknown();  // A misspelled key would otherwise be reported as missing.
  for (const Setting* row : plain)
    row->field.set(owners, read_plain_setting(*row, value, services));
  if (section.load) section.load(value, services, owners);
  for (const Setting* row : secrets) read_secret_setting(*row, value, services, owners);
}

Setting setting::text(std::string name, SettingField field, unsigned traits) {
  return row_of_type(Setting::Type::kText, std::move(name), std::move(field), traits, "");
}

Setting setting::list(std::string name, SettingField field, unsigned traits) {
  return row_of_type(Setting::Type::kList, std::move(name), std::move(field), traits,
                     nlohmann::json::array());
}

Setting setting::flag(std::string name, SettingField field, unsigned traits) {
  return row_of_type(Setting::Type::kFlag, std::move(name), std::move(field), traits, false);
}

Setting setting::number(std::string name, SettingField field, std::uint64_t min, std::uint64_t max,
                        unsigned traits) {
  return {std::move(name), Setting::Type::kNumber, std::move(field), traits, min, max};
}

Setting setting::secret(std::string name, SettingField field, unsigned traits, SecretRule rule) {
  Setting row = row_of_type(Setting::Type::kSecret, std::move(name), std::move(field), traits, "");
  row.rule = rule;
  return row;
}

Setting setting::web_url(SettingField field, unsigned traits) {
  return row_of_type(Setting::Type::kUrl, "url", std::move(field), traits | kServer, "");
}

}  // namespace slack
