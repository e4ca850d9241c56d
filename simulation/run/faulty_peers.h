// Liars: nodes that lie for a while, and the checker of what the others make of that.
//
// Shape    a liar is a node like any other. Connections that it makes or takes while a fault "lies"
//          lasts lead through here, where some of its frames get a lie (simulation/run/violation.h)
//          at their end. Nobody lies in a run with a roster, whose handshakes say more than a
//          LinkTap does.
// Size     a LinkTap for each such connection, until the run ends.
// Laws     at the end no store holds anything of a lie, and no honest node's status calls another
//          honest one a liar, unless a memory was put back or a clock was years ahead.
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

  // Of one node: its store, and its answer to GET /status. REQUIRES no open transaction.
  void check(node::Store& store, std::string_view status);

 private:
  [[nodiscard]] std::optional<Violation> violation_of(NodeIndex node) const;  // At this moment.
  [[nodiscard]] crdt::Bytes rewrite_frame(NodeIndex from, NodeIndex to, crdt::BytesView frame);
  void check_accusations(std::string_view status);
  void fail(std::string property, std::string detail);

  const Scheduler& scheduler_;
  Coverage& coverage_;
  Verdict& verdict_;
  RandomStream random_;
  std::vector<Fault> faults_;
  bool false_accusations_possible_ = false;  // Honest nodes may say what cannot be.
  std::vector<gossip::Config> configs_;      // By node, where anybody lies.
  std::map<std::uint64_t, LinkTap> taps_;
  std::set<std::string> violators_;  // Names.
};

}  // namespace simulation
