// The receiving side of catch-up by cursor: requests the offered items that this store lacks, and
// resolves each offer when they have arrived.
#pragma once

#include "crdt/base/instant.h"
#include "crdt/repository/read_view.h"
#include "crdt/repository/repair_queue.h"
#include "gossip/link/link.h"
#include "gossip/receive/cursor_tracker.h"
#include "gossip/receive/push_buffer.h"
#include "gossip/receive/scan_starter.h"
#include "gossip/recovery/fork_detector.h"
#include "gossip/send/broadcast_tree.h"

namespace gossip {

class OfferReceiver {
 public:
  OfferReceiver(crdt::ReadView& repository, crdt::RepairQueue& repairs, CursorTracker& cursors,
                const PushBuffer& buffer, const ForkDetector& forks, ScanStarter& scans,
                BroadcastTree& tree)
      : repository_(repository),
        repairs_(repairs),
        cursors_(cursors),
        buffer_(buffer),
        forks_(forks),
        scans_(scans),
        tree_(tree) {}

  void on_offer(crdt::Instant now, Link& link, const Offer& offer);
  // Resolves the completed offers and advances the cursor. Call it once per batch.
  void settle(crdt::Instant now, Link& link);

 private:
  void request_missing(Link& link, const Offer& offer);

  crdt::ReadView& repository_;
  crdt::RepairQueue& repairs_;
  CursorTracker& cursors_;
  const PushBuffer& buffer_;
  const ForkDetector& forks_;
  ScanStarter& scans_;
  BroadcastTree& tree_;
};

}  // namespace gossip
