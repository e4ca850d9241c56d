// Delays replies until other peers have stored their change.
//
// By default a reply waits for the linked peers, so that the user's next request finds the change
// on any peer, and for ReplicaConfig::reply_hold_max at most. A request can also ask for a write
// concern.
#pragma once

#include <cstdint>
#include <deque>
#include <nlohmann/json.hpp>
#include <optional>
#include <vector>

#include "node/replica/core.h"
#include "node/state/write_concern.h"

namespace node {

class HeldReplies {
 public:
  explicit HeldReplies(ReplicaCore& core) : core_(core) {}

  void hold(crdt::Instant now, std::uint64_t row, HttpReply reply);
  // Holds the reply if the log has grown beyond `old_head`, and otherwise sends it.
  void send_after(std::uint64_t old_head, HttpReply reply);
  // Holds the reply until the concern is met or has timed out. Its body is then the object `body`
  // with the member "wait". REQUIRES a peer that is not read-only.
  void hold_for(const WriteConcern& concern, std::uint64_t row, HttpReply reply,
                nlohmann::json body);
  void cancel(ExchangeId exchange);
  // Sends the replies that need not wait any longer.
  void release(crdt::Instant now);

  [[nodiscard]] bool empty() const { return held_.empty() && concerned_.empty(); }
  [[nodiscard]] std::optional<crdt::Instant> wake_at() const;

 private:
  struct Held {
    std::uint64_t seq = 0;
    crdt::Instant until;
    HttpReply reply;
  };

  struct Concerned {
    Held held;
    WriteConcern concern;
    nlohmann::json body;
  };

  [[nodiscard]] std::chrono::milliseconds hold_max() const;
  // Returns false if the reply must wait longer.
  bool release_one(crdt::Instant now, Concerned& one);

  ReplicaCore& core_;
  std::deque<Held> held_;  // Ordered by seq, and therefore by deadline.
  std::vector<Concerned> concerned_;
};

}  // namespace node
