// The packed idempotency markers of a document, ordered by request and indexed by dot.
//
// unload() reduces each mark to a four-byte hash of its request. That is enough to tell that a new
// request has no mark, and to add one. Other uses read all marks back from the RowSource.
// Returned references are valid until the set changes or is unloaded.
#pragma once

#include <boost/container/flat_set.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "crdt/document/dot_index.h"
#include "crdt/document/handled_mark.h"
#include "crdt/document/row_source.h"

namespace crdt {

class MarkSet {
 public:
  using Marks = boost::container::flat_set<HandledMark, MarkOrder>;

  MarkSet() = default;
  // A copy is fully loaded and has no RowSource.
  MarkSet(const MarkSet& other);
  MarkSet& operator=(const MarkSet&) = delete;
  MarkSet(MarkSet&&) noexcept = default;
  MarkSet& operator=(MarkSet&&) noexcept = default;
  ~MarkSet() = default;

  // These never read from the RowSource.
  [[nodiscard]] std::size_t size() const { return loaded_.size() + unloaded_.size(); }
  [[nodiscard]] std::optional<Rank> oldest() const;
  [[nodiscard]] std::optional<Rank> newest() const;
  [[nodiscard]] std::uint64_t hash_sum() const { return hash_sum_; }
  [[nodiscard]] bool is_loaded(const Dot& dot) const { return index_.find(dot) != nullptr; }
  [[nodiscard]] bool fully_loaded() const { return unloaded_.empty(); }
  [[nodiscard]] std::size_t memory_bytes() const;

  [[nodiscard]] const Marks& all() const;
  // Maps the dot of each mark to the high half of its request id.
  [[nodiscard]] const DotIndex<std::uint64_t>& dots() const;
  [[nodiscard]] std::optional<HandledMark> find(const Dot& dot) const;
  [[nodiscard]] std::span<const HandledMark> of(const RequestId& request) const;
  // Returns all().lower_bound(request).
  [[nodiscard]] Marks::const_iterator lower_bound(const RequestId& request) const;

  // Both require dots that are not in the set.
  void insert(const HandledMark& mark);
  void insert(const std::vector<HandledMark>& marks);
  // Requires distinct dots that are in the set.
  void erase(const std::vector<Dot>& dots);

  // Requires `source` to hold exactly the marks of this set whenever it is read.
  void unload(RowSource& source);

 private:
  void load() const;
  void count(const HandledMark& mark);
  [[nodiscard]] Marks::const_iterator loaded_from(const RequestId& request) const;
  [[nodiscard]] const HandledMark* find_loaded(const Dot& dot) const;

  // Each mark is either in loaded_ and index_, or in unloaded_.
  mutable Marks loaded_;
  mutable DotIndex<std::uint64_t> index_;
  mutable std::vector<std::uint32_t> unloaded_;
  RowSource* source_ = nullptr;
  std::uint64_t hash_sum_ = 0;
  Rank oldest_{INT64_MAX};
  Rank newest_{INT64_MIN};
};

}  // namespace crdt
