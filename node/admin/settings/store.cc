#include "node/admin/settings/store.h"

#include <algorithm>
#include <utility>

#include "node/admin/settings/form.h"
#include "node/admin/settings/provider_form.h"
#include "node/state/keyring.h"
#include "slack/base/json/json_reader.h"
#include "slack/workspace/feature/sealed_values.h"

namespace node {
namespace {

std::string part_path(const ConfigSection& section, std::string_view name) {
  const Setting* key = section.find(name);
  return key != nullptr && key->has(slack::setting::kSharedAlone)
             ? crdt::concat(section.name, ":", name)
             : section.name;
}

// Returns every part by its path, the section's own first. A part without settings is null.
SettingForms parts_of_form(const ConfigSection& section, const nlohmann::json& form) {
  SettingForms parts;
  parts[section.name] = nlohmann::json::object();
  for (const Setting& key : section.settings) parts.try_emplace(part_path(section, key.name));
  for (const auto& item : form.items())
    parts[part_path(section, item.key())][item.key()] = item.value();
  return parts;
}

std::string sealing_purpose(const ConfigSection& section, std::string_view path) {
  return crdt::concat(document_of(section), "/", path);
}

bool is_removal(const crdt::Leaf* leaf) { return leaf->value.empty(); }

StoredSection read_stored_part(const crdt::Document& document, const ConfigSection& section,
                               const std::string& path, const slack::Vault& vault) {
  const std::vector<const crdt::Leaf*> values = slack::sealed_values(document, path);
  if (std::ranges::all_of(values, is_removal)) return {};
  if (std::ranges::any_of(values, is_removal))
    return {.problem = "were removed on one peer while another changed them, so they are removed"};
  StoredSection part;
  part.form = nlohmann::json::object();
  for (const crdt::Leaf* sealed : values) {
    const auto plain = vault.decrypt(sealing_purpose(section, path), sealed->value);
    const nlohmann::json form = slack::parse_json(plain.value_or("null")).value_or(nullptr);
    const bool is_retention = section.name == kRetentionSection;
    part.is_readable = form.is_object() && (part.is_readable || !is_retention);
    // Two peers can begin a section at once, one of them with only separate keys.
    if (!form.is_object() || form.empty()) continue;
    if (is_retention && slack::number_at(form, "days") < slack::number_at(part.form, "days"))
      continue;
    if (!is_retention && !part.form.empty() && part.form != form)
      part.problem = "were changed on two peers at once, and only the later change counts";
    part.form = form;
  }
  if (!part.is_readable)
    part.problem = "were encrypted with another cluster secret, so this peer cannot use them";
  return part;
}

void add_stored_sections(const crdt::Document& document, const slack::Vault& vault,
                         SharedSettings& all) {
  for (const ConfigSection& section : stored_sections(document)) {
    StoredSection stored = read_stored_section(document, section, vault);
    if (!stored.problem.empty()) all.problems[section.name] = stored.problem;
    if (!stored.is_readable) all.unreadable.insert(section.name);
    if (!stored.is_readable || stored.form.is_null()) continue;
    if (const auto valid = check_form(section, stored.form); !valid) {
      all.problems[section.name] = "cannot be used by this peer: " + valid.error().message;
    } else {
      all.forms[section.name] = std::move(stored.form);
    }
  }
}

}  // namespace

std::vector<ConfigSection> stored_sections(const crdt::Document& document) {
  std::set<std::string> paths;
  for (const crdt::Leaf& leaf : document.leaves()) paths.insert(leaf.path);
  std::vector<ConfigSection> sections;
  for (const std::string& path : paths) {
    if (auto section = find_setting_section(path)) sections.push_back(*std::move(section));
  }
  return sections;
}

bool is_stored_section_set(const crdt::Document& document, const ConfigSection& section) {
  const std::vector<const crdt::Leaf*> values = slack::sealed_values(document, section.name);
  return !values.empty() && std::ranges::none_of(values, is_removal);
}

StoredSection read_stored_section(const crdt::Document& document, const ConfigSection& section,
                                  const slack::Vault& vault) {
  StoredSection whole = read_stored_part(document, section, section.name, vault);
  const crdt::Leaf* latest = document.winner(section.name);
  for (const Setting& key : section.settings) {
    if (!key.has(slack::setting::kSharedAlone)) continue;
    const std::string path = part_path(section, key.name);
    const StoredSection part = read_stored_part(document, section, path, vault);
    if (whole.is_readable && !part.problem.empty())
      whole.problem = crdt::concat("(", key.name, ") ", part.problem);
    if (whole.form.is_null() || part.form.is_null()) continue;
    whole.form.update(part.form);
    whole.is_readable = whole.is_readable && part.is_readable;
    if (document.winner(path)->timestamp > latest->timestamp) latest = document.winner(path);
  }
  if (latest != nullptr) whole.set_by = latest->origin.author;
  return whole;
}

crdt::Result<void> write_stored_section(crdt::Edit& edit, const ConfigSection& section,
                                        const nlohmann::json& form, const nlohmann::json& given,
                                        const slack::Vault& vault) {
  const SettingForms given_parts = parts_of_form(section, given);
  for (const auto& [path, part] : parts_of_form(section, form)) {
    const StoredSection stored = read_stored_part(edit.document(), section, path, vault);
    const bool is_given = !given_parts.at(path).empty();
    if (!is_given && stored.form == part && stored.problem.empty()) continue;
    crdt::Bytes sealed =
        part.is_null() ? "" : vault.encrypt(sealing_purpose(section, path), slack::json_text(part));
    if (sealed.size() > crdt::kValueBytesMax)
      return crdt::Error("these settings can have " + std::to_string(crdt::kValueBytesMax) +
                         " bytes");
    edit.write(path, std::move(sealed));
  }
  return {};
}

void remove_stored_section(crdt::Edit& edit, const ConfigSection& section) {
  const SettingForms parts = parts_of_form(section, nullptr);
  const bool is_absent = std::ranges::all_of(parts, [&](const auto& part) {
    return std::ranges::all_of(slack::sealed_values(edit.document(), part.first), is_removal);
  });
  if (is_absent) return;
  for (const auto& [path, part] : parts) edit.write(path, "");
}

slack::oncall::SharedProviders SharedSettings::providers() const {
  slack::oncall::SharedProviders shared;
  for (const ConfigSection* section : slack::oncall::provider_sections()) {
    const std::string& name = section->name;
    if (forms.contains(name))
      shared.providers[name] = read_provider_form(*section, forms.at(name)).value();
    if (problems.contains(name)) shared.problems[name] = problems.at(name);
  }
  return shared;
}

std::optional<std::int64_t> SharedSettings::retention_days() const {
  if (problems.contains(kRetentionSection) ||
      unreadable.contains(std::string(kSettingsDocuments.back())))
    return std::nullopt;
  return slack::number_at(form_in(forms, kRetentionSection), "days").value_or(0);
}

SettingForms forms_after(const SettingForms& earlier, const SharedSettings& next) {
  SettingForms forms = next.forms;
  for (const auto& [name, form] : earlier) {
    if (next.unreadable.contains(name) ||
        next.unreadable.contains(document_of(find_setting_section(name).value())))
      forms.emplace(name, form);
  }
  return forms;
}

bool SharedSettingsReader::update(crdt::ReadView& repository, const gossip::Config& keys) {
  if (std::exchange(checked_at_, repository.head()) == repository.head()) return false;
  bool has_changed = false;
  for (std::size_t i = 0; i < versions_.size(); ++i) {
    const std::string key(kSettingsDocuments.at(i));
    const auto version = repository.version(key);
    const bool is_same = version && std::exchange(versions_.at(i), *version) == *version;
    has_changed = has_changed || !is_same || current_->unreadable.contains(key);
  }
  if (!has_changed) return false;
  const slack::Vault vault = vault_of(repository, keys);
  SharedSettings next;
  for (const std::string_view key : kSettingsDocuments) {
    if (const auto document = repository.copy_of(std::string(key))) {
      add_stored_sections(*document, vault, next);
    } else {
      next.unreadable.emplace(key);
    }
  }
  next.forms = forms_after(current_->forms, next);
  current_ = std::make_shared<SharedSettings>(std::move(next));
  return true;
}

}  // namespace node
