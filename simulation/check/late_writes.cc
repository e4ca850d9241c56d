#include "simulation/check/late_writes.h"

#include <algorithm>

#include "simulation/check/requested_writes.h"
#include "simulation/plan/commands.h"
#include "slack/domain/incident/model/events.h"
#include "slack/runtime/feature/timeline_key.h"

namespace simulation {

LateWrites::LateWrites(const CommandLog& log, const StoreView& converged,
                       const History::Details& details)
    : log_(log) {
  for (std::size_t i = 0; i < log.plan.commands.size(); ++i) {
    if (log.signed_at.contains(log.request_of(i))) commands_.emplace(log.request_of(i).low, i);
  }
  // A value can have been replaced since, and a lost disk can take its event.
  for (const auto& [key, document] : converged.documents) {
    for (const auto& [path, leaves] : document.leaves) {
      for (const crdt::Leaf& leaf : leaves) add_replaced(key, leaf, details);
    }
  }
  for (const auto& [key, value] : converged.timeline) {
    const auto activity = slack::incident::decode_activity(value);
    if (!activity) continue;
    for (const slack::incident::Event& event : activity->events) {
      if (!event.field()) continue;
      add_replaced(
          std::string(slack::timeline_document(key)),
          {event.field()->path(), {}, {}, {activity->request, activity->actor}, event.after},
          details);
    }
  }
}

bool LateWrites::explains(const std::string& key, const crdt::Leaf& leaf) const {
  const auto found = commands_.find(leaf.origin.request.low);
  if (found == commands_.end() || log_.request_of(found->second) == leaf.origin.request)
    return false;
  const Command& command = log_.plan.commands[found->second];
  if (command.user != leaf.origin.author || log_.document_of(found->second) != key) return false;
  return !is_predictable(command) ||
         std::ranges::any_of(requested_writes(command), [&](const RequestedWrite& write) {
           return leaf.path.ends_with(write.path_end) && leaf.value == write.value;
         });
}

void LateWrites::add_replaced(const std::string& key, const crdt::Leaf& late,
                              const History::Details& details) {
  if (!explains(key, late)) return;
  const std::int64_t asked =
      *log_.signed_at.at(log_.request_of(commands_.at(late.origin.request.low))).rbegin();
  for (const auto& [low, index] : commands_) {
    const auto found = details.find(log_.request_of(index));
    if (found == details.end() || log_.document_of(index) != key ||
        log_.plan.commands[index].user != late.origin.author ||
        *log_.signed_at.at(found->first).begin() >= asked) {
      continue;
    }
    for (const slack::incident::Detail& detail : found->second) {
      for (const slack::incident::FieldChange& change : detail.changes) {
        if (change.path == late.path) replaced_.emplace(key, change.dot);
      }
    }
  }
}

}  // namespace simulation
