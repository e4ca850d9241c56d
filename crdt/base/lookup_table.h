// A hash table that cannot be iterated, so that its order has no effect on deterministic code.
#pragma once

#include <cstddef>
#include <functional>
#include <string_view>
#include <unordered_map>
#include <utility>

#include "crdt/base/hash64.h"

namespace crdt {

struct TextHash {
  using is_transparent = void;
  std::size_t operator()(std::string_view text) const { return hash64(text); }
};

template <class Key, class Value, class Hash = TextHash>
class LookupTable {
 public:
  // Returns null if the key is absent.
  [[nodiscard]] const Value* find(const auto& key) const {
    const auto found = entries_.find(key);
    return found == entries_.end() ? nullptr : &found->second;
  }
  [[nodiscard]] std::size_t size() const { return entries_.size(); }

  // Returns false, and changes nothing, if the key is present.
  bool insert(Key key, Value value) {
    return entries_.try_emplace(std::move(key), std::move(value)).second;
  }
  void erase(const auto& key) {
    if (const auto found = entries_.find(key); found != entries_.end()) entries_.erase(found);
  }
  void clear() { entries_.clear(); }

 private:
  std::unordered_map<Key, Value, Hash, std::equal_to<>> entries_;
};

}  // namespace crdt
