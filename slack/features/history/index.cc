#include "slack/features/history/index.h"

#include <algorithm>
#include <utility>

#include "crdt/base/injected_bugs.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/oncall/setup.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"

namespace slack::history {
namespace {

using incident::HistoryType;

constexpr std::string_view kFiringRows = "r";
constexpr std::string_view kIndexCompleteRow = "complete";
constexpr std::chrono::minutes kRefreshAfter{1};
constexpr std::chrono::seconds kSweepEveryMax = std::chrono::hours(12);
constexpr std::size_t kAlertsPerRefresh = 64;
constexpr std::size_t kRowsPerSweep = 1000;

FiringRow row_of_firing(const std::string& alert, const alerts::AlertFiring& firing) {
  FiringRow row{
      alert,        firing.heading,  incident::join_names(firing.homes), "", firing.started,
      firing.ended, firing.ended_by, 1 + firing.removed_before};
  std::set<std::string> policies;
  std::optional<crdt::WallTime> first_paged;
  for (const alerts::HistoryEvent& event : firing.events) {
    const bool is_by_person = PersonId(event.actor).is_person();
    if (event.type == HistoryType::kPageStarted) {
      policies.insert(event.subject);
      if (!event.is_quiet && !first_paged) first_paged = event.at;
    } else if (event.type == HistoryType::kSent && PersonId(event.subject).is_person()) {
      const std::uint64_t id = crdt::injected(crdt::Bug::kInsightsCountMessages)
                                   ? event.id
                                   : alerts::history_id({event.page, event.subject});
      if (!std::ranges::contains(row.paged, id, &PagedOne::id))
        row.paged.push_back({event.subject, event.at, id, event.is_quiet});
    } else if (event.type == HistoryType::kAcknowledged && row.acknowledged_by.empty()) {
      row.acknowledged_by = event.actor;
      if (first_paged)
        row.acknowledged_after = std::chrono::floor<std::chrono::seconds>(event.at - *first_paged);
    }
    row.was_worked_on |=
        is_by_person &&
        (event.type == HistoryType::kNoted || event.type == HistoryType::kAttached ||
         event.type == HistoryType::kEscalated || event.type == HistoryType::kReassigned);
  }
  row.policies = incident::join_names(policies);
  return row;
}

// An alert keeps its pages when their first alert's firing is removed.
void copy_shared_events(FeatureContext& context, const std::string& alert,
                        const std::set<std::uint64_t>& ids, crdt::WallTime kept_from) {
  const auto history =
      load_alert_history(context, alert, alerts::SharedPages::kForEachAlert, kept_from);
  if (!history) return;
  alerts::HistoryEvents events;
  for (const alerts::AlertFiring& firing : history->firings) {
    std::ranges::copy_if(firing.events, std::back_inserter(events), [&](const auto& one) {
      return !one.page.empty() && ids.contains(one.id);
    });
  }
  if (!events.empty()) append_history(context, alert, std::move(events));
}

}  // namespace

void FiringIndex::changed(const std::string& alert, std::uint64_t row) {
  if (changed_.empty()) refresh_at_ = context_.now().steady + kRefreshAfter;
  changed_row_ = changed_row_.value_or(row);
  changed_.insert(alert);
  if (alerts::own_cutoff(alert, context_.cutoff()) != crdt::WallTime()) stale_.insert(alert);
  purger_.alert_changed(alert);
}

std::optional<std::uint64_t> FiringIndex::oldest_row() const {
  return stale_row_ ? stale_row_ : changed_row_;
}

std::vector<std::pair<std::string, FiringRow>> FiringIndex::read(const std::string& after,
                                                                 std::size_t count) {
  std::vector<std::pair<std::string, FiringRow>> rows;
  rows.reserve(count);
  context_.local_rows().scan(
      kFiringRows, after, [&](crdt::BytesView key, const crdt::Result<crdt::BytesView>& value) {
        if (value) {
          rows.emplace_back(key, unpack<FiringRow>(*value));
        } else {
          const std::string_view rest = key.substr(kFiringRows.size() + sizeof(std::uint64_t));
          stale_.emplace(rest.substr(0, rest.find(' ')));
        }
        return rows.size() < count;
      });
  return rows;
}

std::set<std::string> FiringIndex::sharers_of(const std::string& alert) const {
  std::set<std::string> sharers;
  context_.local_rows().scan('p' + alert, {}, [&](crdt::BytesView key, const auto&) {
    sharers.emplace(key.substr(1 + alert.size()));
    return true;
  });
  return sharers;
}

void FiringIndex::refresh(const std::string& alert) {
  if (alerts::record_key(alert).empty()) return;
  // A peer that is cut off has no majority to correct its clock.
  const crdt::WallTime kept_from =
      context_.cluster().partitioned() ? crdt::WallTime() : context_.expiry_time() - keep_;
  const auto history =
      load_alert_history(context_, alert, alerts::SharedPages::kForEachAlert, kept_from);
  if (!history) return;                         // The log reports the repair.
  if (!purger_.purge_record(*history)) return;  // The next sweep finds its rows again.
  if (!history->outdated.empty()) {
    for (const std::string& other : sharers_of(alert))
      copy_shared_events(context_, other, history->outdated, kept_from);
    context_.update(alerts::history_key(alert), context_.cluster_time(),
                    [&](crdt::Edit& edit) { alerts::remove_events(edit, history->outdated); });
  }
  const crdt::LocalRows rows = context_.local_rows();
  std::vector<std::string> keys;
  for (const alerts::AlertFiring& firing : history->firings) {
    const auto start = static_cast<std::uint64_t>(firing.started.time_since_epoch().count());
    keys.push_back(
        crdt::concat(kFiringRows, crdt::big_endian(~start), alert, " ", pack(firing.number)));
    rows.put(keys.back(), pack(row_of_firing(alert, firing)));
  }
  for (const std::string& first : history->first_alerts)
    rows.put(keys.emplace_back(crdt::concat("p", first, alert)), "");
  if (const auto earlier = rows.get('a' + alert); earlier && *earlier) {
    for (const std::string& key : unpack<std::vector<std::string>>(**earlier)) {
      if (!std::ranges::contains(keys, key)) rows.erase(key);
    }
  }
  keys.empty() ? rows.erase('a' + alert) : rows.put('a' + alert, pack(keys));
}

// A store has no rows after an upgrade or a restore.
void FiringIndex::back_fill() {
  const auto mark = context_.local_rows().get(kIndexCompleteRow);
  is_marked_ = mark && *mark;
  is_complete_ = is_marked_ || scan_.done();
  if (is_complete_) return;
  for (const std::string& key : scan_.next(context_)) {
    if (alerts::is_record_key(key)) stale_.insert(alerts::alert_id(key));
  }
  if (scan_.done() && stale_.empty()) back_fill();
}

void FiringIndex::sweep() {
  const crdt::RetentionCutoff& cutoff = context_.cutoff();
  const crdt::WallTime kept_from = context_.expiry_time() - keep_;
  const auto rows = read(swept_.value(), kRowsPerSweep);
  for (const auto& [position, row] : rows) {
    if ((row.ended && *row.ended < kept_from) ||
        alerts::is_purged_firing(row.alert, incident::split_names(row.homes), row.started,
                                 row.ended, cutoff))
      stale_.insert(row.alert);
  }
  swept_ = rows.size() < kRowsPerSweep ? std::nullopt : std::optional(rows.back().first);
}

crdt::Instant FiringIndex::tick() {
  const crdt::Instant now = context_.now().steady;
  if (now >= sweep_at_) {
    oncall::OnCallSetup setup(context_);
    keep_ = setup.safeguards().keep_ended;
    if (setup.incomplete()) return now + kRefreshAfter;
    sweep_at_ = now + std::min(keep_, kSweepEveryMax);
    swept_ = "";
    purger_.examine_all_services();
    for (const std::string& alert : changed_) purger_.alert_changed(alert);
    for (const auto& [key, time] : context_.cutoff().documents()) {
      if (alerts::is_record_key(key)) stale_.insert(alerts::alert_id(key));
    }
  }
  if (stale_.empty() && swept_) sweep();
  if (stale_.empty() && !is_complete_) back_fill();
  if (stale_.empty() && now >= refresh_at_) {
    refresh_at_ = crdt::Instant::max();
    stale_row_ = std::exchange(changed_row_, std::nullopt);
    for (const std::string& alert : std::exchange(changed_, {})) {
      stale_.insert(alert);
      stale_.merge(sharers_of(alert));
    }
  }
  for (std::size_t i = 0; i < kAlertsPerRefresh && !stale_.empty(); ++i)
    refresh(stale_.extract(stale_.begin()).value());
  if (stale_.empty()) stale_row_.reset();
  // A store without alerts gets its mark with the first one.
  if (is_complete_ && !is_marked_ &&
      !context_.document_keys(documents::kAlertPrefix, {}, 1).empty()) {
    context_.local_rows().put(kIndexCompleteRow, "");
    is_marked_ = true;
  }
  const bool is_busy = !stale_.empty() || swept_ || !is_complete_;
  const crdt::Instant next = std::min({purger_.tick(keep_), refresh_at_, sweep_at_});
  return std::max(now + work::kSlicePause, is_busy ? now : next);
}

}  // namespace slack::history
