#include "slack/workspace/feature/outcome.h"

#include "crdt/base/check.h"
#include "crdt/types/idempotency.h"

namespace slack {

FinishedChange finish_change(Outcome& outcome, std::uint64_t row, crdt::WallTime now) {
  CHECK(outcome.changes());
  crdt::Edit& edit = *outcome.edit;
  crdt::add_marker(edit, crdt::big_endian(row));
  crdt::expire_markers(edit, crdt::LwwTimestamp{now.time_since_epoch().count()});
  const crdt::RequestId request = edit.origin().request;
  FinishedChange change{edit.finish(), {}, {}};
  if (outcome.reply) change.answer = encode(*outcome.reply);
  if (outcome.describe != nullptr) {
    change.detail = outcome.describe(edit.document(), change.delta, request, edit.self());
  }
  return change;
}

}  // namespace slack
