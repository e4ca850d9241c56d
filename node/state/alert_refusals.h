// Logs and counts the deliveries of alerts that this peer refuses, by token and cause. Senders show
// such failures only in their own logs.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "node/core/effects.h"
#include "node/state/status.h"

namespace node {

class AlertRefusals {
 public:
  using IsTokenName = std::function<bool(std::string_view name)>;

  // `now` and `effects` are those of the replica's current step.
  AlertRefusals(const crdt::Now& now, Effects& effects, IsTokenName is_token_name)
      : now_(now), effects_(effects), is_token_name_(std::move(is_token_name)) {}

  // Watches for the reply if the request is a delivery.
  void watch(const HttpRequest& http);
  void cancel(ExchangeId exchange) { watched_.erase(exchange); }
  // Looks at the replies in the current effects.
  void collect();
  void add(const DeliveryRefused& refused);

  [[nodiscard]] std::vector<AlertRefusal> status() const;

 private:
  struct Entry {
    std::uint64_t count = 0;
    crdt::Instant last;
    std::string error;
  };

  // Returns a name that the cluster knows, so that a sender cannot make up labels for metrics.
  [[nodiscard]] std::string token_name(const std::string& authorization);

  const crdt::Now& now_;
  Effects& effects_;
  IsTokenName is_token_name_;
  std::map<ExchangeId, std::string> watched_;                          // The Authorization header.
  std::map<std::pair<std::string, std::string_view>, Entry> entries_;  // By token and cause.
};

}  // namespace node
