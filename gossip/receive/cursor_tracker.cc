#include "gossip/receive/cursor_tracker.h"

#include <algorithm>

#include "crdt/base/injected_bugs.h"
#include "gossip/protocol/peer_limits.h"

namespace gossip {

void CursorTracker::load() {
  for (const auto& [peer, cursor] : stored_cursors_.peers()) covered_[cursor.epoch] = cursor.seq;
}

void CursorTracker::advance(crdt::Instant now, const Link& link) {
  const crdt::Cursor cursor{link.hello->epoch, link.receiver.position()};
  const crdt::BytesView peer = view_of(link.key().bytes);
  std::optional<crdt::Cursor>& stored = stored_[link.id];
  if (!stored) stored = stored_cursors_.peer(peer);
  if (*stored == cursor) return;
  const bool new_epoch = stored->epoch != cursor.epoch;
  if (new_epoch) covered_.erase(stored->epoch);
  covered_[cursor.epoch] = cursor.seq;
  if (!new_epoch && !link.outbox.has_acknowledgements()) {
    if (!store_at_) store_at_ = now + PeerLimits::kStoreCursorsAfter;
    if (now < *store_at_) return;
  }
  stored_cursors_.set_peer(peer, cursor);
  stored = cursor;
}

void CursorTracker::end_batch(crdt::Instant now) {
  if (store_at_ && *store_at_ <= now) store_at_.reset();
}

void CursorTracker::reset(const PeerTable& peers) {
  covered_.clear();
  for (const auto& [key, peer] : peers.all()) stored_cursors_.set_peer(view_of(key.bytes), {});
}

bool CursorTracker::covers(const std::vector<crdt::Cursor>& sources) {
  return std::ranges::all_of(sources, [&](const crdt::Cursor& source) {
    const auto known = covered_.find(source.epoch);
    if (known != covered_.end()) {
      return known->second >= source.seq || crdt::injected(crdt::Bug::kSourceOnTrust);
    }
    return repository_.usable(source) >= source.seq;  // It may be an epoch of this store.
  });
}

}  // namespace gossip
