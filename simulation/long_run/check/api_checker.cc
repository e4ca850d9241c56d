#include "simulation/long_run/check/api_checker.h"

#include <algorithm>
#include <cstdlib>

#include "crdt/base/check.h"
#include "simulation/long_run/check/excuses.h"
#include "simulation/long_run/story/calendar.h"

namespace simulation::long_run {
namespace {

// Whether the person has given such an answer, with the end that the API states.
bool is_by_answer(const ListedAlert& listed, const AlertFacts& alert, const Ledger& ledger) {
  const std::string by = ledger.staff.name_with_id(listed.by);
  const bool is_acknowledged = listed.reason == "acknowledged";
  return std::ranges::any_of(alert.holds, [&](const Hold& hold) {
    if (hold.who != by || is_acknowledged != hold.acknowledges()) return false;
    // The holder's departure can end it sooner.
    return is_acknowledged || (listed.until && *listed.until < hold.at + hold.length + 2s &&
                               *listed.until > ledger.earliest_end_of(hold) - 2s);
  });
}

bool may_have_lapsed(const AlertFacts& alert, const Ledger& ledger, Time now) {
  return std::ranges::any_of(alert.holds, [&](const Hold& one) {
    return one.acknowledges() && now >= ledger.earliest_end_of(one);
  });
}

// An event is stale once its acknowledgement has ended, and a repeated alert once its repeats have.
bool may_be_stale(const AlertFacts& alert, const Sender& sender, const Ledger& ledger, Time now) {
  if (alert.kind == Kind::kRepeats) return now > alert.reported_at + sender.repeat;
  return alert.kind == Kind::kEvents && may_have_lapsed(alert, ledger, now);
}

// Whether the API's reason for the alert's silence has a cause in the ledger.
bool has_cause(const ListedAlert& listed, const std::string& problem, const Ledger& ledger,
               Time now) {
  const AlertFacts& alert = ledger.known.alerts.at(problem);
  const std::string& reason = listed.reason;
  const std::string by = ledger.staff.name_with_id(listed.by);
  if (reason == "acknowledged" || reason == "snoozed" || reason == "closed")
    return is_by_answer(listed, alert, ledger);
  if (reason == "stale") return may_be_stale(alert, ledger.story.sender_of(problem), ledger, now);
  if (reason == "sender") return alert.was_dropped;
  if (reason == "not_urgent" || reason == "configured") return !alert.route.rings();
  if (reason == "next_report")
    return alert.kind == Kind::kRepeats && (alert.was_muted || may_have_lapsed(alert, ledger, now));
  if (!listed.until) return false;
  if (reason == "hours") return !alert.route.is_urgent || alert.route.urgent_hours;
  const auto has_delay = [&](const std::string& name) {
    const Policy* policy = ledger.staff.policy(name);
    return policy != nullptr && *listed.until <= now + policy->delay;
  };
  if (reason == "delay")
    return *listed.until <= alert.behind_group_until + 1s ||
           std::ranges::any_of(alert.policies, has_delay);
  const auto is_window = [&](const Window& window) {
    return window.by == by && window.covers(alert.labels, alert.route.service, now) &&
           *listed.until <= window.end;
  };
  return reason == "maintenance" && (std::ranges::any_of(ledger.known.windows, is_window) ||
                                     std::ranges::any_of(ledger.intent.windows, is_window));
}

void check_reason(const ListedAlert& listed, const Ledger& ledger, Time now, Verdict& verdict) {
  if (listed.reason.empty() && listed.is_unanswered()) return;
  const std::vector<std::string> problems = ledger.problems_in(listed.title);
  const auto explains = [&](const std::string& problem) {
    return !listed.by.empty() && has_cause(listed, problem, ledger, now);
  };
  if (problems.empty() || std::ranges::any_of(problems, explains)) return;
  const std::string by = ledger.staff.name_with_id(listed.by);
  verdict.add({Promise::kReasonIsTrue, now, problems.front(),
               "Muster says that " + problems.front() + " has the silence `" + listed.reason + '`' +
                   (by.empty() ? "" : " by " + by) +
                   (listed.until ? " until " + moment_text(*listed.until) : "") +
                   ", but nothing that was done explains that."});
}

std::int64_t unattended_in_metrics(Peer& peer) {
  const std::string name = "\nmuster_alerts_unattended ";
  const std::string metrics = peer.call("GET", "/metrics").text;
  const std::size_t at = metrics.find(name);
  CHECK(at != std::string::npos);
  return std::strtol(metrics.c_str() + at + name.size(), nullptr, 10);
}

}  // namespace

void check_listed_alerts(const Ledger& ledger, Peer& peer, Verdict& verdict) {
  const std::vector<ListedAlert> alerts = list_alerts(peer);
  std::int64_t urgent = 0;
  std::vector<std::string> quiet;
  for (const ListedAlert& listed : alerts) {
    if (!listed.is_about_muster) check_reason(listed, ledger, peer.now(), verdict);
    if (listed.attention != "unattended") continue;
    urgent += listed.is_urgent ? 1 : 0;
    if (!listed.is_urgent && quiet.empty()) quiet = ledger.problems_in(listed.title);
  }
  if (quiet.empty() || unattended_in_metrics(peer) <= urgent) return;
  verdict.add({Promise::kQuietAlertRaisesNoAlarm, peer.now(), quiet.front(),
               quiet.front() + " is not urgent, but muster_alerts_unattended counts it."});
}

void check_covers(Ledger& ledger, const Rota& rota, Time now, Verdict& verdict) {
  std::erase_if(ledger.known.covers, [&](const Cover& cover) {
    Time end = std::min({cover.end, ledger.staff.leaves_at(cover.person), ledger.story.length});
    const auto& leavers = ledger.staff.leaves_schedule_at;
    if (const auto own = leavers.find({cover.schedule, cover.person}); own != leavers.end())
      end = std::min(end, own->second);
    if (end <= now + 1s || !ledger.staff.schedules.contains(cover.schedule)) return true;
    if (rota.on_call(cover.schedule, now, now).contains(cover.person)) return false;
    verdict.add({Promise::kRenameLosesNothing, now, "",
                 cover.person + " has taken over " + cover.schedule + " until " +
                     moment_text(cover.end) + ", but is not on call."});
    return true;
  });
}

}  // namespace simulation::long_run
