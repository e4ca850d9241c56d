#include "node/engine/memtable.h"

#include <algorithm>
#include <array>
#include <cstring>
#include <new>
#include <utility>

#include "crdt/base/bytes.h"
#include "crdt/base/check.h"
#include "crdt/base/common_prefix.h"
#include "crdt/base/hash64.h"

namespace node {
namespace {

// A few hundred rows, so the unused end of the last block is small relative to the table.
constexpr std::size_t kBlockBytes = 64 << 10;

// Aligns rows, and rounds up value capacities so that a value can often grow in place.
constexpr std::size_t kAlign = alignof(Memtable::Row);

std::uint16_t kind_of(crdt::BytesView key) {
  const auto byte = [&](std::size_t at) {
    return at < key.size() ? static_cast<unsigned char>(key[at]) : 0U;
  };
  return static_cast<std::uint16_t>(byte(0) << 8U | byte(1));
}

constexpr std::size_t align(std::size_t size) { return (size + kAlign - 1) / kAlign * kAlign; }

// Returns the row of `key` in the sorted `rows`, or nullptr.
Memtable::Row* find_sorted(const std::vector<Memtable::Row*>& rows, crdt::BytesView key) {
  if (rows.empty() || rows.back()->key() < key) return nullptr;
  const auto at = std::lower_bound(rows.begin(), rows.end(), key, Memtable::Order());
  return (*at)->key() == key ? *at : nullptr;
}

// Returns the length of the prefix that all keys share.
std::size_t common_size(const std::vector<Memtable::Row*>& rows) {
  crdt::BytesView common = rows.front()->key();
  for (const Memtable::Row* row : rows) {
    common = common.substr(0, crdt::common_prefix_size(common, row->key()));
  }
  return common.size();
}

// Sorts by the first eight bytes after the common prefix, which are copied next to each pointer.
// They decide most comparisons without a cache miss on the rows.
void sort(std::vector<Memtable::Row*>& rows) {
  if (rows.empty()) return;
  const std::size_t common = common_size(rows);
  std::vector<std::pair<std::uint64_t, Memtable::Row*>> keyed;
  keyed.reserve(rows.size());
  for (Memtable::Row* row : rows) {
    std::array<char, sizeof(std::uint64_t)> bytes{};
    row->key().copy(bytes.data(), bytes.size(), common);
    keyed.emplace_back(crdt::from_big_endian({bytes.data(), bytes.size()}), row);
  }
  std::sort(keyed.begin(), keyed.end(), [](const auto& a, const auto& b) {
    return a.first != b.first ? a.first < b.first : a.second->key() < b.second->key();
  });
  std::transform(keyed.begin(), keyed.end(), rows.begin(),
                 [](const auto& pair) { return pair.second; });
}

}  // namespace

std::size_t Memtable::Hash::operator()(crdt::BytesView key) const { return crdt::hash64(key); }

const Memtable::Row* Memtable::find(crdt::BytesView key) const {
  const auto at = kinds_.find(kind_of(key));
  if (at == kinds_.end()) return nullptr;
  const auto& [ascending, rows, ordered] = at->second;
  if (ascending) return find_sorted(rows, key);
  const auto found = index_.find(key);
  return found == index_.end() ? nullptr : *found;
}

bool Memtable::ascending(crdt::BytesView key) const {
  const auto at = kinds_.find(kind_of(key));
  return at != kinds_.end() && at->second.ascending;
}

Memtable::Row& Memtable::set(crdt::BytesView key, const std::optional<crdt::BytesView>& value) {
  Row& row = find_or_add(key, value ? value->size() : 0);
  assign(row, value);
  return row;
}

void Memtable::assign(Row& row, const std::optional<crdt::BytesView>& value) {
  const std::size_t size = value ? value->size() : 0;
  CHECK(size <= UINT32_MAX - kAlign);
  if (size > row.value_capacity_) {
    row.value_ = allocate(align(size));
    row.value_capacity_ = static_cast<std::uint32_t>(align(size));
  }
  if (size > 0) std::memmove(row.value_, value->data(), size);
  row.value_size_ = static_cast<std::uint32_t>(size);
  row.erased_ = !value;
}

Memtable::Row& Memtable::find_or_add(crdt::BytesView key, std::size_t value_bytes) {
  const std::size_t value_capacity = align(value_bytes);
  Kind& kind = kinds_[kind_of(key)];
  if (kind.ascending) {
    if (Row* row = find_sorted(kind.rows, key)) return *row;
    if (kind.rows.empty() || kind.rows.back()->key() < key) {
      return *kind.rows.emplace_back(make_row(key, value_capacity));
    }
    kind.ascending = false;
    index_.insert(kind.rows.begin(), kind.rows.end());
    kind.rows.erase(kind.rows.begin(),
                    kind.rows.begin() + static_cast<std::ptrdiff_t>(kind.ordered));
    kind.ordered = 0;
  }
  return **index_.lazy_emplace(
      key, [&](const auto& make) { make(kind.rows.emplace_back(make_row(key, value_capacity))); });
}

Memtable::Row* Memtable::make_row(crdt::BytesView key, std::size_t value_capacity) {
  CHECK(key.size() <= UINT16_MAX);
  char* memory = allocate(align(sizeof(Row) + key.size()) + value_capacity);
  Row* row = new (memory) Row;
  row->key_size_ = static_cast<std::uint16_t>(key.size());
  key.copy(memory + sizeof(Row), key.size());
  row->value_ = memory + align(sizeof(Row) + key.size());
  row->value_capacity_ = static_cast<std::uint32_t>(value_capacity);
  bytes_ += kRowBytes - sizeof(Row);
  ++rows_;
  return row;
}

char* Memtable::allocate(std::size_t size) {
  bytes_ += size;
  if (size > free_size_) {
    // A large allocation gets its own block, and the current block stays in use.
    const bool large = size > kBlockBytes / 4;
    blocks_.push_back(std::make_unique_for_overwrite<char[]>(large ? size : kBlockBytes));
    if (large) return blocks_.back().get();
    free_ = blocks_.back().get();
    free_size_ = kBlockBytes;
  }
  free_size_ -= size;
  return std::exchange(free_, free_ + size);
}

std::vector<Memtable::Row*> Memtable::list() {
  std::vector<Row*> all;
  all.reserve(rows_);
  if (!order_.empty()) {
    const Rows& rows = in_order();
    all.assign(rows.begin(), rows.end());
    return all;
  }
  for (auto& [bytes, kind] : kinds_) {
    if (!kind.ascending) sort(kind.rows);
    all.insert(all.end(), kind.rows.begin(), kind.rows.end());
  }
  return all;
}

const Memtable::Rows& Memtable::in_order() {
  if (order_.size() == rows_) return order_;
  for (auto& [bytes, kind] : kinds_) {
    if (!kind.ascending) sort(kind.rows);
    for (; kind.ordered < kind.rows.size(); ++kind.ordered) {
      order_.insert(order_.end(), kind.rows[kind.ordered]);
    }
    if (kind.ascending) continue;
    kind.rows.clear();
    kind.ordered = 0;
  }
  return order_;
}

}  // namespace node
