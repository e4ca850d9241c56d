#include "slack/workspace/chat/notify/notices.h"

#include <algorithm>

#include "slack/base/ids/person_id.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/model/postmortem_parts.h"
#include "slack/domain/incident/render/merge_report.h"
#include "slack/domain/incident/render/narrate.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/render/postmortem.h"
#include "slack/domain/incident/render/task_lines.h"
#include "slack/domain/people/notice_choices.h"
#include "slack/workspace/chat/notify/announcer.h"
#include "slack/workspace/chat/notify/courier.h"
#include "slack/workspace/chat/notify/notice_phrases.h"

namespace slack::chat {
namespace {

// An audience. For the channel of a playbook, that follows it.
constexpr const char* kSummaryThread = "#";

std::string channel_of_thread(const Turn& turn, const std::string& audience) {
  return audience == kSummaryThread ? turn.settings.announcements_of(turn.address().installation)
                                    : audience.substr(1);
}

// The incident's document names them, and can arrive after the activity.
void add_further_threads(const Turn& turn, PendingActivity& pending) {
  if (!turn.incident.declared || !pending.audiences.contains(kSummaryThread) ||
      std::exchange(pending.has_all_threads, true)) {
    return;
  }
  for (const std::string& channel : announcement_channels(turn)) {
    if (channel != channel_of_thread(turn, kSummaryThread))
      pending.audiences.insert(kSummaryThread + channel);
  }
}

bool is_news_for_thread(const Activity& activity, const Event& event) {
  using enum EventType;
  if (event.type == EventType::kResolved || event.type == kReopened) return true;
  if (event.type == kPageUnanswered || event.type == kUpdatePosted) return true;
  return event.type == kSeverityChanged &&
         std::ranges::count(activity.events, kDeclared, &Event::type) == 0;
}

// It does not name the incident, because it outlasts the summary if the channel becomes private.
bool write_for_thread(ReplyBuilder& out, const Turn& turn, const Activity& activity) {
  for (const Event& event : activity.events) {
    if (!is_news_for_thread(activity, event)) continue;
    std::string line = event.type == EventType::kResolved ? "🏁 The incident is resolved."
                                                          : "🚨 The incident has been reopened.";
    if (event.type == EventType::kSeverityChanged) {
      line = "🚨 The severity is now " +
             value_phrase({FieldKind::kSeverity}, event.after, turn.settings) + '.';
    } else if (event.type == EventType::kUpdatePosted) {
      line = "📣 Update from " + mention(activity.actor) + ": " + passage(event.after, 1000);
    } else if (event.type == EventType::kPageUnanswered) {
      line = "⚠️ Nobody has answered the page for " +
             EntryNames(turn.handle.context).target(event.subject) +
             ". The incident is unattended.";
    }
    if (!out.line(std::move(line))) return false;
  }
  return true;
}

// Returns the emoji of an event that the channel is told about, or "".
std::string_view channel_emoji(const Event& event) {
  using enum EventType;
  switch (event.type) {
    case kTaskFinished:
      return event.after == kCanceled ? "🚫" : "✅";
    case kTaskReopened:
      return "↩️";
    case kTaskAssigned:  // A group has no DM, so it is mentioned in the channel.
      return PersonId(event.subject).is_slack_group() ? "👉" : "";
    case kDeclared:
    case kSeverityChanged:
    case kReopened:
      return "🚨";
    case EventType::kResolved:
      return "🏁";
    case kLeadChanged:
    case kRoleChanged:
      return "👤";
    case kWithdrawn:
    case kRenamed:
    case kMarked:
    case kPhaseChanged:
    case kUpdatePosted:
    case kUpdateWithdrawn:
    case kPublished:
    case kUnpublished:
      return "📣";
    case kCallChanged:
      return "📞";
    case kServiceChanged:
      return "🏷️";
    case kTicketCreated:
    case kTicketClosed:
      return "🎫";
    case kPostmortemStateChanged:
      return "📝";
    case kPlaybookApplied:
      return "📋";
    case kAlertFired:
    case kAlertsCapped:
      return "🔔";
    case kAlertResolved:
      return "🔕";
    case kPageStarted:
    case kPageStepSkipped:
    case kPageAcknowledged:
    case kPageUnanswered:
    case kPageHeld:
      return "📟";
    default:
      return "";
  }
}

bool write_for_channel(ReplyBuilder& out, const Turn& turn, Activity activity) {
  // The phrases for a resolution and a playbook count these events.
  std::erase_if(activity.events, [](const Event& event) {
    const bool counted = event.type == EventType::kFollowUpCreated ||
                         (event.type == EventType::kTaskAdded && !event.subject.empty());
    return !counted && channel_emoji(event).empty();
  });
  std::string_view emoji;
  std::map<std::string, std::optional<Task>, std::less<>> tasks;
  for (const Event& event : activity.events) {
    if (emoji.empty()) emoji = channel_emoji(event);
  }
  const auto find = [&](std::string_view id) -> const Task* {
    const auto [cached, added] = tasks.try_emplace(std::string(id));
    std::optional<Task>& task = cached->second;
    if (added) task = find_task(turn.document, id);
    return task ? &*task : nullptr;
  };
  for (const std::string& deed : Narrator{.settings = turn.settings,
                                 .task = find,
                                 .note_chars_max = 2000,
                                 .local_times = true,
                                 .entries = EntryNames(turn.handle.context)}
                                     .deeds(activity)) {
    if (!out.line(std::string(emoji) + ' ' + mention(activity.actor) + ' ' + deed + '.'))
      return false;
  }
  return true;
}

Press press_on(const Turn& turn, const FieldId& field, std::string_view value) {
  return {set_if_unchanged(turn.document, field, value), turn.address().channel};
}

// Whoever is appointed may not be a member of a private channel, so only the channel is named.
bool write_appointment(ReplyBuilder& out, const Turn& turn, const Activity& activity,
                       const Event& event, bool is_public) {
  const std::string actor = mention(activity.actor);
  const std::string where = turn.incident.direct
                                ? " in a direct message"
                                : kPlacePhrase + channel_mention(turn.address().channel);
  if (event.type != EventType::kTaskAssigned) {
    const std::string role = event.subject.empty() ? "lead" : escaped(event.subject, kRoleCharsMax);
    const bool shown = is_public && turn.incident.declared;
    return out.line(actor + kRoleGivenPhrase + role + " role" + where + '.' +
                    (shown ? '\n' + incident_headline(turn.incident, turn.settings) : ""));
  }
  const auto task = is_public ? find_task(turn.document, event.task) : std::nullopt;
  const std::string line = actor + kTaskAssignedPhrase + event.label + where + '.';
  if (!out.line(task ? line + '\n' + task_line(*task, turn.settings) : line)) return false;
  if (task && task->open(turn.settings.statuses)) {
    out.offer({{"Done", press_on(turn, {FieldKind::kStatus, event.task}, std::string(kDone))},
               {"Drop", press_on(turn, *event.field(), std::string(kOff))}});
  }
  return true;
}

struct Collision {
  FieldId field;
  std::string lost;
  std::string kept;
  std::string winner;
  bool concurrent = false;
};

bool write_collision(ReplyBuilder& out, const Turn& turn, const Collision& collision) {
  const auto task = find_task(turn.document, collision.field.task);
  const std::string kept = value_phrase(collision.field, collision.kept, turn.settings);
  const bool shows_text = task && collision.field.kind != FieldKind::kText;
  const std::string line =
      "⚠️ " + field_phrase(collision.field, task ? task->label() : "") +
      (shows_text ? ' ' + in_quotes(task->markup(), 60) : "") +
      (turn.incident.direct ? "" : kPlacePhrase + channel_mention(turn.address().channel)) +
      ": you set " + value_phrase(collision.field, collision.lost, turn.settings) + "; " +
      mention(collision.winner) + " set " + kept +
      (collision.concurrent ? kValueInConflictPhrase : kValueReplacedPhrase) + "Kept: " + kept +
      '.';
  if (!out.line(line)) return false;
  out.offer({{"Use mine", press_on(turn, collision.field, collision.lost)},
             {"Keep", collision.concurrent ? press_on(turn, collision.field, collision.kept)
                                           : Press{Dismiss{}, turn.address().channel}}});
  return true;
}

bool is_appointment_for(const Turn& turn, const Event& event, const std::string& user) {
  return event.appointee() == user &&
         users::wants_notice(turn.handle.context, user, event.notice_kind());
}

bool has_failed_ticket(const Event& event, const std::string& user) {
  return event.type == EventType::kTicketFailed && event.subject == user;
}

// As in an appointment, only the channel is named.
bool write_ticket_failure(ReplyBuilder& out, const Turn& turn, const Event& event) {
  if (!out.line(crdt::concat(
          "⚠️ Task #", event.label,
          turn.incident.direct ? "" : kPlacePhrase + channel_mention(turn.address().channel),
          " has no ticket. ", excerpt(event.after, 400)))) {
    return false;
  }
  const auto task = find_task(turn.document, event.task);
  if (task && may_get_ticket(*task, turn.settings))
    out.offer({{"Try again", {RunText{"ticket " + task->label()}, turn.address().channel}}});
  return true;
}

bool write_for_user(ReplyBuilder& out, const Turn& turn, const Activity& activity,
                    const std::string& user, bool is_public) {
  for (const Event& event : activity.events) {
    if (is_appointment_for(turn, event, user) &&
        !write_appointment(out, turn, activity, event, is_public)) {
      return false;
    }
    if (has_failed_ticket(event, user) && !write_ticket_failure(out, turn, event)) return false;
    if (event.displaced != user || !event.field()) continue;
    if (is_shut_out(turn.document, turn.incident, turn.notices, user))
      return out.line("⚠️ One of your changes was replaced.");
    if (!write_collision(out, turn, {*event.field(), event.before, event.after, activity.actor})) {
      return false;
    }
  }
  return true;
}

std::optional<Activity> load_activity(FeatureContext& context, const crdt::Bytes& key) {
  const auto value = context.record(key);
  if (!value || !*value) return std::nullopt;
  auto activity = decode_activity(**value);
  return activity ? std::optional(*std::move(activity)) : std::nullopt;
}

// Whether the user has turned off every notice that the activity has for them.
bool is_unwanted(const Turn& turn, const crdt::Bytes& key, const std::string& user) {
  FeatureContext& context = turn.handle.context;
  if (!PersonId(user).is_slack_user() || !context.is_stored(users::notice_choices_key(user)))
    return false;
  const auto activity = load_activity(context, key);
  return activity && std::ranges::none_of(activity->events, [&](const Event& event) {
           return event.displaced == user || is_appointment_for(turn, event, user) ||
                  has_failed_ticket(event, user);
         });
}

// Completes the notice about the activity at `key`. Returns false if it has to wait.
bool prepare_notice(Turn& turn, const crdt::Bytes& key, ChatNotice& notice) {
  std::optional<bool> shown = true;
  if (notice.to.starts_with(kSummaryThread)) {
    const PostedSummary* summary = current_summary(turn, channel_of_thread(turn, notice.to));
    if (summary == nullptr || is_public(turn) != true) return false;
    notice.to = summary->channel;
    notice.thread = summary->ts;
    const auto activity = load_activity(turn.handle.context, key);
    notice.is_broadcast =
        activity &&
        std::ranges::count(activity->events, EventType::kPageUnanswered, &Event::type) > 0;
  } else if (!notice.to.empty()) {
    shown = is_public_to(turn, notice.to);
  }
  notice.write = [&turn, &key, to = notice.to, shown](ReplyBuilder& out) {
    const auto activity = load_activity(turn.handle.context, key);
    if (!activity) return true;
    if (to.empty()) return write_for_channel(out, turn, *activity);
    return PersonId(to).is_slack_user() ? write_for_user(out, turn, *activity, to, shown == true)
                                        : write_for_thread(out, turn, *activity);
  };
  return shown.has_value();
}

// One owner can have been refused while another created the channel. Without a user to tell, Muster
// keeps trying.
bool lacks_channel_for_good(const Turn& turn) {
  return !turn.record.refused.empty() && !turn.incident.channel &&
         (PersonId(turn.incident.declared_by).is_slack_user() || !turn.incident.open());
}

// Returns the notices that are delivered for good, as opposed to those of an intent.
std::set<NoticeId> delivered_notices(const NoticeRecord& record) {
  std::set<NoticeId> delivered = record.covered;
  for (const auto& [id, delivery] : record.intents) {
    for (const NoticeId notice : delivery.notice_ids()) delivered.erase(notice);
  }
  return delivered;
}

// The user who wrote last is asked to combine the versions. A token has no DM.
void collect_section_conflicts(Turn& turn, std::vector<ChatNotice>& notices) {
  for (const std::string_view section : sections_in_conflict(turn.document)) {
    std::vector<const crdt::Leaf*> versions = section_versions(turn.document, section);
    std::erase_if(versions, [](const crdt::Leaf* one) {
      return !PersonId(one->origin.author).is_slack_user();
    });
    if (versions.empty()) continue;
    const crdt::Leaf& latest = *versions.back();
    const std::string& author = latest.origin.author;
    if (time_of(latest.timestamp) < turn.now - kMergeNewsLast ||
        is_shut_out(turn.document, turn.incident, turn.notices, author)) {
      continue;
    }
    std::string line =
        std::string("📝 Someone else ") + kSectionEditedPhrase + std::string(section) + " of <" +
        escape(postmortem_url(turn.handle.context.settings(), turn.handle.id)) +
        "|a postmortem> at the same time as you. Both versions are kept. Please combine them.";
    notices.push_back({notice_id({"section", latest.path, to_string(latest.origin.request)}),
                       author, time_of(latest.timestamp), false,
                       [line = std::move(line)](ReplyBuilder& out) { return out.line(line); }});
  }
}

}  // namespace

std::set<std::string> audiences_of(const Activity& activity) {
  std::set<std::string> audiences;
  for (const Event& event : activity.events) {
    if (!channel_emoji(event).empty()) audiences.insert("");
    if (is_news_for_thread(activity, event)) audiences.insert(kSummaryThread);
    if (event.type == EventType::kTicketFailed && PersonId(event.subject).is_slack_user())
      audiences.insert(event.subject);
    for (const std::string_view user : {event.appointee(), std::string_view(event.displaced)}) {
      if (PersonId(user).is_slack_user() && user != activity.actor) audiences.emplace(user);
    }
  }
  return audiences;
}

void collect_activities(Turn& turn, std::vector<ChatNotice>& notices) {
  auto& activities = turn.handle.memory.activities;
  if (activities.empty()) return;
  const std::set<NoticeId> delivered = delivered_notices(turn.record);
  const std::set<std::string> announced = announcement_channels(turn);
  // They wait for each other, so that a backlog becomes one message.
  const bool ready = std::ranges::all_of(
      activities, [&](const auto& entry) { return turn.reached(entry.second.ready_at); });
  std::vector<std::pair<CausalOrder, ChatNotice>> ordered;
  for (auto entry = activities.begin(); entry != activities.end();) {
    PendingActivity& pending = entry->second;
    add_further_threads(turn, pending);
    const auto id_for = [&](const std::string& to) {
      return pending.request.high ^ notice_id({to});
    };
    std::erase_if(pending.audiences, [&](const std::string& to) {
      return delivered.contains(id_for(to)) || is_unwanted(turn, entry->first, to) ||
             (to.starts_with(kSummaryThread) && !announced.contains(channel_of_thread(turn, to))) ||
             (to.empty() && (turn.incident.direct || turn.incident.deleted));
    });
    // The record is gone if the channel has been purged.
    const auto stored = turn.handle.context.record(entry->first);
    if (pending.audiences.empty() || pending.time < turn.now - kNoticeLifetime ||
        lacks_channel_for_good(turn) || (stored && !*stored)) {
      entry = activities.erase(entry);
      continue;
    }
    const crdt::Bytes& key = (entry++)->first;
    if (!turn.incident.channel || !stored || !ready) continue;
    for (const std::string& to : pending.audiences) {
      if (turn.record.covered.contains(id_for(to))) continue;
      const crdt::WallTime time(std::chrono::seconds(pending.order.second));
      ChatNotice notice{id_for(to), to, time};
      if (prepare_notice(turn, key, notice)) ordered.emplace_back(pending.order, std::move(notice));
    }
  }
  std::ranges::stable_sort(ordered, {}, [](const auto& pair) { return pair.first; });
  for (auto& [order, notice] : ordered) notices.push_back(std::move(notice));
}

void collect_conflicts(Turn& turn, std::vector<ChatNotice>& notices) {
  collect_section_conflicts(turn, notices);
  for (const Conflict& conflict : find_conflicts(turn.document)) {
    const crdt::Leaf& shown = *conflict.field.shown;
    if (conflict.field.time() < turn.now - kMergeNewsLast) continue;
    if (!conflict.id.task.empty() && !find_task(turn.document, conflict.id.task)) continue;
    for (const crdt::Leaf* rival : conflict.field.rivals) {
      const std::string& author = rival->origin.author;
      if (!PersonId(author).is_slack_user() || turn.document.winner(left_path(author)) != nullptr)
        continue;
      if (is_shut_out(turn.document, turn.incident, turn.notices, author)) continue;
      const Collision collision{conflict.id, value_of(turn.document, conflict.id, *rival),
                                value_of(turn.document, conflict.id, shown), shown.origin.author,
                                true};
      notices.push_back({notice_id({"conflict", rival->path, to_string(rival->origin.request)}),
                         rival->origin.author, time_of(rival->timestamp), false,
                         [&turn, collision](ReplyBuilder& out) {
                           return write_collision(out, turn, collision);
                         }});
    }
  }
}

void collect_obstacles(Turn& turn, std::vector<ChatNotice>& notices) {
  const NoticeRecord& record = turn.record;
  const auto tell = [&](std::string_view what, std::string_view user, crdt::WallTime since,
                        std::string text) {
    if (!PersonId(user).is_slack_user() || since < turn.now - kNoticeLifetime) return;
    notices.push_back({notice_id({what, user}), std::string(user), since, false,
                       [text = std::move(text)](ReplyBuilder& out) { return out.line(text); }});
  };
  if (!record.absent_user.empty() && !turn.incident.direct) {
    tell("absent", record.absent_user, record.absent_since,
         "I saved your change in " + channel_mention(turn.address().channel) +
             ", but I can't post the board there because I'm not a member. Mention me in that "
             "channel to invite me, and the board will appear.");
  }
  if (lacks_channel_for_good(turn)) {
    tell("refused", turn.incident.declared_by, turn.incident.declared_at,
         "Slack would not let me create a channel for " + in_quotes(turn.incident.title.value()) +
             " (`" + escaped(record.refused, 80) +
             "`). Please create one yourself and declare the incident there.");
  }
}

}  // namespace slack::chat
