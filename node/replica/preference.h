// Decides whether load balancers should send their traffic to this peer's side of a partition.
// It is advice only: a peer serves every request that reaches it.
#pragma once

#include <string_view>

#include "node/replica/core.h"

namespace node {

class Preference {
 public:
  explicit Preference(ReplicaCore& core) : core_(core) {}

  // Returns "minority", "no provider", or "" if this side is preferred. Regular calls also test the
  // links, and so find a partition sooner than the failure detector does.
  [[nodiscard]] std::string_view why_not_preferred(const crdt::Now& now);
  // Returns "no provider" if this side cannot page and there may be another side, or else "".
  [[nodiscard]] std::string_view why_no_pages(const crdt::Now& now);

 private:
  ReplicaCore& core_;
  crdt::Instant ping_at_ = crdt::Instant::min();
  std::string_view latest_;  // The previous result of why_not_preferred().
};

}  // namespace node
