#include "simulation/run/unmatched_workload.h"

#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/domain/alert/model/record.h"

namespace simulation {
namespace {

constexpr const char* kFiringKey = "shop is down";
constexpr const char* kStrayKey = "shop is up";
constexpr Duration kUnmatchedSpreadsWithin = 20s;

// Its person has no contact, so no other checker sees a message.
AdminClient::Question shop_service() {
  return {"POST", "/apply?wait=local", nlohmann::json::parse(R"({"people": {"keeper": {}},
      "policies": {"shop": {"steps": [{"notify": [{"person": "keeper"}]}]}},
      "alerts": {"rules": [{"service": {"label": "service"}}]},
      "services": {"shop": {"policy": "shop", "incident": []}}})")};
}

AdminClient::Question shop_event(const char* key, const char* status) {
  return {"POST",
          "/api/v1/alerts/generic",
          {{"key", key}, {"title", key}, {"status", status}, {"labels", {{"service", "shop"}}}}};
}

}  // namespace

void UnmatchedWorkload::schedule() {
  const Options& options = context_.plan.options;
  if (options.first_day == 0) return;
  began_at_ = random_.between(0us, options.length * 3 / 4);
  context_.scheduler.at(began_at_, [this, &options] {
    const NodeIndex peer = context_.cluster.placement().route(random_.below(options.nodes));
    context_.admin.ask(peer, shop_service(), [this, peer](const AdminClient::Response& applied) {
      if (applied.status == 200) fire_and_resolve(peer);
    });
  });
}

void UnmatchedWorkload::fire_and_resolve(NodeIndex peer) {
  const auto resolve = [this, peer](const AdminClient::Response& fired) {
    if (fired.status / 100 != 2) return;
    context_.admin.ask(peer, shop_event(kStrayKey, "resolved"),
                       [this, id = slack::string_at(fired.body, "alert")](const auto& resolved) {
                         if (resolved.status / 100 == 2) alert_ = id;
                       });
  };
  context_.admin.ask(peer, shop_event(kFiringKey, "firing"), resolve);
}

void UnmatchedWorkload::expect_shown(const HealedCluster& healed, bool is_expected) {
  healed.pass(kUnmatchedSpreadsWithin);
  for (const NodeIndex peer : healed.peers) {
    const AdminClient::Response answer = read_from(context_, peer, "/api/v1/services/shop");
    const std::string shown =
        answer.status == 200 ? slack::child(answer.body, "unmatched").dump() : answer.error_text();
    const auto has = [&](const char* key) { return shown.contains(key); };
    if (is_expected ? has(kFiringKey) && has(kStrayKey) : shown == "[]") continue;
    context_.verdict.fail({Check::kUnmatchedResolutionIsShown,
                           crdt::concat(name_of(peer), " shows ", shown),
                           context_.scheduler.now()});
  }
}

void UnmatchedWorkload::audit(const HealedCluster& healed) {
  if (context_.plan.options.first_day == 0) return;
  const Duration retention = context_.plan.options.retention;
  const bool may_expire =
      retention > 0us && context_.scheduler.now() + kUnmatchedSpreadsWithin > began_at_ + retention;
  const bool is_checked =
      !alert_.empty() &&
      context_.coverage.runs_unless(
          may_expire || healed.affected.contains(slack::alerts::record_key(alert_)),
          Check::kUnmatchedResolutionIsShown);
  if (is_checked) expect_shown(healed, true);
  // A peer that is being drained takes no alerts.
  for (const NodeIndex peer : healed.peers)
    context_.admin.ask(peer, shop_event(kFiringKey, "resolved"), [](const auto&) {});
  if (is_checked) expect_shown(healed, false);
  healed.pass(1min);  // Each peer then has indexed the end, and is quiet.
}

}  // namespace simulation
