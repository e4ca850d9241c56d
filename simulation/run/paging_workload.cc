#include "simulation/run/paging_workload.h"

#include <algorithm>
#include <map>
#include <memory>
#include <utility>

#include "simulation/paging/alert_story.h"
#include "simulation/paging/escalation_checks.h"
#include "simulation/paging/history_checks.h"
#include "simulation/paging/message_checks.h"
#include "simulation/paging/self_checks.h"
#include "simulation/plan/paging.h"
#include "slack/base/json/json_reader.h"

namespace simulation {
namespace {

constexpr Duration kLastBeatsFor = 25s;
// A heartbeat's silence and the turns of the peers, and a storm's pauses.
constexpr Duration kLastSilence = 35s;
constexpr Duration kLastRequestsTake = 6s;

}  // namespace

PagingWorkload::PagingWorkload(WorkloadContext context)
    : context_(std::move(context)),
      arrivals_(context_.cluster.machines()),
      observer_(context_.plan, context_.cluster, context_.scheduler, arrivals_, ledger_),
      senders_(context_.plan, context_.cluster, context_.scheduler, context_.admin,
               context_.coverage, context_.verdict, arrivals_, ledger_) {}

void PagingWorkload::schedule() {
  if (context_.plan.options.pages == 0) return;
  observer_.start();
  senders_.schedule();
}

void PagingWorkload::beat_again(const HealedCluster& healed) {
  std::size_t turn = 0;
  for (Duration waited{}; waited < kLastBeatsFor; waited += kBeatEvery) {
    healed.pass(waited > 0us ? kBeatEvery : 0us);
    for (const auto& [title, alert] : senders_.alerts()) {
      if (alert.first.action != PagingAction::kBeat) continue;
      const NodeIndex peer = healed.peers[turn++ % healed.peers.size()];
      senders_.perform({PagingAction::kBeat, context_.scheduler.now(), title, {peer}});
    }
  }
}

std::optional<Failure> PagingWorkload::check_listing(const HealedCluster& healed) {
  const NodeIndex peer = healed.peers.front();
  const auto answer = std::make_shared<AdminClient::Response>();
  context_.admin.ask(peer, {"GET", "/api/v1/alerts?state=firing&limit=1000", nullptr},
                     [answer](const AdminClient::Response& given) { *answer = given; });
  healed.pass(1s);
  if (answer->status != 200) {
    return Failure{Check::kPagingRequestIsServed, "the list of alerts: " + answer->error_text(),
                   context_.scheduler.now()};
  }
  ListedAttentions listed;
  for (const auto& alert : slack::child(answer->body, "alerts")) {
    const nlohmann::json& silence = slack::child(alert, "silence");
    listed[slack::string_at(alert, "title")] = silence.is_null()
                                                   ? slack::string_at(alert, "attention")
                                                   : slack::string_at(silence, "reason");
  }
  if (auto failure = check_listed_self_alerts(ledger_, listed)) return failure;
  return check_listed_alerts(senders_.alerts(), ledger_, peer, listed, context_.coverage);
}

std::optional<Failure> PagingWorkload::check_histories(const HealedCluster& healed) {
  constexpr std::size_t kHistoriesMax = 20;  // A storm has hundreds.
  const auto answers = std::make_shared<std::map<std::string, nlohmann::json>>();
  for (const PageMessage& message : ledger_.messages) {
    if (message.alerts.size() != 1 || answers->size() == kHistoriesMax) continue;
    const std::string alert = *message.alerts.begin()->second.begin();
    if (!answers->try_emplace(alert).second) continue;
    context_.admin.ask(
        healed.peers.front(), {"GET", crdt::concat("/api/v1/alerts/", alert, "/history"), nullptr},
        [answers, alert](const AdminClient::Response& given) { (*answers)[alert] = given.body; });
  }
  healed.pass(1s);
  for (const auto& [alert, body] : *answers) {
    if (auto failure = check_alert_history(ledger_, healed.peers, alert,
                                           slack::child(body, "events"), context_.coverage))
      return failure;
  }
  return std::nullopt;
}

void PagingWorkload::end_all(NodeIndex peer) {
  const Time now = context_.scheduler.now();
  nlohmann::json settings{{"heartbeats", nlohmann::json::object()}};
  std::map<std::string, PagingStep> ends;
  for (const auto& [title, story] : stories_of(senders_.alerts(), ledger_)) {
    const PagingStep& first = story.alert().first;
    if (story.is_heartbeat()) {
      settings["heartbeats"][title] = nullptr;
    } else if (!story.surely_ended(ledger_.moments.back(), peer, now)) {
      const bool group = first.action == PagingAction::kFire;
      PagingStep end{
          group ? PagingAction::kClear : PagingAction::kResolve, now, first.name, {peer}};
      end.first_host = first.first_host;
      end.hosts = first.hosts;
      ends.try_emplace(first.name + arguments_of(end), end);
    }
  }
  for (const auto& [name, end] : ends) senders_.perform(end);
  context_.admin.ask(peer, {"POST", "/apply", settings}, [](const AdminClient::Response&) {});
  // Self-alerts about the plan's own flaws, such as people whom Slack does not know, never end.
  const nlohmann::json window{{"match", {{"alertname", "MusterTrouble"}}}, {"duration", "12h"}};
  context_.admin.ask(peer, {"POST", "/api/v1/maintenance", window},
                     [](const AdminClient::Response&) {});
}

void PagingWorkload::audit(const HealedCluster& healed) {
  if (context_.plan.options.pages == 0) return;
  beat_again(healed);
  Time end = context_.scheduler.now();
  for (const PagingStep& step : context_.plan.paging) end = std::max(end, step.at);
  healed.pass(end - context_.scheduler.now() + kLastSilence + send_bound(context_.cluster.size()));
  const std::optional<Failure> listing = check_listing(healed);
  const std::optional<Failure> histories = check_histories(healed);
  // A peer that is cut off for good would page forever.
  for (NodeIndex peer = 0; peer < context_.cluster.size(); ++peer) {
    const bool broken = !std::ranges::contains(healed.peers, peer) &&
                        ledger_.moments.back().peers[peer].works(context_.scheduler.now());
    if (broken || peer == healed.peers.front()) end_all(peer);
  }
  healed.pass(kLastRequestsTake);
  observer_.stop();
  std::optional<Failure> earliest;
  for (const auto& failure : {check_escalations(senders_.alerts(), ledger_, context_.coverage),
                              check_page_messages(senders_.alerts(), ledger_, context_.coverage),
                              check_self_messages(ledger_), listing, histories}) {
    if (failure && (!earliest || failure->at < earliest->at)) earliest = failure;
  }
  if (earliest) context_.verdict.fail(*std::move(earliest));
}

void PagingWorkload::report(std::vector<PagedAlert>& alerts) const {
  for (const auto& [title, story] : stories_of(senders_.alerts(), ledger_)) {
    if (story.first_sent() != Time::max()) alerts.push_back(story.summary());
  }
  std::ranges::stable_sort(alerts, {}, &PagedAlert::fired);
}

}  // namespace simulation
