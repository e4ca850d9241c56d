#include "slack/domain/oncall/teams.h"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>

#include "slack/base/ids/person_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/oncall/review.h"
#include "slack/domain/oncall/values.h"
#include "slack/runtime/feature/shared_config.h"

namespace slack::oncall {
namespace {

constexpr std::size_t kTeamMembersMax = 400;  // They fit into one value.

std::string owner_in(const nlohmann::json& value) {
  return to_lower(trim(string_at(value, "team")));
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
  if (std::ranges::count(people.reader().peer().document_keys(key), key) > 0)
    return crdt::Error("someone had this handle before; choose another, or ask an operator");
  if (!people.entries_with(trim(string_at(edit.after, "email"))).empty())
    return crdt::Error("another person has this e-mail address");
  return {};
}

// Checks the values that an apply would leave.
class ReferenceCheck {
 public:
  explicit ReferenceCheck(const ApplyPreview& preview)
      : preview_(preview), setup_(preview), reader_(setup_.people().reader()) {}

  crdt::Result<void> run() {
    check_people();
    for (const auto& section : preview_.file.items()) {
      for (const auto& entry : section.value().items()) {
        const bool has_new_name =
            section.value().is_object() && !entry.key().empty() && is_digit(entry.key().front());
        if (has_new_name) note_new_feature(section.key(), entry.key());
      }
    }
    for (const std::string& name : reader_.names(kTeamKeys)) {
      const auto team = parse_stored(reader_.value(kTeamKeys, name), read_team);
      if (team) check_named("$.teams." + name, team->members);
      note_new_feature("teams", name);
    }
    for (const std::string_view family : kOwnedKeys) {
      for (const std::string& name : reader_.names(family)) check_owned(family, name);
    }
    if (!error_.empty()) return crdt::Error(error_);
    return new_feature_.empty() ? crdt::Result<void>() : require_services(preview_, new_feature_);
  }

 private:
  void fail(const std::string& path, const std::string& message) {
    if (error_.empty()) error_ = path + ": " + message;
  }

  // What is already stored must not block an unrelated change.
  [[nodiscard]] bool has_section(const char* section) const {
    return member(preview_.file, section) != nullptr;
  }
  [[nodiscard]] bool is_in_file(const std::string& section, const std::string& name) const {
    return member(child(preview_.file, section), name) != nullptr;
  }
  void note_new_feature(const std::string& section, const std::string& name) {
    if (is_in_file(section, name)) new_feature_ = "$." + section + '.' + name;
  }

  void check_people() {
    std::map<std::string, std::string> owners;  // By Slack id or e-mail address.
    for (const std::string& name :
         has_section("people") ? reader_.names(kPeopleKeys) : std::vector<std::string>()) {
      const std::string path = "$.people." + name;
      const users::Profile& profile =
          setup_.people().profile(is_handle(name) ? PersonId::of_handle(name) : name);
      for (const std::string& key :
           {is_handle(name) ? profile.slack : name, to_lower(profile.email)}) {
        const auto [owner, added] = owners.try_emplace(key, name);
        if (added || key.empty() ||
            !(is_in_file("people", name) || is_in_file("people", owner->second)))
          continue;
        fail(path, owner->second + " has the same " +
                       (key.find('@') == key.npos ? "Slack account" : "e-mail address"));
      }
      if (!is_in_file("people", name)) continue;
      if (!is_handle(name) && !profile.slack.empty())
        fail(path + ".slack", "only an entry that is named by a handle can have this key");
      if (const auto known =
              require_zone(preview_, path, profile.zone.empty() ? "UTC" : profile.zone);
          !known && error_.empty())
        error_ = known.error().message;
      if (is_handle(name) || profile.is_operator ||
          !(profile.name + profile.email + profile.zone).empty())
        note_new_feature("people", name);
    }
  }

  template <class People>
  void check_named(const std::string& path, const People& people) {
    for (const std::string& user : people) {
      const PersonId id(user);
      if (!id.is_local() || setup_.lists(user) || !has_section("people")) continue;
      fail(path, "it still names " + std::string(id.name()) +
                     ", who would be deleted; take them out first, or set their `deactivated`");
    }
  }

  void check_owned(std::string_view family, const std::string& name) {
    const std::string section = section_of(family);
    if (!is_in_file(section, name) && !has_section("people") && !has_section("teams")) return;
    const std::string path = "$." + section + '.' + name;
    const std::string text = reader_.value(family, name);
    if (family == kScheduleKeys) {
      if (const auto schedule = parse_stored(text, read_schedule))
        check_named(path, schedule->people());
    } else if (family == kPolicyKeys) {
      const auto policy = parse_stored(text, read_policy);
      for (const PolicyStep& step : policy ? policy->steps : std::vector<PolicyStep>()) {
        check_named(path, step.people);
        for (const std::string& team : step.teams) check_team(section, name, ".steps", team);
      }
    }
    const std::string team = owner_in(parse_json(text).value_or(nullptr));
    if (!team.empty()) check_team(section, name, ".team", team);
  }

