#include "crdt/document/entity_index.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "crdt/base/check.h"
#include "crdt/base/common_prefix.h"
#include "crdt/base/hash64.h"

namespace crdt {
namespace {

constexpr std::string_view kExistenceSuffix = "/core";
static_assert(kPathBytesMax - kExistenceSuffix.size() <= UINT8_MAX);

std::uint32_t entity_number(const Leaf& marker) {
  std::uint32_t number = 0;
  std::from_chars(marker.value.data(), marker.value.data() + marker.value.size(), number);
  return number;
}

std::uint32_t name_hash(std::string_view group) {
  return static_cast<std::uint32_t>(hash64(group));
}

// Grows by a quarter instead of doubling, because thousands of these stay in memory.
template <class T>
void reserve_more(std::vector<T>& values, std::size_t count) {
  if (values.size() + count <= values.capacity()) return;
  values.reserve(values.size() + std::max(values.size() / 4, 2 * count));
}

template <class Entries>
auto first_with_key(Entries& entries, std::uint32_t key) {
  return std::partition_point(entries.begin(), entries.end(),
                              [key](const auto& entry) { return entry.key < key; });
}

}  // namespace

bool is_existence_marker(const Leaf& leaf) {
  return leaf.path.ends_with(kExistenceSuffix) &&
         leaf.path.size() == group_of(leaf.path).size() + kExistenceSuffix.size();
}

void EntityIndex::insert(const Leaf& marker) {
  insert(group_of(marker.path), entity_number(marker));
}

void EntityIndex::insert(std::string_view group, std::uint32_t number) {
  CHECK(group.size() <= UINT8_MAX);
  if (empty()) common_prefix_ = group;
  common_prefix_.resize(common_prefix_size(common_prefix_, group));
  const auto offset = static_cast<std::uint32_t>(names_.size());
  reserve_more(names_, 1 + group.size());
  names_.push_back(static_cast<char>(group.size()));
  names_.insert(names_.end(), group.begin(), group.end());
  const auto add = [offset](std::vector<Entry>& entries, std::uint32_t key) {
    reserve_more(entries, 1);
    entries.insert(first_with_key(entries, key), {key, offset});
  };
  add(by_number_, number);
  add(by_name_, name_hash(group));
}

void EntityIndex::erase(const Leaf& marker) {
  const std::string_view group = group_of(marker.path);
  const auto numbered =
      std::find_if(first_with_key(by_number_, entity_number(marker)), by_number_.end(),
                   [&](const Entry& entry) { return name_of(entry) == group; });
  CHECK(numbered != by_number_.end());
  by_name_.erase(
      std::find_if(first_with_key(by_name_, name_hash(group)), by_name_.end(),
                   [&](const Entry& entry) { return entry.offset == numbered->offset; }));
  by_number_.erase(numbered);
  erased_bytes_ += 1 + group.size();
  if (erased_bytes_ > names_.size() / 2) compact();
}

void EntityIndex::compact() {
  EntityIndex compacted;
  for (const Entry& entry : by_number_) compacted.insert(name_of(entry), entry.key);
  *this = std::move(compacted);
}

std::string_view EntityIndex::name_of(const Entry& entry) const {
  return {names_.data() + entry.offset + 1, static_cast<unsigned char>(names_[entry.offset])};
}

bool EntityIndex::contains(std::string_view group) const {
  if (!group.starts_with(common_prefix_)) return false;
  const std::uint32_t hash = name_hash(group);
  for (auto at = first_with_key(by_name_, hash); at != by_name_.end() && at->key == hash; ++at) {
    if (name_of(*at) == group) return true;
  }
  return false;
}

std::vector<std::string_view> EntityIndex::numbered(std::uint32_t first, std::uint32_t last) const {
  std::vector<std::string_view> groups;
  if (empty() || by_number_.back().key < first) return groups;
  for (auto at = first_with_key(by_number_, first); at != by_number_.end() && at->key <= last;
       ++at) {
    groups.push_back(name_of(*at));
  }
  return groups;
}

std::vector<std::string_view> EntityIndex::starting_with(std::string_view prefix) const {
  std::vector<std::string_view> groups;
  if (!prefix.starts_with(common_prefix_) && !common_prefix_.starts_with(prefix)) return groups;
  for (const Entry& entry : by_number_) {
    if (name_of(entry).starts_with(prefix)) groups.push_back(name_of(entry));
  }
  return groups;
}

std::size_t EntityIndex::memory_bytes() const {
  return (by_number_.capacity() + by_name_.capacity()) * sizeof(Entry) + names_.capacity();
}

}  // namespace crdt
