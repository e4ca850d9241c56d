#include "gossip/receive/push_receiver.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "crdt/base/injected_bugs.h"
#include "gossip/protocol/change_wire.h"

namespace gossip {

LinkResult PushReceiver::on_push(crdt::Instant now, Link& link, const Push& push) {
  if (auto valid = roster_.strip_invalid(link.name, push.change)) {
    return on_push(now, link, Push{push.seq, push.firsthand, std::move(*valid)});
  }
  if (!fits_offer(push.change)) return LinkError{"it pushed a change with too many items"};
  link.their_head = std::max(link.their_head, push.seq);
  if (push.firsthand && !is_written_by(push.change, link.hello->epoch)) {
    return LinkError{"it sent its own change under a replica id that it did not announce"};
  }
  for (const crdt::DocumentDelta& part : push.change.deltas) {
    if (auto error = retention_.validate(part.key, part.delta.written)) return error;
    if (forks_.proves_fork(part)) return forks_.recover(now, link);
  }
  if (!link.receiver.arrived(push.seq)) {
    scans_.restart(now, link);
    return std::nullopt;
  }
  if (crdt::injected(crdt::Bug::kAckBeforeDurable)) link.outbox.acknowledge(push.seq);
  if (apply(link, push) || crdt::injected(crdt::Bug::kGapForgotten)) return std::nullopt;
  if (!buffer_.add(now, link.id, push)) scans_.restart(now, link);
  return std::nullopt;
}

void PushReceiver::apply_buffered() {
  buffer_.retry([this](LinkId id, const Push& push) { return apply(links_.at(id), push); });
}

bool PushReceiver::apply(Link& link, const Push& push) {
  const crdt::Cursor source =
      push.firsthand ? crdt::Cursor{link.hello->epoch, push.seq} : crdt::Cursor{};
  const auto outcome = repository_.apply(push.change, source);
  // Local corruption and an oversized document are treated like a gap: the scan resolves them.
  if (!outcome || outcome->applied == crdt::Applied::kGap ||
      outcome->applied == crdt::Applied::kTooLarge) {
    return false;
  }
  link.receiver.cover(push.seq);
  link.outbox.acknowledge(push.seq);
  if (outcome->applied == crdt::Applied::kApplied) {
    buffer_.on_store_changed();
    roster_.on_stored(push.change);
    pushes_.forward(link, outcome->seq, push.change);
  } else {
    tree_.on_duplicate_change(link);
  }
  return true;
}

}  // namespace gossip
