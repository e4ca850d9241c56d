#include "simulation/long_run/check/excuses.h"

#include <algorithm>

namespace simulation::long_run {
namespace {

bool acknowledgement_covers(const GivenAnswer& answer, const AlertFacts& alert,
                            const Ledger& ledger, Time now) {
  const Version& seen = answer.version;
  const bool is_flapping =
      seen.series == alert.version.series && std::max(alert.flaps, alert.group_flaps) >= 2;
  const bool has_fallen_back = seen.failure == alert.version.failure &&
                               alert.version.highest < seen.highest &&
                               alert.fell_at > alert.fired_at;
  const bool follows_rise = seen.failure == alert.version.failure && answer.at >= alert.fired_at;
  if (seen.firing != alert.version.firing && !is_flapping && !has_fallen_back && !follows_rise)
    return false;
  if (alert.route.rank < seen.highest || answer.at < alert.recurred_at) return false;
  // The answered page can be that of any of its policies, or of the fallback.
  const auto timeout_of = [&](const std::string& name) {
    return ledger.staff.policy(name) == nullptr ? Duration()
                                                : ledger.staff.policy(name)->ack_timeout;
  };
  const auto has_timeout = [&](const std::string& name) { return timeout_of(name) > 0s; };
  std::set<std::string> policies = alert.policies;
  policies.insert(alert.possible_policies.begin(), alert.possible_policies.end());
  const bool may_time_out =
      std::ranges::any_of(policies, has_timeout) || has_timeout(ledger.intent.fallback);
  if (may_time_out && now < answer.at + ledger.extremes.ack_timeout_max) return true;
  const Time end =
      std::min(answer.worked_at + ledger.intent.ack_timeout, ledger.staff.leaves_at(answer.who));
  // A timeout that an edit adds wakes nobody for an alert that is already stale.
  const bool may_be_stale = !answer.had_timeout && ledger.changed_at >= end;
  if (!alert.route.policies.empty() && std::ranges::all_of(policies, has_timeout) && !may_be_stale)
    return false;
  return (alert.kind == Kind::kOnce ? now : alert.reported_at) < end;
}

bool is_delayed(const AlertFacts& alert, const Staff& staff, Time now) {
  if (now < alert.behind_group_until) return true;
  // An alert that a later report leaves without a policy keeps the earlier one.
  const auto& policies = alert.route.policies.empty() ? alert.policies : alert.route.policies;
  return std::ranges::any_of(policies, [&](const std::string& name) {
    return staff.policy(name) != nullptr && now < alert.fired_at + staff.policy(name)->delay;
  });
}

// Muster may end or put aside an alert that is no longer reported, once someone has heard of it.
bool is_no_longer_reported(const AlertFacts& alert, const Sender& sender, Time now) {
  const bool has_stopped =
      alert.kind == Kind::kRepeats && now > alert.reported_at + sender.repeat + 1min;
  return alert.was_dropped || alert.may_have_expired_unheard || alert.awaits_report() ||
         (alert.first_told_at && alert.hearers.has_heard() &&
          (has_stopped || alert.may_have_expired));
}

}  // namespace

bool is_answered(const AlertFacts& alert, const Ledger& ledger, Time now) {
  bool was_closed = false;  // That ends the earlier acknowledgements.
  for (auto answer = alert.answers.rbegin(); answer != alert.answers.rend(); ++answer) {
    if (answer->kind == GivenAnswer::Kind::kAcknowledgement) {
      if (!was_closed && acknowledgement_covers(*answer, alert, ledger, now)) return true;
      continue;
    }
    if (now < answer->at + answer->length && alert.route.rank >= answer->version.highest)
      return true;
    if (answer->kind != GivenAnswer::Kind::kClosure) continue;
    if (alert.reported_at <= answer->at) return true;
    was_closed |= answer->is_sure;
  }
  return false;
}

bool is_in_window(const AlertFacts& alert, const Ledger& ledger, Time now) {
  const auto covers = [&](const Window& one) {
    return one.covers(alert.labels, alert.route.service, now);
  };
  return std::ranges::any_of(ledger.known.windows, covers) ||
         std::ranges::any_of(ledger.intent.windows, covers);
}

bool is_owed_a_ring(const std::string& problem, const AlertFacts& alert, const Ledger& ledger,
                    Time now) {
  if (!alert.is_firing || !alert.route.rings() || !ledger.broken.contains(problem)) return false;
  const auto is_outside_hours = [&](const Route& route) {
    return route.urgent_hours && next_opening(*route.urgent_hours, now) != now;
  };
  // No message shows that a round has taken the route of this hour, if that route holds it.
  const bool is_held = is_outside_hours(alert.route) ||
                       (alert.last_tried_at >= alert.fired_at && is_outside_hours(alert.route_now));
  return !is_answered(alert, ledger, now) &&
         !is_no_longer_reported(alert, ledger.story.sender_of(problem), now) &&
         !is_delayed(alert, ledger.staff, now) && !is_in_window(alert, ledger, now) && !is_held;
}

}  // namespace simulation::long_run
