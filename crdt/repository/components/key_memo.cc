#include "crdt/repository/components/key_memo.h"

#include <algorithm>

#include "crdt/base/hash64.h"

namespace crdt {
namespace {

constexpr std::size_t kMemoSlotsMin = 32;
// The table grows at this many slots per insertion, so that few keys compete for a slot.
constexpr std::size_t kMemoSlotsPerKey = 8;

}  // namespace

std::size_t KeyMemo::slot_of(std::string_view key) const { return hash64(key) % slots_.size(); }

bool KeyMemo::contains(std::string_view key) const {
  return !key.empty() && !slots_.empty() && slots_[slot_of(key)] == key;
}

void KeyMemo::insert(std::string_view key) {
  if (key.empty()) return;
  if (inserted_ >= slots_.size() / kMemoSlotsPerKey && slots_.size() < kSlotsMax) {
    slots_ = std::vector<std::string>(std::max(kMemoSlotsMin, 2 * slots_.size()));
    inserted_ = 0;
  }
  slots_[slot_of(key)] = key;
  ++inserted_;
}

void KeyMemo::erase(std::string_view key) {
  if (contains(key)) slots_[slot_of(key)].clear();
}

void KeyMemo::erase_prefixes_of(std::string_view key) {
  for (; !key.empty(); key.remove_suffix(1)) erase(key);
}

}  // namespace crdt
