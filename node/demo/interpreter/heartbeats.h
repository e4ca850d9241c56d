// Plays the jobs behind the declared heartbeats. Each beats on time unless a line says otherwise.
#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <string>

#include "node/demo/interpreter/backend.h"

namespace node::cli {

class DemoHeartbeats {
 public:
  // Both must outlive this object.
  DemoHeartbeats(ChatBackend& backend, const Situation& situation)
      : backend_(backend), now_(situation) {}

  // Adds the heartbeats that this peer knows. Call it after the settings may have changed.
  void learn_from(int peer);
  [[nodiscard]] crdt::Result<void> require_declared(const std::string& name) const;
  // The job reports at once, and then goes on at its interval.
  void restart(const std::string& name);
  void restart_all();
  // Returns when the next report is due.
  std::optional<crdt::Instant> send_due();

 private:
  struct Job {
    std::chrono::milliseconds every{0};
    crdt::Instant due{};
  };

  void report(const HeartbeatLine& line);

  ChatBackend& backend_;
  const Situation& now_;
  std::map<std::string, Job> jobs_;
};

}  // namespace node::cli
