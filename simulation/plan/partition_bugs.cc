#include <array>

#include "simulation/plan/injected_bugs.h"

namespace simulation {

std::span<const InjectedBug> partition_bugs() {
  using crdt::Bug;
  static constexpr std::array kPartitionBugs{
      InjectedBug{Bug::kUnchangedCommandDropped, "unchanged-command-dropped", "slack",
                  "a command is dropped if its own side of a partition already has the value"},
      InjectedBug{Bug::kMergeKeepsLaterValue, "merge-keeps-later-value", "slack",
                  "merging two incidents keeps only the later value of each field"},
      InjectedBug{Bug::kEndedWorkUntold, "ended-work-untold", "slack",
                  "nobody is told that the other side has ended what they worked on"},
  };
  return kPartitionBugs;
}

}  // namespace simulation
