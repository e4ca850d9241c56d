// What a change to an incident's document can mean for the workers that follow it.
#pragma once

#include <optional>

#include "slack/domain/incident/links/series.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/domain/incident/model/restatements.h"
#include "slack/domain/incident/model/tasks.h"
#include "slack/domain/incident/model/work_marks.h"
#include "slack/runtime/feature/worker.h"

namespace slack::incident {

// Whether it has written only tasks, their next number, work marks and restatements.
[[nodiscard]] inline bool touches_only_tasks(const work::Change& change) {
  const auto area = [](std::string_view prefix) { return prefix.substr(0, prefix.find('/')); };
  return change.touch.is_within(
      {kTask, kNumberPath, area(kWorkMarkPrefix), area(kRestatementPrefix)});
}

// Whether the incident can have something to repair or to report after it. Two kinds of concurrent
// changes are in different documents: incidents that share a channel, and a reopening that has
// missed the declaration of the next incident.
[[nodiscard]] inline bool may_follow_partition(FeatureContext& context, const ChannelId& id,
                                               const work::Change& change) {
  return change.touch.has_crossed || change.touch.includes(kSourcesPath) ||
         (!touches_only_tasks(change) && is_superseded(context, id));
}

// Returns the incident before this one in its channel, if both may now be open. That is how a peer
// that has reopened it learns of the concurrent declaration.
[[nodiscard]] inline std::optional<ChannelId> open_predecessor(FeatureContext& context,
                                                               const ChannelId& id,
                                                               const work::Change& change) {
  if (id.number() < 2 || touches_only_tasks(change)) return std::nullopt;
  const ChannelId earlier = id.numbered(id.number() - 1);
  const auto is_open = context.inspect(earlier.incident_key(), [&](const crdt::Document& document) {
    return read_incident(document, earlier).open();
  });
  return is_open && *is_open ? std::optional(earlier) : std::nullopt;
}

}  // namespace slack::incident
