// Starts or restarts the scan of a peer's log. A scan recovers from any gap, so it is the fallback
// for every push, offer or fragment that cannot be applied.
#pragma once

#include "crdt/base/instant.h"
#include "crdt/repository/cursor_table.h"
#include "crdt/repository/read_view.h"
#include "gossip/link/link.h"
#include "gossip/receive/fragment_assembler.h"
#include "gossip/receive/push_buffer.h"
#include "gossip/recovery/anti_entropy.h"
#include "gossip/recovery/fork_detector.h"
#include "gossip/recovery/reconciler.h"
#include "gossip/recovery/repairer.h"

namespace gossip {

class ScanStarter {
 public:
  ScanStarter(crdt::ReadView& repository, const crdt::CursorTable& stored_cursors,
              PushBuffer& buffer, FragmentAssembler& assembler, Repairer& repairer,
              AntiEntropy& anti_entropy, ForkDetector& forks, Reconciler& reconciler)
      : repository_(repository),
        stored_cursors_(stored_cursors),
        buffer_(buffer),
        assembler_(assembler),
        repairer_(repairer),
        anti_entropy_(anti_entropy),
        forks_(forks),
        reconciler_(reconciler) {}

  // Discards everything in progress from this peer, and sends Resume with the stored cursor.
  void restart(crdt::Instant now, Link& link);

 private:
  void send_resume(Link& link);

  crdt::ReadView& repository_;
  const crdt::CursorTable& stored_cursors_;
  PushBuffer& buffer_;
  FragmentAssembler& assembler_;
  Repairer& repairer_;
  AntiEntropy& anti_entropy_;
  ForkDetector& forks_;
  Reconciler& reconciler_;
};

}  // namespace gossip
