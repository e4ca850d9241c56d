#include "slack/features/api/list_service.h"

#include <nlohmann/json.hpp>
#include <utility>

#include "crdt/base/deadline.h"
#include "slack/runtime/work/key_scan.h"
#include "slack/runtime/work/schedule.h"

namespace slack::api {
namespace {

constexpr std::size_t kIncidentsPerIndexSlice = 16;  // A few milliseconds.
constexpr std::chrono::seconds kListPatience{1};
// A failed read restarts the replica. The delay keeps that from being a busy loop.
constexpr std::chrono::seconds kFirstIndexSliceAfter{2};
constexpr std::chrono::seconds kIndexEvery{60};

}  // namespace

void ListService::serve(IndexReadResult read, const Respond& respond) {
  if (!read) return respond(read.error());
  if (waiting_.size() == kListingsMax) {
    return respond(error_response(503, "too many lists are being read; try again"));
  }
  Waiting waiting{*std::move(read), respond, context_.log_head(),
                  context_.now().steady + kListPatience};
  if (!context_.read_only()) return waiting_.push_back(std::move(waiting));
  while (!read_slice(waiting)) continue;  // A read-only peer does not tick.
}

bool ListService::read_slice(Waiting& waiting) {
  const bool complete = waiting.read->read(index_);
  waiting.partial = waiting.partial || !index_.covers(waiting.row);
  if (complete) {
    nlohmann::json answer = waiting.read->answer(settings_.get(context_));
    answer["partial"] = waiting.partial;
    waiting.respond(json_response(answer));
  }
  return complete;
}

std::optional<crdt::Instant> ListService::update_index(bool urgent) {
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
  return next_slice_ = waiting_.empty() ? now + work::kSlicePause : now;
}

std::optional<crdt::Instant> ListService::tick(bool watched) {
  const crdt::Instant now = context_.now().steady;
  std::optional<crdt::Instant> deadline = update_index(watched || !waiting_.empty());
  if (waiting_.empty()) return deadline;
  Waiting& first = waiting_.front();
  if (!index_.covers(first.row) && now < first.until) {
    keep_earliest(deadline, first.until);
    return deadline;
  }
  // Lists take turns, so that a long search does not hold up a first page.
  if (!read_slice(first)) waiting_.push_back(std::move(first));
  waiting_.pop_front();
  return waiting_.empty() ? deadline : now;
}

}  // namespace slack::api
