// Who is reminded of what, and when.
#include <algorithm>
#include <optional>

#include "slack/domain/incident/notices/notices.h"
#include "slack/domain/incident/notices/recipients.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/domain/people/local_time.h"
#include "slack/domain/status/publishing.h"
#include "slack/runtime/feature/packed.h"

namespace slack::incident {
namespace {

// Outside Slack. It also keeps a peer that starts from reporting what came due long ago.
constexpr std::chrono::hours kReminderNewsFor{1};
constexpr std::chrono::seconds kResolvedPageGrace = std::chrono::minutes(10);
constexpr int kPublicReminderRounds = 6;
constexpr std::chrono::hours kWeeklyReminderHour{9};

std::vector<Reminder> status_page_reminders(const IncidentView& view) {
  std::vector<Reminder> reminders;
  const bool is_over = view.incident.resolved();
  for (const auto& shown : open_public_incidents(view.context, view.id, view.document)) {
    const auto loaded = status_page::load_page_settings(view.context);
    if (!loaded || !*loaded) break;
    const status_page::PageSettings& page = **loaded;
    reminders.push_back(
        {Reminder::Kind::kStatusPage, shown.id,
         std::max(shown.latest().stored_at,
                  is_over ? view.incident.phase.time() : crdt::WallTime()),
         is_over ? std::min(page.remind_after, kResolvedPageGrace) : page.remind_after,
         kPublicReminderRounds, page.url_of(shown.id)});
  }
  return reminders;
}

// The channel gets each round, but only the latest of those that are due. Once it is archived, the
// lead gets them.
void remind_in_slack(const IncidentView& view, const Reminder& reminder, DueNotices& notices) {
  const std::string to(view.incident.archived ? view.incident.lead.value() : kToChannel);
  if (view.incident.archived && !carries_to(view.context, view.carrier, to)) return;
  const crdt::WallTime now = view.context.slack_time();
  const auto add = [&](crdt::WallTime due) {
    notices.push_back(
        {to, due, reminder,
         crdt::request_id_of({"reminder", reminder.name, std::to_string(unix_seconds(due))})});
  };
  const std::vector<crdt::WallTime> times = reminder.times(view.incident);
  const auto next = std::ranges::upper_bound(times, now);
  if (next != times.begin() && *(next - 1) >= now - kNoticeLifetime) add(*(next - 1));
  if (next != times.end()) add(*next);
}

// A person gets only the first round.
void remind_outside_slack(const IncidentView& view, Recipients& people, const Reminder& reminder,
                          DueNotices& notices) {
  const std::vector<crdt::WallTime> times = reminder.times(view.incident);
  if (times.empty()) return;
  const std::string lead(view.incident.lead.value());
  std::set<std::string> users{lead};
  if (reminder.kind == Reminder::Kind::kTask) {
    // One notice for each task that nobody has would flood the lead.
    const auto assignees = find_task(view.document, reminder.name).value().assignees();
    users = {assignees.begin(), assignees.end()};
  } else if (lead.empty()) {
    users = people.participants();
  }
  people.add_for(
      notices, users,
      {"", times.front(), reminder, crdt::request_id_of({reminder.name, pack(times.front())}),
       "reminder", kReminderNewsFor});
}

// Whether the carrier has anyone to remind.
bool is_reminded(const IncidentView& view, const Recipients& people) {
  if (view.incident.merged_into) return false;
  if (people.is_in_slack()) return view.incident.channel.has_value();
  return view.incident.declared &&
         std::ranges::any_of(people.participants(),
                             [&](const std::string& user) { return people.is_carried(user); });
}

class ReviewRules {
 public:
  ReviewRules(const IncidentView& view, Recipients& people)
      : view_(view), people_(people), clocks_(view.context), now_(view.context.slack_time()) {}

  DueNotices notices_for(const ReviewSettings& reviews) {
    if (const auto due = postmortem_due(view_.document, view_.incident, view_.settings, reviews))
      add_postmortem(*due);
    const TaskList list = reviews.weekly_follow_ups ? read_tasks(view_.document) : TaskList();
    for (const Task& task : list.tasks) {
      if (!task.open(view_.settings.statuses)) continue;
      for (const std::string& user : task.assignees()) {
        if (people_.is_carried(user)) add_follow_up(task, user);
      }
    }
    return std::move(notices_);
  }

 private:
  // The first of the user's working hours from `time` on. An outbox dates its receipt by that. In
  // Slack, a reminder that is late also waits for such an hour.
  crdt::WallTime in_working_hours(const std::string& user, crdt::WallTime time) {
    if (people_.is_in_slack()) time = std::max(time, now_);
    while (!clocks_.is_working_time(user, time)) time += std::chrono::hours(1);
    return time;
  }

  void add_postmortem(crdt::WallTime due) {
    const std::string lead(view_.incident.lead.value());
    if (!people_.is_carried(lead) || now_ >= due + kPostmortemRemindedWithin) return;
    due = in_working_hours(lead, due);
    if (!people_.is_in_slack()) {
      people_.add_for(notices_, {lead},
                      {"", due, PostmortemDue{}, crdt::request_id_of({"postmortem"}), "reminder"});
    } else if (!people_.lacks_access(lead)) {
      notices_.push_back({lead, due, PostmortemDue{}});
    }
  }

  // On Monday morning, from the week after the resolution on. Whoever holds a task may see its
  // incident, even if that is private.
  void add_follow_up(const Task& task, const std::string& user) {
    const crdt::WallTime local = clocks_.local(user, now_);
    const crdt::WallTime this_week = now_ - (local - users::start_of_week(local));
    for (const int ahead : {0, 1}) {
      const crdt::WallTime week = this_week + std::chrono::weeks(ahead);
      if (view_.incident.phase.time() >= week) continue;
      const crdt::WallTime due = week + kWeeklyReminderHour;
      const FollowUpDue what{task, week};
      if (people_.is_in_slack()) {
        notices_.push_back({user, in_working_hours(user, due), what});
      } else {
        notices_.push_back(
            {user, due, what, crdt::request_id_of({"follow-ups", user, pack(due)}), "reminder"});
      }
    }
  }

  const IncidentView& view_;
  Recipients& people_;
  users::LocalClocks clocks_;
  crdt::WallTime now_;
  DueNotices notices_;
};

}  // namespace

std::vector<status_page::PublicIncident> open_public_incidents(FeatureContext& context,
                                                               const ChannelId& id,
                                                               const crdt::Document& document) {
  auto found = status_page::public_incidents_of(context, id, document);
  if (!found) return {};
  std::erase_if(*found, [](const status_page::PublicIncident& one) {
    return !one.is_shown() || one.is_maintenance() || is_final(one.latest().stage);
  });
  return *std::move(found);
}

DueNotices reminder_notices_of(const IncidentView& view) {
  Recipients people(view);
  DueNotices notices;
  if (!is_reminded(view, people)) return notices;
  for (const auto& some :
       {status_page_reminders(view), reminders_of(view.document, view.incident, view.settings)}) {
    for (const Reminder& reminder : some) {
      people.is_in_slack() ? remind_in_slack(view, reminder, notices)
                           : remind_outside_slack(view, people, reminder, notices);
    }
  }
  return notices;
}

DueNotices review_notices_of(const IncidentView& view) {
  Recipients people(view);
  if (!view.incident.resolved() || !is_reminded(view, people)) return {};
  const auto reviews = reviews_of(view.context);
  return reviews ? ReviewRules(view, people).notices_for(*reviews) : DueNotices();
}

}  // namespace slack::incident
