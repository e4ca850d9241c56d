#include "slack/runtime/feature/decoded_values.h"

#include <iterator>
#include <utility>

#include "crdt/base/hash64.h"

namespace slack {
namespace {

constexpr std::size_t kDecodedSlotBytes = 256;  // The nodes of the list and of the index.

}  // namespace

// A document has few decoders.
std::size_t DecodedValues::Hash::operator()(const Name& name) const {
  return crdt::hash64(name.second);
}

std::shared_ptr<const void> DecodedValues::find(const std::type_info& decoder, std::string_view key,
                                                std::uint64_t version) {
  const auto* found = index_.find(Name(&decoder, key));
  if (found == nullptr || (*found)->value.version != version) return nullptr;
  slots_.splice(slots_.end(), slots_, *found);
  return (*found)->value.decoded;
}

void DecodedValues::keep(const std::type_info& decoder, std::string_view key, Value value) {
  if (const auto* found = index_.find(Name(&decoder, key))) drop(*found);
  value.bytes += kDecodedSlotBytes + key.size();
  bytes_ += value.bytes;
  const Slot& slot = slots_.emplace_back(Slot{&decoder, std::string(key), std::move(value)});
  index_.insert(Name(&decoder, slot.key), std::prev(slots_.end()));
  while (bytes_ > bytes_max_ && slots_.size() > 1) drop(slots_.begin());
}

void DecodedValues::changed(const std::string& key) {
  for (Follower* follower : followers_) {
    if (key.starts_with(follower->prefix)) follower->stale.insert(key);
  }
}

void DecodedValues::drop(std::list<Slot>::iterator slot) {
  bytes_ -= slot->value.bytes;
  index_.erase(Name(slot->decoder, slot->key));
  slots_.erase(slot);
}

}  // namespace slack