  // `key` is the part of the entry that names the team.
  void check_team(const std::string& section, const std::string& name, const char* key,
                  const std::string& team) {
    const std::string path = "$." + section + '.' + name;
    note_new_feature(section, name);
    if (reader_.value(kTeamKeys, team) != "null") return;
    if (!is_in_file(section, name)) {
      if (has_section("teams"))
        fail(path, "its team " + team + " would be deleted; give it another first");
      return;
    }
    const std::string nearest = nearest_of(team, reader_.names(kTeamKeys));
    fail(path + key, "there is no team " + quote_typed(team) +
                         (nearest.empty() ? "" : "; did you mean " + nearest + '?'));
  }

  const ApplyPreview& preview_;
  OnCallSetup setup_;
  users::SharedReader& reader_;
  std::string error_;
  std::string new_feature_;  // The path of a value that release 0.3.0 does not understand.
};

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
  const std::string text =
      setup_.reader().value(kTeamKeys, present_name(setup_.reader(), kTeamKeys, name));
  auto team = parse_stored(text, read_team);
  if (text == "null" || !team) return std::nullopt;
  for (std::set<std::string>* people : {&team->members, &team->managers}) {
    for (const std::string& user : std::exchange(*people, {}))
      people->insert(setup_.people().id_of(user));
  }
  return *std::move(team);
}

std::string Teams::owner_of(std::string_view family, const std::string& name) {
  users::SharedReader& reader = setup_.reader();
  return present_name(reader, kTeamKeys,
                      owner_in(reader.json(family, present_name(reader, family, name))));
}

std::set<std::string> Teams::owned_by(const std::string& team) {
  std::set<std::string> owned;
  for (const std::string_view family : kOwnedKeys) {
    for (const std::string& name : setup_.names(family)) {
      if (owner_of(family, name) != team) continue;
      owned.insert(name);
      for (const std::string& former : history_of(setup_.reader(), family, name).was)
        owned.insert(former);
    }
  }
  return owned;
}

std::set<std::string> Teams::managed_by(const std::string& user) {
  std::set<std::string> managed;
  for (const std::string& name : setup_.names(kTeamKeys)) {
    if (find(name).value_or(Team()).managers.contains(user)) managed.insert(name);
  }
  return managed;
}

bool Teams::may_edit(const Caller& caller, std::string_view family, const std::string& name) {
  if (caller.role == Role::kOperator) return true;
  return !caller.guest &&
         find(owner_of(family, name)).value_or(Team()).managers.contains(caller.user);
}

crdt::Result<void> authorize_manager(const PeerView& peer, const std::string& user,
                                     const SettingEdit& edit) {
  OnCallSetup setup(peer);
  Teams teams(setup);
  const std::set<std::string> managed = teams.managed_by(user);
  if (managed.empty()) return crdt::Error("only an operator or a team's manager can change this");
  if (edit.family == kPeopleKeys) return authorize_new_person(setup.people(), edit);
  if (edit.family == kTeamKeys) {
    if (managed.contains(edit.name) && !edit.after.is_null()) return {};
    return crdt::Error("only an operator can add or delete a team, or change another team");
  }
  for (const nlohmann::json* value : {&edit.before, &edit.after}) {
    if (!value->is_null() && !managed.contains(owner_in(*value)))
      return crdt::Error("it must belong to a team that you manage");
  }
  // These reach beyond the team: to anyone's user group, and to the pages of operators' rules.
  for (const char* key : {"slack_group", "trial"}) {
    const nlohmann::json& wanted = child(edit.after, key);
    if (!wanted.is_null() && wanted != false && wanted != child(edit.before, key))
      return crdt::Error("only an operator can set `" + std::string(key) + '`');
  }
  // A page for a name goes to the policy, the schedule, the service or the person of that name.
  if (edit.before.is_null() && setup.people().reader().value(kPeopleKeys, edit.name) != "null")
    return crdt::Error("a person has this name as their handle");
  for (const std::string_view family : kOwnedKeys) {
    const bool exists = setup.people().reader().value(family, edit.name) != "null";
    if (edit.before.is_null() && exists && !managed.contains(teams.owner_of(family, edit.name)))
      return crdt::Error("another team uses this name");
  }
  return {};
}

crdt::Result<void> admit_references(const ApplyPreview& preview) {
  return ReferenceCheck(preview).run();
}

}  // namespace slack::oncall
