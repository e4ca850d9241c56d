#include "simulation/paging/observer.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <string>
#include <utility>

#include "simulation/cluster/proxy.h"
#include "simulation/plan/paging.h"
#include "simulation/plan/setup.h"
#include "slack/base/json/json_reader.h"

namespace simulation {
namespace {

constexpr Duration kStartWaitsForPeers = 3s;  // Before a peer pages.
constexpr Duration kClockJumpMin = 500ms;     // Far more than the drift between two moments.
// Without faults, a peer has another's changes this soon, even if a third peer must offer them.
constexpr std::size_t kSpreadMoments = 3s / kMomentEvery;
constexpr Duration kClocksComparedWithin = 15s;
constexpr Duration kLongestPagingWait = 1min;
constexpr Duration kLinkIsUsedWithin = 3s;  // After its connection has opened.

}  // namespace

void PagingObserver::start() {
  cluster_.outbound().set_pager(kPagerUrl,
                                [this](NodeIndex sender, const auto& call, const auto& on_result) {
                                  receive(sender, call, on_result);
                                });
  sample();
}

ProviderState PagingObserver::provider_for(NodeIndex peer) const {
  const Time now = scheduler_.now();
  for (const PagingStep& step : plan_.paging) {
    if (!is_provider_fault(step.action) || now < step.at) continue;
    if (now >= std::min(step.at + step.lasts, plan_.options.length)) continue;
    if (!std::ranges::contains(step.peers, peer)) continue;
    if (step.action == PagingAction::kRefuse) return ProviderState::kRefuses;
    return step.action == PagingAction::kHang ? ProviderState::kHangs
                                              : ProviderState::kLosesAnswers;
  }
  return ProviderState::kWorks;
}

bool PagingObserver::has_fault(NodeIndex peer, FaultKind first, FaultKind last) const {
  const Time now = scheduler_.now();
  return std::ranges::any_of(plan_.faults, [&](const Fault& fault) {
    const Time end = fault.kind == FaultKind::kBroken ? Time::max() : fault.at + fault.lasts;
    return fault.kind >= first && fault.kind <= last && fault.at <= now && now <= end &&
           std::ranges::contains(fault.nodes, peer);
  });
}

void PagingObserver::receive(NodeIndex sender, const slack::HttpCall& call,
                             const slack::OnHttpResult& on_result) {
  const ProviderState state = provider_for(sender);
  const bool delivered = state == ProviderState::kWorks || state == ProviderState::kLosesAnswers;
  const bool answers = state < ProviderState::kHangs;
  const slack::HttpResult result{answers ? (delivered ? 204 : 503) : 0};
  scheduler_.after(answers ? random_.between(2ms, 900ms) : Duration(call.timeout),
                   [on_result, result] { on_result(result); });
  if (stopped_) return;
  const nlohmann::json body = nlohmann::json::parse(call.body);
  if (body.at("type") == "notice") return;  // It rings nobody.
  const nlohmann::json& data = body.at("data");
  PageMessage message{scheduler_.now(),  sender,          delivered, call.headers.at(0).second,
                      data.at("person"), data.at("label")};
  for (const auto& alert : slack::child(data, "alerts")) {
    message.alerts[alert.at("title")].insert(alert.at("id").get<std::string>());
  }
  for (const auto& page : data.at("pages")) {
    message.pages.insert(page.at("id").get<std::string>());
    message.homes.insert(slack::string_at(page, "incident") + slack::string_at(page, "service"));
  }
  message.says_cut_off = slack::string_at(data, "title").contains("cut off");
  message.urgent = data.at("urgent");
  const std::string link = data.at("acknowledge_url");
  message.link = link.substr(std::min(link.find("/paging/"), link.size()));
  message.is_answer_lost = state == ProviderState::kLosesAnswers;
  const bool is_own = message.homes == std::set<std::string>{"Muster"};
  (is_own ? ledger_.self_messages : ledger_.messages).push_back(std::move(message));
}

void PagingObserver::sample_peer(NodeIndex index, PagingMoment& moment) {
  Machine& machine = cluster_.machine(index);
  NodeProcess& process = machine.process();
  Peer& peer = peers_[index];
  const Time now = moment.at;
  const auto ahead =
      std::chrono::floor<Duration>(machine.clock().at(now).wall - (kRunBegins + now));
  if (std::chrono::abs(ahead - std::exchange(peer.clock_ahead, ahead)) > kClockJumpMin) {
    moment.clock_set_at = now;
  }
  const bool member = cluster_.placement().is_member(index);
  const bool restarted =
      std::exchange(peer.epoch, process.running_epoch()) != process.running_epoch();
  if (restarted) peer.works_since = now + kStartWaitsForPeers;
  const bool stalled = !member || !machine.running() || process.paused() ||
                       has_fault(index, FaultKind::kDiskError, FaultKind::kSlowDisk);
  if (stalled) peer.works_since = std::max(peer.works_since, now + kMomentEvery);
  PeerMoment& state = moment.peers.emplace_back(
      PeerMoment{machine.running(), !process.busy(), peer.works_since, provider_for(index)});
  state.side = side_of(index);
  state.misreads = has_fault(index, FaultKind::kReadError, FaultKind::kReadError);
  if (machine.running()) {
    peer.marks.push_back(arrivals_.mark(index));
    if (peer.marks.size() > kSpreadMoments) peer.marks.pop_front();
  }
  const MachineRole role = cluster_.placement().role(index);
  const bool broken = has_fault(index, FaultKind::kBroken, FaultKind::kBroken);
  moment.has_dead_peer |= broken && stalled;
  const bool faulty = stalled || restarted || state.provider != ProviderState::kWorks ||
                      has_fault(index, FaultKind::kPartition, FaultKind::kReplay) ||
                      has_fault(index, FaultKind::kClockStep, FaultKind::kBroken);
  // A removed peer that still runs may not know that, and go on paging.
  if (std::exchange(peer.role, role) != role || (member ? faulty : machine.running())) {
    moment.troubled_at = now;
  }
}

std::vector<bool> PagingObserver::side_of(NodeIndex peer) const {
  const Network& network = cluster_.network();
  std::vector<bool> side(peers_.size());
  side[peer] = true;
  std::vector<NodeIndex> found{peer};
  for (std::size_t i = 0; i < found.size() && found.size() < side.size(); ++i) {
    for (NodeIndex other = 0; other < side.size(); ++other) {
      if (side[other] || (network.blocked(found[i], other) && network.blocked(other, found[i])))
        continue;
      side[other] = true;
      found.push_back(other);
    }
  }
  return side;
}

bool PagingObserver::is_connected(const PagingMoment& moment, NodeIndex from, NodeIndex to) const {
  if (from == to || !moment.peers[from].running || !moment.peers[to].running) return true;
  const Network& network = cluster_.network();
  return !network.blocked(from, to) && (plan_.options.sparse() || network.linked(from, to)) &&
         moment.peers[to].holdings.has(peers_[from].marks.front());
}

void PagingObserver::sample_isolation(NodeIndex index, PagingMoment& moment) {
  if (ledger_.moments.empty()) return;
  const Network& network = cluster_.network();
  std::size_t members = 1;
  std::size_t reached = 1;
  bool has_link = false;
  for (NodeIndex other = 0; other < peers_.size(); ++other) {
    if (other == index || peers_[other].role == MachineRole::kEmpty) continue;
    ++members;
    if (!moment.peers[other].running || cluster_.machine(other).process().paused() ||
        network.blocked(index, other) || network.blocked(other, index))
      continue;
    const bool is_linked = network.linked(index, other);
    has_link |= is_linked;
    if (is_linked || plan_.options.sparse()) ++reached;
  }
  const PeerMoment& before = ledger_.moments.back().peers[index];
  PeerMoment& state = moment.peers[index];
  state.cut_off_from = before.cut_off_from;
  state.cut_off_until = before.cut_off_until;
  if (members == 1 || (has_link && 2 * reached > members)) return;
  if (before.cut_off_until < moment.at) state.cut_off_from = moment.at;
  state.cut_off_until = moment.at + kLinkIsUsedWithin;
  // With a roster, the peer may not have heard of the others.
  if (plan_.options.members == 0 && std::ranges::count(state.side, true) == 1)
    state.alone_since = std::min(before.alone_since, moment.at);
  const Duration lasted = moment.at - state.cut_off_from;
  if (lasted > 0us && lasted % kProxyChecksEvery == 0us)
    check_as_proxy(cluster_.machine(index).process());
}

void PagingObserver::sample() {
  if (stopped_) return;
  const Time now = scheduler_.now();
  PagingMoment moment{now, clock_range_of(cluster_.machines(), now)};
  const auto drift_in = [&](Duration time) {
    return time * static_cast<Duration::rep>(plan_.options.drift_ppm) / 1'000'000;
  };
  moment.drift = drift_in(kLongestPagingWait) +
                 std::min(2 * drift_in(now),
                          std::chrono::ceil<Duration>(moment.clock.high - moment.clock.low));
  for (const Fault& fault : plan_.faults) {
    if (fault.kind == FaultKind::kPause && fault.at <= now)
      moment.longest_pause = std::max(moment.longest_pause, fault.lasts);
  }
  if (!ledger_.moments.empty()) {
    moment.clock_set_at = ledger_.moments.back().clock_set_at;
    moment.troubled_at = ledger_.moments.back().troubled_at;
  }
  for (NodeIndex peer = 0; peer < peers_.size(); ++peer) sample_peer(peer, moment);
  for (NodeIndex peer = 0; peer < peers_.size(); ++peer) {
    if (moment.peers[peer].running) moment.peers[peer].holdings = arrivals_.holdings(peer);
    sample_isolation(peer, moment);
  }
  for (NodeIndex from = 0; from < peers_.size(); ++from) {
    for (NodeIndex to = 0; to < peers_.size(); ++to) {
      if (!is_connected(moment, from, to)) moment.troubled_at = now;
    }
  }
  const bool was_in_doubt = !ledger_.moments.empty() && ledger_.moments.back().may_misjudge_time;
  moment.may_misjudge_time = (now > Time{} && moment.clock_set_at == now) ||
                             (was_in_doubt && moment.troubled_at + kClocksComparedWithin > now);
  ledger_.moments.push_back(std::move(moment));
  scheduler_.after(kMomentEvery, [this] { sample(); });
}

}  // namespace simulation
