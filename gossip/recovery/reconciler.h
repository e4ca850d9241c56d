// Decides how a scan starts, and runs set reconciliation (gossip/sync/reconciliation.h) first if a
// cursor is missing and both stores are large and of similar size.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>

#include "crdt/base/instant.h"
#include "crdt/repository/read_view.h"
#include "gossip/link/link.h"
#include "gossip/link/link_error.h"
#include "gossip/link/local_node.h"
#include "gossip/recovery/fork_detector.h"
#include "gossip/send/offer_sender.h"
#include "gossip/sync/reconciliation.h"
#include "gossip/sync/unacknowledged_writes.h"

namespace gossip {

class Reconciler {
 public:
  // Names read per batch. This delays requests by a millisecond and reads 200,000 names a second.
  static constexpr std::size_t kNamesPerBatch = 256;

  Reconciler(const LocalNode& self, crdt::ReadView& repository, LinkTable& links,
             const UnacknowledgedWrites& unacknowledged, OfferSender& offers, ForkDetector& forks)
      : self_(self),
        repository_(repository),
        links_(links),
        unacknowledged_(unacknowledged),
        offers_(offers),
        forks_(forks) {}

  // Call this after either side has sent Resume. Starts reconciliation or the scan.
  void start(crdt::Instant now, Link& link);
  [[nodiscard]] LinkResult on_message(crdt::Instant now, Link& link, const Compare& compare);
  // Abandons the link's reconciliation, if any.
  void forget(LinkId link) { sessions_.erase(link); }

  // Reads more names, and abandons sessions that have timed out.
  void end_batch(crdt::Instant now);
  // Returns `now` if another batch is needed at once.
  [[nodiscard]] std::optional<crdt::Instant> wake_at(crdt::Instant now) const;
  [[nodiscard]] std::uint64_t bytes_sent() const { return bytes_sent_; }

 private:
  [[nodiscard]] bool worthwhile(const Link& link) const;
  [[nodiscard]] std::uint32_t round_of(const Link& link) const;
  void open_session(crdt::Instant now, const Link& link, bool sends_sketch);
  void scan_unless_started(Link& link);
  void read_names(crdt::Instant now, bool sends_sketch);
  LinkResult flush(crdt::Instant now, Link& link);
  LinkResult finish(crdt::Instant now, Link& link, const Reconciliation& session);

  const LocalNode& self_;
  crdt::ReadView& repository_;
  LinkTable& links_;
  const UnacknowledgedWrites& unacknowledged_;
  OfferSender& offers_;
  ForkDetector& forks_;
  std::map<LinkId, Reconciliation> sessions_;
  bool more_to_read_ = false;
  std::uint64_t bytes_sent_ = 0;
};

}  // namespace gossip
