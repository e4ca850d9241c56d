// Sends this peer's own heartbeat to an outside monitor, so that a dead cluster is noticed.
#pragma once

#include <optional>

#include "slack/runtime/feature/context.h"
#include "slack/runtime/hooks/hooks.h"

namespace slack::alerts {

// The key "heartbeat" of a peer's configuration file.
[[nodiscard]] ConfigSection heartbeat_config_section();

class HeartbeatSender {
 public:
  explicit HeartbeatSender(FeatureContext& context) : context_(context) {}

  // Sends nothing while this peer cannot take alerts, or no urgent page can be delivered.
  [[nodiscard]] std::optional<crdt::Instant> tick(bool is_paging_blocked);

 private:
  void record(const HttpResult& result);

  FeatureContext& context_;
  std::optional<crdt::Instant> sent_at_;
  bool running_ = false;
  bool failing_ = false;
};

}  // namespace slack::alerts
