// Removes the records of alerts some time after their end. See docs/design/alerts.md.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "slack/domain/alert/index.h"
#include "slack/features/alerts/front/intake_setup.h"
#include "slack/runtime/feature/worker.h"

namespace slack::alerts {

class AlertExpiry final : public work::Worker {
 public:
  AlertExpiry(IntakeSetup& setup, const AlertIndex& index) : setup_(setup), index_(index) {}

  [[nodiscard]] work::Prefixes follows() const override;
  bool changed(const work::Change& change) override;
  // Each peer reads the records that it owns from time to time, a few at once.
  [[nodiscard]] std::optional<crdt::Instant> tick() override;
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override { return std::nullopt; }

 private:
  void examine(const std::string& key, const AlertConfig& config);

  IntakeSetup& setup_;
  const AlertIndex& index_;
  std::optional<work::KeyScan> scan_;
  std::optional<crdt::Instant> rested_since_;
  crdt::Instant next_at_ = crdt::Instant::min();
};

}  // namespace slack::alerts
