// Delays the reply to a Slack request until the linked peers have stored its change, so that the
// user's next request finds the change on any peer. Waits ReplicaConfig::reply_hold_max at most.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>

#include "node/replica/core.h"

namespace node {

class HeldReplies {
 public:
  explicit HeldReplies(ReplicaCore& core) : core_(core) {}

  void hold(crdt::Instant now, std::uint64_t row, HttpReply reply);
  // Holds the reply if the log has grown beyond `old_head`, and otherwise sends it.
  void send_after(std::uint64_t old_head, HttpReply reply);
  void cancel(ExchangeId exchange);
  // Sends the replies that need not wait any longer.
  void release(crdt::Instant now);

  [[nodiscard]] bool empty() const { return held_.empty(); }
  [[nodiscard]] std::optional<crdt::Instant> wake_at() const;

 private:
  struct Held {
    std::uint64_t seq = 0;
    crdt::Instant until;
    HttpReply reply;
  };

  ReplicaCore& core_;
  std::deque<Held> held_;  // Ordered by seq, and therefore by deadline.
};

}  // namespace node
