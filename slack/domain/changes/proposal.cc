#include "slack/domain/changes/proposal.h"

#include <algorithm>
#include <map>

#include "slack/base/ids/person_id.h"
#include "slack/base/json/json_reader.h"

namespace slack::changes {

namespace {

using EntryLinks = std::multimap<std::string, std::string>;  // From key to key.

// Whether all that the entry affects refers to it by name. A person can also be named by their
// Slack id, and the other sections apply to every alert.
bool has_only_named_effects(const EntryId& entry, Proposal& proposal) {
  if (entry.family != oncall::kPeopleKeys)
    return std::ranges::count(oncall::kRenamableKeys, entry.family) > 0;
  return proposal.created.contains(entry) &&
         PersonId(proposal.after.people().id_of(entry.name)).is_local();
}

std::set<std::string> keys_reachable_from(std::vector<std::string> keys, const EntryLinks& links) {
  std::set<std::string> found(keys.begin(), keys.end());
  for (std::size_t next = 0; next < keys.size(); ++next) {
    for (auto [link, end] = links.equal_range(keys[next]); link != end; ++link) {
      if (found.insert(link->second).second) keys.push_back(link->second);
    }
  }
  return found;
}

// Returns the file's entries, what they use and what uses them, or nothing if that may not be all.
std::optional<std::set<std::string>> keys_concerned_by(Proposal& proposal) {
  if (!proposal.deleted.empty() || !proposal.renames.empty()) return std::nullopt;
  std::vector<std::string> listed;
  for (const auto& section : proposal.file.items()) {
    if (section.value().empty()) return std::nullopt;
    for (const auto& item : section.value().items()) {
      const auto entry =
          oncall::entry_at(crdt::concat("incident/", section.key(), "/", item.key()));
      if (!entry || !has_only_named_effects(*entry, proposal)) return std::nullopt;
      listed.push_back(entry->key());
    }
  }
  EntryLinks uses;
  EntryLinks users;
  // People are most of the references. They use nothing, and cannot be renamed.
  const auto is_person = [](const oncall::Reference& one) {
    return one.kind->to == oncall::kPeopleKeys;
  };
  for (const oncall::Reference& one : proposal.references) {
    if (is_person(one) && !proposal.created.contains(one.named())) continue;
    const auto link = uses.emplace(
        one.from.key(), one.resolve(proposal.after.reader()).value_or(one.named()).key());
    users.emplace(link->second, link->first);
  }
  std::set<std::string> keys = keys_reachable_from(listed, uses);
  for (const oncall::Reference& one : proposal.references) {
    if (is_person(one) && keys.contains(one.from.key())) keys.insert(one.named().key());
  }
  keys.merge(keys_reachable_from(listed, users));
  return keys;
}

}  // namespace

Proposal::Proposal(const ApplyPreview& stored, const ApplyPreview& planned,
                   std::vector<Rename> renamed)
    : file(planned.file),
      old_values{file, stored.values, stored.peer},
      new_values{file, planned.values, planned.peer},
      renames(std::move(renamed)),
      references(oncall::all_references(after.reader())) {
  for (const auto& [key, text] : new_values.values) {
    const std::string_view old_text = old_values.value(key);
    if (const auto entry = text == old_text ? std::nullopt : oncall::entry_at(key))
      (text == "null" ? deleted : old_text == "null" ? created : updated).insert(*entry);
  }
  for (const Rename& rename : renames) deleted.erase(rename.from);
  new_values.concerned = keys_concerned_by(*this);
}

bool Proposal::is_in_file(const EntryId& entry) const {
  const nlohmann::json* section = member(file, oncall::section_of(entry.family));
  return section != nullptr && (entry.name.empty() || member(*section, entry.name) != nullptr);
}

EntryId Proposal::before_renames(EntryId entry) const {
  for (const Rename& rename : renames) {
    if (rename.to == entry) return rename.from;
  }
  return entry;
}

}  // namespace slack::changes
