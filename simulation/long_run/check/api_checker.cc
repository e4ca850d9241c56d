#include "simulation/long_run/check/api_checker.h"

#include <algorithm>
#include <cstdlib>

#include "crdt/base/check.h"
#include "simulation/long_run/check/excuses.h"
#include "simulation/long_run/story/calendar.h"

namespace simulation::long_run {
namespace {

// Whether the API's reason for the alert's silence has a cause in the ledger.
bool has_cause(const ListedAlert& listed, const AlertFacts& alert, const Ledger& ledger, Time now) {
  const std::string by = ledger.staff.name_with_id(listed.by);
  const bool is_acknowledged = listed.attention == "acknowledged";
  const auto is_cause = [&](const Answer& answer) {
    if (answer.who != by || is_acknowledged != (answer.kind == Answer::Kind::kAcknowledgement))
      return false;
    return is_acknowledged ||
           (listed.until && std::chrono::abs(*listed.until - answer.at - answer.length) < 2s);
  };
  if (std::ranges::any_of(alert.answers, is_cause)) return true;
  if (is_acknowledged || !listed.until) return false;
  const auto is_window = [&](const Window& window) {
    return window.by == by && window.covers(alert.labels, alert.route.service, now) &&
           *listed.until <= window.end;
  };
  if (std::ranges::any_of(ledger.known.windows, is_window) ||
      std::ranges::any_of(ledger.intent.windows, is_window)) {
    return true;
  }
  const auto has_delay = [&](const std::string& name) {
    const Policy* policy = ledger.staff.policy(name);
    return policy != nullptr && *listed.until <= now + policy->delay;
  };
  return by.empty() && (!alert.route.is_urgent || alert.route.urgent_hours || !listed.is_urgent ||
                        std::ranges::any_of(alert.policies, has_delay));
}

void check_reason(const ListedAlert& listed, const Ledger& ledger, Time now, Verdict& verdict) {
  if (listed.attention != "acknowledged" && listed.attention != "muted") return;
  const std::vector<std::string> problems = ledger.problems_in(listed.title);
  const auto explains = [&](const std::string& problem) {
    return has_cause(listed, ledger.known.alerts.at(problem), ledger, now);
  };
  if (problems.empty() || std::ranges::any_of(problems, explains)) return;
  const std::string by = ledger.staff.name_with_id(listed.by);
  verdict.add({Promise::kReasonIsTrue, now, problems.front(),
               "Muster says that " + problems.front() + " is " + listed.attention +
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
    check_reason(listed, ledger, peer.now(), verdict);
    if (listed.attention != "unattended") continue;
    urgent += listed.is_urgent ? 1 : 0;
    if (!listed.is_urgent) quiet = ledger.problems_in(listed.title);
  }
  if (quiet.empty() || unattended_in_metrics(peer) <= urgent) return;
  verdict.add({Promise::kQuietAlertRaisesNoAlarm, peer.now(), quiet.front(),
               quiet.front() + " is not urgent, but muster_alerts_unattended counts it."});
}

void check_covers(Ledger& ledger, const Rota& rota, Time now, Verdict& verdict) {
  std::erase_if(ledger.known.covers, [&](const Cover& cover) {
    const Time end =
        std::min({cover.end, ledger.staff.leaves_at(cover.person), ledger.story.length});
    if (end <= now + 1s || !ledger.staff.schedules.contains(cover.schedule)) return true;
    if (rota.on_call(cover.schedule, now, now).contains(cover.person)) return false;
    verdict.add({Promise::kRenameLosesNothing, now, "",
                 cover.person + " has taken over " + cover.schedule + " until " +
                     moment_text(cover.end) + ", but is not on call, and nobody was warned."});
    return true;
  });
}

}  // namespace simulation::long_run
