#include "slack/features/paging/pages/early_end.h"

#include <algorithm>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "crdt/base/injected_bugs.h"
#include "slack/base/ids/person_id.h"
#include "slack/domain/alert/incident_facts.h"
#include "slack/domain/alert/model/self_alerts.h"
#include "slack/domain/alert/requests.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/features/paging/pages/step_people.h"

namespace slack::paging {
namespace {

constexpr std::size_t kLastResortPeopleMax = 50;

// Returns the responders of the first step that has any whose latest messages have not all failed.
std::set<std::string> first_reachable(const Page& page, const std::vector<PolicyStep>& steps,
                                      OnCallSetup& setup) {
  for (const PolicyStep& step : steps) {
    std::set<std::string> people =
        PageStep{.at = {}, .people = join_names(setup.candidates_of(step, setup.peer().now))}
            .responders();
    std::erase_if(people, [&](const std::string& user) {
      return people_failed_at(page, {user}, 0, setup).has_value();
    });
    if (!people.empty()) return people;
  }
  return {};
}

std::set<std::string_view> providers_in_outage(const Page& page) {
  std::set<std::string_view> names;
  for (const auto& [route, failure] : page.failed) {
    if (failure.is_outage && page.failure_of(route) != nullptr)
      names.insert(provider_name_in(route));
  }
  return names;
}

std::string fallback_after(const Home& home, const Page& page, OnCallSetup& setup) {
  if (page.alerts.is_fallback || page.alerts.is_handover) return {};
  if (!page.has_alerts) return alerts::fallback_of_request(page.start, setup);
  return alerts::fallback_for(setup.safeguards(),
                              {.policies = {page.start.target}, .service = home.service()});
}

// Returns the steps of the fallback after this page, or of the policy before it.
std::vector<PolicyStep> other_part_of_chain(const Home& home, const Page& page,
                                            OnCallSetup& setup) {
  const std::string target =
      page.alerts.is_fallback ? page.start.requested : fallback_after(home, page, setup);
  return setup.policy_for(target).value_or(Policy()).steps;
}

// Whether this is the fallback after a page that has reached someone, for all of its alerts.
bool follows_delivered_page(const Home& home, const Page& page, OnCallSetup& setup) {
  FeatureContext* context = setup.peer().context;
  if (!page.alerts.is_fallback || context == nullptr) return false;
  const auto facts = alerts::own_facts_of(*context, home);
  if (!facts) return false;
  const auto before = std::ranges::find_last_if(facts->pages, [&](const Page& one) {
    const auto has = [&](const PagedAlert& alert) {
      return std::ranges::contains(one.alerts.first, alert.id, &PagedAlert::id);
    };
    return !one.alerts.is_fallback && one.start.at <= page.start.at &&
           one.start.requested == page.start.requested &&
           (page.has_alerts ? one.has_alerts : one.start.request == page.start.request) &&
           std::ranges::all_of(page.alerts.first, has);
  });
  return !before.empty() && !before.front().reached().empty();
}

}  // namespace

std::vector<PolicyStep> remaining_steps(const Page& page, const Policy& policy) {
  const bool runs_once = page.alerts.is_quiet || page.alerts.is_handover;
  const std::size_t total = runs_once ? policy.steps.size() : policy.total_steps();
  std::vector<PolicyStep> rest;
  for (std::size_t step = page.steps.size(); step < total && rest.size() < policy.steps.size();
       ++step)
    rest.push_back(policy.step(step));
  return rest;
}

std::vector<PolicyStep> fallback_steps(const Home& home, const Page& page, OnCallSetup& setup) {
  const std::string fallback = fallback_after(home, page, setup);
  if (!setup.falls_back(page.start.target, fallback)) return {};
  return setup.policy_for(fallback).value_or(Policy()).steps;
}

std::set<std::string> last_resort(const Home& home, const Page& page, const Policy& policy,
                                  OnCallSetup& setup) {
  const crdt::WallTime now = setup.peer().now;
  const auto can_hear = [&](const std::string& user) {
    return !PersonId(user).is_room() && !waking_contacts(page, user, setup).empty() &&
           !people_failed_at(page, {user}, 0, setup);
  };
  if (policy.steps.empty()) return {};
  // Whoever was the last resort of an earlier page has not heard what is new in this one.
  const std::vector<std::string> own = page.people();
  const auto is_enough = [&](const std::string& user) {
    return can_hear(user) && (!setup.is_away(user, now) || std::ranges::contains(own, user));
  };
  for (const Tried& some : page.tried()) {
    if (std::ranges::any_of(split_names(some.people), is_enough)) return {};
  }
  std::set<std::string> absent;
  for (const std::vector<PolicyStep>& steps :
       {policy.steps, other_part_of_chain(home, page, setup)}) {
    for (const PolicyStep& step : steps) {
      for (const std::string& user : setup.people_in(step, now)) {
        if (absent.size() < kLastResortPeopleMax && setup.is_away(user, now) && can_hear(user))
          absent.insert(user);
      }
    }
  }
  if (absent.empty() || follows_delivered_page(home, page, setup) ||
      crdt::injected(crdt::Bug::kAbsenceSilences))
    return {};
  for (const PolicyStep& step : fallback_steps(home, page, setup)) {
    if (std::ranges::any_of(setup.candidates_of(step, now), can_hear)) return {};
  }
  return absent;
}

// If the next people depend on a provider that is down, they would all be rung together when it is
// back.
std::optional<EarlyEnd> early_end_of(const Home& home, const Page& page, const Policy& policy,
                                     OnCallSetup& setup) {
  const auto failed =
      people_failed_at(page, page.steps.back().responders(), page.steps.size(), setup);
  if (!failed) return std::nullopt;
  std::set<std::string> next = untried_people(page, policy, setup, setup.peer().now);
  next.merge(first_reachable(page, remaining_steps(page, policy), setup));
  const EarlyEnd end{*failed, next.empty()};
  if (end.ends_page && crdt::injected(crdt::Bug::kLastStepWaits)) return std::nullopt;
  const std::set<std::string_view> down = providers_in_outage(page);
  // The alert's own policy follows a page that was passed on.
  if (end.ends_page && page.alerts.is_handover && down.empty()) return end;
  if (end.ends_page) next = first_reachable(page, fallback_steps(home, page, setup), setup);
  if (next.empty()) next = last_resort(home, page, policy, setup);
  const auto has_other_provider = [&](const std::string& user) {
    return std::ranges::any_of(waking_contacts(page, user, setup), [&](const Recipient& one) {
      return !down.contains(one.contact.provider->name);
    });
  };
  return std::ranges::any_of(next, has_other_provider) ? std::optional(end) : std::nullopt;
}

}  // namespace slack::paging
