// Plays Alertmanager: remembers which alerts fire, and writes the bodies of its webhook.
#pragma once

#include <cstddef>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <string>

#include "crdt/base/instant.h"
#include "crdt/base/result.h"
#include "node/demo/prompt/line.h"

namespace node::cli {

class DemoAlerts {
 public:
  static constexpr std::size_t kFiringMax = 1000;

  // Returns the notification for the group of two instances with this alert name. An alert keeps
  // its start time until it is resolved, so firing it again is a repeat.
  [[nodiscard]] crdt::Result<nlohmann::json> notification(crdt::WallTime now,
                                                          const AlertLine& line);
  // Call this once a peer has accepted the resolution.
  void forget(const std::string& name) { started_.erase(name); }

  [[nodiscard]] bool firing(const std::string& name) const { return started_.contains(name); }

 private:
  struct Firing {
    crdt::WallTime at;
    bool is_warning = false;
  };

  std::map<std::string, Firing> started_;
};

}  // namespace node::cli
