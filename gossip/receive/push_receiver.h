// The receiving half of a delta's path: validates a push, applies it, acknowledges it and forwards
// it. gossip/send/push_sender.h is the sending half.
//
// The acknowledgement leaves with the batch's output, after the commit, so it means "durable here".
#pragma once

#include "crdt/base/instant.h"
#include "crdt/repository/repository.h"
#include "gossip/link/link.h"
#include "gossip/link/link_error.h"
#include "gossip/receive/push_buffer.h"
#include "gossip/receive/retention_guard.h"
#include "gossip/receive/scan_starter.h"
#include "gossip/recovery/fork_detector.h"
#include "gossip/send/broadcast_tree.h"
#include "gossip/send/push_sender.h"
#include "gossip/send/roster_sync.h"

namespace gossip {

class PushReceiver {
 public:
  PushReceiver(crdt::Repository& repository, LinkTable& links, const RetentionGuard& retention,
               RosterSync& roster, ForkDetector& forks, PushBuffer& buffer, ScanStarter& scans,
               BroadcastTree& tree, PushSender& pushes)
      : repository_(repository),
        links_(links),
        retention_(retention),
        roster_(roster),
        forks_(forks),
        buffer_(buffer),
        scans_(scans),
        tree_(tree),
        pushes_(pushes) {}

  [[nodiscard]] LinkResult on_push(crdt::Instant now, Link& link, const Push& push);
  // Applies the buffered pushes whose dependencies have arrived.
  void apply_buffered();

 private:
  // Returns false if the change cannot be applied yet.
  bool apply(Link& link, const Push& push);

  crdt::Repository& repository_;
  LinkTable& links_;
  const RetentionGuard& retention_;
  RosterSync& roster_;
  ForkDetector& forks_;
  PushBuffer& buffer_;
  ScanStarter& scans_;
  BroadcastTree& tree_;
  PushSender& pushes_;
};

}  // namespace gossip
