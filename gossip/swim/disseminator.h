// Sends all SWIM messages, and spreads membership updates.
//
// Queued updates are piggybacked on probes and their replies. While any are queued, they are also
// sent to a few random members in separate gossip rounds.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/base/rng.h"
#include "gossip/protocol/member.h"
#include "gossip/swim/member_table.h"
#include "gossip/swim/update_queue.h"

namespace gossip {

struct SwimSend {
  MemberId to;  // A linked member.
  Swim message;
};

class Disseminator {
 public:
  // Piggybacked updates per message. They take about 500 bytes, so a probe stays one packet.
  static constexpr std::size_t kPiggybackMax = 32;
  // Five rounds reach a thousand members, and fit in the time that a suspect has to refute.
  static constexpr std::chrono::milliseconds kRoundEvery{200};
  static constexpr std::size_t kRoundFanout = 3;
  // Updates per message of a round: about 25 KB. If a thousand members start at once, an update
  // about each must arrive within the longest suspicion timeout, or it is declared dead.
  static constexpr std::size_t kRoundUpdatesMax = 1'024;

  Disseminator(const MemberTable& table, crdt::Rng& rng) : table_(table), rng_(rng) {}

  // Returns a message with this node's current state and no updates.
  [[nodiscard]] Swim message(SwimKind kind, std::uint32_t number = 0) const;

  // Drops the message unless `to` is linked.
  void send(MemberId to, Swim message);
  // Like send(), after adding up to `limit` queued updates.
  void send_with_updates(MemberId to, Swim message, std::size_t limit = kPiggybackMax);
  // Sends this node's state and `updates` to every linked member at once.
  void broadcast(const std::vector<MembershipUpdate>& updates);

  // Queues an update for piggybacking and for the next rounds.
  void enqueue(crdt::Instant now, const MembershipUpdate& update);
  void remove(MemberId id) { queue_.erase(id); }
  [[nodiscard]] bool has_updates() const { return !queue_.empty(); }

  // Rounds pause while there is no link. Call this after a link was added to the table.
  void on_link_up(crdt::Instant now);
  // Runs a gossip round if one is due.
  void tick(crdt::Instant now);
  [[nodiscard]] std::optional<crdt::Instant> wake_at() const;

  [[nodiscard]] std::vector<SwimSend> take_sends() { return std::exchange(sends_, {}); }

 private:
  const MemberTable& table_;
  crdt::Rng& rng_;
  UpdateQueue queue_;
  std::optional<crdt::Instant> round_at_;
  std::vector<SwimSend> sends_;
};

}  // namespace gossip
