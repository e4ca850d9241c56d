#include "simulation/long_run/check/excuses.h"

#include <algorithm>
#include <ranges>

namespace simulation::long_run {
namespace {

bool acknowledgement_lasts(const Hold& hold, const AlertFacts& alert, const Ledger& ledger,
                           Time now) {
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
  if (may_time_out && now < hold.at + ledger.extremes.ack_timeout_max) return true;
  const Time end =
      std::min(hold.worked_at + ledger.intent.ack_timeout, ledger.staff.leaves_at(hold.who));
  // A timeout that an edit adds wakes nobody for an alert that is already stale.
  const bool may_be_stale = !hold.had_timeout && ledger.changed_at >= end;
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

bool is_held(const AlertFacts& alert, const Ledger& ledger, Time now) {
  for (const Hold& hold : alert.holds | std::views::reverse) {
    const bool lasts = hold.acknowledges() ? acknowledgement_lasts(hold, alert, ledger, now)
                                           : now < hold.at + hold.length;
    const bool has_left =
        hold.kind == Hold::Kind::kSnooze && now >= ledger.staff.leaves_at(hold.who);
    if (lasts && !has_left && alert.route.rank >= hold.version.rank) return true;
    if (hold.kind != Hold::Kind::kClosure) continue;
    if (alert.reported_at <= hold.at) return true;
    if (hold.is_sure) break;  // It has ended the earlier holds.
  }
  return false;
}

}  // namespace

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
  const bool waits = is_outside_hours(alert.route) ||
                     (alert.last_tried_at >= alert.fired_at && is_outside_hours(alert.route_now));
  return !is_held(alert, ledger, now) &&
         !is_no_longer_reported(alert, ledger.story.sender_of(problem), now) &&
         !is_delayed(alert, ledger.staff, now) && !is_in_window(alert, ledger, now) && !waits;
}

}  // namespace simulation::long_run
