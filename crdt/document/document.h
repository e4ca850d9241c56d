// An observed-remove map from paths to leaves that share one version vector.
//
// Concurrent writes to one path remain as siblings. A dot that the vector covers and that no leaf
// has was removed, so there are no tombstones and equal vectors imply equal states. apply() and
// merge() are commutative, associative and idempotent. Input from peers is validated before it
// becomes a Delta or a Fragment (crdt/codec/codec.h).
//
// A document can be partly unloaded to save memory. It then behaves as before, except that const
// methods may read from a RowSource and throw UnreadableRow. Returned pointers, references and
// spans are valid until the document changes or is unloaded.
//
// See Almeida, Shoker and Baquero (2018), and Rinberg et al., "DSON", VLDB 2022.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/document/delta.h"
#include "crdt/document/idempotency_marker.h"
#include "crdt/document/leaf.h"
#include "crdt/document/leaf_groups.h"
#include "crdt/document/marker_set.h"
#include "crdt/document/row_source.h"
#include "crdt/document/version_vector.h"

namespace crdt {

// The stored rows that a change has altered. Both lists are sorted and have no duplicates.
struct Touched {
  std::vector<std::string> groups;
  std::vector<Dot> markers;
};

enum class Applied {
  kApplied,    // The state and the vector changed.
  kDuplicate,  // The vector already covered the delta. Nothing changed.
  kGap,        // An earlier change is missing. Nothing changed; request a fragment.
  kTooLarge,   // Only from a Repository. Nothing changed.
};

class Document {
 public:
  // What estimated_size() counts for each leaf, besides its path and value, and for each vector
  // entry. Both exceed the encoded size, so a document within kBytesMax fits a message
  // (crdt/codec/codec.h).
  static constexpr std::size_t kLeafBytes = 192;
  static constexpr std::size_t kEntryBytes = 512;
  static constexpr std::size_t kBytesMax = 12'582'912;

  // The live leaves of one path, ordered by dot.
  using Siblings = std::span<const Leaf>;
  using Group = LeafGroups::Group;
  using Groups = LeafGroups::Map;
  using NamedGroup = LeafGroups::Entry;

  Document() = default;
  // Requires distinct dots that `version` covers.
  Document(VersionVector version, std::vector<Leaf> leaves,
           const std::vector<IdempotencyMarker>& markers = {});

  // A copy is fully loaded.
  Document(const Document& other) = default;
  Document& operator=(const Document& other);
  Document(Document&&) noexcept = default;
  Document& operator=(Document&&) noexcept = default;
  ~Document() = default;

  // --- Summary. These methods never read from the RowSource. ---

  [[nodiscard]] const VersionVector& version() const { return version_; }
  [[nodiscard]] bool empty() const { return version_.empty(); }
  // Returns true if a group has an existence marker (crdt/types/entity.h).
  [[nodiscard]] bool has_entities() const { return groups_.has_entities(); }
  [[nodiscard]] std::size_t leaf_count() const { return groups_.leaf_count() + markers_.size(); }
  // The sum of the hashes of all live leaves, modulo 2^64.
  [[nodiscard]] std::uint64_t leaf_sum() const { return groups_.hash_sum() + markers_.hash_sum(); }
  // An upper bound on the size of a message that holds the whole document.
  [[nodiscard]] std::size_t estimated_size() const;
  // An upper bound on how much `delta` adds to estimated_size().
  [[nodiscard]] static std::size_t estimated_size_of(const Delta& delta);

  // --- Lookups. Their cost does not depend on the number of other entities. ---

  // Returns the live leaves of `path`, except for packed idempotency markers.
  [[nodiscard]] Siblings at(std::string_view path) const;
  // Returns the leaf of at(path) with the greatest (timestamp, value, dot), or nullptr.
  [[nodiscard]] const Leaf* winner(std::string_view path) const;
  // Returns nullptr if the group has no leaves other than packed markers.
  [[nodiscard]] const NamedGroup* find_group(std::string_view name) const {
    return groups_.find(name);
  }
  // Returns a copy of a group's leaves, including packed markers, ordered by path and dot.
  [[nodiscard]] std::vector<Leaf> group(std::string_view name) const;
  // Returns the groups whose name starts with `prefix`, ordered by name.
  [[nodiscard]] std::vector<const NamedGroup*> groups_starting_with(std::string_view prefix) const {
    return groups_.starting_with(prefix);
  }
  // Returns the groups with an existence marker whose value starts with a decimal number in [first,
  // last], ordered by name.
  [[nodiscard]] std::vector<const NamedGroup*> entities_numbered(std::uint32_t first,
                                                                 std::uint32_t last) const {
    return groups_.entities_numbered(first, last);
  }
  [[nodiscard]] const MarkerSet& markers() const { return markers_; }

  // --- The whole document ---

  // Every live leaf is in exactly one of groups() and markers().
  [[nodiscard]] const Groups& groups() const { return groups_.all(); }
  // Returns every live leaf, including markers, ordered by dot.
  [[nodiscard]] std::vector<Leaf> leaves() const;
  // Returns what a document at the version `requester` needs to reach this state.
  [[nodiscard]] Fragment fragment(const VersionVector& requester) const;
  // Returns the delta that merging `fragment` would apply. Its `advance` is empty if nothing is
  // new. Returns nullopt if this document does not cover `fragment.requester`; the caller must then
  // request another fragment.
  [[nodiscard]] std::optional<Delta> delta_from(const Fragment& fragment) const;

  bool operator==(const Document& other) const {
    return version_ == other.version_ && groups() == other.groups() &&
           markers_.all() == other.markers_.all();
  }

  // --- Changes ---

  // Returns true if no change is missing between this state and `delta`.
  [[nodiscard]] bool follows(const Delta& delta) const;
  // Applies a local or remote delta. If the vector already covers part of its interval, a covered
  // leaf that is not live here stays removed, and a live one that the delta omits is removed.
  Applied apply(const Delta& delta, Touched* touched = nullptr);
  // Applies delta_from(fragment) and returns it.
  std::optional<Delta> merge(const Fragment& fragment);

  // --- Memory ---

  // Frees the leaves of all entities and markers. `source` must outlive the document, and must
  // receive the touched rows of each apply() before the next call of any other method that reads.
  void unload(RowSource& source);
  [[nodiscard]] bool fully_loaded() const;
  // An estimate of the heap memory in use.
  [[nodiscard]] std::size_t memory_bytes() const;

 private:
  void insert(std::vector<Leaf> leaves, Touched& touched);
  void erase(const std::vector<Dot>& dots, Touched& touched);
  // Returns the live dots that `delta` names as killed or omits from its interval, in order.
  [[nodiscard]] std::vector<Dot> killed_by(const Delta& delta) const;

  // Returns the dots of all live leaves, in order.
  [[nodiscard]] std::vector<Dot> dots() const;
  [[nodiscard]] bool is_live(const Dot& dot) const;
  // Requires is_live(dot).
  [[nodiscard]] Leaf leaf_at(const Dot& dot) const;

  LeafGroups groups_;
  MarkerSet markers_;
  VersionVector version_;
};

}  // namespace crdt
