#include "crdt/types/idempotency.h"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>

#include "crdt/base/injected_bugs.h"
#include "crdt/document/fork.h"

namespace crdt {
namespace {

// An eighth of the markers have adjacent rows that fill about one page of the store. Evicting more
// would slow down the request, and the commit if many documents are flooded at once.
constexpr std::size_t kEvictOneIn = 8;
static_assert(kMarkersMax - kMarkersMax / kEvictOneIn > kMarkersAfterEvictedMin);

constexpr std::string_view kMarkerPrefix = "h/";

// The groups of markers that do not fit the packed form (crdt/document/idempotency_marker.h).
using UnpackedMarkers = std::vector<const Document::NamedGroup*>;

// Visits up to kSweepEntries entries of [first, last), starting at `start` and wrapping around.
template <class Entry, class Visit>
void sweep(Entry first, Entry start, Entry last, Visit visit) {
  std::size_t seen = 0;
  for (Entry entry = start; entry != last && seen < kSweepEntries; ++entry, ++seen) visit(*entry);
  for (Entry entry = first; entry != start && seen < kSweepEntries; ++entry, ++seen) visit(*entry);
}

bool is_old(LwwTimestamp timestamp, LwwTimestamp now) {
  const std::int64_t kept = injected(Bug::kMarkerSweptEarly) ? 30'000'000 : kMarkerLifetimeMicros;
  return timestamp.micros < now.micros - kept;
}

std::vector<const IdempotencyMarker*> oldest_markers(const MarkerSet::Markers& markers,
                                                     const RequestId& own) {
  std::vector<const IdempotencyMarker*> all;
  for (const IdempotencyMarker& marker : markers) {
    if (marker.request != own) all.push_back(&marker);
  }
  const auto end = all.begin() + static_cast<std::ptrdiff_t>(all.size() / kEvictOneIn);
  std::nth_element(all.begin(), end, all.end(),
                   [](const IdempotencyMarker* a, const IdempotencyMarker* b) {
                     return std::tie(a->timestamp, a->dot) < std::tie(b->timestamp, b->dot);
                   });
  all.erase(end, all.end());
  return all;
}

std::size_t expire_packed(Edit& edit, LwwTimestamp now) {
  const Document& document = edit.document();
  const MarkerSet& markers = document.markers();
  const bool full = markers.size() >= kMarkersMax;
  // Checked first, because the sweep would load the markers of an unloaded document.
  if (!full && !is_old(markers.oldest().value_or(now), now)) return 0;
  const RequestId& own = edit.origin().request;
  const bool any_unpacked = !document.groups_starting_with(kMarkerPrefix).empty();
  std::size_t removed = 0;
  const auto expire = [&](const IdempotencyMarker& marker) {
    if (markers.of(marker.request).size() > 1) return;
    if (any_unpacked && document.find_group(marker_path(marker.request)) != nullptr) return;
    edit.remove(marker);
    ++removed;
  };
  const MarkerSet::Markers& all = markers.all();
  if (full) {
    for (const IdempotencyMarker* marker : oldest_markers(all, own)) expire(*marker);
    return removed;
  }
  const auto next =
      std::find_if(markers.lower_bound(own), all.end(),
                   [&](const IdempotencyMarker& marker) { return marker.request != own; });
  sweep(all.begin(), next, all.end(), [&](const IdempotencyMarker& marker) {
    if (marker.request != own && is_old(marker.timestamp, now)) expire(marker);
  });
  return removed;
}

std::size_t expire_unpacked(Edit& edit, LwwTimestamp now) {
  const Document& document = edit.document();
  const UnpackedMarkers groups = document.groups_starting_with(kMarkerPrefix);
  if (groups.empty()) return 0;
  const std::string own_path = marker_path(edit.origin().request);
  const auto next = std::partition_point(
      groups.begin(), groups.end(), [&](const auto* group) { return group->first <= own_path; });
  std::size_t removed = 0;
  sweep(groups.begin(), next, groups.end(), [&](const auto* group) {
    const auto& [path, leaves] = *group;
    if (path == own_path || !is_old(leaves.front().timestamp, now)) return;
    if (document.group(path).size() != 1) return;
    edit.remove(leaves.front().path);
    ++removed;
  });
  return removed;
}

}  // namespace

bool is_handled(const Document& document, const RequestId& request) {
  return !document.markers().of(request).empty() ||
         (!document.groups_starting_with(kMarkerPrefix).empty() &&
          !document.at(marker_path(request)).empty());
}

std::vector<Leaf> markers_of(const Document& document, const RequestId& request) {
  const std::string path = marker_path(request);
  std::vector<Leaf> markers = document.group(path);
  // Drops deeper paths.
  std::erase_if(markers, [&](const Leaf& leaf) { return leaf.path != path; });
  return markers;
}

LwwTimestamp last_handled(const Document& document) {
  LwwTimestamp last =
      std::max(LwwTimestamp{}, document.markers().newest().value_or(LwwTimestamp{}));
  for (const auto* group : document.groups_starting_with(kMarkerPrefix)) {
    for (const Leaf& leaf : group->second) last = std::max(last, leaf.timestamp);
  }
  return last;
}

void add_marker(Edit& edit, Bytes note) {
  if (is_handled(edit.document(), edit.origin().request)) return;
  edit.write_with_timestamp(marker_path(edit.origin().request), std::move(note), edit.time(),
                            edit.origin());
}

std::size_t expire_markers(Edit& edit, LwwTimestamp now) {
  const std::size_t packed = expire_packed(edit, now);
  return packed + expire_unpacked(edit, now);
}

std::size_t expire_all_markers(Edit& edit, LwwTimestamp now) {
  const MarkerSet::Markers& markers = edit.document().markers().all();
  std::size_t left = markers.size();
  for (const IdempotencyMarker& marker : markers) {
    if (!is_old(marker.timestamp, now)) continue;
    const auto [first, last] = markers.equal_range(marker.request);
    if (std::next(first) != last) continue;  // Several replicas handled the request.
    edit.remove(marker_path(marker.request));
    --left;
  }
  return left;
}

}  // namespace crdt
