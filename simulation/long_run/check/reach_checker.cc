#include "simulation/long_run/check/reach_checker.h"

#include <algorithm>
#include <functional>
#include <iterator>

#include "crdt/base/duration.h"
#include "simulation/long_run/check/excuses.h"
#include "simulation/long_run/story/calendar.h"

namespace simulation::long_run {

ReachChecker::Progress& ReachChecker::progress_of(const std::string& problem) {
  const AlertFacts& alert = ledger_.known.alerts.at(problem);
  Progress& progress = progress_[problem];
  if (progress.chain_since != alert.chain_since) progress = {.chain_since = alert.chain_since};
  if (std::exchange(progress.first_step_since, alert.first_step_since) != alert.first_step_since)
    progress.in_first_step_since.clear();
  return progress;
}

void ReachChecker::note(const std::string& problem, const Message& message) {
  if (message.volume == Message::Volume::kQuiet || message.provider == kAnnouncement) return;
  Progress& progress = progress_of(problem);
  tried_at_[{problem, message.contact()}] = message.at;
  progress.has_reached_anyone |= message.result != Message::Result::kAddressRefused;
  if (!progress.has_reached_anyone && !progress.refused) progress.refused = Refusal{message};
}

void ReachChecker::note_use(const Message& message) {
  if (message.result == Message::Result::kDelivered)
    accepted_at_[message.contact()].push_back(message.at);
}

// Whether it surely is, and stays so while the checker waits.
bool ReachChecker::is_capped(const Contact& contact, Time now) const {
  const std::size_t cap = contact.cap(ledger_.story.cap);
  const auto used = accepted_at_.find(contact.key());
  return contact.has_cap() && used != accepted_at_.end() && used->second.size() >= cap &&
         now + kTolerance < used->second[used->second.size() - cap] + kCapPeriod;
}

// Muster itself refuses a first message that is beyond a cap, so no provider sees it.
void ReachChecker::note_cap(const std::string& problem, const AlertFacts& alert, Time now) {
  Progress& progress = progress_of(problem);
  if (progress.has_reached_anyone || progress.refused || alert.touched_at >= alert.fired_at ||
      now > alert.fired_at + kTolerance || alert.route.policies.size() != 1)
    return;
  const std::vector<Duty>& steps = rota_.duties(*alert.route.policies.begin(), true);
  const auto has_no_room = [&](const Contact& one) { return is_capped(one, now); };
  if (steps.empty() || !std::ranges::all_of(steps.front().contacts, has_no_room)) return;
  const Contact& first = steps.front().contacts.front();
  progress.refused = Refusal{{now, first.provider, first.address}};
}

void ReachChecker::look(Time now) {
  for (const std::string& problem : ledger_.broken) {
    const AlertFacts& alert = ledger_.known.alerts.at(problem);
    if (!alert.is_firing) continue;
    if (now <= ledger_.impaired_until + kTolerance || now <= ledger_.changed_at ||
        alert.is_steered || !alert.has_sure_route() ||
        !is_owed_a_ring(problem, alert, ledger_, now)) {
      Progress& progress = progress_of(problem);
      progress.waiting.clear();
      progress.refused.reset();
      progress.in_first_step_since.clear();
    } else if (looked_at_ >= alert.fired_at) {
      check_first_step(problem, alert, now);
      check_duties(problem, alert, now);
      note_cap(problem, alert, now);
      check_refusal(problem, alert, now);
    }
  }
  looked_at_ = now;
}

// A heartbeat's alert and a reply are dated a moment after their messages.
bool ReachChecker::was_tried(const std::string& problem, const Duty& duty, Time since) const {
  return std::ranges::any_of(duty.contacts, [&](const Contact& one) {
    const auto tried = tried_at_.find({problem, one.key()});
    return tried != tried_at_.end() && tried->second >= since - 1s;
  });
}

// Rules 3, 5 and 6.
void ReachChecker::check_first_step(const std::string& problem, const AlertFacts& alert, Time now) {
  if (!alert.follows_route()) return;
  Progress& progress = progress_of(problem);
  std::vector<Duty> duties;
  for (const std::string& name : alert.policies) duties.append_range(rota_.first_step(name));
  const std::string& holder = alert.former_holder;
  if (now < ledger_.staff.leaves_at(holder) && !rota_.is_away(holder, now) &&
      rota_.changed_at() < alert.first_step_since)
    duties.push_back({holder, ledger_.staff.responders.at(holder).contacts});
  const auto may_wait = [&](const Contact& one) { return one.after > 0s || one.has_cap(); };
  const auto earlier = std::exchange(progress.in_first_step_since, {});
  for (const Duty& duty : duties) {
    const Time since = earlier.contains(duty.name) ? earlier.at(duty.name) : now;
    progress.in_first_step_since[duty.name] = since;
    if (now < since + kTolerance || std::ranges::all_of(duty.contacts, may_wait) ||
        was_tried(problem, duty, alert.first_step_since))
      continue;
    const bool is_newcomer = since <= rota_.changed_at() + 1min;
    verdict_.add({is_newcomer ? Promise::kStepRingsAPlace : Promise::kChainBeginsAgain, now,
                  problem,
                  crdt::concat(problem, " should have rung ", duty.name, " in step 1 at ",
                               moment_text(since), ", and has not.")});
  }
}

void ReachChecker::check_duties(const std::string& problem, const AlertFacts& alert, Time now) {
  Progress& progress = progress_of(problem);
  const Extremes& extremes = ledger_.extremes;
  std::map<std::string, Duration> still_waiting;
  const auto check = [&](const Duty& duty, Duration allowed) {
    if (progress.fulfilled.contains(duty.name)) return;
    if (was_tried(problem, duty, alert.chain_since)) progress.fulfilled.insert(duty.name);
    if (progress.fulfilled.contains(duty.name) || ledger_.may_be_capped(duty.contacts.front(), now))
      return;
    const Duration waited = still_waiting[duty.name] =
        progress.waiting[duty.name] + (now - looked_at_);
    if (waited <= allowed + duty.contacts.front().after + extremes.wait_max + kTolerance) return;
    progress.fulfilled.insert(duty.name);
    verdict_.add({Promise::kEscalationReachesEveryone, now, problem,
                  problem + " has gone unanswered for " + crdt::duration_text(waited) +
                      " in which it should have reached " + duty.name + ", who was never tried."});
  };
  // A page of a former policy goes on to its end first.
  const bool was_rerouted = alert.policies != alert.route.policies;
  Duration longest = was_rerouted ? extremes.policy_max : Duration();
  for (const std::string& name : alert.route.policies) {
    const Policy* policy = ledger_.staff.policy(name);
    // So does the page of a deleted one.
    longest = std::max(longest, policy == nullptr ? extremes.policy_max : policy->total());
    for (const Duty& duty : rota_.duties(name, false))
      check(duty, policy->round() + (was_rerouted ? extremes.policy_max : Duration()));
  }
  const std::string& fallback = ledger_.intent.fallback;
  const bool is_spared =
      !alert.route.policies.empty() &&
      std::ranges::all_of(alert.route.policies, std::bind_front(&Rota::spares_fallback, &rota_));
  for (const Duty& duty : is_spared ? std::vector<Duty>() : rota_.duties(fallback, true))
    check(duty, longest * (was_rerouted ? 2 : 1) + ledger_.staff.policy(fallback)->round());
  progress.waiting = std::move(still_waiting);
}

void ReachChecker::check_refusal(const std::string& problem, const AlertFacts& alert, Time now) {
  Progress& progress = progress_of(problem);
  if (progress.has_reached_anyone || !progress.refused) return;
  std::set<std::string> chain = alert.route.policies;
  chain.insert(ledger_.intent.fallback);
  std::vector<Duty> duties;
  for (const std::string& name : chain) {
    std::ranges::copy(rota_.duties(name, false, Rota::Absent::kIncluded),
                      std::back_inserter(duties));
  }
  // The tolerance also applies to someone whose shift has just begun.
  std::map<std::string, Time>& since = progress.refused->on_duty_since;
  const Message refused = progress.refused->message;
  const Time noticed = since.empty() ? refused.at : now;
  for (const Duty& duty : duties) since.try_emplace(duty.name, noticed);
  if (now < refused.at + kTolerance) return;
  const auto fails = [&](const Contact& one) {
    return providers_.fails(one.key(), refused.at) || providers_.fails(one.key(), now) ||
           ledger_.may_be_capped(one, now);
  };
  std::erase_if(duties, [&](const Duty& one) { return std::ranges::all_of(one.contacts, fails); });
  if (duties.empty() || refused.at < alert.fired_at || alert.policies != alert.route.policies)
    return progress.refused.reset();
  for (const Duty& duty : duties) {
    if (now < since.at(duty.name) + kTolerance) continue;
    progress.refused.reset();
    return verdict_.add({Promise::kRefusalMovesOn, now, problem,
                         "The message about " + problem + " to " + refused.contact() +
                             " was refused " + crdt::duration_text(now - refused.at) +
                             " ago. Nobody has been reached since, although " + duty.name +
                             " could be."});
  }
}

}  // namespace simulation::long_run
