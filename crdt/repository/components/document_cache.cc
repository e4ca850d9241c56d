#include "crdt/repository/components/document_cache.h"

#include <iterator>

#include "crdt/base/check.h"
#include "crdt/repository/document_rows.h"

namespace crdt {
namespace {

// The list node, the index node and the allocator's rounding. It also makes empty documents count.
constexpr std::size_t kSlotOverheadBytes = 192;

// A request often holds one document while it looks at another.
constexpr std::size_t kSparedDocuments = 2;

// A full unloaded segment admits only one new document in this many. Most of it then stays useful
// when a cyclic workload does not fit; under LRU, none of it would. See Qureshi et al., "Adaptive
// Insertion Policies for High Performance Caching", ISCA 2007.
constexpr std::uint64_t kAdmitOneIn = 8;

}  // namespace

std::vector<Leaf> DocumentCache::Slot::read_group(std::string_view name) {
  Result<std::vector<Leaf>> leaves = read_document_group(*cache.txn_, key, name);
  if (!leaves) throw UnreadableRow(key);
  return *std::move(leaves);
}

std::vector<IdempotencyMarker> DocumentCache::Slot::read_markers() {
  Result<std::vector<IdempotencyMarker>> markers = read_document_markers(*cache.txn_, key);
  if (!markers) throw UnreadableRow(key);
  return *std::move(markers);
}

// One request looks its document up several times.
bool DocumentCache::is_newest(const std::string& key) const {
  return !recent_.slots.empty() && recent_.slots.back().key == key;
}

CachedDocument* DocumentCache::peek(const std::string& key) {
  if (is_newest(key)) return &recent_.slots.back().entry;
  const Position* found = index_.find(key);
  return found == nullptr ? nullptr : &(*found)->entry;
}

CachedDocument* DocumentCache::use(const std::string& key) {
  if (is_newest(key)) return &recent_.slots.back().entry;
  const Position* found = index_.find(key);
  if (found == nullptr) return nullptr;
  const auto slot = *found;
  if (!recent_.slots.empty()) measure(recent_.slots.back());
  move_to_end(slot, recent_);
  trim();
  return &slot->entry;
}

CachedDocument& DocumentCache::insert(const std::string& key, CachedDocument entry) {
  if (!recent_.slots.empty()) measure(recent_.slots.back());
  Slot& slot = recent_.slots.emplace_back(*this, key, std::move(entry));
  CHECK(index_.insert(slot.key, std::prev(recent_.slots.end())));
  slot.entry.handle.reset(&slot.entry.document, [](const Document*) {});
  slot.segment = &recent_;
  measure(slot);
  trim();
  return slot.entry;
}

void DocumentCache::erase(const std::string& key) {
  const Position* found = index_.find(key);
  CHECK(found != nullptr);
  remove(*found);
}

void DocumentCache::measure(Slot& slot) {
  const std::size_t bytes = sizeof slot + kSlotOverheadBytes + slot.key.size() +
                            slot.entry.document.memory_bytes() +
                            slot.entry.previous.entries().capacity() * sizeof(VersionVector::Entry);
  slot.segment->bytes += bytes - std::exchange(slot.bytes, bytes);
}

void DocumentCache::move_to_end(Position slot, Segment& to) {
  Segment& from = *std::exchange(slot->segment, &to);
  from.bytes -= slot->bytes;
  to.bytes += slot->bytes;
  to.slots.splice(to.slots.end(), from.slots, slot);
}

void DocumentCache::remove(Position slot) {
  Segment& segment = *slot->segment;
  segment.bytes -= slot->bytes;
  index_.erase(slot->key);
  segment.slots.erase(slot);
}

void DocumentCache::trim() {
  auto next = recent_.slots.begin();
  for (std::size_t left = recent_.slots.size();
       recent_.bytes > limits_.recent_bytes && left > kSparedDocuments; --left) {
    const Position oldest = next++;
    if (oldest->entry.handle.use_count() > 1) continue;
    oldest->entry.document.unload(*oldest);
    measure(*oldest);
    if (admits(*oldest)) {
      oldest->admitted = true;
      move_to_end(oldest, unloaded_);
    } else {
      remove(oldest);
    }
  }
  while (unloaded_.bytes > limits_.unloaded_bytes) remove(unloaded_.slots.begin());
}

bool DocumentCache::admits(const Slot& slot) {
  if (!slot.entry.document.has_entities() || slot.entry.seq == slot.seq_when_read) return false;
  return slot.admitted || unloaded_.bytes + slot.bytes <= limits_.unloaded_bytes ||
         ++candidates_ % kAdmitOneIn == 0;
}

}  // namespace crdt
