// Keeps the record of slack/domain/oncall/workload.h: who has worked on which incident, and the
// labels of each month that has ended. The sender of a page counts it.
//
// Every peer examines each changed incident. The owner is first, so the others rarely write.
#pragma once

#include <memory>
#include <optional>
#include <set>
#include <string>

#include "slack/domain/oncall/workload.h"
#include "slack/features/history/index.h"
#include "slack/runtime/feature/worker.h"
#include "slack/runtime/work/queue.h"
#include "slack/runtime/work/steps.h"

namespace slack::history {

class WorkloadRecorder final : public work::Worker {
 public:
  WorkloadRecorder(FeatureContext& context, FiringIndex& index);

  [[nodiscard]] work::Prefixes follows() const override { return {documents::kIncident.prefix}; }
  bool changed(const work::Change& change) override;
  [[nodiscard]] std::optional<crdt::Instant> tick() override;
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override {
    return incidents_.oldest_row();
  }

  // Adds steps that record the incidents which are waiting for their turn.
  void catch_up(work::Steps& steps);

 private:
  [[nodiscard]] std::chrono::seconds wait_for_owner() const;
  // `others` may have stints in the incident, although its history does not name them.
  void record(const std::string& key, std::set<std::string> others);
  void plan_back_fill(work::Steps& steps);
  void plan_day(oncall::Month month);
  void revisit_open_stints(const std::string& key);
  void plan_closing(work::Steps& steps, oncall::Month month);

  FeatureContext& context_;
  FiringIndex& index_;
  work::Queue<std::string, std::set<std::string>> incidents_;  // By key, with their `others`.
  work::Steps upkeep_;
  bool has_upkeep_ = false;
  crdt::Instant look_at_ = crdt::Instant::min();  // Until the first tick.
  std::chrono::days day_{};                       // Of the latest upkeep.
};

}  // namespace slack::history
