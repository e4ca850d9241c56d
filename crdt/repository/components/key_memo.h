// A bounded set of keys that may forget any of them, for results that are costly to find again.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <variant>

#include "crdt/base/lookup_table.h"

namespace crdt {

class KeyMemo {
 public:
  // About 700 KiB with keys of the usual length.
  static constexpr std::size_t kKeysMax = 8'192;

  [[nodiscard]] bool contains(std::string_view key) const { return keys_.find(key) != nullptr; }
  // Ignores an empty key. A full set starts again.
  void insert(std::string_view key);
  void erase(std::string_view key) { keys_.erase(key); }
  // Erases every key that `key` starts with, including itself.
  void erase_prefixes_of(std::string_view key);

 private:
  LookupTable<std::string, std::monostate> keys_;
};

}  // namespace crdt
