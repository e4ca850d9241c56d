// A bounded set of keys that may forget any of them, for results that are costly to find again.
//
// Each key has one slot, chosen by its hash, and replaces the key that was there. A lookup
// therefore reads at most one key. The table starts small and is emptied whenever it grows.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace crdt {

class KeyMemo {
 public:
  // About 600 KiB with keys of the usual length.
  static constexpr std::size_t kSlotsMax = 8'192;

  [[nodiscard]] bool contains(std::string_view key) const;
  // Ignores an empty key.
  void insert(std::string_view key);
  void erase(std::string_view key);
  // Erases every key that `key` starts with, including itself.
  void erase_prefixes_of(std::string_view key);

 private:
  [[nodiscard]] std::size_t slot_of(std::string_view key) const;

  std::vector<std::string> slots_;  // A free slot is empty.
  std::size_t inserted_ = 0;        // Since the table last grew.
};

}  // namespace crdt
