#include "simulation/long_run/check/ring_checker.h"

#include <algorithm>

#include "crdt/base/duration.h"
#include "simulation/long_run/check/excuses.h"

namespace simulation::long_run {
namespace {

constexpr std::chrono::seconds kTimeToStop{10};  // For a message that is already on its way.
constexpr int kRepeatsToKnowARhythm = 2;
constexpr int kRepeatsMissedMax = 3;

std::string ago(Time then, Time now) { return crdt::duration_text(now - then) + " ago"; }

}  // namespace

Duration RingChecker::time_to_finish() const {
  return 2 * ledger_.extremes.policy_max + ledger_.extremes.after_max + kMessageDelayMax;
}

void RingChecker::check(const Message& message, const std::vector<std::string>& problems) {
  if (message.result != Message::Result::kDelivered) return;
  const Contact* contact = ledger_.staff.contact(message.contact());
  const bool rings =
      message.volume == Message::Volume::kRing || (contact != nullptr && contact->is_urgent_only);
  if (!rings) return;
  std::optional<Breach> breach;
  Time latest_report = Time::min();
  bool is_needed = false;
  for (const std::string& problem : problems) {
    const Objected objection = object(problem, message);
    is_needed |= !objection;
    const Time reported_at = ledger_.known.alerts.at(problem).reported_at;
    if (!objection || reported_at <= latest_report) continue;
    latest_report = reported_at;
    breach = {objection->promise, message.at, problem,
              ledger_.staff.owner_of(message.contact()) + " is rung by " + message.provider +
                  " for " + problem + ", although " + objection->although + '.'};
  }
  // A message about one alert also lists the others that are unanswered.
  if (ledger_.have_one_subject(problems)) {
    for (const std::string& problem : problems) rung_at_[{problem, message.contact()}] = message.at;
  }
  if (breach && !is_needed && !counts_others(message.text)) verdict_.add(*breach);
}

RingChecker::Objected RingChecker::object(const std::string& problem,
                                          const Message& message) const {
  const AlertFacts& alert = ledger_.known.alerts.at(problem);
  if (auto found = object_by_sender(problem, message.at)) return found;
  if (!alert.is_firing) return std::nullopt;
  if (auto found = object_by_configuration(alert, message.at)) return found;
  if (auto found = object_by_hold(alert, message.at)) return found;
  if (auto found = object_to_recipient(alert, message)) return found;
  return object_to_time(problem, message);
}

RingChecker::Objected RingChecker::object_by_sender(const std::string& problem, Time at) const {
  const AlertFacts& alert = ledger_.known.alerts.at(problem);
  if (!alert.is_firing) {
    if (at < alert.ended_at + kTimeToStop) return std::nullopt;
    return {{Promise::kEndedAlertIsSilent,
             alert.version.firing == 0 ? "it was never reported"
                                       : "its sender resolved it " + ago(alert.ended_at, at)}};
  }
  if (alert.group_ended_at && at > *alert.group_ended_at + kTimeToStop) {
    // Rule 4: whoever escalates it afterwards gets the page that they have asked for.
    if (alert.asked_at >= *alert.group_ended_at && at < alert.asked_at + time_to_finish())
      return std::nullopt;
    return {{Promise::kStaleAlertIsSilent,
             "its group was resolved without it " + ago(*alert.group_ended_at, at)}};
  }
  const Duration repeat = ledger_.story.sender_of(problem).repeat;
  if (alert.kind != Kind::kRepeats || alert.repeats < kRepeatsToKnowARhythm ||
      !alert.first_told_at || !alert.hearers.has_heard())
    return std::nullopt;
  Time since = std::max({alert.reported_at + kRepeatsMissedMax * repeat, *alert.first_told_at,
                         alert.touched_at, ledger_.impaired_until});
  // The end of a snooze promises a page, which waits for the service's hours.
  const auto& hours = alert.route.urgent_hours;
  for (const Hold& hold : alert.holds) {
    const Time end = hold.at + hold.length;
    since = std::max(since, hours && !hold.acknowledges() ? next_opening(*hours, end) : end);
  }
  if (at < since + time_to_finish()) return std::nullopt;
  return {{Promise::kStaleAlertIsSilent, "its sender, which repeats every " +
                                             crdt::duration_text(repeat) + ", last reported it " +
                                             ago(alert.reported_at, at)}};
}

RingChecker::Objected RingChecker::object_by_configuration(const AlertFacts& alert, Time at) const {
  const Route& route = alert.route;
  // The route of another hour can lead to a service for which it is urgent.
  const Time stops_at = alert.urgent_at + (route.has_hours ? time_to_finish() : kTimeToStop);
  if (route.rings() && alert.awaits_report() && !alert.is_steered && alert.holds.empty() &&
      !alert.was_ever_urgent) {
    return {{Promise::kEditWaitsForReport,
             "it was muted when its sender last reported it, " + ago(alert.reported_at, at)}};
  }
  if (!route.rings() && at > stops_at) {
    return {{Promise::kQuietAlertDoesNotRing,
             route.is_urgent ? "the configuration says `" + route.silenced_by + '`'
                             : "it is not urgent"}};
  }
  if (is_in_window(alert, ledger_, at) && is_in_window(alert, ledger_, at - kTimeToStop))
    return {{Promise::kHeldAlertDoesNotRing, "a window covers it"}};
  // Both hold only the first page.
  if (std::max(alert.touched_at, ledger_.changed_at) >= alert.fired_at) return std::nullopt;
  if (route.urgent_hours && at < next_opening(*route.urgent_hours, alert.fired_at))
    return {{Promise::kHeldAlertDoesNotRing, "its service's hours have not begun"}};
  const auto is_delayed = [&](const std::string& name) {
    const Policy* policy = ledger_.staff.policy(name);
    // Only a resolution that lasts as long as the delay restarts it.
    return policy != nullptr && alert.ended_at + policy->delay <= alert.fired_at &&
           at + kTimeToStop < alert.fired_at + policy->delay;
  };
  if (alert.follows_pause && !route.policies.empty() && alert.has_sure_route() &&
      std::ranges::all_of(route.policies, is_delayed))
    return {{Promise::kHeldAlertDoesNotRing, "its policy's delay has not passed"}};
  return std::nullopt;
}

RingChecker::Objected RingChecker::object_by_hold(const AlertFacts& alert, Time at) const {
  if (alert.holds.empty()) return std::nullopt;
  const Hold& hold = alert.holds.back();
  if (!hold.is_sure || at < hold.at + kTimeToStop ||
      at + kTimeToStop > ledger_.earliest_end_of(hold) || !hold.version.is_urgent ||
      alert.version.rank < hold.version.rank ||
      (!hold.is_about_firing() && hold.version.firing != alert.version.firing)) {
    return std::nullopt;
  }
  const std::string what = hold.who + " answered it " + ago(hold.at, at);
  if (alert.covers_all_policies(hold)) return {{Promise::kAnswerHolds, what}};
  // Someone else may hold it for another policy, and not for as long.
  const auto may_be_over = [&](const Hold& one) {
    return at + kTimeToStop > ledger_.earliest_end_of(one);
  };
  if (!hold.was_promised || std::max(ledger_.changed_at, alert.routed_at) >= hold.at ||
      alert.touched_at > hold.at || std::ranges::any_of(alert.holds, may_be_over))
    return std::nullopt;
  return {{Promise::kReplyIsTrue, what + ", and read that nobody else will be paged"}};
}

std::ptrdiff_t RingChecker::places_of(const std::string& person, const AlertFacts& alert, Time from,
                                      Time to) const {
  std::set<std::string> policies = alert.policies;
  policies.insert(alert.possible_policies.begin(), alert.possible_policies.end());
  policies.insert(ledger_.intent.fallback);
  return std::ranges::count_if(policies, [&](const std::string& policy) {
    return rota_.named_by(policy, from, to).contains(person);
  });
}

// Rules 1 and 3. DutyChecker judges the rings of those who are away.
RingChecker::Objected RingChecker::object_to_recipient(const AlertFacts& alert,
                                                       const Message& message) const {
  const std::string person = ledger_.staff.owner_of(message.contact());
  const Time at = message.at;
  if (ledger_.staff.leaves_at(person) < at - kTimeToStop)
    return {{Promise::kRingGoesToTheResponsible, "they have left"}};
  // A page of an earlier route, or an outage, can explain a message for this long.
  const Time from = at - time_to_finish();
  if (alert.is_steered || alert.policies != alert.route.policies ||
      alert.holders.contains(person) || rota_.is_away(person, at) ||
      std::max(ledger_.changed_at, ledger_.impaired_until) >= from) {
    return std::nullopt;
  }
  if (places_of(person, alert, from, at) == 0 && !rota_.is_away(person, from))
    return {
        {Promise::kRingGoesToTheResponsible, "neither its policies nor the fallback name them"}};
  const bool has_cap = ledger_.staff.contact(message.contact())->has_cap();
  if (places_of(person, alert, at - (has_cap ? kMessageDelayMax : 1min), at) == 0 &&
      !rota_.has_empty_place(at))
    return {{Promise::kStepRingsAPlace, "someone else has taken their place"}};
  return std::nullopt;
}

// Rules 1 and 6. A failure ends a step early, and a cap delays texts.
RingChecker::Objected RingChecker::object_to_time(const std::string& problem,
                                                  const Message& message) const {
  const AlertFacts& alert = ledger_.known.alerts.at(problem);
  const std::string person = ledger_.staff.owner_of(message.contact());
  const Time at = message.at;
  const Time from = at - time_to_finish();
  const Contact* contact = ledger_.staff.contact(message.contact());
  if (!alert.follows_route() || alert.policies.size() != 1 || contact == nullptr ||
      contact->has_cap() || alert.holders.contains(person) ||
      std::max({rota_.changed_at(), ledger_.impaired_until, ledger_.failed_at}) >= from) {
    return std::nullopt;
  }
  const std::string& name = *alert.policies.begin();
  const std::vector<Duty> first = rota_.first_step(name);
  const auto is_sure = [](const Duty& one) { return !one.contacts.front().has_cap(); };
  const auto is_theirs = [&](const Duty& one) {
    return std::ranges::contains(one.contacts, message.contact(), &Contact::key);
  };
  if (alert.chain_since == alert.fired_at && alert.touched_at <= alert.fired_at &&
      std::ranges::any_of(first, is_sure) && std::ranges::none_of(first, is_theirs) &&
      !person.contains('/') &&
      at + kTimeToStop < alert.fired_at + ledger_.staff.policy(name)->steps.front().wait)
    return {{Promise::kNewFiringWaits, "step 1 began only " + ago(alert.fired_at, at)}};
  const auto earlier = rung_at_.find({problem, message.contact()});
  if (earlier == rung_at_.end() || earlier->second < alert.fired_at || alert.touched_at >= from ||
      at + kTimeToStop > earlier->second + ledger_.extremes.wait_min ||
      places_of(person, alert, from, at) > 1) {
    return std::nullopt;
  }
  return {{Promise::kStepRingsOnce, "they were rung for it " + ago(earlier->second, at)}};
}

}  // namespace simulation::long_run
