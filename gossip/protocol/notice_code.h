// Identifies the log lines that a program needs to recognize, so that none depends on their text.
#pragma once

namespace gossip {

enum class NoticeCode {
  kNone,
  kCaughtUp,    // The store has caught up after a rollback or a restore.
  kDiverged,    // A document had two states under one version vector.
  kVmRollback,  // Another peer has changes by this process that are missing here.
  kRecordLost,  // No peer has an intact copy of a corrupt record.
};

}  // namespace gossip
