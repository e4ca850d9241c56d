// Logs and counts the deliveries of alerts that this peer refuses, by token and cause. Senders show
// such failures only in their own logs.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "node/core/effects.h"
#include "node/state/status.h"

namespace node {

class AlertRefusals {
 public:
  // Returns the name and the role that a token has or had, or nothing if it has no known name.
  using FindToken = std::function<std::optional<AdminToken>(std::string_view token)>;

  using OnRefusal = std::function<void(const DeliveryRefused&)>;

  // `now` and `effects` are those of the replica's current step.
  AlertRefusals(const crdt::Now& now, Effects& effects, FindToken find_token, OnRefusal on_refusal)
      : now_(now),
        effects_(effects),
        find_token_(std::move(find_token)),
        on_refusal_(std::move(on_refusal)) {}

  // Watches for the reply if the request may be a delivery, also one to a wrong address.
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

  struct Watched {
    std::string authorization;
    bool on_route = false;
  };

  // Returns a name that the cluster knows, so that a sender cannot make up labels for metrics.
  [[nodiscard]] std::string token_name(const std::string& authorization);

  const crdt::Now& now_;
  Effects& effects_;
  FindToken find_token_;
  OnRefusal on_refusal_;
  std::map<ExchangeId, Watched> watched_;
  std::map<std::pair<std::string, std::string_view>, Entry> entries_;  // By token and cause.
};

}  // namespace node
