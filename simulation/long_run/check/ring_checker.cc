#include "simulation/long_run/check/ring_checker.h"

#include <algorithm>

#include "crdt/base/duration.h"
#include "simulation/long_run/check/excuses.h"

namespace simulation::long_run {
namespace {

constexpr std::chrono::seconds kTimeToStop{10};  // For a message that is already on its way.
constexpr int kRepeatsToKnowARhythm = 2;
constexpr int kRepeatsMissedMax = 3;
constexpr int kFlapsToBeFlapping = 3;
constexpr std::chrono::minutes kShortPause{2};

std::string ago(Time then, Time now) { return crdt::duration_text(now - then) + " ago"; }

std::string past_tense_of(GivenAnswer::Kind kind) {
  if (kind == GivenAnswer::Kind::kAcknowledgement) return " acknowledged it ";
  return kind == GivenAnswer::Kind::kSnooze ? " snoozed it " : " closed it ";
}

}  // namespace

Duration RingChecker::time_to_finish() const {
  return 2 * ledger_.extremes.policy_max + ledger_.extremes.after_max + kResumePauseMax;
}

void RingChecker::check(const Message& message, const std::vector<std::string>& problems) {
  if (message.result != Message::Result::kDelivered) {
    failed_at_ = message.at;
    return;
  }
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
  if (auto found = object_by_answer(alert, message.at)) return found;
  return object_to_recipient(problem, message);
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
  for (const GivenAnswer& answer : alert.answers) {
    const Time end = answer.at + answer.length;
    since = std::max(since, hours && answer.kind == GivenAnswer::Kind::kSnooze
                                ? next_opening(*hours, end)
                                : end);
  }
  if (at < since + time_to_finish()) return std::nullopt;
  return {{Promise::kStaleAlertIsSilent, "its sender, which repeats every " +
                                             crdt::duration_text(repeat) + ", last reported it " +
                                             ago(alert.reported_at, at)}};
}

RingChecker::Objected RingChecker::object_by_configuration(const AlertFacts& alert, Time at) const {
  const Route& route = alert.route;
  // An edit stops a page at once. After a fall in severity, it goes on to its end.
  const bool is_by_edit = !route.silenced_by.empty() && ledger_.changed_at == alert.urgent_at;
  const Time stops_at = is_by_edit
                            ? alert.urgent_at + kTimeToStop
                            : std::max(alert.urgent_at, ledger_.impaired_until) + time_to_finish();
  if (route.rings() && alert.awaits_report() && !alert.was_ever_urgent &&
      alert.touched_at <= alert.reported_at) {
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
    return policy != nullptr && at + kTimeToStop < alert.fired_at + policy->delay;
  };
  if (!route.policies.empty() && alert.has_sure_route() &&
      std::ranges::all_of(route.policies, is_delayed))
    return {{Promise::kHeldAlertDoesNotRing, "its policy's delay has not passed"}};
  return std::nullopt;
}

RingChecker::Objected RingChecker::object_by_answer(const AlertFacts& alert, Time at) const {
  if (alert.answers.empty() || !alert.answers.back().is_sure) return std::nullopt;
  const GivenAnswer& answer = alert.answers.back();
  const bool is_acknowledgement = answer.kind == GivenAnswer::Kind::kAcknowledgement;
  const Time end = is_acknowledgement ? std::min(answer.at + ledger_.extremes.ack_timeout_min,
                                                 ledger_.staff.leaves_at(answer.who))
                                      : answer.at + answer.length;
  if (at < answer.at + kTimeToStop || at + kTimeToStop > end || !answer.version.is_urgent ||
      alert.route.rank < answer.version.rank) {
    return std::nullopt;
  }
  const std::string what = answer.who + past_tense_of(answer.kind) + ago(answer.at, at);
  const bool is_whole = alert.covers_all_policies(answer);
  const bool is_same = answer.version.firing == alert.version.firing;
  if (is_whole && (is_same || answer.kind == GivenAnswer::Kind::kSnooze))
    return {{alert.route.rings() ? Promise::kAnswerHolds : Promise::kQuietAlertDoesNotRing, what}};
  if (is_same && answer.was_promised && ledger_.changed_at < answer.at)
    return {{Promise::kReplyIsTrue, what + ", and read that nobody else will be paged"}};
  const bool has_flapped = answer.version.firing + 1 == alert.version.firing &&
                           alert.flaps >= kFlapsToBeFlapping && alert.pause > 0s &&
                           alert.pause <= kShortPause;
  if (is_whole && is_acknowledgement && has_flapped) {
    return {{Promise::kAnswerOutlastsFlap,
             what + ", and it has flapped " + std::to_string(alert.flaps) + " times"}};
  }
  return std::nullopt;
}

RingChecker::Objected RingChecker::object_to_recipient(const std::string& problem,
                                                       const Message& message) const {
  const AlertFacts& alert = ledger_.known.alerts.at(problem);
  const std::string person = ledger_.staff.owner_of(message.contact());
  const Time at = message.at;
  if (ledger_.staff.leaves_at(person) < at - kTimeToStop)
    return {{Promise::kRingGoesToTheResponsible, "they have left"}};
  // An earlier route or shift, or an outage, can explain a message for this long.
  const Time from = at - time_to_finish();
  if (alert.is_steered || alert.policies != alert.route.policies ||
      std::max(ledger_.changed_at, ledger_.impaired_until) >= from) {
    return std::nullopt;
  }
  std::set<std::string> policies = alert.policies;
  policies.insert(alert.possible_policies.begin(), alert.possible_policies.end());
  const bool has_several = policies.size() > 1;
  policies.insert(ledger_.intent.fallback);
  const auto naming = std::ranges::count_if(policies, [&](const std::string& policy) {
    return rota_.named_by(policy, from, at).contains(person);
  });
  if (naming == 0)
    return {
        {Promise::kRingGoesToTheResponsible, "neither its policies nor the fallback name them"}};
  // Two policies can name one person, a failure ends a step early, and a cap delays texts.
  const auto earlier = rung_at_.find({problem, message.contact()});
  if (earlier == rung_at_.end() || has_several || naming > 1 || failed_at_ >= from ||
      alert.touched_at >= from || ledger_.staff.contact(message.contact())->has_cap() ||
      earlier->second < alert.fired_at ||
      at + kTimeToStop > earlier->second + ledger_.extremes.wait_min) {
    return std::nullopt;
  }
  return {{Promise::kStepRingsOnce, "they were rung for it " + ago(earlier->second, at)}};
}

}  // namespace simulation::long_run
