#include "crdt/document/fork.h"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "crdt/base/check.h"
#include "crdt/document/idempotency_marker.h"
#include "crdt/document/marker_lifetime.h"

namespace crdt {
namespace {

using Written = std::map<std::uint64_t, const Leaf*>;

// Returns the leaves of `epoch` with a counter in (after, to], keyed by counter.
Written written(const std::vector<Leaf>& leaves, ReplicaId epoch, std::uint64_t after,
                std::uint64_t to) {
  Written found;
  for (const Leaf& leaf : leaves) {
    const bool within = leaf.dot.counter > after && leaf.dot.counter <= to;
    if (leaf.dot.replica == epoch && within) found.emplace(leaf.dot.counter, &leaf);
  }
  return found;
}

// Whether a side may have removed the marker to stay within its limit.
bool may_be_evicted(const Leaf& marker, const Document& ours, const Fragment& theirs) {
  const auto is_newer = [&](const auto& one) { return one.timestamp >= marker.timestamp; };
  const auto newer = std::ranges::count_if(ours.markers().all(), is_newer) +
                     std::ranges::count_if(theirs.fresh, [&](const Leaf& leaf) {
                       return is_newer(leaf) && marker_request(leaf.path);
                     });
  return std::cmp_greater(newer, kMarkersAfterEvictedMin);
}

// Whether another replica, whose clock may be far ahead, has found the marker expired. Its request
// has then left a much later marker among `leaves`.
bool may_have_expired(const Leaf& marker, const std::vector<Leaf>& leaves) {
  return std::ranges::any_of(leaves, [&](const Leaf& leaf) {
    return leaf.dot.replica != marker.dot.replica && marker_request(leaf.path) &&
           leaf.timestamp.micros - kMarkerLifetimeMicros > marker.timestamp.micros;
  });
}

}  // namespace

VersionVector truncate_version(const VersionVector& version, ReplicaId epoch, std::uint64_t after) {
  VersionVector cut;
  for (const auto& [replica, counter] : version.entries()) {
    const std::uint64_t kept = replica == epoch ? std::min(counter, after) : counter;
    if (kept > 0) cut.advance(replica, kept);
  }
  return cut;
}

bool forked(const Document& ours, const Fragment& theirs, ReplicaId epoch, std::uint64_t after) {
  const std::uint64_t known = theirs.version.of(epoch);
  if (known > ours.version().of(epoch)) return true;
  if (known <= after) return false;
  const std::vector<Leaf> leaves = ours.leaves();
  // A missing field may have been overwritten. A missing marker indicates a different event.
  const auto holds_other = [&](const std::vector<Leaf>& one_side,
                               const std::vector<Leaf>& other_side) {
    const Written others = written(other_side, epoch, after, known);
    return std::ranges::any_of(written(one_side, epoch, after, known), [&](const auto& entry) {
      const Leaf& leaf = *entry.second;
      const auto other = others.find(entry.first);
      if (other != others.end()) return !(*other->second == leaf);
      return marker_request(leaf.path) && !may_be_evicted(leaf, ours, theirs) &&
             !may_have_expired(leaf, other_side);
    });
  };
  return holds_other(leaves, theirs.fresh) || holds_other(theirs.fresh, leaves);
}

Document reassign_dots(const Document& document, ReplicaId epoch, std::uint64_t after,
                       ReplicaId new_id) {
  CHECK(document.version().of(new_id) == 0);
  const std::uint64_t last = document.version().of(epoch);
  if (last <= after) return document;
  VersionVector version = truncate_version(document.version(), epoch, after);
  version.advance(new_id, last - after);
  std::vector<Leaf> leaves = document.leaves();
  for (Leaf& leaf : leaves) {
    if (leaf.dot.replica != epoch || leaf.dot.counter <= after) continue;
    leaf.dot = {new_id, leaf.dot.counter - after};
  }
  return {std::move(version), std::move(leaves)};
}

}  // namespace crdt
