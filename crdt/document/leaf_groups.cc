#include "crdt/document/leaf_groups.h"

#include <boost/container/small_vector.hpp>

#include <algorithm>
#include <functional>
#include <utility>

#include "crdt/base/check.h"

namespace crdt {
namespace {

// Estimates of what the allocator and the map add.
constexpr std::size_t kLeafOverheadBytes = sizeof(Leaf) + 16;
constexpr std::size_t kGroupOverheadBytes = 128;

constexpr std::size_t kUsualGroups = 4;  // The number that one command changes.

std::size_t content_size(const Leaf& leaf) { return leaf.path.size() + leaf.value.size(); }

bool in_group_order(const Leaf& a, const Leaf& b) {
  const int order = a.path.compare(b.path);
  return order != 0 ? order < 0 : a.dot < b.dot;
}

// Sorts pointers or iterators to groups by name and removes duplicates. An order by address would
// not be deterministic.
template <class Pointer>
void sort_by_name(std::vector<Pointer>& groups) {
  std::sort(groups.begin(), groups.end(),
            [](const Pointer& a, const Pointer& b) { return a->first < b->first; });
  groups.erase(std::unique(groups.begin(), groups.end()), groups.end());
}

}  // namespace

LeafGroups::LeafGroups(const LeafGroups& other)
    : loaded_(other.all()), entities_(other.entities_), totals_(other.totals_) {
  rebuild_index();
}

std::size_t LeafGroups::memory_bytes() const {
  return loaded_.size() * kGroupOverheadBytes + index_.size() * kLeafOverheadBytes +
         loaded_content_bytes_ + index_.memory_bytes() + entities_.memory_bytes();
}

const LeafGroups::Map& LeafGroups::all() const {
  load_starting_with("");
  return loaded_;
}

const DotIndex<LeafGroups::Map::iterator>& LeafGroups::dots() const {
  load_starting_with("");
  return index_;
}

const LeafGroups::Entry* LeafGroups::find(std::string_view name) const {
  const auto group = load(name);
  return group == loaded_.end() ? nullptr : &*group;
}

std::vector<const LeafGroups::Entry*> LeafGroups::starting_with(std::string_view prefix) const {
  load_starting_with(prefix);
  std::vector<const Entry*> groups;
  for (auto group = loaded_.lower_bound(prefix);
       group != loaded_.end() && group->first.starts_with(prefix); ++group) {
    groups.push_back(&*group);
  }
  return groups;
}

std::vector<const LeafGroups::Entry*> LeafGroups::entities_numbered(std::uint32_t first,
                                                                    std::uint32_t last) const {
  std::vector<const Entry*> groups;
  for (const std::string_view name : entities_.numbered(first, last)) groups.push_back(find(name));
  sort_by_name(groups);
  return groups;
}

void LeafGroups::insert(std::vector<Leaf> leaves, std::vector<std::string>& touched) {
  boost::container::small_vector<Group*, kUsualGroups> grown;
  auto group = loaded_.end();
  for (auto next = leaves.begin(); next != leaves.end(); ++next) {
    Leaf& leaf = *next;
    const std::string_view name = group_of(leaf.path);
    if (group == loaded_.end() || group->first != name) {
      group = load(name);
      if (group == loaded_.end()) {
        group = loaded_.emplace(name, Group{}).first;
        const auto is_other = [&](const Leaf& other) { return group_of(other.path) != name; };
        group->second.reserve(std::find_if(next + 1, leaves.end(), is_other) - next);
      }
      grown.push_back(&group->second);
      touched.push_back(group->first);
    }
    CHECK(index_.insert(leaf.dot, group));
    loaded_content_bytes_ += content_size(leaf);
    totals_ = {totals_.leaves + 1, totals_.content_bytes + content_size(leaf),
               totals_.hash_sum + hash_of(leaf)};
    if (is_existence_marker(leaf)) entities_.insert(leaf);
    group->second.push_back(std::move(leaf));
  }
  std::sort(grown.begin(), grown.end(), std::less<>());
  grown.erase(std::unique(grown.begin(), grown.end()), grown.end());
  for (Group* changed : grown) {
    std::sort(changed->begin(), changed->end(), in_group_order);
    // Most groups never get another leaf.
    if (changed->capacity() > changed->size() + 1) changed->shrink_to_fit();
  }
}

void LeafGroups::erase(const std::vector<Dot>& dots, std::vector<std::string>& touched) {
  std::vector<Map::iterator> shrunk;
  shrunk.reserve(dots.size());
  for (const Dot& dot : dots) shrunk.push_back(*index_.find(dot));
  sort_by_name(shrunk);
  for (const Map::iterator group : shrunk) {
    touched.push_back(group->first);
    std::erase_if(group->second, [&](const Leaf& leaf) {
      if (!std::binary_search(dots.begin(), dots.end(), leaf.dot)) return false;
      index_.erase(leaf.dot);
      loaded_content_bytes_ -= content_size(leaf);
      totals_ = {totals_.leaves - 1, totals_.content_bytes - content_size(leaf),
                 totals_.hash_sum - hash_of(leaf)};
      if (is_existence_marker(leaf)) entities_.erase(leaf);
      return true;
    });
    if (group->second.empty()) loaded_.erase(group);
  }
}

void LeafGroups::unload(RowSource& source) {
  source_ = &source;
  const auto is_entity = [](const Entry& group) {
    return std::ranges::any_of(group.second, is_existence_marker);
  };
  if (std::erase_if(loaded_, is_entity) > 0) rebuild_index();
}

LeafGroups::Map::iterator LeafGroups::load(std::string_view name) const {
  const auto found = loaded_.find(name);
  if (found != loaded_.end() || fully_loaded() || !entities_.contains(name)) return found;
  Group leaves = source_->read_group(name);
  if (std::ranges::none_of(leaves, is_existence_marker))
    throw UnreadableRow(source_->document_key());
  std::sort(leaves.begin(), leaves.end(), in_group_order);
  const auto group = loaded_.emplace(name, std::move(leaves)).first;
  if (!add_to_index(group)) throw UnreadableRow(source_->document_key());
  return group;
}

void LeafGroups::load_starting_with(std::string_view prefix) const {
  if (fully_loaded()) return;
  for (const std::string_view name : entities_.starting_with(prefix)) load(name);
  if (prefix.empty() && !fully_loaded()) throw UnreadableRow(source_->document_key());
}

bool LeafGroups::add_to_index(Map::iterator group) const {
  for (const Leaf& leaf : group->second) {
    if (!index_.insert(leaf.dot, group)) return false;
    loaded_content_bytes_ += content_size(leaf);
  }
  return true;
}

void LeafGroups::rebuild_index() {
  index_ = {};
  loaded_content_bytes_ = 0;
  for (auto group = loaded_.begin(); group != loaded_.end(); ++group) CHECK(add_to_index(group));
}

}  // namespace crdt
