// The messages that one destination still has to get, oldest first, and the ids of recent ones.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "crdt/base/bytes.h"
#include "slack/runtime/work/message.h"

namespace slack::work {

struct Delivery {
  std::unique_ptr<Message> message;
  crdt::Bytes receipt;    // From Ledger::receipt_key().
  std::string channel;    // Messages of one channel are sent one at a time.
  std::uint64_t row = 0;  // The log row that reports it again after a restart.
  std::size_t bytes = 0;  // The size of the message's variable parts.

  // The outbox sets the rest.
  crdt::Instant queued_at{};
  crdt::Instant due_at{};
  crdt::Instant claimed_at = crdt::Instant::min();  // When another peer's status last covered it.
  int failures = 0;
};

class Deliveries {
 public:
  using Waiting = std::map<std::uint64_t, Delivery>;  // By order of arrival.

  // Copies of a message arrive within seconds, so this covers thousands of messages per second.
  static constexpr std::size_t kSettledIdsMax = 4'096;

  explicit Deliveries(std::size_t size_max) : size_max_(size_max) {}

  // add() works even then, so that a caller can finish what it has read.
  [[nodiscard]] bool full() const;
  [[nodiscard]] std::size_t size() const { return waiting_.size(); }
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const;

  // Ignores a delivery whose receipt key it already has.
  void add(Delivery delivery);
  [[nodiscard]] Delivery* find(const crdt::Bytes& receipt);
  // Removes the delivery, if there is one, and remembers the message id.
  void settle(const crdt::Bytes& receipt);
  // Whether a message with the same id was settled recently, possibly under another time.
  [[nodiscard]] bool repeats(crdt::BytesView receipt) const;

  // The caller may change the fields that the outbox sets.
  [[nodiscard]] Waiting& waiting() { return waiting_; }

 private:
  std::size_t size_max_;
  Waiting waiting_;
  std::map<crdt::Bytes, std::uint64_t> positions_;
  std::uint64_t added_ = 0;
  std::size_t bytes_ = 0;
  std::set<crdt::Bytes, std::less<>> settled_ids_;
  std::deque<crdt::Bytes> settled_order_;  // The same ids, oldest first.
};

}  // namespace slack::work
