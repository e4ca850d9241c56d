#include "slack/workspace/chat/board/steps.h"

#include "slack/workspace/outbound/web_api.h"

namespace slack::chat {
namespace {

bool is_current(const BoardRecord& record, const BoardGoal& goal) {
  const auto& shown = record.shown;
  // A board drawn during a partition carries a warning, which is removed when the partition ends.
  return shown && shown->version == goal.version && shown->ts == record.posted.front() &&
         (!shown->partitioned || goal.partitioned);
}

bool is_abandoned(const BoardStep& step, const BoardRecord& record, const BoardGoal& goal) {
  const auto found = record.failures.find(step.method());
  if (found == record.failures.end() || found->second.version != goal.version) return false;
  const BoardFailure& failure = found->second;
  // An outage says nothing about this channel, and a wrong clock may have dated it.
  return means_archived(failure.error) ||
         (!means_outage(failure.error) && failure.since < goal.now - kRetryFor);
}

// Joining is tried once per change, and not again right after it has succeeded.
bool should_join(const BoardRecord& record, const BoardGoal& goal) {
  const auto is_outside = [&](std::string_view method) {
    const auto found = record.failures.find(method);
    return found != record.failures.end() && found->second.error == "not_in_channel";
  };
  const auto refused = record.failures.find(kJoinChannel);
  return (is_outside(kPostMessage) || is_outside(kUpdateMessage)) &&
         (refused == record.failures.end() || refused->second.version != goal.version) &&
         record.invited < goal.now - std::chrono::minutes(1);
}

}  // namespace

std::string_view BoardStep::method() const {
  switch (kind) {
    case Kind::kLookUp:
      return kReadHistory;
    case Kind::kJoin:
      return kJoinChannel;
    case Kind::kPost:
      return kPostMessage;
    case Kind::kDelete:
      return kDeleteMessage;
    case Kind::kUnpin:
      return kRemovePin;
    case Kind::kPin:
      return kAddPin;
    case Kind::kInvalidate:
    case Kind::kDraw:
      break;
  }
  return kUpdateMessage;
}

std::vector<BoardStep> pending_steps(const BoardRecord& record, const BoardGoal& goal) {
  using Kind = BoardStep::Kind;
  std::vector<BoardStep> steps;
  if (goal.no_channel) return steps;
  for (const auto& [id, since] : record.intents) steps.push_back({Kind::kLookUp, id});
  for (const std::string& id : record.updating) steps.push_back({Kind::kInvalidate, id});
  const bool lacks_board = record.posted.empty() && goal.wants_board;
  if (lacks_board && record.intents.empty()) steps.push_back({Kind::kPost});
  if (record.posted.size() > (goal.obsolete ? 0U : 1U))
    steps.push_back({Kind::kDelete, record.posted.back()});
  // A retired board stays until its replacement is there.
  if (!lacks_board && !record.retired.empty()) {
    steps.push_back({Kind::kDelete, record.retired.back()});
  }
  if (!record.to_unpin.empty()) steps.push_back({Kind::kUnpin, record.to_unpin.back()});
  if (!record.posted.empty() && !goal.obsolete) {
    const std::string& board = record.posted.front();
    if (!is_current(record, goal)) steps.push_back({Kind::kDraw, board});
    const bool pinned = record.pinned == board;
    if (!record.superseded && !pinned) steps.push_back({Kind::kPin, board});
    // Slack allows 100 pins in a channel. A pin whose response was lost is not in the record.
    if (record.superseded && (pinned || record.superseded != board))
      steps.push_back({Kind::kUnpin, board});
  }
  std::erase_if(steps, [&](const BoardStep& step) { return is_abandoned(step, record, goal); });
  if (!steps.empty() && should_join(record, goal)) steps.insert(steps.begin(), {Kind::kJoin});
  return steps;
}

}  // namespace slack::chat
