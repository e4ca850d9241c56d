#include "slack/features/alerts/repairs.h"

#include <algorithm>
#include <chrono>

#include "crdt/base/deadline.h"
#include "slack/domain/incident/links/links.h"
#include "slack/features/alerts/show/auto_resolve.h"
#include "slack/features/alerts/show/duplicates.h"
#include "slack/features/alerts/store/follow_up.h"
#include "slack/features/alerts/store/inherited.h"
#include "slack/features/alerts/store/sender_alerts.h"
#include "slack/runtime/feature/documents.h"

namespace slack::alerts {
namespace {

constexpr std::size_t kRepairsWaitingMax = 2000;  // Beyond this, the log waits.
constexpr int kRepairAttemptsMax = 8;             // They span about three minutes.
// For an alert that is about to page. Paging waits two seconds for its incident.
constexpr std::chrono::milliseconds kRelistTurn{400};
constexpr std::size_t kRelistTurnsMax = 4;

}  // namespace

AlertRepairs::AlertRepairs(IntakeSetup& setup, AlertIndex& index, HeartbeatMonitor& heartbeats,
                           SelfMonitor& self)
    : setup_(setup),
      context_(setup.context()),
      index_(index),
      heartbeats_(heartbeats),
      self_(self),
      queue_(context_, work::QueuePolicy{.size_max = kRepairsWaitingMax}) {}

work::Prefixes AlertRepairs::follows() const {
  return {documents::kAlertGroup.prefix, documents::kIncident.prefix, documents::kKeyedAlert.prefix,
          documents::kGroupedAlert.prefix};
}

bool AlertRepairs::changed(const work::Change& change) {
  const auto& [key, row, touch] = change;
  if (queue_.full()) return false;
  if (!documents::kIncident.has(key)) {
    if (!is_record_key(key) || index_record(std::string(key))) schedule(std::string(key), row);
    return true;
  }
  const auto id = ChannelId::from_key(key);
  const auto document = context_.document(std::string(key));
  if (!id || !document) return true;
  const crdt::Leaf* group = id->is_placeholder() ? (*document)->winner(kGroupPath) : nullptr;
  const bool has_group = group != nullptr && documents::kAlertGroup.has(group->value);
  if (has_group) schedule(group->value, row);
  if (has_group || has_had_alerts(**document)) schedule(std::string(key), row);
  if (!has_group) return true;
  heartbeats_.incident_changed();
  inherit_pages(context_, *id);  // At once, or the pager would find them without alerts.
  return true;
}

std::optional<crdt::Instant> AlertRepairs::tick() {
  auto deadline = queue_.run([this](const std::string& key) { repair(key); });
  for (const std::string& key : index_.next_unindexed()) index_stored(key);
  if (!index_.is_complete()) keep_earliest(deadline, context_.now().steady + work::kSlicePause);
  return deadline;
}

bool AlertRepairs::index_record(const std::string& key) {
  const auto record = view_record(context_, key);
  if (!record) return true;
  if (record->details && !record->current().home().is_service())
    index_.add({record->current().incident, key});
  setup_.turns().note(*record);
  self_.record_changed(*record);
  index_sender_alert(context_, *record);
  // The sender of an alert that a person has closed goes on reporting it.
  index_.set_in_groups(*record, record->firing() || !record->end.closed_by.empty());
  return may_need_repair(*record, closures_of(context_));
}

void AlertRepairs::index_stored(const std::string& key) {
  if (is_record_key(key)) index_record(key);
  if (!documents::kAlertGroup.has(key)) return;
  const auto group = load_group(context_, key);
  for (const Episode& episode : group ? group->episodes : std::vector<Episode>()) {
    if (!episode.closed_at) inherit_pages(context_, episode.incident);
  }
}

void AlertRepairs::schedule(const std::string& key, std::uint64_t row) {
  if (!queue_.items().contains(key)) queue_.set_row(key, row);
  // An owner that is out of reach does not have the change.
  const bool is_own = context_.owns(key) || context_.cluster().reachable == 1;
  queue_.wait_until(key, context_.now().steady + (is_own ? work::kSlicePause : work::kOwnerWait));
}

void AlertRepairs::repair(const std::string& key) {
  bool done = true;
  if (documents::kAlertGroup.has(key)) {
    done = reconcile_group(context_, setup_.settings(), key) &&
           resolve_after_recovery(context_, setup_.settings(), index_, key);
  } else if (is_record_key(key)) {
    done = repair_records(key, {{"", key}});
    if (done) done = recover_with(key);
  } else if (const auto id = ChannelId::from_key(key)) {
    follow_merges(context_, *id);
    if (closures_of(context_)(id->name()).closure)
      done = repair_records(id->incident_key(), index_.rows_of(*id));
  }
  work::Attempts& attempts = queue_.at(key);
  if (!done && attempts.fail(context_.now().steady) < kRepairAttemptsMax)
    queue_.wait_until(key, attempts.retry_at);
}

// The alert may be the last of its incident to end, and too many to be on the timeline.
bool AlertRepairs::recover_with(const std::string& key) {
  const auto record = view_record(context_, key);
  if (!record || record->firing() || !record->details) return true;
  const std::string& group = record->current().group;
  return group.empty() || resolve_after_recovery(context_, setup_.settings(), index_, group);
}

bool AlertRepairs::repair_records(const std::string& item,
                                  const std::vector<AlertIndex::Row>& rows) {
  const auto loaded = setup_.config();
  if (!loaded) return false;
  const AlertConfig* config = *loaded;
  const IncidentLookup incidents = closures_of(context_);
  const auto turn = kRelistTurn * std::min(context_.owner_rank(item).index, kRelistTurnsMax);
  bool done = true;
  for (const AlertIndex::Row& row : rows) {
    const auto again = repair_alert(context_, *config, row.key, incidents);
    done &= again.has_value();
    if (!again || !*again) continue;
    const auto left = std::min<crdt::WallClock::duration>(**again - context_.cluster_time(),
                                                          config->safeguards.mute_after_resolve);
    queue_.wait_until(item, context_.now().steady + left + turn);
  }
  return done;
}

}  // namespace slack::alerts
