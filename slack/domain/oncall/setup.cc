#include "slack/domain/oncall/setup.h"

#include <algorithm>
#include <functional>
#include <nlohmann/json.hpp>

#include "crdt/base/injected_bugs.h"
#include "crdt/document/path.h"
#include "slack/base/ids/person_id.h"
#include "slack/base/ids/slack_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/oncall/colleagues.h"
#include "slack/domain/oncall/contacts/own_contacts.h"
#include "slack/domain/oncall/contacts/provider.h"
#include "slack/domain/oncall/contacts/room.h"
#include "slack/domain/oncall/contacts/secret_marks.h"
#include "slack/domain/oncall/overrides.h"
#include "slack/domain/oncall/past.h"
#include "slack/domain/oncall/references.h"
#include "slack/domain/oncall/teams.h"
#include "slack/domain/people/decoded_entries.h"
#include "slack/domain/people/people.h"
#include "slack/domain/people/removed_contacts.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"
#include "slack/runtime/feature/shared_config.h"
#include "slack/runtime/feature/sign_in.h"

namespace slack::oncall {
namespace {

using users::config_key_of;

constexpr std::string_view kDeactivationPath = "left";  // The epoch after a reactivation.
constexpr std::string_view kDeparturePath = "departed";
constexpr std::size_t kDirectPageRepeats = 2;

std::optional<crdt::WallTime> deactivation_in(const crdt::Document& person) {
  const crdt::Leaf* leaf = person.winner(kDeactivationPath);
  const auto time = leaf == nullptr ? crdt::WallTime() : unpack<crdt::WallTime>(leaf->value);
  return time == crdt::WallTime() ? std::nullopt : std::optional(time);
}

// Returns the `deactivated` of someone whom `people` does not list.
std::optional<crdt::WallTime> departure_in(const std::string& id, const crdt::Document& own,
                                           bool is_known) {
  // Someone who has been deleted can still be in an override.
  if (PersonId(id).is_local() && is_known) return crdt::WallTime();
  const crdt::Leaf* departure = own.winner(kDeparturePath);
  if (departure == nullptr) return std::nullopt;
  return unpack<crdt::WallTime>(departure->value);
}

// What Slack has reported has happened, even if this peer's clock is behind.
std::optional<crdt::WallTime> first_deactivation(std::optional<crdt::WallTime> by_operator,
                                                 std::optional<crdt::WallTime> by_slack,
                                                 crdt::WallTime now) {
  return by_slack ? std::min({*by_slack, now, by_operator.value_or(now)}) : by_operator;
}

// The operator's contacts in a value of `people`, in a form to compare. Empty if the value is null.
std::string listed_contacts(std::string_view listed) {
  const auto person = parse_stored(listed, read_pageable);
  return person ? json_text(to_json(person->contacts)) : "";
}

// Whether an operator has since changed the person's contacts or removed the person. `listed` is
// the value in `config`, or the one that an apply would leave.
bool is_replaced(const OwnContacts& own, const crdt::Document& config, std::string_view listed) {
  const crdt::Leaf* applied = config.winner("value");
  if (listed == config_value(config) && applied != nullptr && applied->timestamp < own.timestamp)
    return false;
  const std::string current = listed_contacts(listed);
  return current != own.basis && !(own.basis.empty() && current == "[]");
}

// Returns the contacts that the person has added, and that the operator's peer did not have when it
// replaced their list. It has voted against all others that `config` lacks.
std::vector<Contact> unseen_additions(const OwnContacts& own, const crdt::Document& person,
                                      const crdt::Document& config) {
  std::vector<Contact> added;
  if (config_value(config) == "null") return added;
  add_other_contacts(added, own.additions, contact_ids(contacts_in_entry(config_value(config))));
  std::erase_if(added,
                [&](const Contact& one) { return users::is_removed_contact(person, one.id()); });
  return added;
}

std::string entry_key_of(users::PeopleList& people, const std::string& user) {
  return config_key_of(kPeopleKeys, people.entry_of(user));
}

crdt::Document whole_document(const crdt::Document& document) { return document; }

users::Person read_slack_account(const crdt::Document& directory) {
  return users::account_in(users::read_person_entries(directory));
}

}  // namespace

crdt::DocumentHandle OnCallSetup::read(const std::string& key) {
  return users::decoded_document<&whole_document>(reader(), key);
}

template <auto kRead>
auto OnCallSetup::entry(std::string_view family, const std::string& name) {
  return users::stored_entry<kRead>(reader(), family, present_name(reader(), family, name));
}

std::string OnCallSetup::label(const std::string& user) {
  const std::string name = people_.name_of(user);
  return name.empty() ? user : escape_control(name);
}

std::set<std::string> OnCallSetup::named_people() {
  std::set<std::string> named;
  work::Steps steps;
  add_named_people(steps, *this, named);
  steps.run_all();
  return named;
}

std::optional<Schedule> OnCallSetup::schedule(const std::string& name) {
  const std::string own = without_next(name);
  auto schedule = entry<&read_schedule>(kScheduleKeys, own);
  if (!schedule) return std::nullopt;
  schedule->is_of_next = own != name;
  return complete(*std::move(schedule), own);
}

Schedule OnCallSetup::complete(Schedule schedule, const std::string& name) {
  if (is_setting_name(name)) {
    std::ranges::move(stored_overrides(*read(schedule_key(reader(), name))),
                      std::back_inserter(schedule.overrides));
  }
  schedule.rename_people([&](const std::string& user) { return people_.id_of(user); });
  for (const std::string& user : schedule.people()) {
    if (!absences(user).empty() && !crdt::injected(crdt::Bug::kAbsenceIgnored))
      schedule.away[user] = absences(user);
    const auto since = deactivation_of(user);
    if (!since) continue;
    crdt::WallTime& earliest = schedule.deactivated.try_emplace(user, *since).first->second;
    earliest = std::min(earliest, *since);
  }
  return schedule;
}

People OnCallSetup::on_call(const std::string& schedule, crdt::WallTime time) {
  const auto found = this->schedule(schedule);
  return found ? on_call(*found, time) : People();
}

People OnCallSetup::on_call(const Schedule& schedule, crdt::WallTime time) {
  Shift shift = shifts_between(schedule, peer().utc_offset, time, time + kSetupValidityMax).front();
  if (shift.end > peer().now) next_handoff_ = std::min(next_handoff_, shift.end);
  return std::move(shift.people);
}

crdt::WallClock::duration OnCallSetup::valid_for() const {
  crdt::WallTime until = std::min(next_handoff_, peer().now + kSetupValidityMax);
  for (const auto& [user, time] : deactivations_) {
    if (time && *time > peer().now) until = std::min(until, *time);
  }
  for (const auto& [user, all] : absences_) {
    for (const Absence& one : all) {
      if (one.end > peer().now)
        until = std::min(until, one.start > peer().now ? one.start : one.end);
    }
  }
  return until - peer().now;
}

std::optional<Policy> OnCallSetup::policy(const std::string& name) {
  auto policy = entry<&read_policy>(kPolicyKeys, name);
  return policy ? std::optional(complete(*std::move(policy), name)) : std::nullopt;
}

Policy OnCallSetup::complete(Policy policy, const std::string& name) {
  for (PolicyStep& step : policy.steps) {
    step.policy = name;
    for (const std::string& team : step.teams) {
      if (const auto found = entry<&read_team>(kTeamKeys, team))
        step.people.insert(step.people.end(), found->members.begin(), found->members.end());
    }
    for (std::string& user : step.people) user = people_.id_of(user);
  }
  return policy;
}

std::optional<Service> OnCallSetup::service(const std::string& name) {
  return entry<&read_service>(kServiceKeys, name);
}

Safeguards OnCallSetup::safeguards() {
  return users::stored_entry<&read_safeguards>(reader(), kSafeguardsKey, "").value_or(Safeguards());
}

std::optional<Policy> OnCallSetup::policy_or_schedule(const std::string& name) {
  if (auto named = policy(name)) return named;
  if (value(kScheduleKeys, name) == "null") return std::nullopt;
  return Policy{{{.schedules = {name}}}, kDirectPageRepeats};
}

std::optional<Policy> OnCallSetup::policy_for(const std::string& target) {
  if (target == kOperatorsTarget) return Policy{{{.people = people_.operator_ids()}}};
  if (PersonId(target).is_person()) return Policy{{{.people = {target}}}, kDirectPageRepeats};
  if (auto named = policy_or_schedule(target)) return named;
  const auto owner = service(target);
  return owner ? policy_or_schedule(owner->policy) : std::nullopt;
}

bool OnCallSetup::has_backup(const std::string& schedule) {
  for (const std::string& name : entries_naming(reader(), kPolicyKeys, {schedule})) {
    for (const PolicyStep& step : entry<&read_policy>(kPolicyKeys, name).value_or(Policy()).steps) {
      for (const std::string& one : step.schedules) {
        if (one.ends_with(kNextInRotation) &&
            present_name(reader(), kScheduleKeys, without_next(one)) == schedule)
          return true;
      }
    }
  }
  return false;
}

bool OnCallSetup::has_step_for(const std::string& target, const std::string& schedule) {
  if (target == kOperatorsTarget) return false;
  const std::string text = value(kPolicyKeys, target);
  if (text != "null" && !to_lower(text).contains(without_next(schedule))) return false;
  auto stored = users::stored_entry<&read_policy>(reader(), kPolicyKeys, target);
  const Policy found = stored ? *std::move(stored) : policy_for(target).value_or(Policy());
  return std::ranges::any_of(found.steps, [&](const PolicyStep& step) {
    return std::ranges::contains(step.schedules, schedule);
  });
}

// The person's document knows the order of Slack's reports, so it wins over the directory. It has
// nothing about those who left before there was any on-call configuration.
std::optional<crdt::WallTime> OnCallSetup::left_slack_at(const std::string& user,
                                                         const crdt::Document& own) {
  if (own.winner(kDeactivationPath) != nullptr) return deactivation_in(own);
  if (PersonId(user).is_local()) return std::nullopt;
  const std::string key = documents::kPerson.key(user);
  reader().note_read(key);
  users::SharedReader directory(peer());  // A corrupt entry there leaves the setup complete.
  const auto account = users::decoded_document<&read_slack_account>(directory, key);
  if (account->account_status != users::AccountStatus::kDeactivated) return std::nullopt;
  return std::chrono::floor<std::chrono::seconds>(account->asked);
}

Pageable OnCallSetup::person(const std::string& user) {
  if (!is_slack_id(user)) return {};
  const std::string id = people_.id_of(user);
  const std::string entry = people_.entry_of(id);
  const std::string listed = reader().value(kPeopleKeys, entry);
  Pageable person =
      users::stored_entry<&read_pageable>(reader(), kPeopleKeys, entry).value_or(Pageable());
  const crdt::DocumentHandle stored = read(person_key(id));
  const crdt::Document& own = *stored;
  person.deactivated = deactivation_of(user);
  if (PersonId(id).is_local() && listed == "null" && !incomplete()) return person;
  // They may have chosen their contacts before they had a Slack account.
  const bool is_linked = PersonId(id).is_slack_user() && is_handle(entry);
  const auto local = is_linked ? *read(person_key(PersonId::of_handle(entry))) : crdt::Document();
  std::optional<OwnContacts> chosen = read_own_contacts(own);
  const crdt::Document& holder = chosen ? own : local;
  if (!chosen) chosen = read_own_contacts(local);
  const auto config = chosen ? *read(entry_key_of(people_, id)) : crdt::Document();
  const bool is_chosen = chosen && !is_replaced(*chosen, config, listed);
  if (is_chosen) {
    // An operator may have added contacts concurrently, in place of those that they removed.
    const auto given = std::exchange(person.contacts, chosen->contacts);
    if (!chosen->restates && users::heeds_contact_votes(own, contact_ids(given)))
      add_other_contacts(person.contacts, given, chosen->replaced);
  } else if (chosen && listed_contacts(listed) == listed_contacts(config_value(config))) {
    // The two differ in the preview of an apply, which would vote against these too.
    add_other_contacts(person.contacts, unseen_additions(*chosen, holder, config));
  }
  if (is_chosen ||
      (!own.empty() && users::heeds_contact_votes(own, contact_ids(person.contacts)))) {
    std::erase_if(person.contacts, [&](const Contact& one) {
      const std::string contact = one.id();
      if (is_chosen && chosen->exempt.contains(contact)) return false;
      return users::is_removed_contact(own, contact) || users::is_removed_contact(local, contact);
    });
  }
  if (is_chosen && PersonId(id).is_slack_user()) return person;
  if (person.contacts.empty() && person.email) person.contacts = {*person.email};
  return person;
}

std::vector<std::string> OnCallSetup::skipped_in_own_contacts(const std::string& user) {
  const auto own = read_own_contacts(*read(person_key(user)));
  if (!own) return {};
  return skipped_parts(own->json, read_pageable);
}

std::vector<Contact> OnCallSetup::contacts(const std::string& user) {
  if (const PersonId id(user); id.is_pagerduty_service())
    return {{find_provider(kPagerDuty), std::string(id.name())}};
  if (const PersonId id(user); id.is_room()) {
    const auto room = entry<&read_room>(kRoomKeys, std::string(id.name()));
    return room && room->provider != nullptr ? std::vector{*room} : std::vector<Contact>();
  }
  const auto [known, added] = contacts_.try_emplace(user);
  if (!added) return known->second;
  Pageable found = person(user);
  if (found.deactivated && *found.deactivated <= peer().now) return {};
  const Provider* direct = find_provider(kDirectMessages);
  if (!PersonId(user).is_slack_user() || !peer().settings.has_slack) {
    std::erase_if(found.contacts, [&](const Contact& one) { return one.provider == direct; });
  } else if (!std::ranges::contains(found.contacts, direct, &Contact::provider)) {
    found.contacts.push_back({direct});
  }
  return known->second = std::move(found.contacts);
}

std::vector<Contact> OnCallSetup::contacts_for_page(const std::string& user, bool is_quiet) {
  std::vector<Contact> found = contacts(user);
  if (is_quiet && !crdt::injected(crdt::Bug::kQuietPageRings))
    std::erase_if(found, std::mem_fn(&Contact::is_urgent_only));
  return found;
}

bool OnCallSetup::is_set_up_on_some_peer(const Contact& contact) {
  const Provider& provider = *contact.provider;
  if (provider.section == nullptr || !provider.settings_in(peer().settings).url.empty())
    return is_set_up(peer().settings, contact);
  if (!providers_in_files_) {
    providers_in_files_.emplace();
    for (auto& [name, keys] : providers_in_files(peer())) providers_in_files_->merge(keys);
  }
  return std::ranges::any_of(*providers_in_files_,
                             [&](const std::string& key) { return provider.has_section(key); });
}

// This runs for every command, so it reads no contacts.
std::optional<crdt::WallTime> OnCallSetup::deactivation_of(const std::string& user) {
  const auto [known, added] = deactivations_.try_emplace(user);
  if (!added || !is_slack_id(user)) return known->second;
  const std::string id = people_.id_of(user);
  const crdt::DocumentHandle own = read(person_key(id));
  std::optional<crdt::WallTime> by_operator;
  if (!lists(id)) {
    by_operator = departure_in(id, *own, !incomplete());
  } else if (const auto listed = users::parsed_value<&users::parse_entry<&read_pageable>>(
                 reader(), kPeopleKeys, people_.entry_of(id));
             *listed) {
    by_operator = (*listed)->deactivated;
  }
  return known->second = first_deactivation(by_operator, left_slack_at(id, *own), peer().now);
}

bool OnCallSetup::is_deactivated(const std::string& user) {
  const auto since = deactivation_of(user);
  return since && *since <= peer().now;
}

bool OnCallSetup::may_override(const std::string& user, const Schedule& schedule) {
  if (is_deactivated(user)) return false;
  return lists(user) || std::ranges::contains(colleagues_in_rotation(schedule, peer()), user);
}

bool OnCallSetup::admits(const std::string& user) {
  if (!PersonId(user).is_person() || lists(user)) return true;
  if (peer().settings.workspaces.contains("*") || PersonId(user).is_local()) return false;
  const auto directory = peer().document(documents::kPerson.key(user));
  const users::Person account =
      directory ? users::account_in(users::read_person_entries(*directory)) : users::Person();
  return account.account_status != users::AccountStatus::kGuest || named_people().contains(user);
}

bool store_deactivation(FeatureContext& context, const std::string& user, bool deactivated,
                        crdt::WallTime time) {
  const auto person = context.copy_of(person_key(user));
  if (!person) return false;
  const crdt::Leaf* stored = person->winner(kDeactivationPath);
  const bool outdated = stored != nullptr &&
                        time < crdt::WallTime(std::chrono::microseconds(stored->timestamp.micros));
  if (outdated || deactivation_in(*person).has_value() == deactivated) return true;
  const bool has_on_call =
      std::ranges::any_of(std::array{kPeopleKeys, kScheduleKeys, kPolicyKeys}, [&](auto family) {
        return !context.document_keys(config_key_of(family, ""), {}, 1).empty();
      });
  if (has_on_call) record_past_of(context, user);
  if (has_on_call && deactivated && !context.update(sign_in_key_of(user), time, end_lifetime))
    return false;
  return !has_on_call || context.update(person_key(user), time, [&](crdt::Edit& edit) {
    edit.write(kDeactivationPath, pack(deactivated ? time : crdt::WallTime()));
  });
}

bool store_contacts(FeatureContext& context, const std::string& user,
                    const std::vector<Contact>& contacts) {
  // It must outrank the operator's list, even if that was applied on a peer with a fast clock.
  crdt::WallTime time = context.cluster_time();
  users::PeopleList people(context);
  const auto config = context.copy_of(entry_key_of(people, user));
  if (!config) return false;
  if (const crdt::Leaf* applied = config->winner("value")) {
    time = std::max(time, crdt::WallTime(std::chrono::microseconds(applied->timestamp.micros)));
  }
  const std::vector<Contact> before = OnCallSetup(context).person(user).contacts;
  const bool restates = before == contacts && !crdt::injected(crdt::Bug::kUnchangedCommandDropped);
  const auto vote = [&](crdt::Edit& edit) {
    users::vote_on_contacts(edit, contact_ids(before), contact_ids(contacts));
  };
  for (const std::string& id : people.ids_of(user)) {
    if (id != user && !context.update(person_key(id), time, vote)) return false;
  }
  return context.update(person_key(user), time, [&](crdt::Edit& edit) {
    vote(edit);
    write_own_contacts(edit, contacts, listed_contacts(config_value(*config)), restates);
  });
}

void write_departure(crdt::Edit& edit, std::optional<crdt::WallTime> time) {
  if (time) return edit.write(kDeparturePath, pack(*time));
  if (!edit.document().at(kDeparturePath).empty()) edit.remove(kDeparturePath);
}

void remove_replaced_contacts(FeatureContext& context, const std::string& user) {
  const auto person = context.copy_of(person_key(user));
  if (!person || !stores_own_contacts(*person)) return;
  users::PeopleList people(context);
  const auto config = context.copy_of(entry_key_of(people, user));
  if (!config) return;
  const auto own = read_own_contacts(*person);
  if (own && (!is_replaced(*own, *config, config_value(*config)) ||
              !unseen_additions(*own, *person, *config).empty()))
    return;
  context.update(person_key(user), context.cluster_time(), remove_own_contacts);
}

}  // namespace slack::oncall
