#include "slack/domain/changes/managers.h"

#include <algorithm>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/comma_list.h"
#include "slack/domain/changes/dependents.h"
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
  if (inherits_shifts(proposal, entry))
    return "a deleted schedule of this name still has overrides or requests for cover; choose "
           "another name";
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

// Whether its holder pages whom the named entry says.
bool pages_through(const oncall::Reference& one) {
  return one.is_target() || one.kind->to == oncall::kScheduleKeys ||
         one.kind->path.starts_with("steps/");
}

// Returns the references that page the entry, also through others.
std::vector<const oncall::Reference*> users_of(Proposal& proposal, const EntryId& entry) {
  std::vector<const oncall::Reference*> users;
  std::vector<EntryId> reached{entry};
  for (std::size_t i = 0; i < reached.size(); ++i) {
    for (const oncall::Reference& one : proposal.references) {
      if (one.name != reached[i].name || !pages_through(one) ||
          one.resolve(proposal.after.reader()) != reached[i])
        continue;
      users.push_back(&one);
      if (!std::ranges::contains(reached, one.from)) reached.push_back(one.from);
    }
  }
  return users;
}

// No reference shows that a label can select a new service, or that a service has private alerts.
void add_news_of_silence(Proposal& proposal, const ImpactScan& scan, const std::string& manager,
                         std::vector<oncall::TeamNews>& news, std::vector<std::string>& warnings) {
  const crdt::WallTime now = proposal.after.peer().now;
  for (const Effect& effect : scan.effects()) {
    const EntryId service{oncall::kServiceKeys, effect.service};
    if (!effect.silences() || !proposal.created.contains(proposal.before_renames(service)))
      continue;
    std::set<std::string> owners{""};
    for (const std::string& target : effect.before) {
      for (const std::string_view family : oncall::kTargetKeys)
        owners.insert(oncall::Teams(proposal.after).owner_of(family, target));
    }
    warnings.push_back(crdt::concat(service.path(), ": it takes alerts from ",
                                    comma_list(effect.before),
                                    ", whose owners are told of this change"));
    news.push_back({now,
                    manager,
                    crdt::concat("has added ", service.text(), ". ", effect.message(), "."),
                    {owners.begin(), owners.end()}});
  }
  if (scan.silenced_in_private() == 0) return;
  std::vector<std::string> entries;
  for (const auto* some : {&proposal.created, &proposal.updated, &proposal.deleted})
    std::ranges::transform(*some, std::back_inserter(entries), &EntryId::text);
  news.push_back({now,
                  manager,
                  "has changed " + comma_list(entries) + ". That would silence " +
                      std::to_string(scan.silenced_in_private()) +
                      " of the recent urgent alerts that are private.",
                  {""}});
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

std::vector<oncall::TeamNews> news_for_other_teams(Proposal& proposal, const ImpactScan& scan,
                                                   const std::string& manager,
                                                   std::vector<std::string>& warnings) {
  std::vector<oncall::TeamNews> all;
  oncall::Teams teams(proposal.after);
  const std::set<std::string> managed = teams.managed_by(manager);
  std::set<EntryId> changed = proposal.updated;
  changed.insert(proposal.created.begin(), proposal.created.end());
  for (const EntryId& entry : changed) {
    if (entry.family == oncall::kPeopleKeys || !proposal.is_in_file(entry)) continue;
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
  add_news_of_silence(proposal, scan, manager, all, warnings);
  return all;
}

}  // namespace slack::changes
