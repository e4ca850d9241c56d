// Plays Alertmanager: remembers which alerts fire, and sends the bodies of its webhook.
#pragma once

#include <cstddef>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <utility>

#include "node/demo/interpreter/backend.h"

namespace node::cli {

class DemoAlerts {
 public:
  static constexpr std::size_t kFiringMax = 1000;

  explicit DemoAlerts(ChatBackend& backend) : backend_(backend) {}

  // Notifies the line's peer, and returns its answer in words. An alert keeps its start time until
  // it is resolved, so firing it again is a repeat. With `is_sample`, the service defaults to
  // "checkout", and an alert without labels has two instances.
  [[nodiscard]] crdt::Result<std::string> perform(const AlertLine& line, bool is_sample = true);

  [[nodiscard]] bool firing(const std::string& name) const { return started_.contains({name, {}}); }

 private:
  using Labels = std::map<std::string, std::string>;
  using Identity = std::pair<std::string, Labels>;  // The name, and all labels but the severity.
  struct Firing {
    crdt::WallTime at;
    bool is_sample = true;
    std::string severity{};
    std::string service{};  // Its monitor has a token of this service, or else the operator's.
  };

  // A resolution needs only the labels that tell its alert from the others.
  [[nodiscard]] crdt::Result<Identity> identify(const AlertLine& line) const;
  [[nodiscard]] nlohmann::json notification(const Identity& alert, bool firing) const;
  // Returns the token of the service's monitor, or "" without a service.
  [[nodiscard]] crdt::Result<std::string> token_for(int peer, const std::string& service);

  ChatBackend& backend_;
  std::map<Identity, Firing> started_;
  std::map<std::pair<int, std::string>, std::string> tokens_;  // By peer and service.
};

}  // namespace node::cli
