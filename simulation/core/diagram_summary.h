// The parts of a Diagram with which the HTML report begins: replies, partitions and boards.
#pragma once

#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "crdt/base/instant.h"
#include "simulation/core/virtual_time.h"

namespace simulation {

// A plan's command, and the last response to it that Slack received in time.
struct DiagramCommand {
  struct Reply {
    Time at{};
    std::size_t node = 0;
    int status = 0;
    std::string body;
  };

  Time at{};
  std::size_t node = 0;  // Where it was first sent.
  std::string person;
  std::string channel;
  std::string typed;
  std::optional<Reply> reply{};
};

// A message that the fake Slack shows at the end of the run.
struct DiagramPost {
  std::string place;  // A board's channel, or the one user who sees the message.
  crdt::WallTime posted;
  std::string text;
  std::string blocks;  // A JSON array, or empty.
};

// One thing that the peers show differently. All texts are mrkdwn.
struct PeerDifference {
  std::string place;    // A channel or a service. May be empty.
  std::string subject;  // Such as "#1 roll back".
  std::vector<std::pair<std::string, std::vector<std::size_t>>> states;  // Each with its peers.
};

struct PeerDifferences {
  static constexpr std::size_t kNamedMax = 100;

  std::vector<PeerDifference> named;
  std::size_t named_left_out = 0;
  std::size_t other_values = 0;  // Differing values that have no name.
  std::size_t records = 0;       // Timeline records that some peer lacks.
};

// Links that were cut, and that were restored together. Partitions may overlap.
struct DiagramPartition {
  enum class Ending { kHealed, kPeerRemoved, kRunEnded };
  enum class Obstacle { kCut, kDown, kFrozen, kDiskFull };

  Time began{};  // When the first of its links was cut.
  Time ended{};
  Ending ending = Ending::kHealed;

  // These describe the moment before its end.
  std::vector<std::size_t> peers;
  std::set<std::pair<std::size_t, std::size_t>> cut;  // All blocked directions, as (from, to).
  Time cut_since{};                                   // When `cut` last changed.
  PeerDifferences differences;

  // When every remaining peer had what any peer held at the end.
  std::optional<Time> converged;
  // The stores became equal at `converged`, but without some of that data.
  bool lost_data = false;
  // The faults between `ended` and `converged`, each with its peer. That is 0 for kCut.
  std::set<std::pair<Obstacle, std::size_t>> obstacles;
};

}  // namespace simulation
