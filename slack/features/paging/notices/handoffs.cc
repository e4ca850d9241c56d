#include "slack/features/paging/notices/handoffs.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "crdt/document/path.h"
#include "slack/base/text/comma_list.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/oncall/colleagues.h"
#include "slack/domain/oncall/review.h"
#include "slack/domain/people/people_list.h"
#include "slack/domain/people/shift_personas.h"
#include "slack/features/paging/notices/shift_notices.h"
#include "slack/features/paging/send/notices.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"
#include "slack/runtime/feature/shared_config.h"

namespace slack::paging {
namespace {

constexpr std::string_view kHandoffPath = "handoff";  // In the schedule's document.
// In the schedule's document, "left/<user>" holds the time at which a peer noticed the leaver.
constexpr std::string_view kLeaversPath = "left";
constexpr std::chrono::hours kHandoffNewsFor{1};

constexpr std::chrono::hours kScheduleRecheckEvery{1};  // For deactivations and clock changes.
// A handoff that is dated further in the future comes from a wrong clock.
constexpr std::chrono::minutes kHandoffClockLeadMax{15};

std::string mention_of(const std::string& user) { return mention(user); }

std::string shift_ended_text(const std::string& schedule, const People& people) {
  return "Your shift for " + schedule + " has ended. " +
         (people.empty() ? "Nobody" : comma_list(people, mention_of)) +
         (people.size() > 1 ? " are" : " is") + " on call now.";
}

// `people` are the others who are on call.
std::string shift_began_text(const std::string& schedule, const std::string& until,
                             const People& people, bool has_phone) {
  return "📟 You are on call for " + schedule + until +
         (people.empty() ? "" : ", with " + comma_list(people, mention_of)) + '.' +
         (has_phone ? ""
                    : " You cannot be paged while Slack is down. Add a contact in the console, "
                      "under On-call &gt; You.");
}

std::string still_open_text(const std::vector<std::string>& alerts) {
  constexpr std::size_t kShownMax = 10;
  if (alerts.empty()) return "\nNo alert is firing.";
  std::string text = "\n" + count_of(alerts.size(), "alert") + " still firing:";
  for (std::size_t i = 0; i < std::min(alerts.size(), kShownMax); ++i) text += "\n• " + alerts[i];
  return alerts.size() > kShownMax ? text + "\nThe console's Alerts page has the rest." : text;
}

std::string leaver_text(const Addressee& to, const std::string& schedule, const std::string& leaver,
                        const std::vector<Shift>& turns) {
  const auto hole = std::ranges::find(turns, People(), &Shift::people);
  return "⚠️ " + mention(leaver) + " is deactivated, and still has turns in " + to.bold(schedule) +
         ". " +
         (hole == turns.end() ? "Others in the schedule now get them."
                              : "Nobody is on call" + to.span(hole->start, hole->end) + '.') +
         " Add an override, or ask an operator to change the rotation.";
}

void store_shift_persona(FeatureContext& context, const std::string& user,
                         const std::string& schedule, const std::string& emoji) {
  if (user.empty()) return;
  context.update(person_key(user), context.cluster_time(),
                 [&](crdt::Edit& edit) { users::write_shift_persona(edit, schedule, emoji); });
}

}  // namespace

Handoffs::Handoffs(AlertWatch& watch, Outboxes& outboxes)
    : context_(watch.context()),
      watch_(watch),
      outboxes_(outboxes),
      scan_(kScheduleEntries),
      queue_(context_, {.items_per_pass = 4, .rests = true}) {}

work::Prefixes Handoffs::follows() const {
  return {kScheduleEntries, documents::kSchedule.prefix, documents::kResponder.prefix,
          users::kPeopleEntries, documents::kAccount.prefix};
}

bool Handoffs::changed(const work::Change& change) {
  const std::string_view key = change.key;
  const std::string name(key.substr(key.rfind('/') + 1));
  if (key.starts_with(kScheduleEntries) || documents::kSchedule.has(key)) {
    schedule_changed(name);
  } else if (documents::kResponder.has(key)) {
    person_changed(name);
  } else {
    for (const std::string& user : users::PeopleList(context_).ids_of(name)) person_changed(user);
  }
  return true;
}

std::optional<crdt::Instant> Handoffs::tick() {
  for (const std::string& key : scan_.next(context_)) {
    schedule_changed(key.substr(kScheduleEntries.size()));
  }
  return queue_.run([this](const std::string& name) { examine(name); });
}

void Handoffs::person_changed(const std::string& user) {
  const auto named = schedules_.find(user);
  if (named == schedules_.end()) return;
  for (const std::string& schedule : named->second) schedule_changed(schedule);
}

void Handoffs::announce_handoff(OnCallSetup& setup, const std::string& name,
                                const Schedule& schedule, const Handoff& handoff,
                                const std::set<std::string>& on_call) {
  const crdt::WallTime now = setup.peer().now;
  if (handoff.number <= 1 || handoff.at + kHandoffNewsFor < now) return;
  // Someone who gains a Slack account has another id, and the same shift.
  std::set<std::string> before;
  for (const std::string& user : split_names(handoff.from))
    before.insert(setup.people().id_of(user));
  const std::set<std::string> after = split_names(handoff.to);
  const std::string first = first_name(setup.reader(), kScheduleKeys, name);
  People changed;
  std::ranges::set_symmetric_difference(before, after, std::back_inserter(changed));
  for (const std::string& user : changed) {
    if (setup.contacts(user).empty() || after.contains(user) != on_call.contains(user)) continue;
    People others(on_call.begin(), on_call.end());
    std::erase(others, user);
    const Addressee to(context_, outboxes_, user);
    std::string text = shift_ended_text(to.bold(name), others);
    if (after.contains(user)) {
      const auto own = shifts_of(user, schedule, setup.peer().utc_offset, now, now + kLookAhead);
      const bool ends = !own.empty() && own.front().end < now + kLookAhead;
      text = shift_began_text(to.bold(name), ends ? " until " + to.time(own.front().end) : "",
                              others, !to.is_in_slack() || setup.contacts(user).size() > 1) +
             still_open_text(watch_.firing_for(name));
    }
    const auto latest = announced_.insert_or_assign({name, user}, handoff.number).first;
    to.tell({.kind = "handoff",
             .occasion = {handoff.at, crdt::request_id_of({"handoff", first,
                                                           std::to_string(handoff.number), user})},
             .title = after.contains(user) ? "Your shift has begun" : "Your shift has ended",
             .text = std::move(text),
             .news_for = kHandoffNewsFor,
             .is_outdated = [latest, number = handoff.number] { return latest->second > number; }});
  }
}

void Handoffs::announce_leavers(OnCallSetup& setup, const std::string& name,
                                const Schedule& schedule, const crdt::Document& stored) {
  const crdt::WallTime now = setup.peer().now;
  for (const std::string& user : schedule.people()) {
    schedules_[user].insert(name);
    const std::string path = crdt::child_path(kLeaversPath, user);
    const crdt::Leaf* noticed = stored.winner(path);
    const auto since = schedule.deactivated.find(user);
    // A peer whose clock is behind must not take a deactivation that others see for a return.
    const bool returned = since == schedule.deactivated.end();
    if (returned ? noticed == nullptr : since->second > now) continue;
    const auto turns =
        turns_left_by(user, schedule, setup.peer().utc_offset, now, now + kLookAhead);
    if (!returned && turns.empty()) continue;
    if (returned || noticed == nullptr) {
      if (context_.owns(kPagingOwnerKey)) {
        context_.update(schedule_key(setup.reader(), name), now, [&](crdt::Edit& edit) {
          returned ? edit.remove(path) : edit.write(path, pack(now));
        });
      } else {
        queue_.wait_until(name, context_.now().steady + work::kOwnerWait);
      }
      continue;
    }
    const auto at = unpack<crdt::WallTime>(noticed->value);
    const std::string first = first_name(setup.reader(), kScheduleKeys, name);
    // An outbox sends each id once, and a person can leave twice.
    const std::string occasion = std::to_string(at.time_since_epoch().count());
    for (const std::string& other : colleagues_in(schedule, setup.peer())) {
      const Addressee to(context_, outboxes_, other);
      to.tell({"leaver",
               {at, crdt::request_id_of({"leaver", first, user, occasion, other})},
               "Someone has left your schedule",
               leaver_text(to, name, user, turns)});
    }
  }
}

void Handoffs::examine(const std::string& name) {
  const crdt::Instant steady = context_.now().steady;
  OnCallSetup setup(context_);
  if (const std::string present = present_name(setup.reader(), kScheduleKeys, name);
      present != name)
    return schedule_changed(present);
  const std::string first = first_name(setup.reader(), kScheduleKeys, name);
  const auto schedule = setup.schedule(name);
  const auto document = context_.copy_of(schedule_key(setup.reader(), name));
  if (!document || setup.incomplete()) return queue_.wait_until(name, steady + work::kRepairWait);
  const crdt::Leaf* stored = document->winner(kHandoffPath);
  const Handoff last = stored == nullptr ? Handoff() : unpack<Handoff>(stored->value);
  if (!schedule) {
    for (const std::string& user : split_names(last.to))
      store_shift_persona(context_, user, first, "");
    return;
  }
  for (const std::string& zone : schedule->zones()) publish_zone_rules(context_, zone);
  const crdt::WallTime now = setup.peer().now;
  const CurrentShift duty = shift_at(*schedule, setup.peer().utc_offset, now);
  const crdt::WallTime recheck = now + kScheduleRecheckEvery;
  queue_.wait_until(name, steady + (std::min(duty.until.value_or(recheck), recheck) - now));
  announce_leavers(setup, name, *schedule, *document);
  announce_coming_shifts(context_, outboxes_, setup, name, *schedule);

  const std::set<std::string> on_call(duty.people.begin(), duty.people.end());
  announce_handoff(setup, name, *schedule, last, on_call);
  if (last.number == 0 || last.to != join_names(on_call)) {
    // Peers whose clocks or data differ must not overrule each other, so only the owner writes.
    if (!context_.owns(kPagingOwnerKey)) return queue_.wait_until(name, steady + work::kOwnerWait);
    // Two peers can both be the owner. The one whose clock is behind must not undo a handoff.
    if (now < last.at && last.at <= now + kHandoffClockLeadMax)
      return queue_.wait_until(name, steady + work::kPollEvery);
    for (const std::string& user : split_names(last.to)) {
      if (!on_call.contains(user)) store_shift_persona(context_, user, first, "");
    }
    context_.update(schedule_key(setup.reader(), name), now, [&](crdt::Edit& edit) {
      edit.write(kHandoffPath, pack(Handoff{last.number + 1, now, last.to, join_names(on_call)}));
    });
    return;
  }
  // Both sides of a partition may have made a handoff, to different people.
  for (const std::string& user : schedule->people())
    store_shift_persona(context_, user, first, on_call.contains(user) ? schedule->persona : "");
}

}  // namespace slack::paging
