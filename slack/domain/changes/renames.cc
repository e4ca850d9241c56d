#include "slack/domain/changes/renames.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/changes/key_table.h"
#include "slack/runtime/feature/shared_config.h"

namespace slack::changes {
namespace {

// Returns the name to rename the entry from, or "" if there is nothing to do.
crdt::Result<std::string> name_to_replace(const EntryId& entry, const nlohmann::json& section,
                                          users::SharedReader& stored,
                                          std::vector<std::string>& warnings) {
  const std::string typed = renamed_from(section[entry.name]);
  if (!is_setting_name(typed)) return crdt::Error("expected the name that the entry has now");
  const bool exists = stored.has(entry.family, entry.name);
  const std::string present = oncall::present_name(stored, entry.family, typed);
  if (present == entry.name && exists) return "";
  if (stored.has(entry.family, present)) {
    if (present != typed) return crdt::Error(typed + " has already been renamed to " + present);
    if (exists) return crdt::Error("there is already a " + entry.noun() + ' ' + entry.name);
    if (!child(section, typed).is_null())
      return crdt::Error("the file still has " + typed +
                         "; remove it, because the former name stays with the renamed " +
                         entry.noun());
    return typed;
  }
  if (exists) return "";
  std::vector<std::string> unlisted = stored.names(entry.family);
  std::erase_if(unlisted, [&](const std::string& name) { return !child(section, name).is_null(); });
  const std::string missing = "there is no " + entry.noun() + ' ' + quote_typed(typed);
  if (const std::string nearest = nearest_of(typed, unlisted); !nearest.empty())
    return crdt::Error(missing + "; did you mean " + nearest + '?');
  if (section[entry.name].size() == 1) return crdt::Error(missing);
  // The same file must set up a new cluster.
  warnings.push_back(entry.path() + ": " + missing + " to rename, so this one is new");
  return "";
}

crdt::Result<void> refuse_other_renames(const nlohmann::json& file) {
  for (const char* section :
       {"heartbeats", "maintenance", "models", "people", "playbooks", "sources"}) {
    for (const auto& entry : child(file, section).items()) {
      if (member(entry.value(), kRenamedFrom) == nullptr) continue;
      return crdt::Error(
          crdt::concat("$.", section, ".", entry.key(), ".", kRenamedFrom,
                       ": only teams, rooms, schedules, policies and services can be renamed"));
    }
  }
  return {};
}

class Renamer {
 public:
  Renamer(const std::vector<Rename>& renames, const ApplyPreview& stored, ApplyPreview& planned)
      : renames_(renames), stored_(stored), planned_(planned), before_(stored), after_(planned) {}

  crdt::Result<void> run() {
    const ApplyPreview changed{planned_.file, planned_.values};
    for (const std::string_view family : oncall::kRenamableKeys) {
      for (const std::string& name : changed.names(family)) {
        if (before_.has(family, name)) continue;
        if (const auto claimed = claim({family, name}); !claimed) return claimed;
      }
    }
    for (const Rename& rename : renames_) {
      if (const auto recorded = record(rename); !recorded) return recorded;
    }
    if (const auto kept = check_targets(); !kept) return kept;
    return rewrite_references();
  }

 private:
  void set_history(std::string_view family, const std::string& name, const nlohmann::json& value) {
    planned_.values[oncall::history_keys_of(family) + name] = json_text(value);
  }

  [[nodiscard]] EntryId renamed(const EntryId& entry) const {
    const auto found = std::ranges::find(renames_, entry, &Rename::from);
    return found == renames_.end() ? entry : found->to;
  }

  // A deleted entry keeps its former names until one of its names goes to another entry, so that
  // adding it again undoes the deletion.
  crdt::Result<void> claim(const EntryId& entry) {
    const EntryId holder = {entry.family, oncall::present_name(before_, entry.family, entry.name)};
    const bool is_renamed = std::ranges::contains(renames_, entry, &Rename::to);
    if (holder == entry ? !is_renamed : renamed(holder) == entry) return {};
    if (holder != entry &&
        (before_.has(holder.family, holder.name) || after_.has(holder.family, holder.name))) {
      return crdt::Error(crdt::concat(
          entry.path(), ": ", entry.name, " was renamed to ", holder.name,
          ", and still leads there; use that name, or rename it back with `renamed_from: ",
          holder.name, "`"));
    }
    for (const std::string& name : oncall::history_of(before_, entry.family, holder.name).was)
      set_history(entry.family, name, nullptr);
    set_history(entry.family, holder.name, nullptr);
    return {};
  }

