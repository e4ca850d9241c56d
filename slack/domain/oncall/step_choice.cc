// The functions of OnCallSetup that choose whom a step notifies.
#include <algorithm>

#include "crdt/base/injected_bugs.h"
#include "slack/base/ids/person_id.h"
#include "slack/domain/oncall/setup.h"
#include "slack/domain/oncall/turn_taking.h"

namespace slack::oncall {
namespace {

constexpr std::size_t kNotifiedPeopleMax = 400;  // As in a team. Their ids fit into one value.

bool is_room_id(const std::string& id) { return PersonId(id).is_room(); }

}  // namespace

std::optional<Policy> OnCallSetup::policy_before_fallback(const std::string& target) {
  std::optional<Policy> policy = policy_for(target);
  if (!policy || PersonId(target).is_person()) return policy;
  for (PolicyStep& step : policy->steps) step.precedes_fallback = true;
  return policy;
}

People OnCallSetup::present_in(const PolicyStep& step, crdt::WallTime time) {
  People people;
  for (const std::string& schedule : step.schedules) people.append_range(on_call(schedule, time));
  for (const std::string& user : step.people) {
    if (!is_away(user, time) || crdt::injected(crdt::Bug::kAbsenceIgnored)) people.push_back(user);
  }
  std::erase_if(people, [&](const std::string& user) { return contacts(user).empty(); });
  return people;
}

People OnCallSetup::people_in(const PolicyStep& step, crdt::WallTime time) {
  People planned = step.people;
  for (const std::string& name : step.schedules) {
    if (const auto found = schedule(name); found && !found->away.empty())
      planned.append_range(on_call(found->as_planned(), time));
  }
  People people = present_in(step, time);
  for (const std::string& user : planned) {
    if (is_away(user, time) && !contacts(user).empty() && !std::ranges::contains(people, user))
      people.push_back(user);
  }
  return people;
}

bool OnCallSetup::has_someone_present(const Policy& policy, crdt::WallTime time) {
  return std::ranges::any_of(policy.steps, [&](const PolicyStep& step) {
    return !std::ranges::all_of(present_in(step, time), is_room_id);
  });
}

bool OnCallSetup::can_do_without(const PolicyStep& step, crdt::WallTime time,
                                 const Policy* policy) {
  if (crdt::injected(crdt::Bug::kAbsenceSilences)) return true;
  if (has_someone_present(
          policy != nullptr ? *policy : this->policy(step.policy).value_or(Policy()), time))
    return true;
  return step.precedes_fallback &&
         has_someone_present(policy_for(safeguards().fallback_target()).value_or(Policy()), time);
}

std::set<std::string> OnCallSetup::people_to_notify(const PolicyStep& step, crdt::WallTime time,
                                                    const Policy* policy) {
  People people = present_in(step, time);
  if (std::ranges::all_of(people, is_room_id)) {
    People all = people_in(step, time);
    if (all.size() > people.size() && !can_do_without(step, time, policy)) people = std::move(all);
  }
  // A room wakes nobody, so a step does not wait for it in place of its people.
  const bool names_people = !step.schedules.empty() || !step.teams.empty() ||
                            !std::ranges::all_of(step.people, is_room_id);
  if (names_people && std::ranges::all_of(people, is_room_id)) return {};
  if (step.takes_turns) {
    const std::string next = next_in_turn(reader(), people, step.policy);
    std::erase_if(people,
                  [&](const std::string& one) { return PersonId(one).is_person() && one != next; });
  }
  people.resize(std::min(people.size(), kNotifiedPeopleMax));
  return {people.begin(), people.end()};
}

const std::set<std::string>& OnCallSetup::first_to_notify(const std::string& target) {
  const auto [known, added] = first_to_notify_.try_emplace(target);
  if (!added) return known->second;
  for (const PolicyStep& step : policy_for(target).value_or(Policy()).steps) {
    if (known->second.empty()) known->second = people_to_notify(step, peer().now);
  }
  return known->second;
}

bool OnCallSetup::has_anyone_from(const Policy& policy, std::size_t step, const std::string& but) {
  for (; step < policy.steps.size(); ++step) {
    PolicyStep all = policy.steps[step];
    all.takes_turns = false;
    const std::set<std::string> people = people_to_notify(all, peer().now, &policy);
    if (people.size() > people.count(but)) return true;
  }
  return false;
}

bool OnCallSetup::falls_back(const std::string& target, const std::string& fallback) {
  if (fallback.empty() || fallback == target) return false;
  if (!reaches_anyone(fallback)) return fallback != kOperatorsTarget;
  const auto is_absent = [&](const std::string& user) { return is_away(user, peer().now); };
  return std::ranges::none_of(first_to_notify(fallback), is_absent) ||
         has_someone_present(fallback) || !has_someone_present(target);
}

std::vector<std::pair<std::chrono::seconds, std::set<std::string>>> OnCallSetup::forecast(
    const Policy& policy, crdt::WallTime start) {
  std::vector<std::pair<std::chrono::seconds, std::set<std::string>>> steps;
  std::chrono::seconds after = policy.delay;
  for (PolicyStep step : policy.steps) {
    step.precedes_fallback = true;
    steps.emplace_back(after, people_to_notify(step, start + after, &policy));
    if (!steps.back().second.empty()) after += step.wait;
  }
  return steps;
}

}  // namespace slack::oncall
