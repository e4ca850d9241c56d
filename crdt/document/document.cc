#include "crdt/document/document.h"

#include <algorithm>
#include <iterator>
#include <tuple>
#include <utility>

#include "crdt/base/check.h"
#include "crdt/base/planted.h"

namespace crdt {
namespace {

bool dot_before(const Leaf& leaf, const Dot& dot) { return leaf.dot < dot; }

// REQUIRES `leaves` in the order of their dots.
bool holds(const std::vector<Leaf>& leaves, const Dot& dot) {
  const auto found = std::lower_bound(leaves.begin(), leaves.end(), dot, dot_before);
  return found != leaves.end() && found->dot == dot;
}

// Dots that die in `delta` are its own past: one that is not covered here means a gap.
bool covers_all(const VersionVector& context, const std::vector<Dot>& dots) {
  return std::all_of(dots.begin(), dots.end(), [&](const Dot& dot) { return context.covers(dot); });
}

// What planted bugs take for the same thing: a path, and an event.
bool holds_path(const std::vector<Leaf>& leaves, std::string_view path) {
  return std::any_of(leaves.begin(), leaves.end(), [&](const Leaf& l) { return l.path == path; });
}
bool ends_with_event_of(const std::vector<Leaf>& leaves, const Leaf& leaf) {
  return !leaves.empty() && leaves.back().stamp == leaf.stamp;
}

template <class T>
void sort_once_each(std::vector<T>& values) {
  std::sort(values.begin(), values.end());
  values.erase(std::unique(values.begin(), values.end()), values.end());
}

}  // namespace

Document::Document(VersionVector context, std::vector<Leaf> leaves,
                   const std::vector<HandledMark>& marks)
    : context_(std::move(context)) {
  for (const Leaf& leaf : leaves) CHECK(context_.covers(leaf.dot));
  Touched touched;
  insert(std::move(leaves), touched);
  for (const HandledMark& mark : marks) {
    CHECK(context_.covers(mark.dot) && !groups_.is_loaded(mark.dot));
  }
  marks_.insert(marks);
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
    return std::tie(a.rank, a.value, a.dot) < std::tie(b.rank, b.value, b.dot);
  };
  const auto greatest = std::max_element(siblings.begin(), siblings.end(), less);
  return greatest == siblings.end() ? nullptr : &*greatest;
}

std::size_t Document::estimated_size() const {
  return leaf_count() * kLeafBytes + groups_.content_bytes() +
         context_.entries().size() * kEntryBytes;
}

std::size_t Document::estimated_size_of(const Delta& delta) {
  std::size_t sum = delta.advance.entries().size() * kEntryBytes;
  for (const Leaf& leaf : delta.written) sum += kLeafBytes + leaf.path.size() + leaf.value.size();
  return sum;
}

// Tries the cheaper places first. The last one loads every group.
bool Document::is_live(const Dot& dot) const {
  return groups_.is_loaded(dot) || marks_.dots().find(dot) != nullptr ||
         groups_.dots().find(dot) != nullptr;
}

Leaf Document::leaf_at(const Dot& dot) const {
  if (const auto mark = marks_.find(dot)) return unpack(*mark);
  const Group& group = (*groups_.dots().find(dot))->second;
  return *std::find_if(group.begin(), group.end(),
                       [&](const Leaf& leaf) { return leaf.dot == dot; });
}

std::vector<Dot> Document::dots() const {
  std::vector<Dot> all;
  all.reserve(leaf_count());
  groups_.dots().append_dots(all);
  const auto leaves = static_cast<std::ptrdiff_t>(all.size());
  marks_.dots().append_dots(all);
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
    CHECK(!groups_.is_loaded(leaf.dot) && !marks_.is_loaded(leaf.dot));
    const auto mark = pack(leaf);
    if (!mark) return false;
    marks_.insert(*mark);
    touched.marks.push_back(mark->dot);
    return true;
  });
  groups_.insert(std::move(leaves), touched.groups);
}

// Requires the result of killed_by(), which has loaded those leaves.
void Document::erase(const std::vector<Dot>& dots, Touched& touched) {
  std::vector<Dot> leaves;
  std::vector<Dot> marks;
  for (const Dot& dot : dots) (groups_.is_loaded(dot) ? leaves : marks).push_back(dot);
  groups_.erase(leaves, touched.groups);
  marks_.erase(marks);
  touched.marks.insert(touched.marks.end(), marks.begin(), marks.end());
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
  // `after` is exact for every replica that `advance` names, so these are the interval's own dots.
  // They are live here only where a part of the interval came by another way.
  for (const auto& [replica, counter] : delta.advance.entries()) {
    const std::uint64_t after = delta.after.of(replica);
    if (planted(Bug::kAkka22648) || context_.of(replica) <= after) continue;
    std::vector<Dot> own;
    groups_.dots().append_dots(replica, after + 1, counter, own);
    marks_.dots().append_dots(replica, after + 1, counter, own);
    std::copy_if(own.begin(), own.end(), std::back_inserter(killed),
                 [&](const Dot& dot) { return !holds(delta.written, dot); });
  }
  sort_once_each(killed);
  return killed;
}

