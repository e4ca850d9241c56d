// Questions to the read models, and their answers.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <string>

#include "slack/domain/incident/fold/stats.h"
#include "slack/features/models/replayer.h"

namespace slack::models {

enum class ModelState {
  kLive,         // The result includes every change that the peer had when it was asked.
  kBackFilling,  // It lacks whole incidents.
  kCatchingUp,   // It may lack recent changes.
  kInvalid,      // The peer does not run the model.
};

struct Freshness {
  ModelState state = ModelState::kLive;
  BackFillProgress progress{};  // For kBackFilling.

  [[nodiscard]] bool partial() const { return state != ModelState::kLive; }
};

struct StatsResult {
  Stats stats;
  Freshness freshness;
};

// Combines the shares of one model.
struct Query {
  std::string model;
  std::string installation{};  // If set, only its incidents.
  bool with_default = false;   // With `installation`: also those of kDefaultWorkspace.
  // Selects the incidents that the requester may see. Without it, all count.
  std::function<bool(const ShareAccess&)> admits{};
  // How long the query may wait for the model to become live.
  std::chrono::milliseconds patience{1000};
  // Returns false if the share is invalid. Must not use the store.
  std::function<bool(crdt::BytesView share)> add{};
  std::function<void(const Freshness&)> done{};
};

// Asks about the incidents declared at the Unix time `since` or later.
[[nodiscard]] inline Query stats_query(std::int64_t since,
                                       std::function<void(StatsResult)> on_result) {
  const auto stats = std::make_shared<Stats>();
  return {.model = std::string(kStatsModel),
          .add = [stats, since](crdt::BytesView share) { return stats->add(share, since); },
          .done = [stats, on_result = std::move(on_result)](
                      const Freshness& freshness) { on_result({std::move(*stats), freshness}); }};
}

}  // namespace slack::models
