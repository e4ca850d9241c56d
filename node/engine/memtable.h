// An in-memory table of changes that are not flushed to the store yet, as in LevelDB. Each key has
// a new value or is marked as erased.
//
// Rows and their keys are allocated in an arena, which is freed with the table. The first two bytes
// of a key are its kind. While the keys of a kind arrive in ascending order, as log keys do, their
// rows are found by binary search and need no sorting. Rows of other kinds have a hash index, and
// are sorted on demand.
//
// bytes() includes replaced values, so it never shrinks. The owner bounds it by starting a new
// table.
#pragma once

#include <absl/container/btree_set.h>
#include <absl/container/flat_hash_set.h>

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "crdt/base/bytes.h"

namespace node {

class Memtable {
 public:
  // Lives as long as the table. Its key never changes.
  class Row {
   public:
    [[nodiscard]] crdt::BytesView key() const {
      return {reinterpret_cast<const char*>(this + 1), key_size_};
    }
    // Returns nothing if the key is erased. The view is valid until the row is next set.
    [[nodiscard]] std::optional<crdt::BytesView> value() const {
      if (erased_) return std::nullopt;
      return crdt::BytesView(value_, value_size_);
    }

    bool touched = false;  // For the table's owner, which marks the rows of its open transaction.

   private:
    friend class Memtable;

    bool erased_ = true;
    std::uint16_t key_size_ = 0;
    std::uint32_t value_size_ = 0;
    std::uint32_t value_capacity_ = 0;
    char* value_ = nullptr;
  };
  static_assert(sizeof(Row) == 24);

  struct Order {
    using is_transparent = void;

    bool operator()(const Row* a, const Row* b) const { return a->key() < b->key(); }
    bool operator()(const Row* a, crdt::BytesView b) const { return a->key() < b; }
    bool operator()(crdt::BytesView a, const Row* b) const { return a < b->key(); }
  };
  using Rows = absl::btree_set<Row*, Order>;

  // The overhead of a row: the Row itself, and its entries in index_ and order_.
  static constexpr std::size_t kRowBytes = sizeof(Row) + 24;

  [[nodiscard]] bool empty() const { return rows_ == 0; }
  [[nodiscard]] std::size_t rows() const { return rows_; }
  [[nodiscard]] std::size_t bytes() const { return bytes_; }

  // Sizes the index like that of `other`, to avoid rehashing.
  void reserve_like(const Memtable& other) { index_.reserve(other.index_.size()); }

  [[nodiscard]] const Row* find(crdt::BytesView key) const;

  // Whether the keys of this key's kind have arrived in ascending order so far.
  [[nodiscard]] bool ascending(crdt::BytesView key) const;

  // `value` may point into the value that it replaces. REQUIRES key.size() <= 65,535.
  Row& set(crdt::BytesView key, const std::optional<crdt::BytesView>& value);
  // The two halves of set(). A new row is marked as erased and has room for `value_bytes`.
  [[nodiscard]] Row& find_or_add(crdt::BytesView key, std::size_t value_bytes);
  void assign(Row& row, const std::optional<crdt::BytesView>& value);

  // Returns all rows in key order. Adding a key invalidates the iterators.
  [[nodiscard]] const Rows& in_order();

  // Like in_order() at a third of the cost. REQUIRES that no more keys are added.
  [[nodiscard]] std::vector<Row*> list();

 private:
  struct Hash {
    using is_transparent = void;

    std::size_t operator()(crdt::BytesView key) const;
    std::size_t operator()(const Row* row) const { return (*this)(row->key()); }
  };
  struct Equal {
    using is_transparent = void;

    bool operator()(const Row* a, const Row* b) const { return a->key() == b->key(); }
    bool operator()(const Row* a, crdt::BytesView b) const { return a->key() == b; }
    bool operator()(crdt::BytesView a, const Row* b) const { return a == b->key(); }
  };

  // While `ascending`, `rows` has all rows of the kind. Later it has those not yet in order_.
  struct Kind {
    bool ascending = true;
    std::vector<Row*> rows;
    std::size_t ordered = 0;  // How many of `rows` are in order_.
  };

  [[nodiscard]] Row* make_row(crdt::BytesView key, std::size_t value_capacity);
  [[nodiscard]] char* allocate(std::size_t size);

  std::vector<std::unique_ptr<char[]>> blocks_;
  char* free_ = nullptr;  // The unused part of the current arena block.
  std::size_t free_size_ = 0;
  std::size_t bytes_ = 0;
  std::size_t rows_ = 0;
  std::map<std::uint16_t, Kind> kinds_;
  absl::flat_hash_set<Row*, Hash, Equal> index_;  // The rows of kinds that are not ascending.
  Rows order_;
};

}  // namespace node
