// The leaves of a document other than its packed markers, in the groups that are stored together.
//
// unload() drops the leaves of all entities (crdt/document/entity_index.h) and keeps their names
// and numbers. Each accessor reads back the groups that it returns, one row each. Reading a group
// back does not move the others, so references are valid until the leaves change or are unloaded.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/document/dot_index.h"
#include "crdt/document/entity_index.h"
#include "crdt/document/leaf.h"
#include "crdt/document/row_source.h"

namespace crdt {

class LeafGroups {
 public:
  // The leaves of one group, ordered by path and dot. Never empty.
  using Group = std::vector<Leaf>;
  using Map = std::map<std::string, Group, std::less<>>;
  using Entry = Map::value_type;

  LeafGroups() = default;
  // A copy is fully loaded and has no RowSource.
  LeafGroups(const LeafGroups& other);
  LeafGroups& operator=(const LeafGroups&) = delete;
  LeafGroups(LeafGroups&&) noexcept = default;
  LeafGroups& operator=(LeafGroups&&) noexcept = default;
  ~LeafGroups() = default;

  // These never read from the RowSource.
  [[nodiscard]] std::size_t leaf_count() const { return totals_.leaves; }
  // The total length of all paths and values.
  [[nodiscard]] std::size_t content_bytes() const { return totals_.content_bytes; }
  [[nodiscard]] std::uint64_t hash_sum() const { return totals_.hash_sum; }
  [[nodiscard]] bool has_entities() const { return !entities_.empty(); }
  [[nodiscard]] bool is_loaded(const Dot& dot) const { return index_.find(dot) != nullptr; }
  [[nodiscard]] bool fully_loaded() const { return index_.size() == totals_.leaves; }
  [[nodiscard]] std::size_t memory_bytes() const;

  [[nodiscard]] const Map& all() const;
  // Maps the dot of each leaf to its group.
  [[nodiscard]] const DotIndex<Map::iterator>& dots() const;
  // Returns nullptr if there is no such group.
  [[nodiscard]] const Entry* find(std::string_view name) const;
  // Both return their groups ordered by name.
  [[nodiscard]] std::vector<const Entry*> starting_with(std::string_view prefix) const;
  [[nodiscard]] std::vector<const Entry*> entities_numbered(std::uint32_t first,
                                                            std::uint32_t last) const;

  // Both append the names of the groups that they change to `touched`.
  // Requires dots that no leaf has.
  void insert(std::vector<Leaf> leaves, std::vector<std::string>& touched);
  // Requires sorted dots for which is_loaded() holds.
  void erase(const std::vector<Dot>& dots, std::vector<std::string>& touched);

  // Requires `source` to hold the current leaves of each unloaded group whenever it is read.
  void unload(RowSource& source);

 private:
  struct Totals {
    std::size_t leaves = 0;
    std::size_t content_bytes = 0;
    std::uint64_t hash_sum = 0;
  };

  // Returns loaded_.end() if there is no such group.
  Map::iterator load(std::string_view name) const;
  void load_starting_with(std::string_view prefix) const;
  // Returns false if a dot of the group is already in the index.
  bool add_to_index(Map::iterator group) const;
  void rebuild_index();

  mutable Map loaded_;
  mutable DotIndex<Map::iterator> index_;         // Covers the loaded leaves.
  mutable std::size_t loaded_content_bytes_ = 0;  // Covers the loaded leaves.
  EntityIndex entities_;                          // Covers all leaves.
  Totals totals_;                                 // Covers all leaves.
  RowSource* source_ = nullptr;
};

}  // namespace crdt
