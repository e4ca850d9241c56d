#include "slack/domain/changes/managers.h"

#include <algorithm>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/comma_list.h"
#include "slack/domain/oncall/teams.h"

namespace slack::changes {
namespace {

// Returns why the manager of these teams cannot add the entry, or "".
std::string why_name_is_taken(Proposal& proposal, const EntryId& entry,
                              const std::set<std::string>& managed,
                              const std::vector<oncall::Reference>& references) {
  users::SharedReader& stored = proposal.before.reader();
  oncall::Teams teams(proposal.before);
  if (stored.has(oncall::kPeopleKeys, entry.name)) return "a person has this name as their handle";
  if (teams.find(entry.name) &&
      !managed.contains(oncall::present_name(stored, oncall::kTeamKeys, entry.name)))
    return "this is the name of another team";
  for (const std::string_view family : oncall::kTargetKeys) {
    if (stored.has(family, oncall::present_name(stored, family, entry.name)) &&
        !managed.contains(teams.owner_of(family, entry.name)))
      return "another team uses this name";
  }
  // The rest names an entry that is missing, and would get this one.
  for (const oncall::Reference& one : references) {
    if (one.name == entry.name && !one.resolve(stored) &&
        one.resolve(proposal.after.reader()) == entry &&
        !managed.contains(teams.owner_of(one.from.family, one.from.name)))
      return one.holder() + " already uses this name; ask an operator";
  }
  for (const oncall::StoredUse& use : oncall::stored_uses_of_services(stored)) {
    if (use.entry == entry)
      return crdt::concat("a ", use.noun, " already uses this name; ask an operator");
  }
  return "";
}

// Returns the keys that differ, with their new values if those are short.
std::vector<std::string> changed_keys(Proposal& proposal, const EntryId& entry) {
  const nlohmann::json was =
      proposal.before.reader().json(entry.family, proposal.before_renames(entry).name);
  const nlohmann::json is = proposal.after.reader().json(entry.family, entry.name);
  nlohmann::json both = is;
  if (was.is_object()) both.update(was);
  std::vector<std::string> keys;
  for (const auto& item : both.items()) {
    const nlohmann::json& value = child(is, item.key());
    if (item.key() == "name" || value == child(was, item.key())) continue;
    keys.push_back(value.is_string() ? item.key() + ": " + value.get<std::string>() : item.key());
  }
  return keys;
}

// Returns the references that lead to the entry, also through a policy.
std::vector<const oncall::Reference*> users_of(Proposal& proposal, const EntryId& entry) {
  std::vector<const oncall::Reference*> users;
  for (const oncall::Reference& one : proposal.references) {
    if (one.name != entry.name || one.resolve(proposal.after.reader()) != entry) continue;
    users.push_back(&one);
    if (one.from.family == oncall::kPolicyKeys)
      std::ranges::move(users_of(proposal, one.from), std::back_inserter(users));
  }
  return users;
}

}  // namespace

crdt::Result<void> authorize_names(Proposal& proposal, const std::string& manager) {
  const std::set<std::string> managed = oncall::Teams(proposal.before).managed_by(manager);
  const std::vector<oncall::Reference> references =
      oncall::all_references(proposal.before.reader());
  for (const EntryId& entry : proposal.created) {
    if (entry.family == oncall::kPeopleKeys) continue;
    const std::string reason = why_name_is_taken(proposal, entry, managed, references);
    if (!reason.empty()) return crdt::Error(entry.path() + ": " + reason);
  }
  return {};
}

std::vector<oncall::TeamNews> news_for_other_teams(Proposal& proposal, const std::string& manager,
                                                   std::vector<std::string>& warnings) {
  std::vector<oncall::TeamNews> all;
  oncall::Teams teams(proposal.after);
  const std::set<std::string> managed = teams.managed_by(manager);
  std::set<EntryId> changed = proposal.updated;
  changed.insert(proposal.created.begin(), proposal.created.end());
  for (const EntryId& entry : changed) {
    if ((entry.family != oncall::kPolicyKeys && entry.family != oncall::kScheduleKeys) ||
        !proposal.is_in_file(entry))
      continue;
    std::set<std::string> owners;
    std::set<std::string> holders;
    for (const oncall::Reference* one : users_of(proposal, entry)) {
      const std::string owner = teams.owner_of(one->from.family, one->from.name);
      if (managed.contains(owner)) continue;
      owners.insert(owner);
      holders.insert(one->holder() + (owner.empty() ? "" : " of the team " + owner));
    }
    const std::vector<std::string> keys = changed_keys(proposal, entry);
    if (owners.empty() || keys.empty()) continue;
    warnings.push_back(entry.path() + ": it is also used by " + comma_list(holders) +
                       ", whose owners are told of this change");
    all.push_back({proposal.after.peer().now,
                   manager,
                   "has changed " + entry.text() + " (" + comma_list(keys) + "). It is used by " +
                       comma_list(holders) + '.',
                   {owners.begin(), owners.end()}});
  }
  return all;
}

}  // namespace slack::changes
