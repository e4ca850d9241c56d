#include "simulation/long_run/check/preview_checker.h"

#include <algorithm>

#include "simulation/long_run/site/alert_list.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/comma_list.h"

namespace simulation::long_run {

PreviewChecker::PreviewChecker(const Ledger& ledger, Peer& peer, Rota& rota, Verdict& verdict)
    : ledger_(ledger), rota_(rota), verdict_(verdict), now_(peer.now()) {
  rota_.update();
  const std::vector<ListedAlert> listed = list_alerts(peer);
  for (const auto& [problem, alert] : ledger_.known.alerts) {
    // Several problems under one key are one alert, whose labels are those of none of them.
    if (alert.is_firing && alert.has_sure_route() &&
        find_alert(listed, ledger_.story.subject_of(problem)) != nullptr &&
        ledger_.story.sender_of(problem).format != Format::kAlertmanagerToPagerDuty)
      if (const auto targets = woken_by(problem)) before_[problem] = *targets;
  }
}

std::optional<PreviewChecker::Targets> PreviewChecker::woken_by(const std::string& problem) const {
  const Route& route = ledger_.known.alerts.at(problem).route;
  const bool has_lost_key = !ledger_.story.sender_of(problem).key.empty() && route.service.empty();
  if (!route.rings() || has_lost_key) return Targets();
  const auto wakes_nobody = [&](const std::string& name) { return rota_.present_in(name).empty(); };
  Targets targets = route.policies;
  const bool lacks_people = std::erase_if(targets, wakes_nobody) > 0 || targets.empty();
  const auto is_away = [&](const auto& one) { return rota_.is_away(one.first, now_); };
  if (lacks_people && wakes_nobody(ledger_.intent.fallback) &&
      std::ranges::any_of(ledger_.staff.responders, is_away))
    return std::nullopt;
  if (targets.empty() && !wakes_nobody(ledger_.intent.fallback))
    targets = {ledger_.intent.fallback};
  return targets;
}

// An alert that has ended may have had another severity, and counts as firing anew at its hour.
// One that still fires was routed when its last round began.
bool PreviewChecker::can_go_to(const std::string& problem, const Targets& targets) const {
  const AlertFacts& alert = ledger_.known.alerts.at(problem);
  return std::ranges::any_of(
      std::array{"critical", "error", "warning", "info", ""}, [&](const char* severity) {
        slack::Labels labels = alert.labels;
        labels.erase("severity");
        labels.emplace("severity", severity);
        std::set<std::string> possible = alert.possible_policies;
        for (const Time at :
             {alert.fired_at, alert.routed_at, std::max(alert.routed_at, alert.last_tried_at)})
          possible.merge(ledger_.intent.route(labels, alert.bound_service, at).policies);
        return std::ranges::includes(possible, targets);
      });
}

void PreviewChecker::check(const Event& change, const nlohmann::json& effects) {
  rota_.update();
  const bool is_rename = change.verb == Verb::kRename;
  for (const nlohmann::json& effect : effects) {
    const auto after = effect.at("after").get<Targets>();
    const std::vector<std::string> named = ledger_.problems_in(slack::string_at(effect, "example"));
    const bool is_possible = named.size() != 1 || after == Targets{ledger_.intent.fallback} ||
                             can_go_to(named.front(), after);
    if (is_possible && !is_rename) continue;
    verdict_.add({is_rename ? Promise::kRenameLosesNothing : Promise::kPreviewIsTrue, now_, "",
                  "The preview says that " + slack::string_at(effect, "message") + '.'});
  }
  if (is_rename) return;
  for (const auto& [problem, targets] : before_) {
    const Targets& was = targets;
    const Targets is = woken_by(problem).value_or(was);
    const auto tells = [&](const nlohmann::json& effect) {
      return (was.empty() || effect.at("before").get<Targets>() == was) &&
             (is.empty() ? slack::true_at(effect, "silences")
                         : effect.at("after").get<Targets>() == is);
    };
    if (was == is || std::ranges::any_of(effects, tells)) continue;
    verdict_.add({Promise::kPreviewIsTrue, now_, problem,
                  crdt::concat(problem, " now wakes [", slack::comma_list(is), "] instead of [",
                               slack::comma_list(was), "], but the preview was ", effects.dump())});
  }
}

}  // namespace simulation::long_run
