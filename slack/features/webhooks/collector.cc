#include "slack/features/webhooks/collector.h"

#include <algorithm>
#include <utility>

#include "slack/domain/incident/model/incident.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/features/webhooks/follow_ups.h"
#include "slack/features/webhooks/sender.h"
#include "slack/runtime/feature/timeline_key.h"

namespace slack::webhooks {
namespace {

constexpr std::chrono::seconds kReviewDelay{1};  // Changes in a row share one read of the history.

bool was_ever_declared(const crdt::Document& document) {
  return !document.at(FieldId{FieldKind::kDeclared}.path()).empty();
}

}  // namespace

bool Collector::collect(std::string_view key, std::uint64_t row) {
  const crdt::WallTime time = timeline_time(key);
  const auto covers = [&](const auto& type) {
    return pipeline_.start.precedes(type.second, time, row);
  };
  const auto id = ChannelId::from_key(timeline_document(key));
  if (!id || std::ranges::none_of(pipeline_.subscription, covers)) return true;
  if (pipeline_.outbox.deliveries().full() || reviews_.full()) return false;
  const auto value = pipeline_.context.record(key);
  // The log reports a corrupt record again when it has been repaired.
  if (!value || !*value || !is_activity(**value)) return true;
  const auto activity = decode_activity(**value);
  if (!activity) return true;
  request_review(*id, *activity, row);
  const auto document = pipeline_.context.document(id->incident_key());
  if (!document || admits(*id, **document)) queue(messages_of(*id, *activity), row, time);
  return true;
}

// Nobody asks Slack whether a channel without an incident is private.
bool Collector::admits(const ChannelId& id, const crdt::Document& document) const {
  return pipeline_.endpoint.include_private || was_ever_declared(document) ||
         read_incident(document, id).merged_into.has_value();
}

void Collector::request_review(const ChannelId& id, const Activity& activity, std::uint64_t row) {
  const Subscription& types = pipeline_.subscription;
  const bool follow_ups = types.contains(kFollowUpCreated) || types.contains(kFollowUpFinished) ||
                          types.contains(kFollowUpReopened);
  for (const Event& event : activity.events) {
    const bool declares = event.type == EventType::kDeclared;
    if (!declares && !(follow_ups && concerns_follow_ups(event))) continue;
    if (!reviews_.items().contains(id)) reviews_.set_row(id, row);
    if (declares || event.type == EventType::kResolved) reviews_.at(id) = activity.time;
    reviews_.wait_until(id, pipeline_.now() + kReviewDelay);
  }
}

std::optional<crdt::Instant> Collector::tick() {
  return reviews_.run([this](const ChannelId& id) {
    if (!review(id)) reviews_.wait_until(id, pipeline_.now() + work::kRepairWait);
  });
}

bool Collector::review(const ChannelId& id) {
  const Milestone milestone = reviews_.at(id);
  const std::uint64_t row = reviews_.items().at(id).row.value();
  const auto is_recent = [&](crdt::WallTime time) {
    return pipeline_.age_of(time) < pipeline_.policy.give_up_after;
  };
  const auto document = pipeline_.context.document(id.incident_key());
  if (!document || pipeline_.outbox.deliveries().full()) return false;
  if (!admits(id, **document)) return !milestone || !is_recent(*milestone);
  // An incident whose phase was never set has no follow-ups.
  const Incident incident = read_incident(**document, id);
  if (!milestone && incident.phase.shown == nullptr) return true;
  // Without the incidents that were merged into this one: their messages keep their own ids.
  const auto history = load_history(pipeline_.context, id, crdt::Document(), {}, Handlings::kAll);
  if (!history) return false;
  const crdt::WallTime trigger = milestone.value_or(crdt::WallTime::max());
  for (const Activity& activity : *history) {
    if (milestone && !activity.command && is_recent(activity.time)) {
      queue(messages_of(id, activity), row, trigger);
    }
  }
  const auto created = pipeline_.subscription.find(kFollowUpCreated);
  const bool selected = created != pipeline_.subscription.end();
  const crdt::WallTime since = selected ? std::min(created->second, trigger) : crdt::WallTime{};
  const StatusSet& statuses = settings_of(pipeline_.context).statuses;
  queue(follow_up_messages(id, *history, statuses, since), row, trigger);
  return true;
}

void Collector::queue(std::vector<Message> messages, std::uint64_t row, crdt::WallTime trigger) {
  for (Message& message : messages) {
    const auto type = pipeline_.subscription.find(message.type);
    if (type == pipeline_.subscription.end()) continue;
    // Only an activity from a slow clock excuses the early dates of the history that it brings.
    const std::uint64_t arrival = trigger < type->second ? row : 0;
    if (!pipeline_.start.precedes(type->second, message.cause.time, arrival)) continue;
    queue_message(pipeline_, std::move(message), row);
  }
}

std::optional<std::uint64_t> Collector::oldest_row() const {
  const auto waiting = pipeline_.outbox.deliveries().oldest_row();
  const auto reviewed = reviews_.oldest_row();
  return waiting && reviewed ? std::min(waiting, reviewed) : std::max(waiting, reviewed);
}

}  // namespace slack::webhooks
