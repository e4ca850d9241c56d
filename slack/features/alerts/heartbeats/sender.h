// Sends this peer's own heartbeat to an outside monitor, so that a dead cluster is noticed.
#pragma once

#include <optional>
#include <string>

#include "slack/runtime/feature/context.h"
#include "slack/runtime/hooks/hooks.h"

namespace slack::alerts {

// The key "heartbeat" of a peer's configuration file.
[[nodiscard]] const ConfigSection* heartbeat_config_section();

class HeartbeatSender {
 public:
  explicit HeartbeatSender(FeatureContext& context) : context_(context) {}

  // Sends nothing while this peer cannot take alerts, or while `is_withheld`. See Withheld.
  [[nodiscard]] std::optional<crdt::Instant> tick(bool is_withheld);
  // Why the latest beat has failed, or "".
  [[nodiscard]] const std::string& error() const { return error_; }

 private:
  void record(const HttpResult& result);

  FeatureContext& context_;
  std::optional<crdt::Instant> sent_at_;
  bool running_ = false;
  std::string error_;
};

}  // namespace slack::alerts
