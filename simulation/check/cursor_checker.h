// Checks that each store holds everything that its cursors claim to cover.
//
// In runs that purge records, cursors are also checked right after they are stored. A cursor that
// claims too much usually becomes correct within moments, when the skipped data arrives anyway.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "simulation/check/archive.h"
#include "simulation/check/cursor_coverage.h"
#include "simulation/cluster/machine.h"
#include "simulation/cluster/nemesis.h"
#include "simulation/core/random_stream.h"

namespace simulation {

class CursorChecker {
 public:
  CursorChecker(std::uint64_t seed, Machines& machines, Archive& archive, const Nemesis& nemesis)
      : machines_(machines), archive_(archive), nemesis_(nemesis), random_(seed, "cursors") {}

  // Describes data of `other` that `holder` lacks although its cursor covers it. Returns nothing if
  // either store is corrupted or after a hidden VM rollback, because one epoch can then have two
  // logs.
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
  const Nemesis& nemesis_;
  RandomStream random_;
  std::map<std::pair<NodeIndex, NodeIndex>, Seen> seen_;  // By holder and other.
};

}  // namespace simulation
