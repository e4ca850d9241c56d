#include "slack/workspace/chat/notify/wording.h"

#include <algorithm>
#include <map>
#include <optional>
#include <variant>

#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/incident/render/narrate.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/render/postmortem.h"
#include "slack/domain/incident/render/task_lines.h"
#include "slack/workspace/chat/notify/notice_phrases.h"

namespace slack::chat {
namespace {

class SlackWording {
 public:
  SlackWording(const IncidentView& view, const std::string& to, bool can_read)
      : view_(view), incident_(view.incident), to_(to), can_read_(can_read) {}

  NoticeWords operator()(const ActivityNews& news) const {
    return to_ == kToChannel ? for_channel(news.activity) : for_thread(news.activity);
  }

  NoticeWords operator()(const Invited& invited) const {
    return {{crdt::concat("The ", invited.playbook, " playbook has added you", place(), ".")}};
  }

  // As in an appointment, only the channel is named.
  NoticeWords operator()(const TicketFailed& failed) const {
    const Event& event = failed.event;
    NoticeWords words{{crdt::concat("⚠️ Task #", event.label, place(), " has no ticket. ",
                                    excerpt(event.after, 400))}};
    const auto task = find_task(view_.document, event.task);
    if (task && may_get_ticket(*task, view_.settings))
      words.offers = {{"Try again", {RunText{"ticket " + task->label()}, channel()}}};
    return words;
  }

  NoticeWords operator()(const Appointed& appointed) const {
    const Event& event = appointed.event;
    const std::string actor = mention(appointed.actor);
    const std::string where = incident_.direct ? " in a direct message" : place();
    if (event.type != EventType::kTaskAssigned) {
      const std::string role =
          event.subject.empty() ? "lead" : escaped(event.subject, kRoleCharsMax);
      const bool is_shown = can_read_ && incident_.declared;
      return {{actor + kRoleGivenPhrase + role + " role" + where + '.' +
               (is_shown ? '\n' + incident_headline(incident_, view_.settings) : "")}};
    }
    const auto task = can_read_ ? find_task(view_.document, event.task) : std::nullopt;
    const std::string line = actor + kTaskAssignedPhrase + event.label + where + '.';
    NoticeWords words{{task ? line + '\n' + task_line(*task, view_.settings) : line}};
    if (task && task->open(view_.settings.statuses)) {
      words.offers = {{"Done", press_on({FieldKind::kStatus, event.task}, kDone)},
                      {"Drop", press_on(event.field().value(), kOff)}};
    }
    return words;
  }

  NoticeWords operator()(const PageEnded& ended) const {
    const std::string deed = ended.canceled_by.empty()
                                 ? "Nobody has answered"
                                 : mention(ended.canceled_by) + " has canceled";
    return {{crdt::concat("📟 ", deed, " your page for ",
                          EntryNames(view_.context).target(ended.target), place(), ".")}};
  }

  NoticeWords operator()(const Replaced& replaced) const {
    const FieldId& field = replaced.field;
    if (replaced.is_hidden) return {{"⚠️ One of your changes was replaced."}};
    if (field.kind == FieldKind::kSection) {
      return {
          {crdt::concat("📝 Someone else ", kSectionEditedPhrase, field.subject, " of ",
                        postmortem_link("a postmortem"),
                        " at the same time as you. Both versions are kept. Please combine them.")}};
    }
    const auto task = find_task(view_.document, field.task);
    const auto phrase_of = [&](std::string_view value) {
      return conflict_phrase(task ? &*task : nullptr, field, value, view_.settings);
    };
    const std::string kept = phrase_of(replaced.kept);
    const bool shows_text = task && field.kind != FieldKind::kText;
    NoticeWords words{{"⚠️ " + field_phrase(field, task ? task->label() : "") +
                       (shows_text ? ' ' + in_quotes(task->markup(), 60) : "") + place() +
                       ": you set " + phrase_of(replaced.lost) + "; " + mention(replaced.winner) +
                       " set " + kept +
                       (replaced.is_concurrent ? kValueInConflictPhrase : kValueReplacedPhrase) +
                       "Kept: " + kept + '.'}};
    words.offers = {{"Use mine", press_on(field, replaced.lost)},
                    {"Keep", replaced.is_concurrent ? press_on(field, replaced.kept)
                                                    : Press{Dismiss{}, channel()}}};
    return words;
  }

