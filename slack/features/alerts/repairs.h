// Indexes the records of alerts, and makes incidents agree with them after any peer's change.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "slack/domain/alert/index.h"
#include "slack/features/alerts/front/intake_setup.h"
#include "slack/features/alerts/heartbeats/monitor.h"
#include "slack/features/alerts/self/monitor.h"
#include "slack/runtime/feature/worker.h"
#include "slack/runtime/work/queue.h"

namespace slack::alerts {

class AlertRepairs final : public work::Worker {
 public:
  // The monitors are told of the changes that concern them. The arguments must outlive it.
  AlertRepairs(IntakeSetup& setup, AlertIndex& index, HeartbeatMonitor& heartbeats,
               SelfMonitor& self);

  [[nodiscard]] work::Prefixes follows() const override;
  bool changed(const work::Change& change) override;
  [[nodiscard]] std::optional<crdt::Instant> tick() override;
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override {
    return queue_.oldest_row();
  }

 private:
  // Returns whether the record may need a repair.
  bool index_record(const std::string& key);
  void index_stored(const std::string& key);
  void schedule(const std::string& key, std::uint64_t row);
  // These return false if the repair must be tried again. `item` is the key in the queue.
  bool recover_with(const std::string& key);
  bool repair_records(const std::string& item, const std::vector<AlertIndex::Row>& rows);
  void repair(const std::string& key);

  IntakeSetup& setup_;
  FeatureContext& context_;
  AlertIndex& index_;
  HeartbeatMonitor& heartbeats_;
  SelfMonitor& self_;
  work::Queue<std::string, work::Attempts> queue_;  // Document keys.
};

}  // namespace slack::alerts
