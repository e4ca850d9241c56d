#include "simulation/run/paging_workload.h"

#include <algorithm>
#include <utility>

#include "simulation/paging/requests.h"
#include "simulation/plan/paging.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/calendar.h"

namespace simulation {
namespace {

constexpr Duration kProviderPeriod = 45s;  // The provider's faults change this often.
// Covers the last retries, and two repairs in a row by a peer that is not the owner.
constexpr Duration kPagingSettles = 25s;
constexpr Duration kLastBeatsFor = 40s;

}  // namespace

PagingWorkload::PagingWorkload(WorkloadContext context)
    : context_(std::move(context)),
      random_(context_.plan.options.seed, "paging"),
      checks_(context_.cluster.size(), context_.scheduler, context_.coverage, context_.verdict),
      heartbeats_(context_.scheduler, context_.coverage, context_.verdict),
      senders_(context_.plan, context_.cluster.machines(), context_.scheduler, context_.admin,
               context_.coverage, context_.verdict, checks_, heartbeats_),
      peers_(context_.cluster.size()) {}

void PagingWorkload::schedule() {
  if (context_.plan.options.pages == 0) return;
  context_.cluster.outbound().set_pager(
      [this](NodeIndex sender, const auto& call, const auto& on_result) {
        receive(sender, call, on_result);
      });
  senders_.schedule();
  context_.scheduler.at(1s, [this] { sample(); });
}

// A third of the periods have faults, unless the plan has none.
PagingWorkload::Reach PagingWorkload::reach_of(NodeIndex peer) const {
  const Plan& plan = context_.plan;
  const Time now = context_.scheduler.now();
  if (plan.faults.empty() || now >= plan.options.length) return Reach::kWorks;
  RandomStream period(plan.options.seed, "provider",
                      static_cast<std::uint64_t>(now / kProviderPeriod));
  if (!period.chance(1, 3)) return Reach::kWorks;
  return static_cast<Reach>(RandomStream(period.next(), "peer", peer).below(4));
}

bool PagingWorkload::has_disk_fault(NodeIndex peer) const {
  const Time now = context_.scheduler.now();
  return std::ranges::any_of(context_.plan.faults, [&](const Fault& fault) {
    const bool disk = fault.kind == FaultKind::kDiskError || fault.kind == FaultKind::kReadError ||
                      fault.kind == FaultKind::kDiskFull || fault.kind == FaultKind::kSlowDisk;
    return disk && fault.at <= now && now <= fault.at + fault.lasts &&
           std::ranges::count(fault.nodes, peer) > 0;
  });
}

Time PagingWorkload::clock_set_at() const {
  Time last{};
  for (const Fault& fault : context_.plan.faults) {
    if (fault.kind != FaultKind::kClockStep && fault.kind != FaultKind::kFarClock) continue;
    for (const Time time : {fault.at, fault.at + fault.lasts}) {
      if (time <= context_.scheduler.now()) last = std::max(last, time);
    }
  }
  return last;
}

PagingView PagingWorkload::view_of_peer(NodeIndex peer) const {
  return read_paging_view(context_.plan, context_.cluster.machine(peer).store())
      .value_or(PagingView());
}

void PagingWorkload::receive(NodeIndex sender, const slack::HttpCall& call,
                             const slack::OnHttpResult& on_result) {
  const nlohmann::json body = nlohmann::json::parse(call.body);
  const nlohmann::json& data = body.at("data");
  const auto time = slack::parse_rfc3339(slack::string_at(body, "timestamp"));
  CHECK(time.has_value());
  PageMessage message{sender, data.at("person"), data.at("label"), *time};
  for (const nlohmann::json& page : data.at("pages")) {
    message.pages.push_back({page.at("incident"), page.at("id")});
  }
  const Reach reach = reach_of(sender);
  const bool accepted = reach == Reach::kWorks || reach == Reach::kLosesAnswers;
  checks_.attempted(message, view_of_peer(sender), accepted);
  const bool answers = reach == Reach::kWorks || reach == Reach::kRefused;
  const slack::HttpResult result{answers ? (accepted ? 204 : 503) : 0};
  context_.scheduler.after(answers ? random_.between(2ms, 900ms) : Duration(call.timeout),
                           [on_result, result] { on_result(result); });
  if (!accepted || !random_.chance(1, 4)) return;
  const std::string link = data.at("acknowledge_url");
  const NodeIndex peer = random_.below(peers_.size());
  context_.scheduler.after(random_.between(1s, 15s), [this, message, link, peer] {
    for (const PageName& name : message.pages) checks_.answered(name.page);
    context_.admin.ask(peer, {"POST", link.substr(link.find("/paging/")), nullptr},
                       [](const AdminClient::Answer&) {});
  });
}

void PagingWorkload::sample() {
  const Time now = context_.scheduler.now();
  const bool fault_free = context_.fault_free();
  heartbeats_.sample_cluster(fault_free || (settled_at_ && now >= *settled_at_),
                             clock_spread(context_.cluster.machines(), now));
  for (NodeIndex peer = 0; peer < peers_.size(); ++peer) {
    if (!fault_free || reach_of(peer) != Reach::kWorks) checks_.troubled();
    sample_peer(peer);
  }
  if (!audited_) context_.scheduler.after(1s, [this] { sample(); });
}

void PagingWorkload::sample_peer(NodeIndex peer) {
  Machine& machine = context_.cluster.machine(peer);
  const Time now = context_.scheduler.now();
  PeerState& state = peers_[peer];
  const auto epoch = machine.process().running_epoch();
  if (state.epoch != epoch || !epoch || machine.process().paused() || has_disk_fault(peer)) {
    state = {epoch, now, now};
    return;
  }
  if (reach_of(peer) != Reach::kWorks) state.sends_since = now;
  if (machine.process().busy()) return;
  const std::uint64_t writes = machine.disk().writes();
  if (std::exchange(state.writes, writes) != writes || !state.view) {
    state.view = read_paging_view(context_.plan, machine.store());
  }
  if (!state.view) return;
  const PeerSample sample{peer,
                          *state.view,
                          clock_range_of(context_.cluster.machines(), peer, now),
                          state.works_since,
                          state.sends_since,
                          clock_set_at()};
  checks_.sample(sample);
  heartbeats_.sample(sample);
}

void PagingWorkload::beat_again(const HealedCluster& healed) {
  const auto names = zones_by_name(context_.plan, PagingAction::kBeat);
  for (Duration waited{}; waited < kLastBeatsFor; waited += kBeatEvery) {
    for (const auto& [name, zone] : names) {
      senders_.perform(
          {PagingAction::kBeat, context_.scheduler.now(), name, {random_.pick(healed.peers)}});
    }
    healed.pass(kBeatEvery);
  }
}

// A peer whose clock was ahead may have added one that is still to come.
void PagingWorkload::end_windows(NodeIndex peer) {
  const PagingView view = view_of_peer(peer);
  for (const slack::oncall::Window& window : view.windows) {
    checks_.ended_early(window.id);
    context_.admin.ask(peer, paging_request(context_.plan, {PagingAction::kEnd}, window.id),
                       [](const AdminClient::Answer&) {});
  }
}

std::optional<Failure> PagingWorkload::check_healed(NodeIndex peer, Coverage& coverage) {
  auto firing = read_firing_alerts(context_.cluster.machine(peer).store());
  const PagingView view = view_of_peer(peer);
  auto expected = expected_firing(senders_.attempts());
  for (const auto& [name, zone] : zones_by_name(context_.plan, PagingAction::kBeat)) {
    expected[name] = 1;
  }
  for (const auto& [source, count] : expected) {
    if (!count) {
      coverage.excused(Check::kAlertFiresUntilResolved);
      coverage.excused(Check::kResolvedKeyDoesNotFire);
      continue;
    }
    coverage.ran(*count == 0 ? Check::kResolvedKeyDoesNotFire : Check::kAlertFiresUntilResolved);
    if (firing[source].size() < *count) {
      return Failure{Check::kAlertFiresUntilResolved, source};
    }
    if (count == 0U && !firing[source].empty()) {
      return Failure{Check::kResolvedKeyDoesNotFire, source};
    }
  }
  for (const auto& [source, alerts] : firing) {
    for (const std::string& alert : alerts) {
      coverage.ran(Check::kDuePageIsSent);
      if (checks_.is_paged(view, source, alert)) continue;
      return Failure{Check::kDuePageIsSent,
                     source + " fires, but no page about it has reached everyone"};
    }
  }
  for (const StoredPage& stored : view.pages) {
    const auto has_ended = [&](const std::string& alert) {
      return !firing[stored.source].contains(alert);
    };
    if (!stored.merged && std::ranges::any_of(stored.alerts, has_ended))
      coverage.ran(Check::kPageStopsWithItsAlerts);
    for (const auto& [alert, zone] : stored.firing) {
      if (stored.merged || firing[stored.source].contains(alert)) continue;
      return Failure{Check::kPageStopsWithItsAlerts, stored.page.id + " of " + stored.source};
    }
  }
  return std::nullopt;
}

void PagingWorkload::audit(const HealedCluster& healed) {
  if (context_.plan.options.pages == 0) return;
  const NodeIndex peer = healed.peers.front();
  settled_at_ = context_.scheduler.now() + kPagingSettles;
  beat_again(healed);
  auto failure = check_windows(senders_.attempts(), view_of_peer(peer), context_.coverage);
  end_windows(peer);
  const Duration limit = 2 * (send_bound(peers_.size()) + kPagingStepWait * kPagedPeople.size());
  for (Duration waited{}; !failure; waited += 5s) {
    healed.pass(5s);
    Coverage counted;
    auto open = check_healed(peer, counted);
    if (!open || waited >= limit) context_.coverage.add(counted);
    if (!open) break;
    if (waited >= limit) failure = std::move(open);
  }
  audited_ = true;
  for (const auto& [source, count] : expected_firing(senders_.attempts())) {
    if (!count) context_.coverage.reach(CoveragePoint::kKeyUndecided);
    if (count == 0U) context_.coverage.reach(CoveragePoint::kResolvedKeyChecked);
  }
  if (!failure) return;
  failure->at = context_.scheduler.now();
  context_.verdict.fail(*std::move(failure));
}

}  // namespace simulation
