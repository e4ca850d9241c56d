#include "slack/features/paging/notices/reminder_notices.h"

#include <algorithm>

#include "slack/domain/incident/model/reminders.h"
#include "slack/domain/incident/model/tasks.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/domain/people/local_time.h"
#include "slack/domain/people/people_list.h"

namespace slack::paging {
namespace {

// For further changes, and for other peers' receipts after a start.
constexpr std::chrono::seconds kReminderSettlesIn{5};
constexpr std::chrono::hours kWeeklyReminderHour{9};
constexpr std::size_t kFollowUpsListedMax = 10;

// Returns whom the reminder asks, and what it says.
std::pair<std::set<std::string>, PersonalNotice> reminder_notice(const Followers& followers,
                                                                 const crdt::Document& document,
                                                                 const Reminder& reminder) {
  const std::string lead(followers.incident().lead.value());
  std::set<std::string> users = lead.empty() ? followers.participants() : std::set{lead};
  PersonalNotice notice{.kind = "reminder",
                        .title = capitalized(followers.name()) + " has no lead",
                        .text = "Take the lead, or give it to someone."};
  if (reminder.kind == Reminder::Kind::kUpdate) {
    notice.title = "An update on " + followers.name() + " is due";
    notice.text = "There has been no status update for " + duration_text(reminder.delay) + '.';
  } else if (const auto task = find_task(document, reminder.name)) {
    // One notice for each task that nobody has would flood the lead.
    const std::vector<std::string> assignees = task->assignees();
    users = {assignees.begin(), assignees.end()};
    notice.title = "Your task in " + followers.name() + " is waiting";
    notice.text = crdt::concat("#", task->label(), " ", in_quotes(task->markup()),
                               " has not changed for ", duration_text(reminder.delay), ".");
  }
  return {std::move(users), std::move(notice)};
}

}  // namespace

ReminderNotices::ReminderNotices(FeatureContext& context, Outboxes& outboxes)
    : context_(context),
      outboxes_(outboxes),
      scan_at_(context.now().steady + kReminderSettlesIn),
      incidents_(context, {.items_per_pass = 8, .rests = true}),
      owners_(context, {.rests = true}) {}

void ReminderNotices::changed(const ChannelId& id) {
  incidents_.wait_until(id, context_.now().steady + kReminderSettlesIn);
}

bool ReminderNotices::has_people_without_slack() {
  return !context_.settings().has_slack ||
         !context_.document_keys(users::config_key_of(users::kPeopleKeys, ""), {}, 1).empty();
}

std::optional<crdt::Instant> ReminderNotices::tick() {
  constexpr std::chrono::milliseconds kReminderScanPause{100};
  const crdt::Instant now = context_.now().steady;
  if (!scan_.done() && now >= scan_at_) {
    const bool is_needed = has_people_without_slack();
    for (const std::string& key : scan_.next(context_)) {
      const auto id = is_needed ? ChannelId::from_key(key) : std::nullopt;
      if (id) incidents_.wait_until(*id, now);
    }
    scan_at_ = now + kReminderScanPause;
  }
  auto deadline = incidents_.run([this](const ChannelId& id) { examine(id); });
  keep_earliest(deadline,
                owners_.run([this](const std::string& user) { remind_of_follow_ups(user); }));
  if (!scan_.done()) keep_earliest(deadline, scan_at_);
  return deadline;
}

template <class Key>
bool ReminderNotices::reached(work::Queue<Key>& queue, const Key& key, crdt::WallTime time) {
  return queue.reached(key, context_.now().steady + (time - context_.slack_time()));
}

void ReminderNotices::examine(const ChannelId& id) {
  if (!has_people_without_slack()) return;
  const auto document = context_.copy_of(id.incident_key());
  if (!document) return incidents_.wait_until(id, context_.now().steady + work::kRepairWait);
  const Followers followers(context_, outboxes_, id, *document);
  const Incident& incident = followers.incident();
  const auto is_outside_slack = [&](const std::string& user) {
    return PersonId(user).is_person() && !Addressee(context_, outboxes_, user).is_in_slack();
  };
  if (!incident.declared || incident.merged_into ||
      std::ranges::none_of(followers.participants(), is_outside_slack)) {
    return;
  }
  const Settings& settings = settings_of(context_);
  for (const Reminder& reminder : reminders_of(*document, incident, settings)) {
    const std::vector<crdt::WallTime> times = reminder.times(incident);
    if (times.empty() || !reached(incidents_, id, times.front())) continue;
    auto [users, notice] = reminder_notice(followers, *document, reminder);
    notice.occasion = {times.front(), crdt::request_id_of({reminder.name, pack(times.front())})};
    notice.news_for = std::chrono::hours(1);
    followers.tell(users, std::move(notice));
  }
  const auto reviews = incident.resolved() ? reviews_of(context_) : crdt::Error("");
  if (!reviews) return;
  if (const auto due = postmortem_due(*document, incident, settings, *reviews))
    remind_of_postmortem(id, followers, *due);
  for (const Task& task : read_tasks(*document).tasks) {
    for (const std::string& user : task.assignees()) {
      if (!task.open(settings.statuses) || !is_outside_slack(user)) continue;
      follow_ups_[user].insert(id);
      owners_.wait_until(user, context_.now().steady + kReminderSettlesIn);
    }
  }
}

void ReminderNotices::remind_of_postmortem(const ChannelId& id, const Followers& followers,
                                           crdt::WallTime due) {
  const std::string lead(followers.incident().lead.value());
  if (lead.empty() || due + kPostmortemRemindedWithin < context_.slack_time()) return;
  users::LocalClocks clocks(context_);
  while (!clocks.is_working_time(lead, due)) due += std::chrono::hours(1);
  if (!reached(incidents_, id, due)) return;
  followers.tell({lead},
                 {.kind = "reminder",
                  .occasion = {due, crdt::request_id_of({"postmortem"})},
                  .title = "The postmortem of " + followers.name() + " is due",
                  .text = "You led that incident, and its postmortem is not ready for review."});
}

// On Monday morning. Whoever holds a task may see its incident, even if that is private.
void ReminderNotices::remind_of_follow_ups(const std::string& user) {
  const crdt::WallTime now = context_.slack_time();
  const auto offset = users::LocalClocks(context_).local(user, now) - now;
  const crdt::WallTime week = users::start_of_week(now + offset) - offset;
  const crdt::WallTime due = week + kWeeklyReminderHour;
  if (!reached(owners_, user, due)) return;
  const Settings& settings = settings_of(context_);
  std::size_t count = 0;
  std::string text;
  std::erase_if(follow_ups_[user], [&](const ChannelId& id) {
    const auto document = context_.copy_of(id.incident_key());
    if (!document) return false;
    const Followers followers(context_, outboxes_, id, *document);
    if (!followers.incident().resolved() || followers.incident().merged_into) return true;
    bool has_none = true;
    for (const Task& task : read_tasks(*document).tasks) {
      if (!task.open(settings.statuses) || !task.assigned(user)) continue;
      has_none = false;
      if (followers.incident().phase.time() >= week || ++count > kFollowUpsListedMax) continue;
      text += crdt::concat(text.empty() ? "• " : "\n• ", excerpt(task.markup()), " · from ",
                           followers.name(), task.due.empty() ? "" : " · due on ",
                           due_phrase(task.due));
    }
    return has_none;
  });
  if (follow_ups_[user].empty()) {
    follow_ups_.erase(user);
    return;
  }
  std::ignore = reached(owners_, user, due + std::chrono::weeks(1));
  const auto reviews = reviews_of(context_);
  if (count == 0 || !reviews || !reviews->weekly_follow_ups) return;
  Addressee(context_, outboxes_, user)
      .tell({.kind = "reminder",
             .occasion = {due, crdt::request_id_of({"follow-ups", user, pack(due)})},
             .title = "You have " + count_of(count, "open follow-up") + " from earlier weeks",
             .text = std::move(text),
             .console_path = "/tasks"});
}

}  // namespace slack::paging