std::vector<Leaf> Document::group(std::string_view name) const {
  std::vector<Leaf> leaves;
  if (const NamedGroup* found = groups_.find(name)) leaves = found->second;
  if (const auto request = handled_request(name)) {
    for (const HandledMark& mark : marks_.of(*request)) leaves.push_back(unpack(mark));
    std::sort(leaves.begin(), leaves.end(), [](const Leaf& a, const Leaf& b) {
      return std::tie(a.path, a.dot) < std::tie(b.path, b.dot);
    });
  }
  return leaves;
}

bool Document::follows(const Delta& delta) const {
  return planted(Bug::kDeltaPastGap) ||
         (context_.covers(delta.after) && covers_all(context_, delta.killed));
}

Applied Document::apply(const Delta& delta, Touched* touched) {
  if (context_.covers(delta.advance)) return Applied::kDuplicate;
  if (!follows(delta)) return Applied::kGap;
  Touched changed;
  erase(killed_by(delta), changed);
  std::vector<Leaf> born;
  born.reserve(delta.written.size());
  for (const Leaf& leaf : delta.written) {
    const Leaf* rival = planted(Bug::kCrSqlite299) ? winner(leaf.path) : nullptr;
    if (rival != nullptr && rival->rank > leaf.rank) continue;
    const bool revived = planted(Bug::kDeadLeafRevived) && !is_live(leaf.dot);
    if (!context_.covers(leaf.dot) || revived) born.push_back(leaf);
  }
  insert(std::move(born), changed);
  context_.join(delta.advance);
  if (touched == nullptr) return Applied::kApplied;
  sort_once_each(changed.groups);
  sort_once_each(changed.marks);
  *touched = std::move(changed);
  return Applied::kApplied;
}

Fragment Document::fragment(const VersionVector& asker) const {
  Fragment fragment{asker, context_, {}, dots()};
  const auto is_fresh = [&](const Dot& dot) { return !asker.covers(dot); };
  fragment.fresh.reserve(std::ranges::count_if(fragment.kept, is_fresh));
  for (const Dot& dot : fragment.kept) {
    if (is_fresh(dot)) fragment.fresh.push_back(leaf_at(dot));
  }
  std::erase_if(fragment.kept, is_fresh);
  return fragment;
}

std::optional<Delta> Document::brought_by(const Fragment& fragment) const {
  if (!context_.covers(fragment.asker) && !planted(Bug::kFragmentWithoutAsker)) return std::nullopt;
  Delta brought{context_, fragment.context.ahead_of(context_), {}, {}};
  if (planted(Bug::kIntervalFromAsker)) brought.after = fragment.asker;
  for (const Dot& dot : dots()) {
    const bool alive = !fragment.context.covers(dot) ||
                       std::binary_search(fragment.kept.begin(), fragment.kept.end(), dot) ||
                       holds(fragment.fresh, dot) ||
                       (planted(Bug::kRiakDt82) && holds_path(fragment.fresh, leaf_at(dot).path));
    if (!alive) brought.killed.push_back(dot);
  }
  brought.written.reserve(fragment.fresh.size());
  for (const Leaf& leaf : fragment.fresh) {
    if (planted(Bug::kRiakDt90) && ends_with_event_of(brought.written, leaf)) continue;
    if (!context_.covers(leaf.dot)) brought.written.push_back(leaf);
  }
  return brought;
}

std::optional<Delta> Document::merge(const Fragment& fragment) {
  std::optional<Delta> brought = brought_by(fragment);
  if (brought) apply(*brought);
  return brought;
}

void Document::unload(RowSource& source) {
  groups_.unload(source);
  marks_.unload(source);
}

bool Document::fully_loaded() const { return groups_.fully_loaded() && marks_.fully_loaded(); }

std::size_t Document::memory_bytes() const {
  return groups_.memory_bytes() + marks_.memory_bytes() +
         context_.entries().capacity() * sizeof(VersionVector::Entry);
}

}  // namespace crdt
