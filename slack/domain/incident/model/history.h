// Reads an incident's activities in causal order.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "slack/domain/incident/model/activity_order.h"
#include "slack/domain/incident/model/events.h"
#include "slack/domain/incident/model/legacy.h"
#include "slack/domain/incident/vocabulary/channel_key.h"
#include "slack/runtime/feature/context.h"

namespace slack::incident {

// Bounds the memory and time of one read. Of a longer history, the newest records are kept.
inline constexpr std::size_t kHistoryRecordsMax = 20'000;

using History = std::vector<Activity>;

// Builds a history from timeline records, by the rules of ActivityOrder.
[[nodiscard]] History to_history(const std::vector<crdt::Bytes>& records,
                                 Handlings handlings = Handlings::kFirst);

// Reads the activities since `since` of the incident and of those merged into it. Fails if a record
// is corrupt. Once a withdrawn incident has been followed by another, only Handlings::kAll still
// has the events of its fields.
[[nodiscard]] crdt::Result<History> load_history(FeatureContext& context, const ChannelId& id,
                                                 const crdt::Document& document,
                                                 crdt::WallTime since = {},
                                                 Handlings handlings = Handlings::kFirst);

// Returns the requests that have been undone and not redone.
[[nodiscard]] std::set<crdt::RequestId> undone_requests(const History& history);

// Collects the severities that an incident has had. One that was undone was a mistake.
class SeverityTrail {
 public:
  // Takes the activities in their order.
  void add(const Activity& activity);
  [[nodiscard]] std::set<std::string> names() const;

 private:
  std::multimap<crdt::RequestId, std::string> by_request_;
};

// Returns nothing unless the record at `key` is a readable activity.
[[nodiscard]] std::optional<Activity> load_activity(FeatureContext& context, crdt::BytesView key);

}  // namespace slack::incident
