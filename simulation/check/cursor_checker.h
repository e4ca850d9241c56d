// CursorChecker: holds cursors against what is there, afterwards and, in runs that forget records,
// while they are stored: one that claims too much is mended within moments as a rule, when what it
// passed over comes after all.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "simulation/check/archive.h"
#include "simulation/check/cursor_coverage.h"
#include "simulation/cluster/cluster.h"
#include "simulation/cluster/nemesis.h"
#include "simulation/core/random_stream.h"

namespace simulation {

class CursorChecker {
 public:
  CursorChecker(std::uint64_t seed, Cluster& cluster, Archive& archive, const Nemesis& nemesis)
      : cluster_(cluster), archive_(archive), nemesis_(nemesis), random_(seed, "cursors") {}

  // What `holder` lacks of what it claims to cover of `other`. Nothing where it covers that, or
  // where either was damaged or put back: one run has two logs then.
  [[nodiscard]] std::optional<std::string> lacking(NodeIndex holder, NodeIndex other);

  // The same of some of the cursors that were stored since the last call, and of what nobody looked
  // at since both processes began.
  [[nodiscard]] std::optional<std::string> check_stored_cursors();

 private:
  struct Seen {
    std::optional<std::uint64_t> holder, other;  // Which of their lives.
    CheckedRows rows;
  };

  [[nodiscard]] std::optional<std::string> lacking(NodeIndex holder, NodeIndex other,
                                                   CheckedRows& rows);
  [[nodiscard]] CheckedRows& unchecked_rows(NodeIndex holder, NodeIndex other);

  Cluster& cluster_;
  Archive& archive_;
  const Nemesis& nemesis_;
  RandomStream random_;
  std::map<std::pair<NodeIndex, NodeIndex>, Seen> seen_;  // By holder and other.
};

}  // namespace simulation
