#include "crdt/types/handled_set.h"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>

#include "crdt/base/planted.h"

namespace crdt {
namespace {

// About a page of a store. More at a time would be much work for one request, and where many
// documents are flooded alike, for one commit.
constexpr std::size_t kOldestPart = 8;

constexpr std::string_view kMarkPrefix = "h/";

// The groups of marks that could not be packed (crdt/document/handled_mark.h).
using LooseMarks = std::vector<const Document::NamedGroup*>;

// Calls `visit` for entries from `start` on, around the end [first, last) to the beginning, until
// kSweepEntries were seen.
template <class Entry, class Visit>
void sweep(Entry first, Entry start, Entry last, Visit visit) {
  std::size_t seen = 0;
  for (Entry entry = start; entry != last && seen < kSweepEntries; ++entry, ++seen) visit(*entry);
  for (Entry entry = first; entry != start && seen < kSweepEntries; ++entry, ++seen) visit(*entry);
}

bool is_old(Rank rank, Rank now) {
  const std::int64_t kept = planted(Bug::kMarkSweptEarly) ? 30'000'000 : kHandledMicros;
  return rank.micros < now.micros - kept;
}

std::vector<const HandledMark*> oldest_part(const MarkSet::Marks& marks, const RequestId& own) {
  std::vector<const HandledMark*> all;
  for (const HandledMark& mark : marks) {
    if (mark.request != own) all.push_back(&mark);
  }
  const auto end = all.begin() + static_cast<std::ptrdiff_t>(all.size() / kOldestPart);
  std::nth_element(all.begin(), end, all.end(), [](const HandledMark* a, const HandledMark* b) {
    return std::tie(a->rank, a->dot) < std::tie(b->rank, b->dot);
  });
  all.erase(end, all.end());
  return all;
}

std::size_t expire_packed(Edit& edit, Rank now) {
  const Document& document = edit.document();
  const MarkSet& marks = document.marks();
  const bool full = marks.size() >= kHandledMax;
  // Checked first, because the sweep would load the marks of an unloaded document.
  if (!full && !is_old(marks.oldest().value_or(now), now)) return 0;
  const RequestId& own = edit.stamp().request;
  const bool any_loose = !document.groups_starting_with(kMarkPrefix).empty();
  std::size_t removed = 0;
  const auto expire = [&](const HandledMark& mark) {
    if (marks.of(mark.request).size() > 1) return;
    if (any_loose && document.find_group(handled_path(mark.request)) != nullptr) return;
    edit.remove(mark);
    ++removed;
  };
  const MarkSet::Marks& all = marks.all();
  if (full) {
    for (const HandledMark* mark : oldest_part(all, own)) expire(*mark);
    return removed;
  }
  const auto behind = std::find_if(marks.lower_bound(own), all.end(),
                                   [&](const HandledMark& mark) { return mark.request != own; });
  sweep(all.begin(), behind, all.end(), [&](const HandledMark& mark) {
    if (mark.request != own && is_old(mark.rank, now)) expire(mark);
  });
  return removed;
}

std::size_t expire_loose(Edit& edit, Rank now) {
  const Document& document = edit.document();
  const LooseMarks groups = document.groups_starting_with(kMarkPrefix);
  if (groups.empty()) return 0;
  const std::string own_path = handled_path(edit.stamp().request);
  const auto behind = std::partition_point(
      groups.begin(), groups.end(), [&](const auto* group) { return group->first <= own_path; });
  std::size_t removed = 0;
  sweep(groups.begin(), behind, groups.end(), [&](const auto* group) {
    const auto& [path, leaves] = *group;
    if (path == own_path || !is_old(leaves.front().rank, now)) return;
    if (document.group(path).size() != 1) return;
    edit.remove(leaves.front().path);
    ++removed;
  });
  return removed;
}

}  // namespace

bool is_handled(const Document& document, const RequestId& request) {
  return !document.marks().of(request).empty() ||
         (!document.groups_starting_with(kMarkPrefix).empty() &&
          !document.at(handled_path(request)).empty());
}

std::vector<Leaf> handled_marks(const Document& document, const RequestId& request) {
  const std::string path = handled_path(request);
  std::vector<Leaf> marks = document.group(path);
  std::erase_if(marks, [&](const Leaf& leaf) { return leaf.path != path; });  // Below it.
  return marks;
}

Rank last_handled(const Document& document) {
  Rank last = std::max(Rank{}, document.marks().newest().value_or(Rank{}));
  for (const auto* group : document.groups_starting_with(kMarkPrefix)) {
    for (const Leaf& leaf : group->second) last = std::max(last, leaf.rank);
  }
  return last;
}

void add_handled(Edit& edit, Bytes note) {
  edit.write_ranked(handled_path(edit.stamp().request), std::move(note), edit.time(), edit.stamp());
}

std::size_t expire_handled(Edit& edit, Rank now) {
  const std::size_t packed = expire_packed(edit, now);
  return packed + expire_loose(edit, now);
}

std::size_t expire_all_handled(Edit& edit, Rank now) {
  const MarkSet::Marks& marks = edit.document().marks().all();
  std::size_t left = marks.size();
  for (const HandledMark& mark : marks) {
    if (!is_old(mark.rank, now)) continue;
    const auto [first, last] = marks.equal_range(mark.request);
    if (std::next(first) != last) continue;  // Handled on several peers: kept.
    edit.remove(handled_path(mark.request));
    --left;
  }
  return left;
}

}  // namespace crdt
