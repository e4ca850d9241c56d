#include "simulation/run/alert_purge_workload.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "crdt/repository/retention_cutoff.h"
#include "slack/base/json/json_reader.h"
#include "slack/domain/alert/model/record.h"

namespace simulation {
namespace {

constexpr Duration kPurgedAlertLives = 20s;
constexpr Duration kAlertPurgedWithin = 30s;
constexpr const char* kPurgedAlertsRoute = "/api/v1/alerts/generic";
// Its alerts get pages, but its person has no contact, so no other checker sees a message.
constexpr const char* kPurgedService = R"({"people": {"purger": {}},
    "policies": {"purged": {"steps": [{"notify": [{"person": "purger"}]}]}},
    "alerts": {"rules": [{"service": {"label": "service"}}]},
    "services": {"purged": {"policy": "purged", "incident": []}}})";

}  // namespace

void AlertPurgeWorkload::schedule() {
  // The checkers of these workloads account for every alert.
  if (context_.plan.options.alerts > 0 || context_.plan.options.pages > 0) return;
  for (const OperatorStep& step : context_.plan.operator_steps) {
    if (step.kind != OperatorAction::kForget || step.peers.empty()) continue;
    const Time begin = std::max<Time>(step.at - kPurgedAlertLives, 0us);
    const auto on_any_peer = [&](Time at, const std::function<void(NodeIndex)>& act) {
      context_.scheduler.at(at, std::bind_front(act, step.peers[random_.below(step.peers.size())]));
    };
    for (int kind = 0; kind < 3; ++kind) {
      Case& alert = alerts_.emplace_back(
          Case{crdt::concat("leak", std::to_string(alerts_.size()), "x"), kind != 1, kind != 2});
      on_any_peer(begin, [this, &alert](NodeIndex peer) { fire(alert, peer); });
      on_any_peer(random_.between(begin, step.at), [this, &alert](NodeIndex peer) {
        if (alert.id.empty()) return;
        context_.admin.ask(peer,
                           {"POST",
                            crdt::concat("/api/v1/alerts/", alert.id, "/commands"),
                            {{"text", "note " + alert.text}}},
                           [](const auto&) {});
      });
      if (alert.ends)
        on_any_peer(random_.between(begin, step.at),
                    [this, &alert](NodeIndex peer) { resolve(alert, peer); });
      if (alert.is_to_purge)
        on_any_peer(step.at, [this, &alert](NodeIndex peer) { purge(alert, peer); });
    }
  }
}

void AlertPurgeWorkload::fire(Case& alert, NodeIndex peer) {
  const auto send = [this, &alert, peer](const AdminClient::Response& applied) {
    if (applied.status != 200) return;
    const nlohmann::json body{
        {"key", alert.text}, {"title", alert.text}, {"labels", {{"service", "purged"}}}};
    context_.admin.ask(peer, {"POST", kPurgedAlertsRoute, body},
                       [&alert](const AdminClient::Response& answer) {
                         if (answer.status / 100 == 2)
                           alert.id = slack::string_at(answer.body, "alert");
                       });
  };
  context_.admin.ask(peer, {"POST", "/apply?wait=local", nlohmann::json::parse(kPurgedService)},
                     send);
}

void AlertPurgeWorkload::resolve(const Case& alert, NodeIndex peer) {
  context_.admin.ask(peer,
                     {"POST", kPurgedAlertsRoute, {{"key", alert.text}, {"status", "resolved"}}},
                     [](const auto&) {});
}

void AlertPurgeWorkload::purge(Case& alert, NodeIndex peer) {
  if (alert.id.empty()) return;
  context_.admin.ask(
      peer, {"POST", "/forget?wait=local", {{"alert", alert.id}}},
      [&alert](const AdminClient::Response& answer) { alert.is_purged = answer.status == 200; });
}

void AlertPurgeWorkload::check_kept(const Case& alert, const HealedCluster& healed) {
  constexpr Check kCheck = Check::kOnlyExpiredRecordsArePurged;
  if (alert.id.empty() || (alert.ends && alert.is_to_purge)) return;
  if (!context_.coverage.runs_unless(healed.affected.contains(slack::alerts::record_key(alert.id)),
                                     kCheck))
    return;
  for (const NodeIndex peer : healed.peers) {
    const nlohmann::json kept = read_from(context_, peer, "/api/v1/alerts/" + alert.id).body;
    if (slack::string_at(kept, "title").starts_with(alert.text) &&
        (alert.ends || slack::string_at(kept, "state") == "firing"))
      continue;
    context_.verdict.fail({kCheck, crdt::concat("the alert ", alert.text, " is ", kept.dump()),
                           context_.scheduler.now()});
  }
}

void AlertPurgeWorkload::check_gone(const HealedCluster& healed) {
  constexpr Check kCheck = Check::kPurgedRecordStaysPurged;
  for (const NodeIndex peer : healed.peers) {
    const auto rows = rows_of(context_.cluster.machine(peer).store());
    for (const Case& alert : alerts_) {
      if (!alert.is_purged ||
          !context_.coverage.runs_unless(healed.affected.contains(crdt::kCutoffKey), kCheck))
        continue;
      for (const auto& [key, value] : rows) {
        if (!value.contains(alert.text)) continue;
        return context_.verdict.fail(
            {kCheck,
             crdt::concat("the alert ", alert.text, " is still in the row ", crdt::to_hex(key)),
             context_.scheduler.now()});
      }
    }
  }
}

void AlertPurgeWorkload::audit(const HealedCluster& healed) {
  if (alerts_.empty()) return;
  for (const Case& alert : alerts_) check_kept(alert, healed);
  // A peer that is being drained takes no alerts.
  for (const NodeIndex peer : healed.peers) {
    for (const Case& alert : alerts_) resolve(alert, peer);
  }
  healed.pass(kAlertPurgedWithin);
  check_gone(healed);
  healed.pass(1min);  // Each peer then has indexed the last ends, and is quiet.
}

}  // namespace simulation
