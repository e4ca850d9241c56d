#include "slack/features/history/workload_recorder.h"

#include <algorithm>
#include <map>
#include <ranges>
#include <utility>

#include "slack/domain/alert/workload_table.h"
#include "slack/domain/incident/model/history.h"
#include "slack/domain/incident/model/incident.h"

namespace slack::history {
namespace {

using incident::EventType;

constexpr std::string_view kWorkloadOwnerKey = "workload";
constexpr std::string_view kBackFilledRow = "workload";
constexpr std::chrono::minutes kIncidentChangesCollect{2};  // Each look reads the whole timeline.
constexpr std::chrono::minutes kFirstUpkeepAfter{5};  // A peer that starts has more urgent work.
constexpr std::chrono::hours kClockLookEvery{6};
constexpr std::size_t kStintsMax = 500;  // They fit into a value.
constexpr std::size_t kIncidentWeight = 25;
constexpr std::size_t kUpkeepWeightPerPass = 50;
constexpr std::size_t kRowsPerBackFill = 20;

// Corrections are left out, because they would change a month that has ended. Returns nothing if
// the declaration has expired or been purged.
std::optional<std::map<std::string, oncall::Stints>> stints_in(const incident::History& history) {
  std::map<std::string, oncall::Stints> stints;
  bool is_declared = false;
  bool is_open = false;
  for (const incident::Activity& activity : history) {
    const auto has = [&](EventType type) {
      return std::ranges::contains(activity.events, type, &incident::Event::type);
    };
    is_declared |= has(EventType::kDeclared);
    is_open |= has(EventType::kDeclared) || has(EventType::kReopened);
    if (PersonId(activity.actor).is_person()) {
      oncall::Stints& own = stints[activity.actor];
      if (is_open && (own.empty() || own.back().end) && own.size() < kStintsMax)
        own.push_back({activity.time});
    }
    if (!has(EventType::kResolved) && !has(EventType::kWithdrawn)) continue;
    is_open = false;
    for (oncall::Stints& own : std::views::values(stints)) {
      if (!own.empty() && !own.back().end) own.back().end = activity.time;
    }
  }
  return is_declared ? std::optional(std::move(stints)) : std::nullopt;
}

}  // namespace

WorkloadRecorder::WorkloadRecorder(FeatureContext& context, FiringIndex& index)
    : context_(context), index_(index), incidents_(context, {.items_per_pass = 2, .rests = true}) {}

std::chrono::seconds WorkloadRecorder::wait_for_owner() const {
  return context_.owns(kWorkloadOwnerKey) ? std::chrono::seconds(0) : work::kOwnerWait;
}

bool WorkloadRecorder::changed(const work::Change& change) {
  const std::string key(change.key);
  if (const auto known = incidents_.items().find(key);
      known != incidents_.items().end() && known->second.row)
    return true;
  incidents_.set_row(key, change.row);
  incidents_.wait_until(key, context_.now().steady + kIncidentChangesCollect + wait_for_owner());
  return true;
}

void WorkloadRecorder::catch_up(work::Steps& steps) {
  if (context_.read_only()) return;
  if (index_.is_complete()) plan_back_fill(steps);
  for (const auto& [key, item] : incidents_.items())
    steps.then([this, key, others = item.state] { record(key, others); }, kIncidentWeight);
}

void WorkloadRecorder::record(const std::string& key, std::set<std::string> others) {
  const auto id = incident::ChannelId::from_key(key);
  const auto document = context_.copy_of(key);
  if (!id || !document) return;  // A repair reports the incident again.
  const auto history = incident::load_history(context_, *id, *document);
  if (!history) return;
  const incident::Incident found = read_incident(*document, *id);
  auto derived = stints_in(*history);
  if (derived) others.insert_range(std::views::keys(*derived));

  const crdt::WallTime now = context_.cluster_time();
  const oncall::Month last = oncall::month_at(now);
  oncall::Month first = last - std::chrono::months(1);
  if (!history->empty())
    first =
        std::clamp(oncall::month_at(history->front().time), last - oncall::kWorkloadKept, first);
  for (const std::string& person : others) {
    oncall::Stints stored;
    for (oncall::Month month = last; month >= first && stored.empty();
         month -= std::chrono::months(1))
      stored = oncall::stored_stints(context_, month, person, id->name());
    oncall::Stints stints = derived ? (*derived)[person] : stored;
    if (found.merged_into) stints.clear();  // The other incident's history has them.
    // An incident also ends, without an event, when it is purged or its channel is archived.
    if (!found.open() && !stints.empty() && !stints.back().end)
      stints.back().end = stored.empty() ? history->back().time : stored.back().end.value_or(now);
    for (oncall::Month month = first; month <= last; month += std::chrono::months(1)) {
      if (derived || !stints.empty())
        oncall::store_stints(context_, month, person, id->name(), stints);
    }
  }
}

// The record lacks what has happened before the upgrade from a release that did not keep it.
void WorkloadRecorder::plan_back_fill(work::Steps& steps) {
  if (const auto mark = context_.local_rows().get(kBackFilledRow); mark && *mark) return;
  steps.repeat([this, position = std::string()]() mutable {
    const auto rows = index_.read(position, kRowsPerBackFill);
    for (const auto& [key, row] : rows) {
      position = key;
      for (const PagedOne& one : row.paged) {
        if (!one.is_quiet)
          oncall::count_page(context_, one.person, one.id,
                             {one.at, row.heading.home, row.heading.is_hidden});
      }
    }
    return rows.size() < kRowsPerBackFill;
  });
  steps.nest([this](work::Steps& inner) {
    for (std::string& key : context_.document_keys(documents::kIncident.prefix, {}, SIZE_MAX))
      inner.then([this, key = std::move(key)] { record(key, {}); }, kIncidentWeight);
  });
  steps.then([this] { context_.local_rows().put(kBackFilledRow, ""); });
}

// That carries an open stint into a new month, and ends one whose incident has been purged.
void WorkloadRecorder::revisit_open_stints(const std::string& key) {
  const auto document = context_.copy_of(key);
  if (!document) return;
  for (const auto& [name, stints] : oncall::read_workload(*document).incidents) {
    if (stints.empty() || stints.back().end) continue;
    const std::string incident = documents::kIncident.key(name);
    incidents_.add(incident).emplace(oncall::person_in_workload_key(key));
    incidents_.wait_until(incident, context_.now().steady + wait_for_owner());
  }
}

void WorkloadRecorder::plan_closing(work::Steps& steps, oncall::Month month) {
  struct Closing {
    Closing(FeatureContext& context, oncall::Month month)
        : setup(context), table(context, setup, {Role::kOperator}, oncall::times_of(month)) {}

    oncall::OnCallSetup setup;
    alerts::WorkloadTable table;
  };
  const auto closing = std::make_shared<Closing>(context_, month);
  closing->table.add_steps(steps);
  steps.nest([=, this](work::Steps& inner) {
    if (closing->setup.incomplete() || closing->table.rows.empty()) return;
    for (const alerts::WorkloadRow& row : closing->table.rows)
      inner.then([=, this] { oncall::store_label(context_, month, row.person, row.label); });
    const oncall::Month kept = oncall::month_at(context_.expiry_time()) - oncall::kWorkloadKept;
    for (const std::string& key :
         context_.document_keys(documents::kWorkload.prefix, {}, SIZE_MAX)) {
      if (key >= documents::kWorkload.key(oncall::month_text(kept))) break;
      inner.then(
          [=, this] { context_.update(key, context_.cluster_time(), oncall::erase_workload); });
    }
    inner.then([=, this] { oncall::mark_closed(context_, month); });
  });
}

void WorkloadRecorder::plan_day(oncall::Month month) {
  const oncall::Month ended = month - std::chrono::months(1);
  for (const oncall::Month one : {ended, month}) {
    upkeep_.for_each([=, this] { return oncall::workload_keys(context_, one); },
                     std::bind_front(&WorkloadRecorder::revisit_open_stints, this));
  }
  for (oncall::Month one = ended; one >= month - oncall::kWorkloadKept;
       one -= std::chrono::months(1)) {
    upkeep_.nest([=, this](work::Steps& inner) {
      if (!oncall::is_closed(context_, one)) plan_closing(inner, one);
    });
  }
}

std::optional<crdt::Instant> WorkloadRecorder::tick() {
  const crdt::Instant now = context_.now().steady;
  if (look_at_ == crdt::Instant::min() || (now >= look_at_ && !index_.is_complete()))
    look_at_ = now + kFirstUpkeepAfter;
  if (now >= look_at_) {
    const auto time = context_.cluster_time().time_since_epoch();
    const auto day = std::chrono::floor<std::chrono::days>(time);
    plan_back_fill(upkeep_);
    if (std::exchange(day_, day) != day) plan_day(oncall::month_at(crdt::WallTime(time)));
    const auto until_midnight =
        std::chrono::ceil<std::chrono::seconds>(day + std::chrono::days(1) - time);
    look_at_ =
        now + std::min<std::chrono::seconds>(until_midnight + wait_for_owner(), kClockLookEvery);
    has_upkeep_ = true;
  }
  for (std::size_t spent = 0; has_upkeep_ && spent < kUpkeepWeightPerPass;) {
    const std::size_t weight = upkeep_.run_next();
    has_upkeep_ = weight != 0;
    spent += weight;
  }
  std::optional<crdt::Instant> next =
      incidents_.run([this](const std::string& key) { record(key, incidents_.at(key)); });
  keep_earliest(next, has_upkeep_ ? now + work::kSlicePause : look_at_);
  return next;
}

}  // namespace slack::history
