#include "slack/domain/oncall/setup.h"

#include <algorithm>
#include <functional>
#include <nlohmann/json.hpp>

#include "crdt/base/injected_bugs.h"
#include "crdt/document/path.h"
#include "crdt/types/counter.h"
#include "slack/base/ids/person_id.h"
#include "slack/base/ids/slack_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/oncall/colleagues.h"
#include "slack/domain/oncall/contacts/provider.h"
#include "slack/domain/oncall/contacts/room.h"
#include "slack/domain/oncall/overrides.h"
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

constexpr std::string_view kOwnContactsPath = "contacts";
constexpr std::string_view kDeactivationPath = "left";  // The epoch after a reactivation.
constexpr std::string_view kDeparturePath = "departed";
const crdt::Counter kContactErasures("erased");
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

struct OwnContacts {
  std::string json;                        // Like an entry of `people`.
  std::string basis;                       // The listed_contacts() that they replaced.
  std::optional<std::int64_t> erasures{};  // Releases up to 0.4.0 do not set it.
  bool has_voted = false;                  // Releases up to 0.5.0 do not vote on contacts.

  static auto fields(auto& self) {
    return std::tie(self.json, self.basis, self.erasures, self.has_voted);
  }
};

// Returns the concurrent lists, the latest first, without those of someone who has been deleted.
std::vector<const crdt::Leaf*> own_lists_in(const crdt::Document& person) {
  std::vector<const crdt::Leaf*> lists;
  for (const crdt::Leaf& leaf : person.at(kOwnContactsPath)) {
    const auto erasures = unpack<OwnContacts>(leaf.value).erasures;
    if (!erasures || *erasures >= kContactErasures.total(person)) lists.push_back(&leaf);
  }
  std::ranges::stable_sort(lists, std::greater(), &crdt::Leaf::timestamp);
  return lists;
}

const crdt::Leaf* own_contacts_in(const crdt::Document& person) {
  const auto lists = own_lists_in(person);
  return lists.empty() ? nullptr : lists.front();
}

bool is_voting_list(const crdt::Leaf* own) { return unpack<OwnContacts>(own->value).has_voted; }

// Whether an operator has since changed the person's contacts or removed the person. `listed` is
// the value in `config`, or the one that an apply would leave.
bool is_replaced(const crdt::Leaf& own, const crdt::Document& config, std::string_view listed) {
  const crdt::Leaf* applied = config.winner("value");
  if (listed == config_value(config) && applied != nullptr && applied->timestamp < own.timestamp)
    return false;
  const std::string basis = unpack<OwnContacts>(own.value).basis;
  const std::string current = listed_contacts(listed);
  return current != basis && !(basis.empty() && current == "[]");
}

users::ContactIds basis_of(const crdt::Leaf& own) {
  return contact_ids(
      contacts_in_entry(R"({"contacts":)" + unpack<OwnContacts>(own.value).basis + '}'));
}

// Returns the contacts that the person has added, and that the operator's peer did not have when it
// replaced their list. It has voted against all others that `config` lacks.
std::vector<Contact> unseen_additions(const crdt::Document& person, const crdt::Document& config) {
  std::vector<Contact> added;
  const crdt::Leaf* own = own_contacts_in(person);
  if (own == nullptr || !is_voting_list(own) || config_value(config) == "null") return added;
  users::ContactIds listed = contact_ids(contacts_in_entry(config_value(config)));
  listed.merge(basis_of(*own));
  add_other_contacts(added, chosen_contacts(person), std::move(listed));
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
    const auto since = deactivation_of(user);
    if (!since) continue;
    crdt::WallTime& earliest = schedule.deactivated.try_emplace(user, *since).first->second;
    earliest = std::min(earliest, *since);
  }
  return schedule;
}

People OnCallSetup::on_call(const std::string& schedule, crdt::WallTime time) {
  const auto found = this->schedule(schedule);
  if (!found) return {};
  Shift shift = shifts_between(*found, peer().utc_offset, time, time + kSetupValidityMax).front();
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
  const auto safeguards =
      parse_stored(config_value(*read(config_key_of(kSafeguardsKey, ""))), read_safeguards);
  return safeguards ? *safeguards : Safeguards();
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
  if (!backed_schedules_) {
    backed_schedules_.emplace();
    for (const std::string& name : names(kPolicyKeys)) {
      // Few entries need to be parsed.
      if (reader().value(kPolicyKeys, name).find("\"next\"") == name.npos) continue;
      const Policy policy = entry<&read_policy>(kPolicyKeys, name).value_or(Policy());
      for (const PolicyStep& step : policy.steps) {
        for (const std::string& one : step.schedules) {
          if (one.ends_with(kNextInRotation))
            backed_schedules_->insert(present_name(reader(), kScheduleKeys, without_next(one)));
        }
      }
    }
  }
  return backed_schedules_->contains(schedule);
}

