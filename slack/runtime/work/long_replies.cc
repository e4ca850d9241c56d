#include "slack/runtime/work/long_replies.h"

#include "slack/runtime/work/key_scan.h"

namespace slack::work {
namespace {

constexpr std::size_t kLongRepliesMax = 64;

}  // namespace

void LongReplies::start(ReplyInParts reply, const Respond& respond, bool may_wait) {
  std::optional<RouteResponse> response = reply();
  while (!response && !may_wait && !waiting_.empty()) continue_first();
  while (!response && !may_wait) response = reply();
  if (response) return respond(*std::move(response));
  if (waiting_.size() == kLongRepliesMax)
    return respond(error_response(
        503, "this peer is writing too many long lists; try again, or set a lower limit"));
  waiting_.emplace_back(std::move(reply), respond);
}

std::optional<crdt::Instant> LongReplies::tick(crdt::Instant now) {
  if (waiting_.empty()) return std::nullopt;
  continue_first();
  return now + kSlicePause;
}

void LongReplies::continue_first() {
  auto& [reply, respond] = waiting_.front();
  if (auto response = reply()) {
    respond(*std::move(response));
    waiting_.pop_front();
  }
}

}  // namespace slack::work