  crdt::Result<void> record(const Rename& rename) {
    const std::string_view family = rename.from.family;
    std::vector<std::string> was = oncall::history_of(before_, family, rename.from.name).was;
    if (!std::ranges::contains(was, rename.from.name)) was.push_back(rename.from.name);
    if (was.size() > oncall::kFormerNamesMax)
      return crdt::Error(rename.to.path() + ": an entry can have " +
                         std::to_string(oncall::kFormerNamesMax) + " former names");
    for (const std::string& name : was) set_history(family, name, {{"now", rename.to.name}});
    set_history(family, rename.to.name, {{"was", was}});
    return {};
  }

  // A policy hides a schedule or a service of the same name.
  crdt::Result<void> check_targets() {
    if (renames_.empty()) return {};
    for (const oncall::Reference& one : oncall::all_references(after_)) {
      const auto was = one.is_target() ? one.resolve(before_) : std::nullopt;
      const auto is = was ? one.resolve(after_) : std::nullopt;
      if (!was || !is || *is == renamed(*was) || !was_there(one)) continue;
      for (const Rename& rename : renames_) {
        if (rename.from != *was && rename.to != *is) continue;
        return crdt::Error(rename.to.path() + ": " + one.holder() + " would page " + is->text() +
                           " instead of " + was->text() + "; choose another name");
      }
    }
    return {};
  }

  // Whether the stored entry has the reference too.
  bool was_there(const oncall::Reference& reference) {
    const auto rename = std::ranges::find(renames_, reference.from, &Rename::to);
    const EntryId& entry = rename == renames_.end() ? reference.from : rename->from;
    nlohmann::json value = before_.json(entry.family, entry.name);
    bool is_found = false;
    for_each_reference(entry, value, [&](const oncall::Reference& one, nlohmann::json&) {
      is_found |= one.kind == reference.kind && one.name == reference.name;
    });
    return is_found;
  }

  crdt::Result<void> rewrite_references() {
    if (!renames_.empty()) {  // Any entry can have a former name.
      for (const std::string& key : stored_.names(""))
        planned_.values.try_emplace(key, stored_.value(key));
    }
    for (auto& [key, text] : planned_.values) {
      const auto entry =
          renames_.empty() && text == stored_.value(key) ? std::nullopt : oncall::entry_at(key);
      if (!entry) continue;
      nlohmann::json value = after_.json(entry->family, entry->name);
      for_each_reference(*entry, value, [&](const oncall::Reference& one, nlohmann::json& name) {
        if (const auto found = one.resolve(after_); found && found->name != one.name)
          name = found->name;
      });
      text = json_text(value);
      if (text.size() > value_bytes_max(entry->key()))
        return crdt::Error(entry->path() +
                           ": it would be too large with the new name; choose a shorter one");
    }
    return {};
  }

  const std::vector<Rename>& renames_;
  const ApplyPreview& stored_;
  ApplyPreview& planned_;
  users::SharedReader before_;
  users::SharedReader after_;
};

}  // namespace

std::string renamed_from(const nlohmann::json& entry) {
  return to_lower(trim_typed(string_at(entry, kRenamedFrom)));
}

nlohmann::json value_after_rename(nlohmann::json entry, nlohmann::json stored) {
  entry.erase(kRenamedFrom);
  if (!stored.is_object() || entry.size() > entry.count("name")) return entry;
  stored.update(entry);
  return stored;
}

crdt::Result<std::vector<Rename>> take_renames(nlohmann::json& file, users::SharedReader& stored,
                                               std::vector<std::string>& warnings) {
  if (const auto valid = refuse_other_renames(file); !valid) return valid.error();
  std::vector<Rename> renames;
  for (const std::string_view family : oncall::kRenamableKeys) {
    if (!child(file, oncall::section_of(family)).is_object()) continue;
    nlohmann::json& section = file[oncall::section_of(family)];
    for (const auto& item : section.items()) {
      if (member(item.value(), kRenamedFrom) == nullptr) continue;
      const EntryId entry{family, item.key()};
      auto from = name_to_replace(entry, section, stored, warnings);
      if (from && std::ranges::contains(renames, EntryId{family, *from}, &Rename::from))
        from = crdt::Error("another entry is renamed from " + *from + " too");
      if (!from)
        return crdt::Error(entry.path() + '.' + kRenamedFrom + ": " + from.error().message);
      item.value() =
          value_after_rename(item.value(), stored.json(family, from->empty() ? entry.name : *from));
      if (!from->empty()) renames.push_back({{family, *from}, entry});
    }
  }
  for (const Rename& rename : renames)
    file[oncall::section_of(rename.from.family)][rename.from.name] = nullptr;
  return renames;
}

crdt::Result<void> carry_out_renames(const std::vector<Rename>& renames, const ApplyPreview& stored,
                                     ApplyPreview& planned) {
  return Renamer(renames, stored, planned).run();
}

}  // namespace slack::changes
