#include "slack/features/paging/notices/duty_watch.h"

#include <algorithm>

#include "crdt/base/deadline.h"
#include "slack/base/ids/person_id.h"
#include "slack/domain/people/notice_choices.h"
#include "slack/domain/people/people.h"
#include "slack/features/paging/escalate/rechecks.h"
#include "slack/features/paging/notices/duty_news.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"

namespace slack::paging {
namespace {

constexpr std::string_view kToldDutiesPath = "told";
constexpr std::string_view kUncoveredDutiesPath = "uncovered";
constexpr std::chrono::seconds kDutiesSettleIn{15};  // Edits in a row make one notice.
constexpr std::chrono::seconds kDutyBatchLasts{2};
constexpr std::chrono::hours kTimeToFindCover{1};  // After colleagues have been asked.

// After a partition, each side may have told the person something else.
std::vector<DutyChange> changes_since(OnCallSetup& setup, const std::vector<DutyTimes>& told,
                                      const DutyTimes& present, crdt::WallTime now) {
  std::vector<DutyChange> changes;
  for (const DutyTimes& one : told) {
    for (Duty& duty : duties_beyond(setup, present, one, now))
      changes.push_back({DutyChange::Kind::kGained, std::move(duty)});
    for (Duty& duty : duties_beyond(setup, one, present, now))
      changes.push_back({DutyChange::Kind::kLost, std::move(duty)});
  }
  return changes;
}

// `entries` are those that name the person, and `duties` are what they give them.
Duties uncovered_duties(OnCallSetup& setup, const std::string& user, const Duties& duties,
                        const std::set<EntryId>& entries, Interval range) {
  if (common_times({range}, times_of(setup.absences(user))).empty()) return {};
  Duties parts = uncovered_steps(setup, duties);
  for (const EntryId& id : entries) {
    if (id.family != kScheduleKeys) continue;
    parts.append_range(
        uncovered_in_schedule(setup, id.name, setup.schedule(id.name).value_or(Schedule()), range));
  }
  std::erase_if(parts, [&](const Duty& one) { return one.person != user; });
  std::ranges::stable_sort(parts, {}, &Duty::start);
  return parts;
}

// Returns all uncovered duties of each absence that has one soon. Lowers `next` to the time at
// which another absence will.
Duties uncovered_soon(OnCallSetup& setup, const std::string& user, const Duties& parts,
                      crdt::WallTime& next) {
  const crdt::WallTime now = setup.peer().now;
  Duties soon;
  for (const Absence& absence : setup.absences(user)) {
    // Whether a step is covered also depends on schedules that do not name this person.
    if (absence.end > now) next = std::min<crdt::WallTime>(next, now + std::chrono::days(1));
    Duties within;
    std::ranges::copy_if(parts, std::back_inserter(within), [&](const Duty& one) {
      return one.start < absence.end && absence.start < one.end;
    });
    if (within.empty()) continue;
    const crdt::WallTime due = std::max<crdt::WallTime>(
        within.front().start - kUncoveredNoticeAhead, absence.asked_at + kTimeToFindCover);
    if (due > now) {
      next = std::min(next, due);
    } else {
      soon.insert(soon.end(), within.begin(), within.end());
    }
  }
  return soon;
}

// Returns when to look again.
crdt::WallTime record_uncovered(crdt::Edit& edit, OnCallSetup& setup, const std::string& user,
                                const Duties& uncovered, Interval range) {
  crdt::WallTime next = crdt::WallTime::max();
  const DutyTimes present = duty_times(setup, uncovered_soon(setup, user, uncovered, next), range);
  std::vector<DutyTimes> told = stored_duty_times(edit.document(), kUncoveredDutiesPath);
  if (present.times.empty()) {
    if (!told.empty()) edit.remove(kUncoveredDutiesPath);
    return next;
  }
  const bool is_due = told.size() != 1 || told.front().renew_at <= range.first;
  if (told.empty()) told.push_back({range.second});
  std::vector<DutyChange> changes = changes_since(setup, told, present, range.first);
  if (is_due || !changes.empty()) edit.write(kUncoveredDutiesPath, pack(present));
  std::erase_if(changes, [](const DutyChange& one) { return one.kind == DutyChange::Kind::kLost; });
  for (DutyChange& change : changes) change.kind = DutyChange::Kind::kUncovered;
  if (const auto news = duty_news(setup, user, std::move(changes))) write_duty_news(edit, *news);
  return next;
}

}  // namespace

DutyWatch::DutyWatch(FeatureContext& context, Outboxes& outboxes)
    : context_(context),
      outboxes_(outboxes),
      schedule_scan_(users::config_key_of(kScheduleKeys, "")),
      policy_scan_(users::config_key_of(kPolicyKeys, "")),
      record_scan_(documents::kDuties.prefix),
      unread_(context, {.items_per_pass = 4, .rests = true}),
      people_(context, {.items_per_pass = 8, .rests = true}),
      unsent_(context, {.items_per_pass = 8, .rests = true}),
      ends_(context, outboxes) {
  unread_.wait_until({kPolicyKeys, kOperatorsTarget}, context.now().steady);
}

work::Prefixes DutyWatch::follows() const {
  return {documents::kDuties.prefix, kSetupEntries, documents::kSchedule.prefix,
          documents::kResponder.prefix, documents::kAccount.prefix};
}

bool DutyWatch::changed(const work::Change& change) {
  const std::string_view key = change.key;
  const std::string name(key.substr(key.rfind('/') + 1));
  const auto is_in = [&](std::string_view family) {
    return key.starts_with(users::config_key_of(family, ""));
  };
  if (!documents::kDuties.has(key)) batch_.reset();
  if (documents::kDuties.has(key)) {
    has_records_ = true;
    unsent_.wait_until(name, context_.now().steady);
  } else if (is_in(kScheduleKeys) || documents::kSchedule.has(key)) {
    entry_changed({kScheduleKeys, name});
  } else if (is_in(kPolicyKeys)) {
    entry_changed({kPolicyKeys, name});
  } else if (is_in(kTeamKeys)) {
    for (const auto& [id, entry] : entries_) {
      if (entry.uses.contains({kTeamKeys, name})) entry_changed(id);
    }
  } else if (is_in(kPeopleKeys) || documents::kResponder.has(key) || documents::kAccount.has(key)) {
    person_changed(name);
  }
  return true;
}

void DutyWatch::entry_changed(const EntryId& id) {
  unread_.add(id) = true;
  unread_.wait_until(id, context_.now().steady + kDutiesSettleIn / 3);
}

void DutyWatch::person_changed(const std::string& name) {
  users::PeopleList people(context_);
  for (const std::string& user : people.ids_of(name)) {
    if (people.profile(user).is_operator) entry_changed({kPolicyKeys, kOperatorsTarget});
    const auto named = entries_of_.find(user);
    if (named == entries_of_.end()) continue;
    examine_later(user, kDutiesSettleIn);
    for (const EntryId& id : named->second) entry_changed(id);
  }
}

void DutyWatch::examine_later(const std::string& user, crdt::WallClock::duration delay) {
  const auto rank = static_cast<std::int64_t>(context_.owner_rank(kPagingOwnerKey).index);
  people_.wait_until(user, context_.now().steady + delay + rank * work::kOwnerWait);
}

std::optional<crdt::Instant> DutyWatch::tick() {
  const crdt::Instant now = context_.now().steady;
  const auto name_in = [](const std::string& key) { return key.substr(key.rfind('/') + 1); };
  for (const std::string& key : schedule_scan_.next(context_))
    unread_.wait_until({kScheduleKeys, name_in(key)}, now);
  for (const std::string& key : policy_scan_.next(context_))
    unread_.wait_until({kPolicyKeys, name_in(key)}, now);
  for (const std::string& key : record_scan_.next(context_)) {
    has_records_ = true;
    unsent_.wait_until(name_in(key), now);
    examine_later(name_in(key), kDutiesSettleIn);
  }
  auto deadline = unread_.run([this](const EntryId& id) { read_entry(id, unread_.at(id)); });
  keep_earliest(deadline, unsent_.run([this](const std::string& user) { send(user); }));
  keep_earliest(deadline, ends_.tick());
  if (batch_ && std::chrono::abs(context_.cluster_time() - batch_->now) > kDutyBatchLasts)
    batch_.reset();
  keep_earliest(deadline, people_.run([&](const std::string& user) {
    examine(batch_ ? *batch_ : batch_.emplace(context_), user);
  }));
  return deadline;
}

void DutyWatch::read_entry(const EntryId& id, bool has_changed) {
  OnCallSetup setup(context_);
  Entry entry;
  if (const std::string present = present_name(setup.reader(), id.family, id.name);
      present != id.name) {
    if (has_changed) entry_changed({id.family, present});
  } else if (id.family == kScheduleKeys) {
    for (const std::string& user : setup.schedule(id.name).value_or(Schedule()).people())
      entry.steps[user] = 0;
    ends_.examine_later(id.name, kDutiesSettleIn * 2 / 3);
  } else {
    for (const Duty& duty :
         duties_in_policy(setup, id.name, {setup.peer().now, crdt::WallTime::max()}))
      entry.steps[duty.person] = duty.step;
    for (const PolicyStep& step : setup.policy(id.name).value_or(Policy()).steps) {
      for (const std::string& team : step.teams)
        entry.uses.insert({kTeamKeys, present_name(setup.reader(), kTeamKeys, team)});
      for (const std::string& name : step.schedules) {
        if (name.ends_with(kNextInRotation)) entry.uses.insert({kScheduleKeys, without_next(name)});
      }
    }
  }
  if (setup.incomplete()) return unread_.wait_until(id, context_.now().steady + work::kRepairWait);
  const Entry before = std::exchange(entries_[id], entry);
  for (const auto& [one, other] :
       {std::pair(&before, &std::as_const(entry)), std::pair(&std::as_const(entry), &before)}) {
    for (const EntryId& used : one->uses) {
      if (has_changed && used.family == kScheduleKeys && !other->uses.contains(used))
        entry_changed(used);
    }
    for (const auto& [user, step] : one->steps) {
      const auto same = other->steps.find(user);
      const bool is_same = step != 0 && same != other->steps.end() && same->second == step;
      if (!PersonId(user).is_person() || (is_same && setup.absences(user).empty())) continue;
      if (has_changed && has_records_) concerned_.insert(user);
      examine_later(user, kDutiesSettleIn * 2 / 3);
    }
  }
  for (const auto& [user, step] : before.steps) entries_of_[user].erase(id);
  for (const auto& [user, step] : entry.steps) entries_of_[user].insert(id);
  if (entry.steps.empty() && entry.uses.empty()) entries_.erase(id);
}

Duties DutyWatch::duties_in_batch(Batch& batch, const std::string& user) {
  OnCallSetup& setup = batch.setup;
  const Interval range{batch.now, batch.now + kDutiesRecordedFor};
  Duties own;
  for (const EntryId& id : entries_of_[user]) {
    const auto [known, is_new] = batch.duties.try_emplace(id);
    if (is_new) {
      known->second = id.family == kPolicyKeys
                          ? duties_in_policy(setup, id.name, range)
                          : duties_in_schedule(setup, id.name,
                                               setup.schedule(id.name).value_or(Schedule()), range);
    }
    std::ranges::copy_if(known->second, std::back_inserter(own),
                         [&](const Duty& one) { return one.person == user; });
  }
  std::ranges::stable_sort(own, {}, &Duty::start);
  return own;
}

void DutyWatch::examine(Batch& batch, const std::string& user) {
  OnCallSetup& setup = batch.setup;
  const auto retry = [&] { people_.wait_until(user, context_.now().steady + kDutiesSettleIn / 3); };
  if (unread_.size() > 0 || !schedule_scan_.done() || !policy_scan_.done() ||
      !context_.owner_rank(kPagingOwnerKey).working)
    return retry();
  if (setup.people().id_of(user) != user) return;
  const Duties duties = duties_in_batch(batch, user);
  // Someone whose departure is planned must not learn of it from a notice.
  const Interval range{batch.now, std::min<crdt::WallTime>(
                                      batch.now + kDutiesRecordedFor,
                                      setup.deactivation_of(user).value_or(crdt::WallTime::max()))};
  const Duties uncovered = uncovered_duties(setup, user, duties, entries_of_[user], range);
  const auto record = context_.copy_of(duty_record_key(user));
  const auto former = context_.copy_of(duty_record_key(setup.people().former_id_of(user)));
  if (!record || !former || setup.incomplete()) return retry();
  const DutyTimes present = duty_times(setup, duties, range);
  std::vector<DutyTimes> told =
      stored_duty_times(record->empty() ? *former : *record, kToldDutiesPath);
  const bool is_first = told.empty();
  // A peer that is cut off could bring back what the others have replaced.
  const bool is_due = is_first ? !duties.empty()
                               : told.size() > 1 || record->empty() ||
                                     (!duties.empty() && told.front().renew_at <= batch.now &&
                                      !context_.cluster().partitioned());
  crdt::WallTime next = duties.empty() ? crdt::WallTime::max()
                        : is_due       ? present.renew_at
                                       : told.front().renew_at;
  if (is_first && concerned_.contains(user)) told.push_back({range.second});
  std::vector<DutyChange> changes = changes_since(setup, told, present, batch.now);
  const bool differs = !changes.empty();
  // The notice of the handoff tells of the shift that is running.
  if (!is_first && users::wants_notice(context_, user, "handoff")) {
    std::erase_if(changes, [&](const DutyChange& one) {
      return one.duty.kind == Duty::Kind::kShift && one.duty.start <= batch.now;
    });
  }
  const bool is_stored =
      context_.update(duty_record_key(user), setup.peer().now, [&](crdt::Edit& edit) {
        if (is_due || differs) edit.write(kToldDutiesPath, pack(present));
        if (const auto news = duty_news(setup, user, changes)) write_duty_news(edit, *news);
        next = std::min(next, record_uncovered(edit, setup, user, uncovered, range));
      });
  if (!is_stored) return retry();
  concerned_.erase(user);
  if (next != crdt::WallTime::max())
    examine_later(user, next > batch.now ? next - batch.now + std::chrono::seconds(1)
                                         : std::chrono::hours(1));
}

void DutyWatch::send(const std::string& user) {
  const auto record = context_.copy_of(duty_record_key(user));
  if (!record) return unsent_.wait_until(user, context_.now().steady + work::kRepairWait);
  for (const DutyNews& news : stored_duty_news(*record))
    tell_duty_news(context_, outboxes_, user, news);
  if (record->at(kToldDutiesPath).size() > 1) examine_later(user, kDutiesSettleIn);
}

}  // namespace slack::paging
