// Checks a stored cursor's guarantee: its holder has everything that the other store held when that
// store's log was at the cursor's position. Covered data is never requested again.
//
// In runs that purge records, cursors are also checked right after they are stored. A cursor that
// claims too much usually becomes correct within moments, when the skipped data arrives anyway.
//
// Excused: corrupted and forked documents, and a pair in which either peer has any other corrupted
// row or had a hidden VM rollback.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "simulation/check/archive.h"
#include "simulation/cluster/machine.h"
#include "simulation/core/random_stream.h"
#include "simulation/replication/loss_tracker.h"
#include "simulation/replication/stored_changes.h"

namespace simulation {

class CursorChecker {
 public:
  CursorChecker(std::uint64_t seed, Machines& machines, Archive& archive, const LossTracker& losses,
                Coverage& coverage)
      : machines_(machines),
        archive_(archive),
        losses_(losses),
        coverage_(coverage),
        random_(seed, "cursors") {}

  // Describes data of `other` that `holder` lacks although its cursor covers it.
  [[nodiscard]] std::optional<std::string> lacking(NodeIndex holder, NodeIndex other);

  // Like lacking(), for a sample of the cursors stored since the last call. It checks only rows
  // that were not checked since both processes started.
  [[nodiscard]] std::optional<std::string> check_stored_cursors();

 private:
  struct Seen {
    std::optional<std::uint64_t> holder, other;  // The epochs of the two nodes.
    CheckedRows rows;
  };

  [[nodiscard]] std::optional<std::string> lacking(NodeIndex holder, NodeIndex other,
                                                   CheckedRows& rows);
  [[nodiscard]] CheckedRows& unchecked_rows(NodeIndex holder, NodeIndex other);

  Machines& machines_;
  Archive& archive_;
  const LossTracker& losses_;
  Coverage& coverage_;
  RandomStream random_;
  std::map<std::pair<NodeIndex, NodeIndex>, Seen> seen_;  // By holder and other.
};

}  // namespace simulation
