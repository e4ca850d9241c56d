#include "simulation/run/selftest_workload.h"

#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/runtime/feature/documents.h"
#include "slack/workspace/selftest/run.h"

namespace simulation {
namespace {

constexpr const char* kSelftestRoute = "/api/v1/selftest";
constexpr Duration kSelftestEndsWithin = 15min;

}  // namespace

void SelftestWorkload::schedule() {
  const Options& options = context_.plan.options;
  if (options.first_day == 0) return;
  const Time start = random_.between(0us, options.length * 3 / 4);
  ask_any_peer_at(context_, random_, start, {"POST", kSelftestRoute, {{"user", "U1"}}});
  const Duration stopped_within = random_.chance(1, 2) ? Duration(2s) : options.length / 4;
  if (random_.chance(1, 2))
    ask_any_peer_at(context_, random_, start + random_.between(0us, stopped_within),
                    {"DELETE", kSelftestRoute, {}});
}

std::optional<std::string> SelftestWorkload::await_end(NodeIndex peer, Time deadline) {
  while (context_.scheduler.now() < deadline && !context_.verdict.failure()) {
    const AdminClient::Response answer = read_from(context_, peer, kSelftestRoute);
    const nlohmann::json& run = slack::child(answer.body, "run");
    if (answer.status == 200 && slack::string_at(run, "state") != "running") return run.dump();
    context_.pass(5s);
  }
  return std::nullopt;
}

void SelftestWorkload::audit(const HealedCluster& healed) {
  constexpr Check kCheck = Check::kSelftestCleansUp;
  if (context_.plan.options.first_day == 0) return;
  const auto fail = [&](const std::string& detail) {
    context_.verdict.fail({kCheck, detail, context_.scheduler.now()});
  };
  const Time deadline = context_.scheduler.now() + kSelftestEndsWithin;
  std::optional<std::string> report;
  for (const NodeIndex peer : healed.peers) {
    report = await_end(peer, deadline);
    if (!report) return fail("the self-test is still running on " + name_of(peer));
  }
  for (const auto& [id, channel] : context_.cluster.api().slack().directory().all()) {
    if (!channel.name.starts_with("muster-selftest-") ||
        !context_.coverage.runs_unless(
            healed.affected.contains(slack::documents::kSelftestRuns.key()), kCheck))
      continue;
    if (!channel.archived && !report.value().contains('#' + channel.name + ' '))
      return fail('#' + channel.name + " is open, and the report does not name it");
  }
}

}  // namespace simulation
