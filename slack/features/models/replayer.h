// Keeps every incident's shares of the read models up to date, in small steps.
//
// A *back-fill* folds all incidents in key order, after a model was added or changed. A *round*
// queues the incidents that have changed or lost events since the last round, and folds those. The
// two take turns. Their progress is stored with their results, so both resume after a crash.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "slack/features/models/incident_fold.h"

namespace slack::models {

// In documents: one for each channel that has used Muster.
struct BackFillProgress {
  std::uint64_t done = 0;
  std::uint64_t total = 0;
};

class Replayer {
 public:
  // Reads the stored state and writes nothing. The context must outlive this object.
  explicit Replayer(FeatureContext& context);

  // Starts a back-fill if the catalog has a model that has not been built. Call it before step().
  void adopt(CatalogPtr catalog);
  [[nodiscard]] const CatalogPtr& catalog() const { return catalog_; }
  // Returns nullptr for a model that this peer does not run.
  [[nodiscard]] const ModelBuild* build_of(std::string_view model) const;
  [[nodiscard]] BackFillProgress progress() const;

  // Whether the shares of complete builds reflect the log up to `row`.
  [[nodiscard]] bool covers(std::uint64_t row) const { return covered_ && *covered_ >= row; }
  // Does nothing while a round is running.
  void start_round();
  // Has the next round fold an incident whose share is corrupt.
  void refold(std::string_view incident);

  [[nodiscard]] bool busy() const;
  // Does a bounded amount of work. Fails while replicated data is corrupt. REQUIRES busy().
  [[nodiscard]] crdt::Result<Work> step();

 private:
  struct Round {
    std::uint64_t target = 0;  // The end of the log when the round began.
    std::optional<std::uint64_t>
        cutoff_version{};   // The version that the marks are being checked against.
    std::string checked{};  // The last of those marks.
  };

  void restart_back_fill();
  void save();
  [[nodiscard]] crdt::Result<Work> step_fold();
  [[nodiscard]] crdt::Result<Work> step_back_fill();
  [[nodiscard]] crdt::Result<Work> step_round();
  [[nodiscard]] crdt::Result<Work> queue_changed();
  [[nodiscard]] Work queue_expired();
  [[nodiscard]] Work erase_old_builds();

  FeatureContext& context_;
  CatalogPtr catalog_;
  ReplayState state_;
  std::optional<std::uint64_t> covered_;
  std::optional<Round> round_;
  std::optional<IncidentFold> fold_;
  bool back_fill_turn_ = false;  // Whether the current or last step belongs to the back-fill.
  std::optional<std::string> counted_;  // The last key counted, until all are.
  std::uint64_t left_ = 0;              // Documents that the back-fill has yet to fold.
  bool has_old_builds_ = true;
};

}  // namespace slack::models
