#include "slack/features/paging/pages/step_people.h"

#include <algorithm>

#include "crdt/base/injected_bugs.h"
#include "slack/base/ids/person_id.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/oncall/contacts/provider.h"
#include "slack/domain/oncall/turn_taking.h"

namespace slack::paging {
namespace {

// A step's people must fit into one value. Any others join the step after it.
constexpr std::size_t kUntriedPeopleMax = 50;

// Returns the person whose turn it is, with those of `people` that are no persons.
std::set<std::string> choose_among(const PolicyStep& step, std::set<std::string> people,
                                   OnCallSetup& setup) {
  const std::string next =
      next_in_turn(setup.reader(), {people.begin(), people.end()}, step.policy);
  std::erase_if(people,
                [&](const std::string& one) { return PersonId(one).is_person() && one != next; });
  if (std::ranges::all_of(people, [](const std::string& one) { return PersonId(one).is_room(); }))
    people.clear();
  return people;
}

// Other pages use up turns too, so the turn alone could bring this page back to the same person.
std::set<std::string> people_in_turn(const Page& page, const PolicyStep& step, OnCallSetup& setup,
                                     crdt::WallTime time) {
  const auto times_paged = [&](const std::string& user) {
    return std::ranges::count_if(page.steps,
                                 [&](const PageStep& one) { return has_name(one.people, user); });
  };
  std::set<std::string> people = setup.candidates_of(step, time);
  auto fewest = static_cast<std::ptrdiff_t>(page.steps.size());
  for (const std::string& user : people) {
    if (PersonId(user).is_person()) fewest = std::min(fewest, times_paged(user));
  }
  const bool are_equal = std::erase_if(people, [&](const std::string& user) {
                           return PersonId(user).is_person() && times_paged(user) > fewest;
                         }) == 0;
  return are_equal ? setup.people_to_notify(step, time) : choose_among(step, people, setup);
}

bool is_among(const std::set<std::string>& people, const std::string& user, OnCallSetup& setup) {
  return std::ranges::any_of(people, [&](const std::string& one) {
    return one == user || setup.people().former_id_of(one) == user;
  });
}

std::set<std::string> untried_in_begun_steps(const Page& page, const Policy& policy,
                                             bool passes_turn, OnCallSetup& setup,
                                             crdt::WallTime time) {
  const std::vector<Tried> tried = page.tried();
  const auto is_tried = [&](const std::string& user) {
    return has_tried(tried, user) || has_tried(tried, setup.people().former_id_of(user));
  };
  const auto has_turn = [&](const std::string& user) {
    return PersonId(user).is_person() && is_tried(user) &&
           !(passes_turn && people_failed_at(page, {user}, 0, setup));
  };
  // A page that has ended early has passed the steps that it had left, which were empty then.
  const std::size_t begun =
      std::max(page.steps.size(), page.exhausted && page.policy ? page.policy->steps.size() : 0);
  std::set<std::string> untried;
  for (std::size_t i = page.earlier ? 0 : page.start.first_step;
       i < std::min(begun, policy.steps.size()); ++i) {
    const PolicyStep& step = policy.steps[i];
    std::set<std::string> people = setup.candidates_of(step, time);
    if (step.takes_turns && std::ranges::any_of(people, has_turn)) continue;
    std::erase_if(people, is_tried);
    people.erase(page.start.skips);
    people.erase(page.start.sender());
    untried.merge(step.takes_turns ? choose_among(step, people, setup) : people);
  }
  while (untried.size() > kUntriedPeopleMax) untried.erase(untried.begin());
  return untried;
}

// A step that is resumed stays with the person whose turn it was.
std::set<std::string> people_of_step(const Page& page, const PolicyStep& step, OnCallSetup& setup,
                                     crdt::WallTime time) {
  if (!step.takes_turns) return setup.people_to_notify(step, time);
  if (page.earlier && page.earlier->until != crdt::WallTime() &&
      page.steps.size() == page.start.first_step) {
    std::set<std::string> people = setup.candidates_of(step, time);
    std::erase_if(people, [&](const std::string& user) {
      return !has_tried(page.earlier->tried, user) || PersonId(user).is_room();
    });
    if (people.size() == 1) return people;
  }
  return people_in_turn(page, step, setup, time);
}

// Nobody is rung by their own command, unless nobody else is left in the chain.
void skip_author(std::set<std::string>& people, const std::string& author, const PolicyStep& step,
                 const std::function<std::vector<PolicyStep>()>& later, OnCallSetup& setup,
                 crdt::WallTime time) {
  if (people.erase(author) == 0) return;
  const auto others_in = [&](const PolicyStep& one) {
    std::set<std::string> others = setup.candidates_of(one, time);
    std::erase_if(others, [&](const std::string& user) {
      return user == author || PersonId(user).is_room();
    });
    return others;
  };
  if (const auto others = others_in(step); !others.empty()) {
    if (step.takes_turns) people.merge(choose_among(step, others, setup));
  } else if (std::ranges::all_of(later(),
                                 [&](const auto& one) { return others_in(one).empty(); })) {
    people.insert(author);
  } else {
    people.clear();
  }
}

}  // namespace

std::vector<Recipient> waking_contacts(const Page& page, const std::string& user,
                                       OnCallSetup& setup) {
  std::vector<Recipient> waking;
  const std::vector<Contact> contacts = setup.contacts_for_page(user, page.alerts.is_quiet);
  for (const Contact& contact : contacts) {
    if (contact.provider->name != kDirectMessages || contacts.size() == 1)
      waking.push_back({user, contact});
  }
  return waking;
}

std::optional<crdt::WallTime> people_failed_at(const Page& page,
                                               const std::set<std::string>& people,
                                               std::size_t steps, OnCallSetup& setup) {
  if (page.failed.empty()) return std::nullopt;
  std::vector<std::string> routes;
  for (const std::string& user : people) {
    for (const Recipient& one : waking_contacts(page, user, setup)) routes.push_back(one.route());
  }
  return routes_failed_at(page, routes, steps);
}

std::set<std::string> newcomers_of(const Page& page, const Policy& policy, OnCallSetup& setup,
                                   crdt::WallTime time) {
  if (crdt::injected(crdt::Bug::kNewcomerWaits)) return {};
  return untried_in_begun_steps(page, policy, false, setup, time);
}

std::set<std::string> untried_people(const Page& page, const Policy& policy, OnCallSetup& setup,
                                     crdt::WallTime time) {
  if (crdt::injected(crdt::Bug::kEscalationForgetsPeople)) return {};
  return untried_in_begun_steps(page, policy, true, setup, time);
}

std::set<std::string> people_of_next_step(const Page& page, const Policy& policy,
                                          const std::function<std::vector<PolicyStep>()>& later,
                                          OnCallSetup& setup, crdt::WallTime time) {
  const PageStart& start = page.start;
  const PolicyStep& step = policy.step(page.steps.size());
  const bool is_first = page.steps.size() == start.first_step;
  if (is_first && page.earlier && page.earlier->sends_step)
    return split_names(page.earlier->step_people);
  std::set<std::string> people;
  if (is_first && !start.returns_to.empty()) {
    const Policy own = setup.policy_before_fallback(start.returns_to).value_or(Policy());
    for (const PolicyStep& one : own.steps) {
      if (people.empty()) people = people_of_step(page, one, setup, time);
    }
  }
  if (people.empty()) people = people_of_step(page, step, setup, time);
  const bool has_rung = !page.people().empty();
  if (!has_rung) skip_author(people, start.skips, step, later, setup, time);
  // A page that has rung others does not fall back on its sender.
  if (has_rung || page.alerts.is_fallback) {
    people.erase(start.sender());
  } else {
    skip_author(people, start.sender(), step, later, setup, time);
  }
  if (is_first && !start.also.empty() && !setup.has_left(start.also) &&
      !setup.is_away(start.also, time))
    people.insert(start.also);
  people.merge(untried_people(page, policy, setup, time));
  return people;
}

bool is_relieved(const Page& page, const Policy& policy, const std::string& user,
                 OnCallSetup& setup) {
  if (user == page.start.also || setup.is_away(user, page.start.at) ||
      crdt::injected(crdt::Bug::kFormerPersonStillRings))
    return false;
  const crdt::WallTime now = setup.peer().now;
  for (std::size_t i = 0; i < std::min(page.steps.size(), policy.total_steps()); ++i) {
    const std::set<std::string> people = setup.candidates_of(policy.step(i), now);
    if (people.empty() ? has_name(page.steps[i].people, user) : is_among(people, user, setup))
      return false;
  }
  const Policy own = page.alerts.is_fallback && !page.start.returns_to.empty()
                         ? setup.policy_for(page.start.returns_to).value_or(Policy())
                         : Policy();
  const auto has_place = [&](const PolicyStep& step) {
    return is_among(setup.candidates_of(step, now), user, setup);
  };
  return !policy.steps.empty() && std::ranges::none_of(own.steps, has_place) && !setup.incomplete();
}

std::string who_is_away(const PolicyStep& step, const std::set<std::string>& chosen,
                        OnCallSetup& setup, crdt::WallTime time) {
  constexpr std::size_t kNamedMax = 3;
  std::set<std::string> absent;
  std::vector<std::string> names;
  for (const std::string& user : setup.people_in(step, time)) {
    if (chosen.contains(user) || !setup.is_away(user, time)) continue;
    if (absent.insert(user).second && names.size() < kNamedMax) names.push_back(mention(user));
  }
  if (absent.empty()) return "";
  return listed_some(names, absent.size()) + (absent.size() == 1 ? " is away" : " are away");
}

std::string why_step_is_empty(const Policy& policy, std::size_t index, OnCallSetup& setup,
                              crdt::WallTime time) {
  if (policy.steps.empty()) return "there is no such policy";
  if (std::string away = who_is_away(policy.step(index), {}, setup, time); !away.empty())
    return away;
  std::vector<std::string> schedules;
  for (const std::string& name : policy.step(index).schedules) {
    schedules.push_back(escape(display_name(setup.reader(), kScheduleKeys, without_next(name))) +
                        (name.ends_with(kNextInRotation) ? " as the backup" : ""));
  }
  return schedules.empty() ? "it has nobody who can be notified"
                           : "nobody is on call for " + listed(schedules);
}

}  // namespace slack::paging
