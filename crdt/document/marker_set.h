// The packed idempotency markers of a document, ordered by request and indexed by dot.
//
// unload() reduces each marker to a four-byte hash of its request. That is enough to tell that a
// new request has no marker, and to add one. Other uses read all markers back from the RowSource.
// Returned references are valid until the set changes or is unloaded.
#pragma once

#include <boost/container/flat_set.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "crdt/document/dot_index.h"
#include "crdt/document/idempotency_marker.h"
#include "crdt/document/row_source.h"

namespace crdt {

class MarkerSet {
 public:
  using Markers = boost::container::flat_set<IdempotencyMarker, MarkerOrder>;

  MarkerSet() = default;
  // A copy is fully loaded and has no RowSource.
  MarkerSet(const MarkerSet& other);
  MarkerSet& operator=(const MarkerSet&) = delete;
  MarkerSet(MarkerSet&&) noexcept = default;
  MarkerSet& operator=(MarkerSet&&) noexcept = default;
  ~MarkerSet() = default;

  // These never read from the RowSource.
  [[nodiscard]] std::size_t size() const { return loaded_.size() + unloaded_.size(); }
  [[nodiscard]] std::optional<LwwTimestamp> oldest() const;
  [[nodiscard]] std::optional<LwwTimestamp> newest() const;
  [[nodiscard]] std::uint64_t hash_sum() const { return hash_sum_; }
  [[nodiscard]] bool is_loaded(const Dot& dot) const { return index_.find(dot) != nullptr; }
  [[nodiscard]] bool fully_loaded() const { return unloaded_.empty(); }
  [[nodiscard]] std::size_t memory_bytes() const;

  [[nodiscard]] const Markers& all() const;
  // Maps the dot of each marker to the high half of its request id.
  [[nodiscard]] const DotIndex<std::uint64_t>& dots() const;
  [[nodiscard]] std::optional<IdempotencyMarker> find(const Dot& dot) const;
  [[nodiscard]] std::span<const IdempotencyMarker> of(const RequestId& request) const;
  // Returns all().lower_bound(request).
  [[nodiscard]] Markers::const_iterator lower_bound(const RequestId& request) const;

  // Both require dots that are not in the set.
  void insert(const IdempotencyMarker& marker);
  void insert(const std::vector<IdempotencyMarker>& markers);
  // Requires distinct dots that are in the set.
  void erase(const std::vector<Dot>& dots);

  // Requires `source` to hold exactly the markers of this set whenever it is read.
  void unload(RowSource& source);

 private:
  void load() const;
  void count(const IdempotencyMarker& marker);
  [[nodiscard]] Markers::const_iterator loaded_from(const RequestId& request) const;
  [[nodiscard]] const IdempotencyMarker* find_loaded(const Dot& dot) const;

  // Each marker is either in loaded_ and index_, or in unloaded_.
  mutable Markers loaded_;
  mutable DotIndex<std::uint64_t> index_;
  mutable std::vector<std::uint32_t> unloaded_;
  RowSource* source_ = nullptr;
  std::uint64_t hash_sum_ = 0;
  LwwTimestamp oldest_{INT64_MAX};
  LwwTimestamp newest_{INT64_MIN};
};

}  // namespace crdt
