// The messages that one endpoint still has to get, oldest first. Every peer that has the endpoint
// keeps one, so that it can take over at once.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>

#include "slack/webhooks/message.h"

namespace slack::webhooks {

struct Delivery {
  Message message;
  crdt::Bytes receipt;    // The key of its receipt.
  std::uint64_t row = 0;  // The log row that reports it again after a restart.
  crdt::Instant queued_at;
  crdt::Instant due_at;
  int failures = 0;
};

class Outbox {
 public:
  using Deliveries = std::map<std::uint64_t, Delivery>;  // By order of arrival.

  explicit Outbox(std::size_t size_max) : size_max_(size_max) {}

  // Further events wait in the replication log. The outbox takes what was read before it filled.
  [[nodiscard]] bool full() const;
  [[nodiscard]] std::size_t size() const { return deliveries_.size(); }
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const;

  // Ignores a delivery whose receipt key it already has.
  void add(Delivery delivery);
  [[nodiscard]] Delivery* find(const crdt::Bytes& receipt);
  void erase(const crdt::Bytes& receipt);

  // The caller may change a delivery's `due_at` and `failures`.
  [[nodiscard]] Deliveries& deliveries() { return deliveries_; }

 private:
  std::size_t size_max_;
  Deliveries deliveries_;
  std::map<crdt::Bytes, std::uint64_t> positions_;
  std::uint64_t added_ = 0;
  std::size_t text_bytes_ = 0;
};

}  // namespace slack::webhooks
