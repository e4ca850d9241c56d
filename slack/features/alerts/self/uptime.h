// Finds out afterwards that no peer was running.
//
// Each peer notes the time in a local row every few minutes. After a start, it publishes the gap.
// An *outage* is a time that lies in the latest gap of every member.
#pragma once

#include <optional>
#include <tuple>

#include "slack/runtime/feature/context.h"

namespace slack::alerts {

struct Downtime {
  crdt::WallTime from;
  crdt::WallTime until;

  static auto fields(auto& self) { return std::tie(self.from, self.until); }
};

// Returns an outage that has ended within the last hours.
[[nodiscard]] std::optional<Downtime> recent_outage(FeatureContext& context);
// Whether there has ever been a policy or a schedule.
[[nodiscard]] bool is_used_for_paging(FeatureContext& context);

class Uptime {
 public:
  explicit Uptime(FeatureContext& context) : context_(context) {}

  // Call it at the start, and then regularly.
  void note_running();
  // Since when the cluster has been able to raise self-alerts, as far as this peer knows.
  [[nodiscard]] crdt::WallTime upgraded_at() const { return row_.upgraded_at; }

 private:
  struct Row {
    crdt::WallTime upgraded_at;
    crdt::WallTime ran_at{};

    static auto fields(auto& self) { return std::tie(self.upgraded_at, self.ran_at); }
  };

  FeatureContext& context_;
  Row row_;
  bool has_started_ = false;
};

}  // namespace slack::alerts