bool OnCallSetup::has_step_for(const std::string& target, const std::string& schedule) {
  if (target == kOperatorsTarget) return false;
  const std::string text = value(kPolicyKeys, target);
  if (text != "null" && to_lower(text).find(without_next(schedule)) == text.npos) return false;
  auto stored = users::stored_entry<&read_policy>(reader(), kPolicyKeys, target);
  const Policy found = stored ? *std::move(stored) : policy_for(target).value_or(Policy());
  return std::ranges::any_of(found.steps, [&](const PolicyStep& step) {
    return std::ranges::count(step.schedules, schedule) > 0;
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
  const crdt::Document& chosen = own_contacts_in(own) == nullptr ? local : own;
  const auto lists = own_lists_in(chosen);
  const auto config = lists.empty() ? crdt::Document() : *read(entry_key_of(people_, id));
  const bool is_chosen = !lists.empty() && !is_replaced(*lists.front(), config, listed);
  if (is_chosen) {
    // An operator may have added contacts concurrently, in place of those that they removed.
    const auto given = std::exchange(person.contacts, chosen_contacts(chosen));
    if (users::heeds_contact_votes(own, contact_ids(given)))
      add_other_contacts(person.contacts, given, basis_of(*lists.front()));
  } else if (!lists.empty() && listed_contacts(listed) == listed_contacts(config_value(config))) {
    // The two differ in the preview of an apply, which would vote against these too.
    add_other_contacts(person.contacts, unseen_additions(chosen, config));
  }
  if (is_chosen ? std::ranges::any_of(lists, is_voting_list)
                : !own.empty() && users::heeds_contact_votes(own, contact_ids(person.contacts))) {
    std::erase_if(person.contacts, [&](const Contact& one) {
      return users::is_removed_contact(own, one.id()) || users::is_removed_contact(local, one.id());
    });
  }
  if (is_chosen && PersonId(id).is_slack_user()) return person;
  if (person.contacts.empty() && person.email) person.contacts = {*person.email};
  return person;
}

std::vector<std::string> OnCallSetup::skipped_in_own_contacts(const std::string& user) {
  const crdt::DocumentHandle own = read(person_key(user));
  const crdt::Leaf* edited = own_contacts_in(*own);
  if (edited == nullptr) return {};
  return skipped_parts(unpack<OwnContacts>(edited->value).json, read_pageable);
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
  } else if (std::ranges::count(found.contacts, direct, &Contact::provider) == 0) {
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
  return lists(user) || std::ranges::count(colleagues_in_rotation(schedule, peer()), user) > 0;
}

bool OnCallSetup::admits(const std::string& user) {
  if (!PersonId(user).is_person() || lists(user)) return true;
  if (peer().settings.workspaces.contains("*") || PersonId(user).is_local()) return false;
  const auto directory = peer().document(documents::kPerson.key(user));
  const users::Person account =
      directory ? users::account_in(users::read_person_entries(*directory)) : users::Person();
  return account.account_status != users::AccountStatus::kGuest || named_people().contains(user);
}

std::vector<Contact> chosen_contacts(const crdt::Document& person) {
  std::vector<Contact> contacts;
  for (const crdt::Leaf* list : own_lists_in(person)) {
    add_other_contacts(contacts, contacts_in_entry(unpack<OwnContacts>(list->value).json));
    if (!is_voting_list(list)) break;  // An earlier list could bring back what it has removed.
  }
  return contacts;
}

std::optional<crdt::WallTime> contacts_chosen_at(const crdt::Document& person) {
  const auto lists = own_lists_in(person);
  if (lists.empty()) return std::nullopt;
  return crdt::WallTime(std::chrono::microseconds(lists.back()->timestamp.micros));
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
  const auto before = contact_ids(OnCallSetup(context).person(user).contacts);
  const auto vote = [&](crdt::Edit& edit) {
    users::vote_on_contacts(edit, before, contact_ids(contacts));
  };
  for (const std::string& id : people.ids_of(user)) {
    if (id != user && !context.update(person_key(id), time, vote)) return false;
  }
  return context.update(person_key(user), time, [&](crdt::Edit& edit) {
    vote(edit);
    edit.write(kOwnContactsPath, pack(OwnContacts{json_text({{"contacts", to_json(contacts)}}),
                                                  listed_contacts(config_value(*config)),
                                                  kContactErasures.total(edit.document()), true}));
  });
}

void erase_own_contacts(crdt::Edit& edit) {
  kContactErasures.add(edit, 1);
  users::erase_contact_votes(edit);
  edit.remove(kOwnContactsPath);
}

void write_departure(crdt::Edit& edit, std::optional<crdt::WallTime> time) {
  if (time) return edit.write(kDeparturePath, pack(*time));
  if (!edit.document().at(kDeparturePath).empty()) edit.remove(kDeparturePath);
}

void remove_replaced_contacts(FeatureContext& context, const std::string& user) {
  const auto person = context.copy_of(person_key(user));
  if (!person || person->at(kOwnContactsPath).empty()) return;
  const crdt::Leaf* own = own_contacts_in(*person);
  users::PeopleList people(context);
  const auto config = context.copy_of(entry_key_of(people, user));
  if (!config || (own != nullptr && !is_replaced(*own, *config, config_value(*config)))) return;
  if (!unseen_additions(*person, *config).empty()) return;
  context.update(person_key(user), context.cluster_time(),
                 [](crdt::Edit& edit) { edit.remove(kOwnContactsPath); });
}

}  // namespace slack::oncall
