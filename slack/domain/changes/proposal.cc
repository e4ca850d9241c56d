#include "slack/domain/changes/proposal.h"

#include <algorithm>

#include "slack/base/json/json_reader.h"
#include "slack/domain/oncall/duties.h"
#include "slack/runtime/feature/shared_config.h"

namespace slack::changes {

namespace {

// For more in one section, reviewing all entries costs less than finding the concerned ones.
constexpr std::size_t kListedEntriesMax = 100;

// Whether all that the entry affects names it. The other sections apply to every alert, and a
// person who gets another id is named differently.
bool has_only_named_effects(const EntryId& entry, Proposal& proposal) {
  if (entry.family != oncall::kPeopleKeys)
    return entry.family == kPlaybookKeyPrefix ||
           std::ranges::contains(oncall::kRenamableKeys, entry.family);
  return proposal.before.people().id_of(entry.name) == proposal.after.people().id_of(entry.name);
}

// A Slack id is no reference, and neither is an override that has been added to a schedule.
std::vector<EntryId> entries_with_person(oncall::OnCallSetup& setup, const std::string& name) {
  std::vector<EntryId> entries;
  const std::set<std::string> ids = setup.people().ids_of(name);
  for (std::string& schedule : oncall::schedules_naming(setup, ids))
    entries.push_back({oncall::kScheduleKeys, std::move(schedule)});
  for (const std::string_view family :
       {oncall::kTeamKeys, oncall::kPolicyKeys, kPlaybookKeyPrefix}) {
    for (std::string& other : setup.reader().naming(family, setup.people().words_for(name)))
      entries.push_back({family, std::move(other)});
  }
  return entries;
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
  std::set<EntryId> found(entries.begin(), entries.end());
  for (std::size_t next = 0; next < entries.size(); ++next) {
    for (const EntryId& user : oncall::users_of(reader, entries[next])) {
      if (found.insert(user).second) entries.push_back(user);
    }
  }
  return found;
}

// Returns the file's entries, what they use and what uses them, or nothing if that may not be all.
std::optional<std::set<std::string>> keys_concerned_by(Proposal& proposal) {
  if (!proposal.deleted.empty() || !proposal.renames.empty()) return std::nullopt;
  std::vector<EntryId> listed;
  for (const auto& section : proposal.file.items()) {
    if (section.value().empty() || section.value().size() > kListedEntriesMax) return std::nullopt;
    for (const auto& item : section.value().items()) {
      const auto entry =
          oncall::entry_at(crdt::concat("incident/", section.key(), "/", item.key()));
      if (!entry || !has_only_named_effects(*entry, proposal)) return std::nullopt;
      listed.push_back(*entry);
    }
  }
  std::set<EntryId> entries = with_what_they_use(listed, proposal.after.reader());
  for (const auto& person : child(proposal.file, "people").items())
    listed.append_range(entries_with_person(proposal.after, person.key()));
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
