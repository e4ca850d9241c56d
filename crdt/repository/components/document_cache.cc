#include "crdt/repository/components/document_cache.h"

#include <algorithm>
#include <utility>

#include "crdt/base/check.h"
#include "crdt/base/hash64.h"

namespace crdt {
namespace {

// A packed marker takes a third of the memory of a leaf. An empty document counts as one leaf, so
// lookups of missing keys cannot grow the cache without bound.
std::size_t size_in_leaves(const Document& document) {
  const std::size_t marks = document.marks().size();
  // Large values, such as the chunks of a picture, count as several leaves.
  constexpr std::size_t kUsualLeafBytes = 512;
  const std::size_t entries = document.leaf_count() + document.context().entries().size();
  const std::size_t excess = std::max(document.octets() / kUsualLeafBytes, entries) - entries;
  return 1 + document.leaf_count() - marks + marks / 3 + excess;
}

// A full cache evicts a new entry next unless it is used again, except for one entry in this many.
// Most of the cache then stays useful when a cyclic workload does not fit; under LRU, none would.
// This is the bimodal insertion policy of Qureshi, Jaleel, Patt, Steely and Emer, "Adaptive
// Insertion Policies for High Performance Caching", ISCA 2007.
constexpr std::uint64_t kRetainOneIn = 32;

}  // namespace

CachedDocument* DocumentCache::peek(const std::string& key) {
  if (recent_ == slots_.end() || recent_->first != key) recent_ = slots_.find(key);
  return recent_ == slots_.end() ? nullptr : &recent_->second.entry;
}

CachedDocument* DocumentCache::use(const std::string& key) {
  const auto previous = recent_;
  CachedDocument* entry = peek(key);
  if (entry != nullptr && recent_ != previous) {
    eviction_order_.splice(eviction_order_.end(), eviction_order_, recent_->second.position);
  }
  return entry;
}

CachedDocument& DocumentCache::insert(const std::string& key, CachedDocument entry,
                                      std::uint64_t salt) {
  const bool retain = leaves_ <= leaves_max_ || (hash64(key) + salt) % kRetainOneIn == 0;
  while (leaves_ > leaves_max_) remove(slots_.find(eviction_order_.front()));
  const auto [slot, added] = slots_.try_emplace(key);
  CHECK(added);
  slot->second.entry = std::move(entry);
  slot->second.position =
      eviction_order_.insert(retain ? eviction_order_.end() : eviction_order_.begin(), key);
  recent_ = slot;
  update_size(key);
  return slot->second.entry;
}

void DocumentCache::update_size(const std::string& key) {
  const CachedDocument* entry = peek(key);
  CHECK(entry != nullptr);
  const std::size_t leaves = size_in_leaves(entry->document);
  leaves_ += leaves - std::exchange(recent_->second.leaves, leaves);
}

void DocumentCache::erase(const std::string& key) { remove(slots_.find(key)); }

void DocumentCache::remove(Slots::iterator slot) {
  CHECK(slot != slots_.end());
  if (recent_ == slot) recent_ = slots_.end();
  leaves_ -= slot->second.leaves;
  eviction_order_.erase(slot->second.position);
  slots_.erase(slot);
}

}  // namespace crdt
