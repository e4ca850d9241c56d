#include "slack/features/api/lists.h"

#include <nlohmann/json.hpp>
#include <utility>

#include "slack/runtime/work/key_scan.h"
#include "slack/runtime/work/wait_list.h"

namespace slack::api {
namespace {

constexpr std::size_t kIncidentsPerIndexSlice = 16;  // A few milliseconds.
constexpr std::chrono::seconds kListPatience{1};
// A failed read restarts the replica. The delay keeps that from being a busy loop.
constexpr std::chrono::seconds kFirstIndexSliceAfter{2};
constexpr std::chrono::seconds kIndexEvery{60};

}  // namespace

bool LiveIndex::must_wait(std::uint64_t row, crdt::Instant asked_at, Budget& budget) {
  if (context_.read_only() || context_.now().steady >= asked_at + kListPatience) return false;
  while (!index_.covers(row) && budget.left() > 0) {
    std::ignore = update(/*urgent=*/true);
    budget.spend(kIncidentsPerIndexSlice * 2 * Budget::kItem);
  }
  return !index_.covers(row);
}

std::optional<crdt::Instant> LiveIndex::update(bool urgent) {
  const crdt::Instant now = context_.now().steady;
  if (index_.covers(context_.log_head())) return next_slice_ = std::nullopt;
  if (now < paused_until_) return paused_until_;
  if (!next_slice_) next_slice_ = now + (has_run_ ? kIndexEvery : kFirstIndexSliceAfter);
  if (!urgent && now < *next_slice_) return next_slice_;
  has_run_ = true;
  if (!round_end_) round_end_ = context_.log_head();
  if (!index_.advance(kIncidentsPerIndexSlice)) paused_until_ = now + work::kRepairWait;
  if (index_.covers(*round_end_)) {
    round_end_.reset();
    if (index_.covers(context_.log_head())) return next_slice_ = std::nullopt;
    // Chasing the end of a growing log would read a whole incident for every command.
    if (!urgent) return next_slice_ = now + kIndexEvery;
  }
  return next_slice_ = now + work::kSlicePause;
}

}  // namespace slack::api
