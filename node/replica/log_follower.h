// One feature's cursor in the replication log.
//
// The saved cursor stays before the feature's oldest unfinished row, so a restart reports that row
// again. It is saved only in transactions that append to the log, so it adds no disk sync.
#pragma once

#include <cstdint>
#include <optional>

#include "crdt/repository/cursor_table.h"
#include "crdt/repository/read_view.h"
#include "slack/runtime/feature/manifest.h"
#include "slack/runtime/feature/worker.h"

namespace node {

class LogFollower {
 public:
  // The arguments must outlive this object.
  LogFollower(crdt::ReadView& repository, crdt::CursorTable& cursors,
              const slack::Manifest& manifest, slack::work::Workers& workers);

  // Reports a bounded number of new rows to the workers.
  void deliver(crdt::Instant now);
  // Call at the end of every batch. Saves the cursor if that is due.
  void checkpoint(crdt::Instant now);

  // Returns when to call deliver() again, if rows remain.
  [[nodiscard]] std::optional<crdt::Instant> wake_at(crdt::Instant now) const;

 private:
  [[nodiscard]] bool behind() const;

  crdt::ReadView& repository_;
  crdt::CursorTable& cursors_;
  const slack::Manifest& manifest_;
  slack::work::Workers& workers_;
  std::uint64_t last_head_;  // The end of the log after the previous batch.
  std::uint64_t delivered_;
  crdt::Instant paused_until_ = crdt::Instant::min();
  crdt::Instant checkpoint_at_ = crdt::Instant::min();
};

}  // namespace node
