#include "slack/incident/view/moments.h"

#include <algorithm>
#include <map>

#include "slack/incident/model/messages.h"
#include "slack/incident/view/phrases.h"
#include "slack/outbound/mrkdwn.h"

namespace slack::incident {
namespace {

bool is_about_note(const Event& event) {
  return event.type == EventType::kNoteAdded || event.type == EventType::kNoteRemoved;
}

// Messages appear by themselves, and the rest is of no interest after the fact.
bool is_bookkeeping(const Event& event) {
  return event.type == EventType::kSnoozed || event.type == EventType::kTaskMoved ||
         (event.type >= EventType::kMessagePinned && event.type <= EventType::kDeclaredElsewhere);
}

std::vector<Moment> message_moments(const TimelineSource& source, std::size_t chars_max) {
  std::vector<Moment> moments;
  for (const TrackedMessage& message : read_messages(source.document)) {
    if (!message.pinned || (message.content && message.content->deleted)) continue;
    const MessageContent content = message.content.value_or(MessageContent{});
    const std::string url = escape(permalink(source, message.ts, content.thread_ts));
    std::string author = content.author.empty() ? "An app" : mention(content.author);
    if (!content.app.empty()) author = "The app " + excerpt(content.app);
    std::string text = "📌 ";
    if (content.text.empty()) {
      text.append("<").append(url).append("|A message> was pinned");
    } else {
      text.append(author).append(" <").append(url).append("|wrote>: ");
      text += in_quotes(content.text, chars_max);
    }
    if (content.edited != crdt::WallTime{}) text += " (edited)";
    moments.push_back({time_of_ts(message.ts), std::move(text)});
  }
  return moments;
}

}  // namespace

std::string permalink(const TimelineSource& source, std::string_view ts,
                      std::string_view thread_ts) {
  const auto& address = source.incident.channel;
  return permalink(source.workspace_url, address ? address->channel : "", ts, thread_ts);
}

std::string permalink(std::string_view workspace_url, const std::string& channel,
                      std::string_view ts, std::string_view thread_ts) {
  std::string url = std::string(workspace_url) + "archives/" + channel;
  if (ts.empty()) return url;
  std::string digits(ts);
  std::erase(digits, '.');
  url += "/p" + digits;
  if (thread_ts.empty() || thread_ts == ts) return url;
  return url + "?thread_ts=" + std::string(thread_ts) + "&cid=" + channel;
}

History without_removed_notes(History history) {
  std::map<std::string, bool> present;  // By note id.
  for (const Activity& activity : history) {
    for (const Event& event : activity.events) {
      if (is_about_note(event)) present[event.subject] = event.type == EventType::kNoteAdded;
    }
  }
  // A note that was restored keeps its first place.
  for (Activity& activity : history) {
    std::vector<Event> kept;
    for (Event& event : activity.events) {
      if (is_about_note(event) && !std::exchange(present[event.subject], false)) continue;
      kept.push_back(std::move(event));
    }
    activity.events = std::move(kept);
  }
  return history;
}

std::vector<Moment> moments_of(const TimelineSource& source, const Narrator& narrator,
                               std::string_view task) {
  std::vector<Moment> messages;
  if (task.empty()) messages = message_moments(source, narrator.note_chars_max);
  auto message = messages.begin();
  std::vector<Moment> moments;
  for (Activity& activity : without_removed_notes(source.history)) {
    std::erase_if(activity.events, [&](const Event& event) {
      return task.empty() ? is_bookkeeping(event) : event.task != task;
    });
    if (activity.events.empty()) continue;
    if (!task.empty() && activity.events.front().type == EventType::kTaskAdded) {
      activity.events.front().subject.clear();  // Shows it although a playbook added it.
    }
    for (; message != messages.end() && unix_seconds(message->time) < unix_seconds(activity.time);
         ++message) {
      moments.push_back(std::move(*message));
    }
    const std::string_view undo = activity.undoes == crdt::RequestId{} ? "" : " (undo)";
    for (const std::string& deed : narrator.deeds(activity)) {
      moments.push_back({activity.time,
                         mention(activity.actor).append(" ").append(deed).append(undo),
                         activity.events.front().type, activity.actor});
    }
  }
  std::move(message, messages.end(), std::back_inserter(moments));
  return moments;
}

}  // namespace slack::incident
