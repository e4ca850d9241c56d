// Probes members on behalf of others (SWIM's indirect probe), and returns kAck or kNack to the
// requester. If the target does not answer, this node accuses it too.
#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "crdt/base/instant.h"
#include "gossip/protocol/member.h"
#include "gossip/swim/disseminator.h"
#include "gossip/swim/member_table.h"
#include "gossip/swim/prober.h"
#include "gossip/swim/suspicion_tracker.h"

namespace gossip {

class ProbeRelay {
 public:
  // Further requests get kNack. Proxies are drawn at random, so usually only a few are open.
  static constexpr std::size_t kRequestsMax = 64;

  ProbeRelay(const MemberTable& table, Disseminator& disseminator, SuspicionTracker& suspicions,
             Prober& prober)
      : table_(table), disseminator_(disseminator), suspicions_(suspicions), prober_(prober) {}

  // Handles a kProbeFor message.
  void on_request(crdt::Instant now, MemberId from, const Swim& message);
  // Returns false if `number` is not that of a relayed probe.
  [[nodiscard]] bool on_ack(MemberId from, std::uint32_t number);

  void tick(crdt::Instant now);
  void postpone(crdt::SteadyClock::duration delay);
  [[nodiscard]] std::optional<crdt::Instant> wake_at() const;

 private:
  struct Request {
    MemberId requester;
    std::uint32_t requester_number = 0;
    MemberId target;
    crdt::Instant deadline;
  };

  void reply(const Request& request, SwimKind kind);

  const MemberTable& table_;
  Disseminator& disseminator_;
  SuspicionTracker& suspicions_;
  Prober& prober_;
  std::map<std::uint32_t, Request> requests_;  // By the number of this node's probe.
};

}  // namespace gossip
