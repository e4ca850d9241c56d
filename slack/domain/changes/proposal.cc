#include "slack/domain/changes/proposal.h"

#include <algorithm>
#include <map>

#include "slack/base/ids/person_id.h"
#include "slack/base/json/json_reader.h"

namespace slack::changes {

namespace {

// Whether all that the entry affects refers to it by name. A person can also be named by their
// Slack id, and the other sections apply to every alert.
bool has_only_named_effects(const EntryId& entry, Proposal& proposal) {
  if (entry.family != oncall::kPeopleKeys)
    return std::ranges::contains(oncall::kRenamableKeys, entry.family);
  return proposal.created.contains(entry) &&
         PersonId(proposal.after.people().id_of(entry.name)).is_local();
}

EntryId entry_named_by(const oncall::Reference& one, users::SharedReader& reader) {
  return one.resolve(reader).value_or(one.named());
}

// Both also follow references through other entries.
std::set<EntryId> with_what_they_use(std::vector<EntryId> entries, users::SharedReader& reader) {
  std::set<EntryId> found(entries.begin(), entries.end());
  for (std::size_t next = 0; next < entries.size(); ++next) {
    if (entries[next].family == oncall::kPeopleKeys) continue;
    for (const oncall::Reference& one : oncall::references_in(reader, entries[next])) {
      const EntryId used = entry_named_by(one, reader);
      if (found.insert(used).second) entries.push_back(used);
    }
  }
  return found;
}

std::set<EntryId> with_their_users(std::vector<EntryId> entries, users::SharedReader& reader) {
  // Most references are to people. They use nothing, and teams use only them.
  std::set<std::string_view> unreached;
  for (const std::string_view family : {oncall::kPeopleKeys, oncall::kTeamKeys}) {
    if (std::ranges::contains(entries, family, &EntryId::family)) break;
    unreached.insert(family);
  }
  // Resolving takes most of the time, and only a rename leads to an entry of another name.
  std::set<std::string> renamed;
  for (const std::string& history : reader.names(oncall::kNameHistoryKeys))
    renamed.insert(history.substr(history.find('/') + 1));
  const std::vector<oncall::Reference> references = oncall::all_references(reader, unreached);
  std::multimap<std::string, const oncall::Reference*> by_name;
  for (const oncall::Reference& one : references)
    by_name.emplace(renamed.contains(one.name) ? entry_named_by(one, reader).name : one.name, &one);
  std::set<EntryId> found(entries.begin(), entries.end());
  for (std::size_t next = 0; next < entries.size(); ++next) {
    for (auto [link, end] = by_name.equal_range(entries[next].name); link != end; ++link) {
      const oncall::Reference& one = *link->second;
      if (entry_named_by(one, reader) == entries[next] && found.insert(one.from).second)
        entries.push_back(one.from);
    }
  }
  return found;
}

// Returns the file's entries, what they use and what uses them, or nothing if that may not be all.
std::optional<std::set<std::string>> keys_concerned_by(Proposal& proposal) {
  if (!proposal.deleted.empty() || !proposal.renames.empty()) return std::nullopt;
  std::vector<EntryId> listed;
  for (const auto& section : proposal.file.items()) {
    if (section.value().empty()) return std::nullopt;
    for (const auto& item : section.value().items()) {
      const auto entry =
          oncall::entry_at(crdt::concat("incident/", section.key(), "/", item.key()));
      if (!entry || !has_only_named_effects(*entry, proposal)) return std::nullopt;
      listed.push_back(*entry);
    }
  }
  std::set<EntryId> entries = with_what_they_use(listed, proposal.after.reader());
  entries.merge(with_their_users(listed, proposal.after.reader()));
  std::set<std::string> keys;
  for (const EntryId& entry : entries) keys.insert(entry.key());
  return keys;
}

}  // namespace

Proposal::Proposal(const ApplyPreview& stored, const ApplyPreview& planned,
                   std::vector<Rename> renamed)
    : file(planned.file),
      old_values{file, stored.values, stored.peer, stored.stored},
      new_values{file, planned.values, planned.peer, planned.stored},
      renames(std::move(renamed)) {
  for (const auto& [key, text] : new_values.values) {
    const std::string_view old_text = old_values.value(key);
    if (const auto entry = text == old_text ? std::nullopt : oncall::entry_at(key))
      (text == "null" ? deleted : old_text == "null" ? created : updated).insert(*entry);
  }
  for (const Rename& rename : renames) deleted.erase(rename.from);
  new_values.concerned = keys_concerned_by(*this);
  references = oncall::all_references(after.reader());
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