  NoticeWords operator()(const Reminder& reminder) const {
    const std::string age = duration_text(view_.context.slack_time() - reminder.since);
    const std::string_view lead = incident_.lead.value();
    const std::string please = lead.empty() ? "Please" : mention(lead) + ", please";
    NoticeWords words{.is_offer_primary = true};
    switch (reminder.kind) {
      case Reminder::Kind::kNoLead:
        words.lines = {
            crdt::concat("⏰ This incident ", kNoLeadReminderPhrase, ". Who will take it?")};
        words.offers = {
            {"Take the lead", {set_if_unchanged(view_.document, {FieldKind::kLead}, kMe)}}};
        break;
      case Reminder::Kind::kUpdate:
        words.lines = {crdt::concat("⏰ There has been ", kUpdateReminderPhrase, " for ", age, ". ",
                                    please, " post one.")};
        words.offers = {offer_command("Post an update", "update")};
        break;
      case Reminder::Kind::kTask:
        words.lines = {crdt::concat(
            "⏰ ", kTaskReminderPhrase, " ", age, ": ",
            task_line(find_task(view_.document, reminder.name).value(), view_.settings))};
        break;
      case Reminder::Kind::kStatusPage: {
        const std::string link = '<' + escape(reminder.url) + "|the status page>";
        words.lines = {crdt::concat(
            incident_.resolved()
                ? "⏰ This incident is resolved, but " + link + " still shows it as open. "
                : "⏰ Customers have had no update on " + link + " for " + age + ". ",
            please, " publish an update.")};
        words.offers = {
            {"Publish an update", {RunText{"publish"}, to_ == kToChannel ? "" : channel()}}};
        break;
      }
    }
    return words;
  }

  NoticeWords operator()(const PostmortemDue&) const {
    return {{"📝 You led " + incident_phrase() + ", and its postmortem is not ready for review. " +
             postmortem_link("Write it")}};
  }

  NoticeWords operator()(const FollowUpDue& follow_up) const {
    const Task& task = follow_up.task;
    return {{"• " + (can_read_ ? excerpt(task.markup()) : "Task #" + task.label()) + " · from " +
             incident_phrase() + due_suffix(task, view_.context.slack_time())}};
  }

  NoticeWords operator()(const MergeItem& item) const {
    const bool names_channel = to_ != kToChannel && !incident_.direct;
    NoticeWords words{
        {crdt::concat(item.kind == MergeItem::Kind::kMerged ? "" : "⚠️ ",
                      names_channel ? "In " + channel_mention(channel()) + ": " : "", item.text)},
        item.offers};
    if (to_ == kToChannel) return words;
    for (Offer& offer : words.offers) offer.press.channel = channel();
    return words;
  }

 private:
  [[nodiscard]] const std::string& channel() const {
    return (incident_.channel ? *incident_.channel : view_.id).channel;
  }

  [[nodiscard]] std::string place() const {
    return incident_.direct ? "" : kPlacePhrase + channel_mention(channel());
  }

  [[nodiscard]] std::string incident_phrase() const {
    if (can_read_ && !incident_.title.value().empty())
      return in_quotes(incident_.title.value(), 60);
    return "an incident" + place();
  }

  [[nodiscard]] std::string postmortem_link(std::string_view label) const {
    return crdt::concat("<", escape(postmortem_url(view_.context.settings(), view_.id)), "|", label,
                        ">");
  }

  [[nodiscard]] Press press_on(const FieldId& field, std::string_view value) const {
    return {set_if_unchanged(view_.document, field, value), channel()};
  }

  [[nodiscard]] NoticeWords for_channel(const Activity& activity) const {
    std::string_view emoji;
    for (const Event& event : activity.events) {
      if (emoji.empty()) emoji = channel_emoji(event);
    }
    std::map<std::string, std::optional<Task>, std::less<>> tasks;
    const auto find = [&](std::string_view id) -> const Task* {
      const auto [cached, added] = tasks.try_emplace(std::string(id));
      std::optional<Task>& task = cached->second;
      if (added) task = find_task(view_.document, id);
      return task ? &*task : nullptr;
    };
    const Narrator narrator{.settings = view_.settings,
                            .task = find,
                            .note_chars_max = 2000,
                            .local_times = true,
                            .entries = EntryNames(view_.context)};
    NoticeWords words;
    for (const std::string& deed : narrator.deeds(activity))
      words.lines.push_back(crdt::concat(emoji, " ", mention(activity.actor), " ", deed, "."));
    return words;
  }

  // It does not name the incident, because it outlasts the summary if the channel becomes private.
  [[nodiscard]] NoticeWords for_thread(const Activity& activity) const {
    NoticeWords words;
    for (const Event& event : activity.events) {
      std::string line = event.type == EventType::kResolved ? "🏁 The incident is resolved."
                                                            : "🚨 The incident has been reopened.";
      if (event.type == EventType::kSeverityChanged) {
        line = "🚨 The severity is now " +
               value_phrase({FieldKind::kSeverity}, event.after, view_.settings) + '.';
      } else if (event.type == EventType::kUpdatePosted) {
        line = "📣 Update from " + mention(activity.actor) + ": " + passage(event.after, 1000);
      } else if (event.type == EventType::kPageUnanswered) {
        line = "⚠️ Nobody has answered the page for " +
               EntryNames(view_.context).target(event.subject) + ". The incident is unattended.";
      }
      words.lines.push_back(std::move(line));
    }
    return words;
  }

  const IncidentView& view_;
  const Incident& incident_;
  const std::string& to_;
  bool can_read_;
};

}  // namespace

bool NoticeWords::write(ReplyBuilder& out) const {
  if (!std::ranges::all_of(lines, [&](const std::string& line) { return out.line(line); }))
    return false;
  if (!offers.empty()) out.offer(offers, is_offer_primary);
  return true;
}

NoticeWords words_of(const IncidentView& view, const DueNotice& notice, bool can_read) {
  return std::visit(SlackWording(view, notice.to, can_read), notice.what);
}

}  // namespace slack::chat
