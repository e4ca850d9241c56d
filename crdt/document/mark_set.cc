#include "crdt/document/mark_set.h"

#include <algorithm>
#include <utility>

#include "crdt/base/check.h"

namespace crdt {
namespace {

std::uint32_t request_hash(const RequestId& request) {
  return static_cast<std::uint32_t>(request.high ^ request.low);
}

}  // namespace

MarkSet::MarkSet(const MarkSet& other)
    : loaded_(other.all()),
      index_(other.dots()),
      hash_sum_(other.hash_sum_),
      oldest_(other.oldest_),
      newest_(other.newest_) {}

std::optional<Rank> MarkSet::oldest() const {
  return size() == 0 ? std::nullopt : std::optional(oldest_);
}

std::optional<Rank> MarkSet::newest() const {
  return size() == 0 ? std::nullopt : std::optional(newest_);
}

std::size_t MarkSet::memory_bytes() const {
  return loaded_.capacity() * sizeof(HandledMark) + index_.memory_bytes() +
         unloaded_.capacity() * sizeof(std::uint32_t);
}

const MarkSet::Marks& MarkSet::all() const {
  load();
  return loaded_;
}

const DotIndex<std::uint64_t>& MarkSet::dots() const {
  load();
  return index_;
}

std::optional<HandledMark> MarkSet::find(const Dot& dot) const {
  if (!is_loaded(dot)) load();
  const HandledMark* mark = find_loaded(dot);
  return mark == nullptr ? std::nullopt : std::optional(*mark);
}

const HandledMark* MarkSet::find_loaded(const Dot& dot) const {
  const std::uint64_t* high = index_.find(dot);
  if (high == nullptr) return nullptr;
  return &*std::find_if(loaded_from({*high, 0}), loaded_.cend(),
                        [&](const HandledMark& mark) { return mark.dot == dot; });
}

std::span<const HandledMark> MarkSet::of(const RequestId& request) const {
  const auto is_other = [&](const HandledMark& mark) { return mark.request != request; };
  const auto loaded = loaded_from(request);
  if ((loaded == loaded_.cend() || is_other(*loaded)) &&
      std::ranges::find(unloaded_, request_hash(request)) == unloaded_.end()) {
    return {};
  }
  const auto first = lower_bound(request);
  const auto last = std::find_if(first, loaded_.cend(), is_other);
  if (first == last) return {};
  return {&*first, static_cast<std::size_t>(last - first)};
}

MarkSet::Marks::const_iterator MarkSet::lower_bound(const RequestId& request) const {
  load();
  return loaded_from(request);
}

// Request ids are hashes, so the position can be estimated from the id. A galloping search from
// there touches fewer cache lines than a binary search.
MarkSet::Marks::const_iterator MarkSet::loaded_from(const RequestId& request) const {
  const auto size = static_cast<std::ptrdiff_t>(loaded_.size());
  const auto before = [&](std::ptrdiff_t at) { return loaded_.cbegin()[at].request < request; };
  const auto guess = static_cast<std::ptrdiff_t>((request.high >> 32U) * loaded_.size() >> 32U);
  std::ptrdiff_t first = guess;
  std::ptrdiff_t last = guess;
  for (std::ptrdiff_t step = 1; first > 0 && !before(first - 1); step *= 2) {
    last = first;
    first = std::max<std::ptrdiff_t>(first - step, 0);
  }
  for (std::ptrdiff_t step = 1; last < size && before(last); step *= 2) {
    first = last;
    last = std::min(last + step, size);
  }
  return std::partition_point(loaded_.cbegin() + first, loaded_.cbegin() + last,
                              [&](const HandledMark& mark) { return mark.request < request; });
}

void MarkSet::count(const HandledMark& mark) {
  CHECK(index_.insert(mark.dot, mark.request.high));
  hash_sum_ += hash_of(mark);
  oldest_ = std::min(oldest_, mark.rank);
  newest_ = std::max(newest_, mark.rank);
}

void MarkSet::insert(const HandledMark& mark) {
  count(mark);
  loaded_.insert(loaded_from(mark.request), mark);
}

void MarkSet::insert(const std::vector<HandledMark>& marks) {
  for (const HandledMark& mark : marks) count(mark);
  loaded_.insert(marks.begin(), marks.end());
}

// Makes one pass, because erasing the marks one by one would move the others each time.
void MarkSet::erase(const std::vector<Dot>& dots) {
  if (dots.empty()) return;
  load();
  std::vector<const HandledMark*> erased;
  erased.reserve(dots.size());
  for (const Dot& dot : dots) {
    const HandledMark* mark = find_loaded(dot);
    CHECK(mark != nullptr);
    hash_sum_ -= hash_of(*mark);
    erased.push_back(mark);
  }
  for (const Dot& dot : dots) index_.erase(dot);
  std::sort(erased.begin(), erased.end());
  auto next = erased.begin();
  auto marks = loaded_.extract_sequence();
  oldest_ = {INT64_MAX};
  newest_ = {INT64_MIN};
  const auto is_erased = [&](const HandledMark& mark) {
    if (next != erased.end() && *next == &mark) {
      ++next;
      return true;
    }
    oldest_ = std::min(oldest_, mark.rank);
    newest_ = std::max(newest_, mark.rank);
    return false;
  };
  marks.erase(std::remove_if(marks.begin(), marks.end(), is_erased), marks.end());
  loaded_.adopt_sequence(boost::container::ordered_unique_range, std::move(marks));
}

void MarkSet::unload(RowSource& source) {
  source_ = &source;
  for (const HandledMark& mark : loaded_) unloaded_.push_back(request_hash(mark.request));
  loaded_ = Marks();
  index_ = {};
}

void MarkSet::load() const {
  if (fully_loaded()) return;
  const std::vector<HandledMark> marks = source_->read_marks();
  DotIndex<std::uint64_t> index;
  std::uint64_t hash_sum = 0;
  for (const HandledMark& mark : marks) {
    index.insert(mark.dot, mark.request.high);
    hash_sum += hash_of(mark);
  }
  if (hash_sum != hash_sum_) throw UnreadableRow(source_->document_key());
  loaded_ = Marks(marks.begin(), marks.end());
  index_ = std::move(index);
  unloaded_ = std::vector<std::uint32_t>();
}

}  // namespace crdt
