#include "slack/features/paging/pages/page_history.h"

#include <algorithm>

#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/alert/history_text.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/domain/oncall/teams.h"
#include "slack/features/paging/pages/step_people.h"
#include "slack/runtime/feature/packed.h"

namespace slack::paging {
namespace {

constexpr std::size_t kPeopleInReasonMax = 3;
constexpr std::chrono::hours kBackWithin{24};     // After that, a firing is news of its own.
constexpr std::chrono::minutes kStepDelayMax{2};  // While any peer runs.

std::string why_after_acknowledgement(const alerts::AlertRecord& record, const Answer& answer) {
  const std::string subject = "acknowledgement by " + alerts::party_text(answer.by);
  if (answer.at < record.pattern().recurred)
    return "It has happened again since the " + subject + '.';
  const bool may_be_over =
      record.source_kind() == alerts::SourceKind::kOnce && !record.is_from_muster();
  return "The " + subject + " has ended." +
         (may_be_over ? " Its monitor has not resolved it. If the problem is over, close it." : "");
}

std::string why_after_answer(const alerts::AlertRecord& record, const Answer& answer) {
  const std::string by = alerts::party_text(answer.by);
  if (answer.mutes()) return "The silence that " + by + " chose has ended.";
  if (answer.kind == Answer::Kind::kAcknowledge) return why_after_acknowledgement(record, answer);
  if (answer.kind == Answer::Kind::kUnacknowledge)
    return capitalized(by) + " took the answer back.";
  return capitalized(by) + " passed it on.";
}

// Returns "" for the first page of a firing, whose route says why.
std::string why_page_begins(FeatureContext& context, const alerts::AlertRecord& record,
                            const alerts::PageNeed& need) {
  if (is_back(context, record))
    return "It is back. If that is expected, hold it with a maintenance window.";
  const auto ended =
      std::ranges::find(record.answers, record.pages.back().follows,
                        [](const alerts::RecordedAnswer& one) { return one.given.at; });
  if (need.begins_again && ended != record.answers.end() && record.is_this_firing(ended->version))
    return why_after_answer(record, ended->given);
  if (need.is_fallback) {
    if (need.policy.empty()) return "The alert has no policy, so this is the fallback.";
    const auto own =
        std::find_if(record.pages.rbegin(), record.pages.rend(), [&](const alerts::PageEntry& one) {
          return one.policy == need.policy && !one.is_fallback;
        });
    const bool was_empty =
        own != record.pages.rend() && own->progress() != nullptr && own->progress()->tried.empty();
    return (was_empty ? "Nobody was available for " : "Nobody answered for ") +
           EntryNames(context).target(need.policy) + ", so this is the fallback.";
  }
  const alerts::PageEntry& entry = record.pages.back();
  const auto last = std::find_if(
      record.pages.rbegin() + 1, record.pages.rend(), [&](const alerts::PageEntry& one) {
        return one.policy == need.policy && !one.is_fallback && record.is_this_firing(one.version);
      });
  if (entry.continues_move) return "The alert has moved, and its escalation goes on.";
  if (last != record.pages.rend() && last->progress() != nullptr && last->progress()->hold &&
      last->version.severity == entry.version.severity)
    return "Maintenance has ended.";
  if (need.begins_again) return "The alert was reported again after it was closed.";
  if (need.rerouted_at != crdt::WallTime()) return "The alert takes another route at this hour.";
  if (last == record.pages.rend()) return need.step > 0 ? "Its escalation goes on." : "";
  if (last->version.severity != entry.version.severity) return "Its severity has changed.";
  return need.is_quiet ? "The alert still fires." : "Nobody answered the earlier page.";
}

bool has_answered_part(FeatureContext& context, const Page& page,
                       const std::set<std::string>& people, crdt::WallTime since) {
  return std::ranges::any_of(page.alerts.first, [&](const PagedAlert& alert) {
    const auto record = alerts::view_record(context, alerts::record_key(alert.id));
    const alerts::RecordedAnswer* answer =
        record && record->details ? record->latest_answer() : nullptr;
    return answer != nullptr && answer->given.at >= since && people.contains(answer->given.by);
  });
}

// Returns why an answer may not have arrived, as a sentence after a space, or "".
std::string why_answer_may_be_lost(const FeatureContext& context, crdt::WallTime due) {
  if (const auto delay = context.cluster_time() - due; delay > kStepDelayMax) {
    return " Muster was down or stalled, so this comes " +
           duration_text(std::chrono::round<std::chrono::minutes>(delay)) + " late.";
  }
  const ClusterView cluster = context.cluster();
  if (!cluster.partitioned()) return "";
  return " An answer may have gone to a Muster peer that is out of reach (" +
         std::to_string(cluster.peers - cluster.reachable) + " of " +
         std::to_string(cluster.peers) + ").";
}

std::string why_step_begins(FeatureContext& context, const Page& page, const Policy& policy,
                            OnCallSetup& setup, crdt::WallTime time) {
  const auto last = std::find_if(page.steps.rbegin(), page.steps.rend(),
                                 [](const PageStep& one) { return !one.people.empty(); });
  if (last == page.steps.rend()) {
    if (page.steps.size() <= page.start.first_step) return "";
    const std::string away = who_is_away(policy.step(page.steps.size() - 1), {}, setup, time);
    return away.empty() ? "The step before had nobody to notify." : away + '.';
  }
  if (!page.start.returns_to.empty() && &*last == &page.steps.at(page.start.first_step))
    return "It keeps coming back, and nobody has answered.";
  const std::set<std::string> people = last->responders();
  std::vector<std::string> names;
  for (const std::string& user : people) {
    if (names.size() < kPeopleInReasonMax) names.push_back(alerts::party_text(user));
  }
  const std::string who = listed_some(names, people.size());
  const bool has_failed =
      people_failed_at(page, people, static_cast<std::size_t>(page.steps.rend() - last), setup) ||
      last->is_deserted([&](const std::string& user) {
        return waking_contacts(page, user, setup).empty() && !setup.incomplete();
      });
  if (has_failed) return capitalized(who) + " could not be reached.";
  if (has_answered_part(context, page, people, last->at))
    return capitalized(who) + " answered only some of the alerts.";
  const std::string doubt = why_answer_may_be_lost(context, last->ends_at());
  if (!doubt.empty()) return "No answer from " + who + " has arrived." + doubt;
  return capitalized(who) + " did not answer for " +
         duration_text(std::chrono::round<std::chrono::seconds>(time - last->at)) + '.';
}

// Says for each person whom the step can notify why it does, such as "on call for primary".
std::map<std::string, std::string> roles_in(const PolicyStep& step, OnCallSetup& setup,
                                            crdt::WallTime time) {
  std::map<std::string, std::string> roles;
  for (const std::string& name : step.schedules) {
    const Schedule schedule = setup.schedule(name).value_or(Schedule());
    for (const std::string& user : setup.people_in({.schedules = {name}}, time)) {
      const auto cover = std::ranges::find_if(schedule.overrides, [&](const Override& one) {
        return one.person == user && one.start <= time && time < one.end;
      });
      std::string role = (schedule.is_of_next ? "backup for " : "on call for ") +
                         escape(display_name(setup.reader(), kScheduleKeys, without_next(name)));
      if (cover != schedule.overrides.end()) {
        role += cover->replaces.empty() ? " through an override"
                                        : " in place of " + mention(cover->replaces);
        if (!cover->by.empty() && cover->by != user)
          role += ", set by " + alerts::party_text(cover->by);
      }
      roles.try_emplace(user, std::move(role));
    }
  }
  for (const std::string& name : step.teams) {
    const Team team = Teams(setup).find(name).value_or(Team());
    for (const std::string& user : team.members)
      roles.try_emplace(
          user, "a member of the team " + escape(display_name(setup.reader(), kTeamKeys, name)));
  }
  for (const std::string& user : step.people) roles.try_emplace(user, "named in the policy");
  return roles;
}

// Notes in which step each person has a place, and why. It looks at the event's own step first.
void note_people(FeatureContext& context, const Page& page, const Policy& policy,
                 const alerts::HistoryEvent& common, std::set<std::string> people,
                 OnCallSetup& setup, crdt::WallTime time) {
  const auto note = [&](alerts::HistoryEvent event, const std::string& user, std::string role) {
    event.subject = user;
    event.text = std::move(role);
    const auto has_taken_shift = [&](const PolicyStep& step) {
      return std::ranges::contains(setup.present_in(step, time), user);
    };
    if (setup.is_away(user, time) && !PersonId(page.start.target).is_person() &&
        std::ranges::none_of(policy.steps, has_taken_shift))
      event.text += ", and away, but nobody else could be paged";
    note_for_page(context, page, std::move(event));
  };
  alerts::HistoryEvent event = common;
  const bool is_return =
      !page.start.returns_to.empty() && page.steps.size() == page.start.first_step;
  if (is_return) event.value = page.start.returns_to;
  const Policy own = is_return ? setup.policy_for(event.value).value_or(policy) : policy;
  for (std::size_t i = 0; i < own.steps.size() && !people.empty(); ++i) {
    event.number = (is_return ? i : common.number - 1 + i) % own.steps.size() + 1;
    const PolicyStep& step = own.steps[event.number - 1];
    for (const auto& [user, role] : roles_in(step, setup, time)) {
      if (people.erase(user) > 0)
        note(event, user, role + (step.takes_turns ? ", and next in turn" : ""));
    }
    if (people.erase(page.start.also) > 0) note(common, page.start.also, "its last holder");
  }
  for (const std::string& user : people)
    note(common, user, PersonId(user).is_room() ? "named by the service" : "named by the policy");
}

}  // namespace

void note_for_page(FeatureContext& context, const Page& page, alerts::HistoryEvent event) {
  if (page.alerts.first.empty()) return;
  event.page = page.id;
  event.is_quiet = page.alerts.is_quiet;
  event.id = alerts::history_id({page.id, name_of(event.type), event.subject, pack(event.id)});
  alerts::append_history(context, page.alerts.first.front().id, {std::move(event)});
}

void note_step(FeatureContext& context, const Page& page, const Policy& policy,
               const std::set<std::string>& people, OnCallSetup& setup, crdt::WallTime time) {
  if (page.alerts.first.empty()) return;
  const std::size_t index = page.steps.size();
  alerts::HistoryEvent event{.type = HistoryType::kStepSkipped,
                             .id = index,
                             .at = context.cluster_time(),
                             .value = page.start.target,
                             .number = index % std::max<std::size_t>(policy.steps.size(), 1) + 1};
  if (people.empty()) {
    event.text = why_step_is_empty(policy, index, setup, time);
    return note_for_page(context, page, event);
  }
  event.type = HistoryType::kStep;
  event.reason = why_step_begins(context, page, policy, setup, time);
  if (const std::string away = who_is_away(policy.step(index), people, setup, time); !away.empty())
    event.reason += crdt::concat(event.reason.empty() ? "" : " ", away, ".");
  note_people(context, page, policy, event, people, setup, time);
}

void note_newcomers(FeatureContext& context, const Page& page, const Policy& policy,
                    const std::set<std::string>& people, OnCallSetup& setup) {
  if (page.alerts.first.empty()) return;
  note_people(context, page, policy,
              {.type = HistoryType::kStep,
               .id = page.steps.size() - 1,
               .at = context.cluster_time(),
               .value = page.start.target,
               .number = 1,
               .reason = "Nobody has answered, and it is now your turn."},
              people, setup, setup.peer().now);
}

bool is_back(FeatureContext& context, const alerts::AlertRecord& record) {
  const alerts::PageEntry& entry = record.pages.back();
  const alerts::Routing now{.severity = entry.version.severity,
                            .is_urgent = !entry.version.is_quiet};
  const auto earlier = std::find_if(
      record.pages.rbegin() + 1, record.pages.rend(), [&](const alerts::PageEntry& one) {
        return one.policy == entry.policy &&
               covers_severity(one.version, now, settings_of(context));
      });
  if (earlier == record.pages.rend() || record.overruled_closure() != nullptr) return false;
  const alerts::AlertVersion& seen = earlier->version;
  return !record.is_this_firing(seen) && seen.reported >= record.pattern().widened &&
         (seen.reported > record.end.at ? seen.reported < record.pattern().rose_at
                                        : context.cluster_time() < record.end.at + kBackWithin);
}

void note_page_start(FeatureContext& context, const alerts::AlertRecord& record,
                     const alerts::PageNeed& need, const PageAlerts& named) {
  if (need.hold) return;  // The history has the silence.
  const std::string alert = alerts::alert_id(record.key);
  const std::string& page = record.pages.back().page;
  const std::string& first = named.first.at(0).id;
  std::string reason = why_page_begins(context, record, need);
  if (reason.starts_with("Nobody answered"))
    reason += why_answer_may_be_lost(context, context.cluster_time());
  alerts::append_history(context, alert,
                         {{.type = HistoryType::kPageStarted,
                           .id = alerts::history_id({page}),
                           .at = context.cluster_time(),
                           .subject = need.target,
                           .value = first == alert ? "" : first,
                           .number = named.count,
                           .page = page,
                           .is_quiet = need.is_quiet,
                           .reason = std::move(reason)}});
}

std::string why_paged(FeatureContext& context, const Page& page, const std::string& reader,
                      std::string_view verb) {
  const std::string through = PersonId(page.start.target).is_person()
                                  ? ""
                                  : " through " + EntryNames(context).target(page.start.target);
  if (page.alerts.first.empty()) {
    const std::string why = page.alerts.is_fallback
                                ? "Nobody answered for " +
                                      EntryNames(context).target(page.start.requested) +
                                      ", so this is the fallback. "
                                : "";
    return why + "Paged by " + alerts::party_text(page.start.by) + through + '.';
  }
  const auto document = context.copy_of(alerts::history_key(page.alerts.first.front().id));
  alerts::HistoryEvents events =
      document ? alerts::read_history(*document) : alerts::HistoryEvents();
  std::erase_if(events, [&](const alerts::HistoryEvent& one) { return one.page != page.id; });
  const auto step = latest_step_for(events, {reader});
  return step && PersonId(reader).is_person()
             ? alerts::HistoryNarrator(context).why_chosen(*step, verb)
             : "This page is for " + EntryNames(context).target(page.start.target) + '.';
}

}  // namespace slack::paging
