#include "simulation/run/faulty_peers.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "gossip/link/refusals.h"
#include "simulation/cluster/store_view.h"

namespace simulation {
namespace {

// Most violations close their link, so the link should do some work first.
constexpr std::uint64_t kFramesPerViolation = 8;

// A VM rollback or a wrong clock can make a correct node appear faulty.
bool can_cause_false_accusation(FaultKind kind) {
  return restores_memory(kind) || kind == FaultKind::kFarClock;
}

}  // namespace

FaultyPeers::FaultyPeers(const Plan& plan, const Scheduler& scheduler, Coverage& coverage,
                         Verdict& verdict)
    : scheduler_(scheduler),
      coverage_(coverage),
      verdict_(verdict),
      random_(plan.options.seed, "liars") {  // Renaming a stream would change every seed's run.
  for (const Fault& fault : plan.faults) {
    if (fault.kind == FaultKind::kProtocolViolation && plan.options.members == 0)
      faults_.push_back(fault);
    false_accusations_possible_ =
        false_accusations_possible_ || can_cause_false_accusation(fault.kind);
  }
  if (faults_.empty()) return;
  for (const auto& setup : first_setups(plan.options)) {
    configs_.push_back(config_of(plan.options, configs_.size(), *setup).gossip);
  }
}

std::optional<Violation> FaultyPeers::violation_of(NodeIndex node) const {
  const Time now = scheduler_.now();
  for (const Fault& fault : faults_) {
    const bool lasts = fault.at <= now && now < fault.at + fault.lasts;
    if (lasts && std::ranges::contains(fault.nodes, node)) {
      return static_cast<Violation>(fault.amount % kViolationKinds);
    }
  }
  return std::nullopt;
}

Interceptor::Out FaultyPeers::opened(std::uint64_t connection, NodeIndex dialler,
                                     NodeIndex accepter) {
  if (!violation_of(dialler) && !violation_of(accepter)) return {};
  const auto pass = [this, dialler, accepter](bool from_dialler, crdt::BytesView frame) {
    return from_dialler ? rewrite_frame(dialler, accepter, frame)
                        : rewrite_frame(accepter, dialler, frame);
  };
  const auto made =
      taps_.try_emplace(connection, configs_[dialler], configs_[accepter], random_.rng(), pass);
  return made.first->second.start();
}

Interceptor::Out FaultyPeers::bytes(std::uint64_t connection, bool from_dialler,
                                    crdt::Bytes bytes) {
  const auto tap = taps_.find(connection);
  if (tap == taps_.end()) return unchanged(from_dialler, std::move(bytes));
  return tap->second.bytes(from_dialler, bytes);
}

crdt::Bytes FaultyPeers::rewrite_frame(NodeIndex from, NodeIndex to, crdt::BytesView frame) {
  const std::optional<Violation> violation = violation_of(from);
  if (!violation || !random_.chance(1, kFramesPerViolation)) return crdt::Bytes(frame);
  coverage_.reach(CoveragePoint::kViolationSent);
  violators_.insert(name_of(from));
  return crdt::Bytes(frame) +
         messages_of(*violation, member_of(public_key_of(configs_[to].identity)));
}

void FaultyPeers::check(node::Store& store, std::string_view status) {
  check_accusations(status);
  if (faults_.empty()) return;
  if (!violators_.empty()) coverage_.ran(Check::kForgedDataIsRejected);
  for (const auto& [key, version] : outline_of(store).versions) {
    const bool forged = key == kForgedKey || version.of(kForger) > 0;
    if (forged) fail(Check::kForgedDataIsRejected, "document " + key);
  }
}

void FaultyPeers::check_accusations(std::string_view status) {
  using nlohmann::json;
  const json parsed = json::parse(status, nullptr, false);
  if (!parsed.is_object()) return;
  // A faulty peer does not know what the tap sent in its name, and accuses peers that repeat it.
  const bool reporter_is_faulty = violators_.contains(parsed.value("name", ""));
  const std::string refused = parsed.value("roster_refused", json::array()).dump();
  for (const json& peer : parsed.at("peers")) {
    const std::string name = peer.at("name");
    const bool blamed = peer.contains("protocol_violations");
    if (violators_.contains(name)) {
      const bool reported = refused.contains(name + gossip::Refusals::kViolated);
      if (blamed && reported && !reporter_is_faulty)
        coverage_.reach(CoveragePoint::kFaultyPeerReported);
      continue;
    }
    const bool excuse = reporter_is_faulty || false_accusations_possible_;
    if (coverage_.runs_unless(excuse, Check::kCorrectPeerIsNotBlamed) && blamed) {
      fail(Check::kCorrectPeerIsNotBlamed, std::string(name).append(", of ").append(refused));
    }
  }
}

void FaultyPeers::fail(Check check, std::string detail) {
  verdict_.fail({check, std::move(detail), scheduler_.now()});
}

}  // namespace simulation
