// Rejects a retention cutoff that would purge recent records. No peer stores such a cutoff, so one
// node with a wrong clock cannot make the others lose data.
#pragma once

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "crdt/document/leaf.h"
#include "crdt/repository/retention_cutoff.h"
#include "gossip/link/link_error.h"

namespace gossip {

class RetentionGuard {
 public:
  void set_limit(const crdt::CutoffLimit& limit) { limit_ = limit; }

  // Validates leaves that a peer wants to write to document `key`.
  [[nodiscard]] LinkResult validate(const std::string& key,
                                    const std::vector<crdt::Leaf>& leaves) const {
    const auto beyond = [&](const crdt::Leaf& leaf) { return crdt::exceeds_limit(leaf, limit_); };
    if (key != crdt::kCutoffKey || std::ranges::none_of(leaves, beyond)) return std::nullopt;
    return LinkError{
        "its retention cutoff would purge records that are too recent; check the clocks"};
  }

 private:
  crdt::CutoffLimit limit_;
};

}  // namespace gossip
