#include "simulation/run/liars.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "simulation/cluster/store_view.h"

namespace simulation {
namespace {

// One of so many frames: most lies end their link, which should have got somewhere before.
constexpr std::uint64_t kFramesALie = 8;

// By its memory or its clock.
bool misleads(FaultKind kind) { return restores_memory(kind) || kind == FaultKind::kFarClock; }

}  // namespace

Liars::Liars(const Plan& plan, const Scheduler& scheduler, Coverage& coverage, Verdict& verdict)
    : scheduler_(scheduler),
      coverage_(coverage),
      verdict_(verdict),
      dice_(plan.options.seed, "liars") {
  for (const Fault& fault : plan.faults) {
    if (fault.kind == FaultKind::kLies && plan.options.members == 0) faults_.push_back(fault);
    misled_ = misled_ || misleads(fault.kind);
  }
  if (faults_.empty()) return;
  for (const auto& setup : first_setups(plan.options)) {
    configs_.push_back(config_of(plan.options, configs_.size(), *setup).gossip);
  }
}

std::optional<Lie> Liars::lie_of(NodeIndex node) const {
  const Time now = scheduler_.now();
  for (const Fault& fault : faults_) {
    const bool lasts = fault.at <= now && now < fault.at + fault.lasts;
    if (lasts && std::ranges::count(fault.nodes, node) > 0) {
      return static_cast<Lie>(fault.amount % kLies);
    }
  }
  return std::nullopt;
}

Middle::Out Liars::opened(std::uint64_t connection, NodeIndex dialler, NodeIndex accepter) {
  if (!lie_of(dialler) && !lie_of(accepter)) return {};
  const auto pass = [this, dialler, accepter](bool from_dialler, crdt::BytesView frame) {
    return from_dialler ? retold(dialler, accepter, frame) : retold(accepter, dialler, frame);
  };
  const auto made =
      taps_.try_emplace(connection, configs_[dialler], configs_[accepter], dice_.rng(), pass);
  return made.first->second.start();
}

Middle::Out Liars::bytes(std::uint64_t connection, bool from_dialler, crdt::Bytes bytes) {
  const auto tap = taps_.find(connection);
  if (tap == taps_.end()) return untouched(from_dialler, std::move(bytes));
  return tap->second.bytes(from_dialler, bytes);
}

crdt::Bytes Liars::retold(NodeIndex from, NodeIndex to, crdt::BytesView frame) {
  const std::optional<Lie> lie = lie_of(from);
  if (!lie || !dice_.chance(1, kFramesALie)) return crdt::Bytes(frame);
  coverage_.reach(Mark::kLieTold);
  lied_.insert(name_of(from));
  return crdt::Bytes(frame) + messages_of(*lie, member_of(public_key_of(configs_[to].identity)));
}

void Liars::check(node::Store& store, std::string_view status) {
  check_blame(status);
  if (faults_.empty()) return;
  for (const auto& [key, context] : outline_of(store).contexts) {
    const bool forged = key == kForgedKey || context.of(kForger) > 0;
    if (forged) fail("nothing of a lie is stored", "document " + key);
  }
}

void Liars::check_blame(std::string_view status) {
  using nlohmann::json;
  const json said = json::parse(status, nullptr, false);
  // A liar's node does not know what was said in its name, and blames who repeats that to it.
  if (!said.is_object() || lied_.contains(said.value("name", ""))) return;
  const std::string refused = said.value("roster_refused", json::array()).dump();
  for (const json& peer : said.at("peers")) {
    if (!peer.contains("lies")) continue;
    const std::string name = peer.at("name");
    if (lied_.contains(name)) {
      if (refused.find(name + " violated the protocol") != std::string::npos)
        coverage_.reach(Mark::kLiarNamed);
    } else if (!misled_) {
      fail("nobody honest is called a liar", std::string(name).append(", of ").append(refused));
    }
  }
}

void Liars::fail(std::string property, std::string detail) {
  verdict_.fail({"safety", std::move(property), std::move(detail), scheduler_.now()});
}

}  // namespace simulation
