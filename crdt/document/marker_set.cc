#include "crdt/document/marker_set.h"

#include <algorithm>
#include <utility>

#include "crdt/base/check.h"

namespace crdt {
namespace {

std::uint32_t request_hash(const RequestId& request) {
  return static_cast<std::uint32_t>(request.high ^ request.low);
}

}  // namespace

MarkerSet::MarkerSet(const MarkerSet& other)
    : loaded_(other.all()),
      index_(other.dots()),
      hash_sum_(other.hash_sum_),
      oldest_(other.oldest_),
      newest_(other.newest_) {}

std::optional<LwwTimestamp> MarkerSet::oldest() const {
  return size() == 0 ? std::nullopt : std::optional(oldest_);
}

std::optional<LwwTimestamp> MarkerSet::newest() const {
  return size() == 0 ? std::nullopt : std::optional(newest_);
}

std::size_t MarkerSet::memory_bytes() const {
  return loaded_.capacity() * sizeof(IdempotencyMarker) + index_.memory_bytes() +
         unloaded_.capacity() * sizeof(std::uint32_t);
}

const MarkerSet::Markers& MarkerSet::all() const {
  load();
  return loaded_;
}

const DotIndex<std::uint64_t>& MarkerSet::dots() const {
  load();
  return index_;
}

std::optional<IdempotencyMarker> MarkerSet::find(const Dot& dot) const {
  if (!is_loaded(dot)) load();
  const IdempotencyMarker* marker = find_loaded(dot);
  return marker == nullptr ? std::nullopt : std::optional(*marker);
}

const IdempotencyMarker* MarkerSet::find_loaded(const Dot& dot) const {
  const std::uint64_t* high = index_.find(dot);
  if (high == nullptr) return nullptr;
  return &*std::find_if(loaded_from({*high, 0}), loaded_.cend(),
                        [&](const IdempotencyMarker& marker) { return marker.dot == dot; });
}

std::span<const IdempotencyMarker> MarkerSet::of(const RequestId& request) const {
  const auto is_other = [&](const IdempotencyMarker& marker) { return marker.request != request; };
  const auto loaded = loaded_from(request);
  if ((loaded == loaded_.cend() || is_other(*loaded)) &&
      std::ranges::find(unloaded_, request_hash(request)) == unloaded_.end()) {
    return {};
  }
  const auto first = lower_bound(request);
  const auto last = std::find_if(first, loaded_.cend(), is_other);
  if (first == last) return {};
  return {&*first, static_cast<std::size_t>(last - first)};
}

MarkerSet::Markers::const_iterator MarkerSet::lower_bound(const RequestId& request) const {
  load();
  return loaded_from(request);
}

// Request ids are hashes, so the position can be estimated from the id. A galloping search from
// there touches fewer cache lines than a binary search.
MarkerSet::Markers::const_iterator MarkerSet::loaded_from(const RequestId& request) const {
  const auto size = static_cast<std::ptrdiff_t>(loaded_.size());
  const auto before = [&](std::ptrdiff_t at) { return loaded_.cbegin()[at].request < request; };
  const auto guess = static_cast<std::ptrdiff_t>((request.high >> 32U) * loaded_.size() >> 32U);
  std::ptrdiff_t first = guess;
  std::ptrdiff_t last = guess;
  for (std::ptrdiff_t step = 1; first > 0 && !before(first - 1); step *= 2) {
    last = first;
    first = std::max<std::ptrdiff_t>(first - step, 0);
  }
  for (std::ptrdiff_t step = 1; last < size && before(last); step *= 2) {
    first = last;
    last = std::min(last + step, size);
  }
  return std::partition_point(
      loaded_.cbegin() + first, loaded_.cbegin() + last,
      [&](const IdempotencyMarker& marker) { return marker.request < request; });
}

void MarkerSet::count(const IdempotencyMarker& marker) {
  CHECK(index_.insert(marker.dot, marker.request.high));
  hash_sum_ += hash_of(marker);
  oldest_ = std::min(oldest_, marker.timestamp);
  newest_ = std::max(newest_, marker.timestamp);
}

void MarkerSet::insert(const IdempotencyMarker& marker) {
  count(marker);
  loaded_.insert(loaded_from(marker.request), marker);
}

void MarkerSet::insert(const std::vector<IdempotencyMarker>& markers) {
  for (const IdempotencyMarker& marker : markers) count(marker);
  loaded_.insert(markers.begin(), markers.end());
}

// Makes one pass, because erasing the markers one by one would move the others each time.
void MarkerSet::erase(const std::vector<Dot>& dots) {
  if (dots.empty()) return;
  load();
  std::vector<const IdempotencyMarker*> erased;
  erased.reserve(dots.size());
  for (const Dot& dot : dots) {
    const IdempotencyMarker* marker = find_loaded(dot);
    CHECK(marker != nullptr);
    hash_sum_ -= hash_of(*marker);
    erased.push_back(marker);
  }
  for (const Dot& dot : dots) index_.erase(dot);
  std::sort(erased.begin(), erased.end());
  auto next = erased.begin();
  auto markers = loaded_.extract_sequence();
  oldest_ = {INT64_MAX};
  newest_ = {INT64_MIN};
  const auto is_erased = [&](const IdempotencyMarker& marker) {
    if (next != erased.end() && *next == &marker) {
      ++next;
      return true;
    }
    oldest_ = std::min(oldest_, marker.timestamp);
    newest_ = std::max(newest_, marker.timestamp);
    return false;
  };
  markers.erase(std::remove_if(markers.begin(), markers.end(), is_erased), markers.end());
  loaded_.adopt_sequence(boost::container::ordered_unique_range, std::move(markers));
}

void MarkerSet::unload(RowSource& source) {
  source_ = &source;
  for (const IdempotencyMarker& marker : loaded_) unloaded_.push_back(request_hash(marker.request));
  loaded_ = Markers();
  index_ = {};
}

void MarkerSet::load() const {
  if (fully_loaded()) return;
  const std::vector<IdempotencyMarker> markers = source_->read_markers();
  DotIndex<std::uint64_t> index;
  std::uint64_t hash_sum = 0;
  for (const IdempotencyMarker& marker : markers) {
    index.insert(marker.dot, marker.request.high);
    hash_sum += hash_of(marker);
  }
  if (hash_sum != hash_sum_) throw UnreadableRow(source_->document_key());
  loaded_ = Markers(markers.begin(), markers.end());
  index_ = std::move(index);
  unloaded_ = std::vector<std::uint32_t>();
}

}  // namespace crdt
