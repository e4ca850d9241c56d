#include "slack/runtime/feature/decoded_values.h"

#include <iterator>
#include <utility>

#include "crdt/base/hash64.h"

namespace slack {
namespace {

constexpr std::size_t kDecodedSlotBytes = 256;  // The nodes of the list and of the index.

}  // namespace

DecodedValues::Name DecodedValues::name_of(const std::type_info& decoder, std::string_view key) {
  return {crdt::hash64(key), &decoder, key};
}

std::shared_ptr<const void> DecodedValues::find(const std::type_info& decoder, std::string_view key,
                                                std::uint64_t version) {
  const auto found = index_.find(name_of(decoder, key));
  if (found == index_.end() || found->second->value.version != version) return nullptr;
  slots_.splice(slots_.end(), slots_, found->second);
  return found->second->value.decoded;
}

void DecodedValues::keep(const std::type_info& decoder, std::string_view key, Value value) {
  if (const auto found = index_.find(name_of(decoder, key)); found != index_.end())
    drop(found->second);
  value.bytes += kDecodedSlotBytes + key.size();
  bytes_ += value.bytes;
  const Slot& slot = slots_.emplace_back(Slot{&decoder, std::string(key), std::move(value)});
  index_.emplace(name_of(decoder, slot.key), std::prev(slots_.end()));
  while (bytes_ > bytes_max_ && slots_.size() > 1) drop(slots_.begin());
}

void DecodedValues::drop(std::list<Slot>::iterator slot) {
  bytes_ -= slot->value.bytes;
  index_.erase(name_of(*slot->decoder, slot->key));
  slots_.erase(slot);
}

}  // namespace slack
