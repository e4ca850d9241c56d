#include "slack/domain/oncall/teams.h"

#include <algorithm>
#include <map>
#include <memory>
#include <nlohmann/json.hpp>

#include "slack/base/ids/person_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/oncall/entries/values.h"
#include "slack/domain/people/decoded_entries.h"
#include "slack/runtime/feature/shared_config.h"

namespace slack::oncall {
namespace {

constexpr std::size_t kTeamMembersMax = 400;  // They fit into one value.

std::string owner_in(const nlohmann::json& value) {
  return to_lower(trim(string_at(value, "team")));
}

std::string parse_owner(const std::string& entry) {
  return owner_in(parse_json(entry).value_or(nullptr));
}

// A person's other keys would let the manager sign in as them, or take their pages.
crdt::Result<void> authorize_new_person(users::PeopleList& people, const SettingEdit& edit) {
  const auto is_harmless = [](const auto& item) {
    return item.key() == "email" || item.key() == "name" || item.key() == "zone";
  };
  bool is_allowed = edit.before.is_null() && edit.after.is_object() && is_handle(edit.name);
  for (const auto& item : edit.after.items()) is_allowed &= is_harmless(item);
  if (!is_allowed) {
    return crdt::Error(
        "a manager can only add a person with a new handle, a name, an e-mail address and a time "
        "zone");
  }
  // Overrides, pages and tasks outlast a person's entry.
  const std::string key = users::config_key_of(kPeopleKeys, edit.name);
  if (std::ranges::contains(people.reader().peer().document_keys(key), key))
    return crdt::Error("someone had this handle before; choose another, or ask an operator");
  if (!people.entries_with(trim(string_at(edit.after, "email"))).empty())
    return crdt::Error("another person has this e-mail address");
  return {};
}

crdt::Result<void> authorize_for_teams(OnCallSetup& setup, const std::set<std::string>& managed,
                                       const SettingEdit& edit) {
  if (managed.empty()) return crdt::Error("only an operator or a team's manager can change this");
  if (edit.family == kPeopleKeys) return authorize_new_person(setup.people(), edit);
  if (edit.family == kTeamKeys) {
    if (managed.contains(edit.name) && !edit.after.is_null()) return {};
    return crdt::Error("only an operator can add, rename or delete a team, or change another team");
  }
  for (const nlohmann::json* value : {&edit.before, &edit.after}) {
    if (!value->is_null() &&
        !managed.contains(present_name(setup.reader(), kTeamKeys, owner_in(*value))))
      return crdt::Error("it must belong to a team that you manage");
  }
  // These reach beyond the team: to anyone's user group, and to the pages of operators' rules.
  for (const char* key : {"slack_group", "trial"}) {
    const nlohmann::json& wanted = child(edit.after, key);
    if (!wanted.is_null() && wanted != false && wanted != child(edit.before, key))
      return crdt::Error("only an operator can set `" + std::string(key) + '`');
  }
  return {};
}

}  // namespace

Team read_team(const ValueReader& root) {
  root.expect_keys({"managers", "members", "name"});
  Team team;
  if (root["name"].present()) team.name = root["name"].text(1, kDisplayNameCharsMax);
  for (const auto& [key, people] :
       {std::pair("members", &team.members), std::pair("managers", &team.managers)}) {
    if (!root[key].present()) continue;
    for (const ValueReader& item : root[key].items(0, kTeamMembersMax))
      people->insert(read_person(item));
  }
  team.members.insert(team.managers.begin(), team.managers.end());
  return team;
}

std::optional<Team> Teams::find(const std::string& name) {
  users::SharedReader& reader = setup_.reader();
  const std::string present = present_name(reader, kTeamKeys, name);
  auto team = users::stored_entry<&read_team>(reader, kTeamKeys, present);
  if (!team || !reader.has(kTeamKeys, present)) return std::nullopt;
  for (std::set<std::string>* people : {&team->members, &team->managers}) {
    for (const std::string& user : std::exchange(*people, {}))
      people->insert(setup_.people().id_of(user));
  }
  return team;
}

std::string Teams::owner_of(std::string_view family, const std::string& name) {
  users::SharedReader& reader = setup_.reader();
  return present_name(
      reader, kTeamKeys,
      *users::parsed_value<&parse_owner>(reader, family, present_name(reader, family, name)));
}

std::vector<std::string> Teams::entries_of(const std::string& team, std::string_view family) {
  std::vector<std::string> names =
      team.empty() ? setup_.names(family) : entries_naming(setup_.reader(), family, {team});
  std::erase_if(names, [&](const std::string& name) { return owner_of(family, name) != team; });
  return names;
}

std::set<std::string> Teams::owned_by(const std::string& team) {
  std::set<std::string> owned;
  for (const std::string_view family : kOwnedKeys) {
    for (const std::string& name : entries_of(team, family)) {
      owned.insert(name);
      for (const std::string& former : history_of(setup_.reader(), family, name).was)
        owned.insert(former);
    }
  }
  return owned;
}

std::set<std::string> Teams::targets_of(const std::string& team) {
  for (const std::string_view family : {kServiceKeys, kPolicyKeys, kScheduleKeys}) {
    std::set<std::string> targets;
    for (const std::string& name : entries_of(team, family)) {
      targets.insert(family == kServiceKeys ? setup_.service(name).value_or(Service()).policy
                                            : name);
    }
    targets.erase("");
    if (!targets.empty()) return targets;
  }
  return find(team).value_or(Team()).members;
}

std::set<std::string> Teams::naming(const std::string& user, std::set<std::string> Team::* list) {
  std::set<std::string> names;
  for (const std::string& name :
       setup_.reader().naming(kTeamKeys, setup_.people().words_for(user))) {
    if ((find(name).value_or(Team()).*list).contains(user)) names.insert(name);
  }
  return names;
}

bool Teams::may_edit(const Caller& caller, std::string_view family, const std::string& name) {
  if (caller.role == Role::kOperator) return true;
  return !caller.guest &&
         find(owner_of(family, name)).value_or(Team()).managers.contains(caller.user);
}

AuthorizeEdit authorize_manager(const PeerView& peer, const std::string& user) {
  const auto setup = std::make_shared<OnCallSetup>(peer);
  return [setup, managed = Teams(*setup).managed_by(user)](const SettingEdit& edit) {
    return authorize_for_teams(*setup, managed, edit);
  };
}

// What is already stored must not block an unrelated change, so only the file's people count.
crdt::Result<void> admit_profiles(const ApplyPreview& preview) {
  const nlohmann::json& listed = child(preview.file, "people");
  if (listed.empty()) return {};
  OnCallSetup setup(preview);
  const auto profile_of = [&](const std::string& name) -> const users::Profile& {
    return setup.people().profile(is_handle(name) ? PersonId::of_handle(name) : name);
  };
  std::set<std::string> names;  // Of those people, and of all who may share something with them.
  for (const auto& item : listed.items()) {
    const users::Profile& profile = profile_of(item.key());
    names.insert({item.key(), profile.slack});
    names.insert_range(
        setup.reader().naming(kPeopleKeys, {item.key(), profile.slack, profile.email}));
  }
  std::map<std::string, std::string> owners;  // By Slack id or e-mail address.
  for (const std::string& name : names) {
    if (!setup.reader().has(kPeopleKeys, name)) continue;
    const std::string path = "$.people." + name;
    const users::Profile& profile = profile_of(name);
    for (const std::string& key :
         {is_handle(name) ? profile.slack : name, to_lower(profile.email)}) {
      const auto [owner, added] = owners.try_emplace(key, name);
      if (added || key.empty() || !(listed.contains(name) || listed.contains(owner->second)))
        continue;
      return crdt::Error(path + ": " + owner->second + " has the same " +
                         (!key.contains('@') ? "Slack account" : "e-mail address"));
    }
    if (!listed.contains(name)) continue;
    if (!is_handle(name) && !profile.slack.empty())
      return crdt::Error(path +
                         ".slack: only an entry that is named by a handle can have this key");
  }
  return {};
}

}  // namespace slack::oncall
