#include "slack/features/alerts/grouping.h"

#include <algorithm>

#include "crdt/base/injected_bugs.h"
#include "crdt/base/request_id.h"
#include "slack/base/text/comma_list.h"
#include "slack/runtime/feature/packed.h"

namespace slack::alerts {
namespace {

constexpr std::size_t kRememberedGroupsMax = 10'000;

}  // namespace

std::optional<ServiceGroup> service_group_of(const AlertConfig& config, const Routing& routing,
                                             const Labels& labels) {
  const oncall::Service* service = config.service(routing.service);
  if (service == nullptr || !service->group_by) return std::nullopt;
  ServiceGroup group;
  for (const std::string& name : *service->group_by) {
    for (const std::string_view value : label_values(labels, name))
      group.labels.emplace(name, value);
  }
  if (group.labels.empty() && !service->group_by->empty()) return std::nullopt;
  group.key = to_string(crdt::request_id_of(
      {config.renames.first_service(routing.service), pack(joined_labels(group.labels))}));
  return group;
}

void GroupTurns::remember(const GroupTurn& turn, const std::string& alert) {
  if (latest_.size() >= kRememberedGroupsMax && !latest_.contains(turn.group)) latest_.clear();
  Latest& latest = latest_[turn.group];
  if (turn.at > latest.at) latest = {turn.at, alert};
}

// The next alert waits only after a real page, and not for one that has ended or is held.
void GroupTurns::note(const AlertRecord& record) {
  if (!record.turn) return;
  const auto is_real = [&](const PageEntry& entry) {
    return entry.version.reported > record.end.at && !(entry.outcome && entry.outcome->hold);
  };
  if (record.firing() && (record.turn->waits || std::ranges::any_of(record.pages, is_real)))
    return remember(*record.turn, record.key);
  const auto found = latest_.find(record.turn->group);
  if (found != latest_.end() && found->second.alert == record.key) latest_.erase(found);
}

std::optional<GroupTurn> GroupTurns::take(const AlertConfig& config, const Routing& routing,
                                          const Labels& labels, const AlertRecord& record,
                                          crdt::WallTime now) {
  const auto group = service_group_of(config, routing, labels);
  if (!group) return std::nullopt;
  GroupTurn turn{
      crdt::request_id_of({group->key, routing.severity, comma_list(routing.policies)}).high, now};
  // An alert whose severity or route changes does not wait again.
  if (record.firing())
    return record.turn && record.turn->group == turn.group ? record.turn : std::nullopt;
  const std::chrono::seconds interval = config.service(routing.service)->group_interval;
  if (crdt::injected(crdt::Bug::kFirstOfGroupWaits))
    return GroupTurn{turn.group, now + interval, true};
  const auto found = latest_.find(turn.group);
  if (found != latest_.end() && found->second.alert != record.key &&
      std::chrono::abs(found->second.at - now) <= interval) {
    const crdt::WallTime latest = found->second.at;
    turn.at = latest > now ? latest : latest + interval;
    turn.waits = turn.at > now;
  }
  if (turn.waits) remember(turn, record.key);
  return turn;
}

}  // namespace slack::alerts
