// Makes nodes violate the peer protocol for a while, and checks how the others react.
//
// A faulty peer runs the normal code. Connections that it opens or accepts during a
// kProtocolViolation fault pass through a LinkTap, which appends a Violation
// (simulation/run/violation.h) to some of its frames. Each tap is kept until the run ends. Runs
// with a roster have no faulty peers, because LinkTap cannot reproduce their handshakes.
//
// 1. At the end, no store holds forged data.
// 2. No correct node reports another correct node as faulty, unless the run has a VM rollback or a
//    clock that is years ahead.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "simulation/cluster/cluster.h"
#include "simulation/cluster/link_tap.h"
#include "simulation/core/failure.h"
#include "simulation/run/violation.h"

namespace simulation {

class FaultyPeers final : public Interceptor {
 public:
  FaultyPeers(const Plan& plan, const Scheduler& scheduler, Coverage& coverage, Verdict& verdict);

  Out opened(std::uint64_t connection, NodeIndex dialler, NodeIndex accepter) override;
  Out bytes(std::uint64_t connection, bool from_dialler, crdt::Bytes bytes) override;

  // Checks one node's store and its answer to GET /status. REQUIRES no open transaction.
  void check(node::Store& store, std::string_view status);

 private:
  // The violation that the node sends now, if any.
  [[nodiscard]] std::optional<Violation> violation_of(NodeIndex node) const;
  [[nodiscard]] crdt::Bytes rewrite_frame(NodeIndex from, NodeIndex to, crdt::BytesView frame);
  void check_accusations(std::string_view status);
  void fail(Check check, std::string detail);

  const Scheduler& scheduler_;
  Coverage& coverage_;
  Verdict& verdict_;
  RandomStream random_;
  std::vector<Fault> faults_;
  // A fault can make correct nodes send impossible values.
  bool false_accusations_possible_ = false;
  std::vector<gossip::Config> configs_;  // By node. Empty if the plan has no such faults.
  std::map<std::uint64_t, LinkTap> taps_;
  std::set<std::string> violators_;  // The names of the nodes that have sent a violation.
};

}  // namespace simulation
