// Finds a document's entities by group name or by number, in about 40 bytes per entity.
//
// An entity is a group that has an existence marker (crdt/types/entity.h). Its number is the
// decimal number at the start of the marker's value, or 0 if there is none. The index has one entry
// for each marker, so an entity whose marker has siblings is listed several times.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/document/leaf.h"

namespace crdt {

[[nodiscard]] bool is_existence_marker(const Leaf& leaf);

// Returned names are valid until the index changes.
class EntityIndex {
 public:
  // Requires is_existence_marker(marker).
  void insert(const Leaf& marker);
  // Requires an earlier insert(marker).
  void erase(const Leaf& marker);

  [[nodiscard]] bool empty() const { return by_number_.empty(); }
  [[nodiscard]] bool contains(std::string_view group) const;
  // Returns the groups with a number in [first, last], ordered by number.
  [[nodiscard]] std::vector<std::string_view> numbered(std::uint32_t first,
                                                       std::uint32_t last) const;
  // Returns the groups whose name starts with `prefix`, in no particular order.
  [[nodiscard]] std::vector<std::string_view> starting_with(std::string_view prefix) const;

  [[nodiscard]] std::size_t memory_bytes() const;

 private:
  struct Entry {
    std::uint32_t key = 0;     // The entity's number, or a hash of its name.
    std::uint32_t offset = 0;  // The position of its name in names_.
  };

  [[nodiscard]] std::string_view name_of(const Entry& entry) const;
  void insert(std::string_view group, std::uint32_t number);
  void compact();

  std::vector<Entry> by_number_;  // Sorted by key.
  std::vector<Entry> by_name_;    // Sorted by key.
  std::vector<char> names_;       // Each name follows a byte that holds its length.
  std::size_t erased_bytes_ = 0;  // The part of names_ that no entry refers to.
  std::string common_prefix_;     // Every name starts with this.
};

}  // namespace crdt
