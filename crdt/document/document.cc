#include "crdt/document/document.h"

#include <algorithm>
#include <iterator>
#include <tuple>
#include <utility>

#include "crdt/base/check.h"
#include "crdt/base/injected_bugs.h"

namespace crdt {
namespace {

bool dot_before(const Leaf& leaf, const Dot& dot) { return leaf.dot < dot; }

// REQUIRES that `leaves` is sorted by dot.
bool holds(const std::vector<Leaf>& leaves, const Dot& dot) {
  const auto found = std::lower_bound(leaves.begin(), leaves.end(), dot, dot_before);
  return found != leaves.end() && found->dot == dot;
}

// A delta depends on the dots that it kills, so an uncovered one means that a change is missing.
bool covers_all(const VersionVector& version, const std::vector<Dot>& dots) {
  return std::all_of(dots.begin(), dots.end(), [&](const Dot& dot) { return version.covers(dot); });
}

// Only injected bugs use these two. They confuse a dot with its path, or with its event.
bool holds_path(const std::vector<Leaf>& leaves, std::string_view path) {
  return std::any_of(leaves.begin(), leaves.end(), [&](const Leaf& l) { return l.path == path; });
}
bool ends_with_event_of(const std::vector<Leaf>& leaves, const Leaf& leaf) {
  return !leaves.empty() && leaves.back().origin == leaf.origin;
}

template <class T>
void sort_unique(std::vector<T>& values) {
  std::sort(values.begin(), values.end());
  values.erase(std::unique(values.begin(), values.end()), values.end());
}

}  // namespace

Document::Document(VersionVector version, std::vector<Leaf> leaves,
                   const std::vector<IdempotencyMarker>& markers)
    : version_(std::move(version)) {
  for (const Leaf& leaf : leaves) CHECK(version_.covers(leaf.dot));
  Touched touched;
  insert(std::move(leaves), touched);
  for (const IdempotencyMarker& marker : markers) {
    CHECK(version_.covers(marker.dot) && !groups_.is_loaded(marker.dot));
  }
  markers_.insert(markers);
}

Document& Document::operator=(const Document& other) {
  if (this != &other) *this = Document(other);
  return *this;
}

Document::Siblings Document::at(std::string_view path) const {
  const NamedGroup* found = groups_.find(group_of(path));
  if (found == nullptr) return {};
  const Group& group = found->second;
  const auto first =
      std::find_if(group.begin(), group.end(), [&](const Leaf& leaf) { return leaf.path == path; });
  const auto last =
      std::find_if(first, group.end(), [&](const Leaf& leaf) { return leaf.path != path; });
  return {first, last};
}

const Leaf* Document::winner(std::string_view path) const {
  const Siblings siblings = at(path);
  const auto less = [](const Leaf& a, const Leaf& b) {
    return std::tie(a.timestamp, a.value, a.dot) < std::tie(b.timestamp, b.value, b.dot);
  };
  const auto greatest = std::max_element(siblings.begin(), siblings.end(), less);
  return greatest == siblings.end() ? nullptr : &*greatest;
}

std::size_t Document::estimated_size() const {
  return leaf_count() * kLeafBytes + groups_.content_bytes() +
         version_.entries().size() * kEntryBytes;
}

std::size_t Document::estimated_size_of(const Delta& delta) {
  std::size_t sum = delta.advance.entries().size() * kEntryBytes;
  for (const Leaf& leaf : delta.written) sum += kLeafBytes + leaf.path.size() + leaf.value.size();
  return sum;
}

// Tries the cheaper indexes first. The last one loads every group.
bool Document::is_live(const Dot& dot) const {
  return groups_.is_loaded(dot) || markers_.dots().find(dot) != nullptr ||
         groups_.dots().find(dot) != nullptr;
}

Leaf Document::leaf_at(const Dot& dot) const {
  if (const auto marker = markers_.find(dot)) return unpack(*marker);
  const Group& group = (*groups_.dots().find(dot))->second;
  return *std::find_if(group.begin(), group.end(),
                       [&](const Leaf& leaf) { return leaf.dot == dot; });
}

std::vector<Dot> Document::dots() const {
  std::vector<Dot> all;
  all.reserve(leaf_count());
  groups_.dots().append_dots(all);
  const auto leaves = static_cast<std::ptrdiff_t>(all.size());
  markers_.dots().append_dots(all);
  std::inplace_merge(all.begin(), all.begin() + leaves, all.end());
  return all;
}

std::vector<Leaf> Document::leaves() const {
  std::vector<Leaf> all;
  all.reserve(leaf_count());
  for (const Dot& dot : dots()) all.push_back(leaf_at(dot));
  return all;
}

void Document::insert(std::vector<Leaf> leaves, Touched& touched) {
  std::erase_if(leaves, [&](const Leaf& leaf) {
    CHECK(!groups_.is_loaded(leaf.dot) && !markers_.is_loaded(leaf.dot));
    const auto marker = pack(leaf);
    if (!marker) return false;
    markers_.insert(*marker);
    touched.markers.push_back(marker->dot);
    return true;
  });
  groups_.insert(std::move(leaves), touched.groups);
}

// Requires the result of killed_by(), which has loaded those leaves.
void Document::erase(const std::vector<Dot>& dots, Touched& touched) {
  std::vector<Dot> leaves;
  std::vector<Dot> markers;
  for (const Dot& dot : dots) (groups_.is_loaded(dot) ? leaves : markers).push_back(dot);
  groups_.erase(leaves, touched.groups);
  markers_.erase(markers);
  touched.markers.insert(touched.markers.end(), markers.begin(), markers.end());
}

std::vector<Dot> Document::killed_by(const Delta& delta) const {
  // A killed leaf is nearly always in a group that the delta writes, so only those are loaded.
  if (!delta.killed.empty() && !groups_.fully_loaded()) {
    for (const Leaf& leaf : delta.written) std::ignore = groups_.find(group_of(leaf.path));
  }
  std::vector<Dot> killed;
  for (const Dot& dot : delta.killed) {
    if (is_live(dot)) killed.push_back(dot);
  }
  // `after` is exact for every replica in `advance`, so these dots belong to the interval. They can
  // be live here only if part of the interval has already arrived in another delta.
  for (const auto& [replica, counter] : delta.advance.entries()) {
    const std::uint64_t after = delta.after.of(replica);
    if (injected(Bug::kAkka22648) || version_.of(replica) <= after) continue;
    std::vector<Dot> own;
    groups_.dots().append_dots(replica, after + 1, counter, own);
    markers_.dots().append_dots(replica, after + 1, counter, own);
    std::copy_if(own.begin(), own.end(), std::back_inserter(killed),
                 [&](const Dot& dot) { return !holds(delta.written, dot); });
  }
  sort_unique(killed);
  return killed;
}

std::vector<Leaf> Document::group(std::string_view name) const {
  std::vector<Leaf> leaves;
  if (const NamedGroup* found = groups_.find(name)) leaves = found->second;
  if (const auto request = marker_request(name)) {
    for (const IdempotencyMarker& marker : markers_.of(*request)) leaves.push_back(unpack(marker));
    std::sort(leaves.begin(), leaves.end(), [](const Leaf& a, const Leaf& b) {
      return std::tie(a.path, a.dot) < std::tie(b.path, b.dot);
    });
  }
  return leaves;
}

bool Document::follows(const Delta& delta) const {
  return injected(Bug::kDeltaPastGap) ||
         (version_.covers(delta.after) && covers_all(version_, delta.killed));
}

Applied Document::apply(const Delta& delta, Touched* touched) {
  if (version_.covers(delta.advance)) return Applied::kDuplicate;
  if (!follows(delta)) return Applied::kGap;
  Touched changed;
  erase(killed_by(delta), changed);
  std::vector<Leaf> inserted;
  inserted.reserve(delta.written.size());
  for (const Leaf& leaf : delta.written) {
    const Leaf* rival = injected(Bug::kCrSqlite299) ? winner(leaf.path) : nullptr;
    if (rival != nullptr && rival->timestamp > leaf.timestamp) continue;
    const bool revived = injected(Bug::kDeadLeafRevived) && !is_live(leaf.dot);
    if (!version_.covers(leaf.dot) || revived) inserted.push_back(leaf);
  }
  insert(std::move(inserted), changed);
  version_.join(delta.advance);
  if (touched == nullptr) return Applied::kApplied;
  sort_unique(changed.groups);
  sort_unique(changed.markers);
  *touched = std::move(changed);
  return Applied::kApplied;
}

Fragment Document::fragment(const VersionVector& requester) const {
  Fragment fragment{requester, version_, {}, dots()};
  const auto is_fresh = [&](const Dot& dot) { return !requester.covers(dot); };
  fragment.fresh.reserve(std::ranges::count_if(fragment.kept, is_fresh));
  for (const Dot& dot : fragment.kept) {
    if (is_fresh(dot)) fragment.fresh.push_back(leaf_at(dot));
  }
  std::erase_if(fragment.kept, is_fresh);
  return fragment;
}

std::optional<Delta> Document::delta_from(const Fragment& fragment) const {
  if (!version_.covers(fragment.requester) && !injected(Bug::kFragmentWithoutAsker))
    return std::nullopt;
  Delta delta{version_, fragment.version.ahead_of(version_), {}, {}};
  if (injected(Bug::kIntervalFromAsker)) delta.after = fragment.requester;
  for (const Dot& dot : dots()) {
    const bool alive = !fragment.version.covers(dot) ||
                       std::binary_search(fragment.kept.begin(), fragment.kept.end(), dot) ||
                       holds(fragment.fresh, dot) ||
                       (injected(Bug::kRiakDt82) && holds_path(fragment.fresh, leaf_at(dot).path));
    if (!alive) delta.killed.push_back(dot);
  }
  delta.written.reserve(fragment.fresh.size());
  for (const Leaf& leaf : fragment.fresh) {
    if (injected(Bug::kRiakDt90) && ends_with_event_of(delta.written, leaf)) continue;
    if (!version_.covers(leaf.dot)) delta.written.push_back(leaf);
  }
  return delta;
}

std::optional<Delta> Document::merge(const Fragment& fragment) {
  std::optional<Delta> delta = delta_from(fragment);
  if (delta) apply(*delta);
  return delta;
}

void Document::unload(RowSource& source) {
  groups_.unload(source);
  markers_.unload(source);
}

bool Document::fully_loaded() const { return groups_.fully_loaded() && markers_.fully_loaded(); }

std::size_t Document::memory_bytes() const {
  return groups_.memory_bytes() + markers_.memory_bytes() +
         version_.entries().capacity() * sizeof(VersionVector::Entry);
}

}  // namespace crdt
