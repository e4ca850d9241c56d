#include "slack/domain/incident/render/moments.h"

#include <algorithm>
#include <map>

#include "crdt/base/byte_io.h"
#include "slack/base/ids/person_id.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/incident/model/messages.h"
#include "slack/domain/incident/model/notes.h"
#include "slack/domain/incident/render/phrases.h"

namespace slack::incident {
namespace {

// Messages appear by themselves, and the rest is of no interest after the fact.
bool is_bookkeeping(const Event& event) {
  return event.type == EventType::kSnoozed || event.type == EventType::kTaskMoved ||
         event.type == EventType::kPostmortemEdited || event.type == EventType::kKeyEventChosen ||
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
    moments.push_back({"m" + std::string(message.ts), time_of_ts(message.ts), std::move(text)});
  }
  return moments;
}

Moment note_moment(const RecordedNote& note, const Narrator& narrator) {
  Event event = note.added;
  event.at.clear();
  std::string text = mention(note.author) + ' ' + narrator.deeds({.events = {event}}).front();
  if (!note.added.at.empty()) text += " (added later)";
  if (!note.editor.empty()) text += " (edited by " + mention(note.editor) + ')';
  return {'n' + event.subject, note.time,     std::move(text), event.type,
          note.author,         event.subject, event.after};
}

// Both sides of a partition can run a playbook, but it takes effect once.
class RepeatedRuns {
 public:
  // Takes the activities in their order, and leaves out what an earlier one has done.
  Activity without_repeats(Activity activity) {
    std::set<std::string> repeated;  // Playbooks, and the ids of their tasks.
    std::erase_if(activity.events, [&](const Event& event) {
      if (event.type == EventType::kPlaybookWithdrawn) running_.erase(event.subject);
      if (event.type == EventType::kPlaybookApplied && !running_.insert(event.subject).second)
        return repeated.insert(event.subject).second;
      if (event.type == EventType::kTaskAdded && repeated.contains(event.subject))
        repeated.insert(event.task);
      if (event.type == EventType::kPageStarted && !event.page.empty())
        return !pages_.insert(event.page).second;
      return repeated.contains(event.type == EventType::kInvited ? event.after : event.task);
    });
    return activity;
  }

 private:
  std::set<std::string> running_;
  std::set<std::string> pages_;
};

void add_deeds(std::vector<Moment>& moments, Activity activity, const Narrator& narrator,
               std::string_view task) {
  std::erase_if(activity.events, [&](const Event& event) {
    return is_about_note(event) || (task.empty() ? is_bookkeeping(event) : event.task != task);
  });
  if (activity.events.empty()) return;
  if (!task.empty() && activity.events.front().type == EventType::kTaskAdded) {
    activity.events.front().subject.clear();  // Shows it although a playbook added it.
  }
  const std::string_view undo = activity.undoes == crdt::RequestId{} ? "" : " (undo)";
  const std::string id = 'a' + crdt::to_hex(crdt::big_endian(activity.request.high)) + '-';
  std::size_t index = 0;
  for (const std::string& deed : narrator.deeds(activity)) {
    moments.push_back({id + std::to_string(index++), activity.time,
                       mention(activity.actor).append(" ").append(deed).append(undo),
                       activity.events.front().type, activity.actor});
  }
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

std::vector<Moment> moments_of(const TimelineSource& source, const Narrator& narrator,
                               std::string_view task) {
  std::vector<Moment> dated;
  if (task.empty()) dated = message_moments(source, narrator.note_chars_max);
  std::map<std::string, Moment> notes;  // By id: those that stay at their place in the history.
  for (const RecordedNote& note : read_notes(source.history)) {
    if (note.removed || (!task.empty() && note.added.task != task)) continue;
    if (note.added.at.empty()) {
      notes.emplace(note.added.subject, note_moment(note, narrator));
    } else {
      dated.push_back(note_moment(note, narrator));
    }
  }
  std::ranges::stable_sort(dated, {}, &Moment::time);
  auto next = dated.begin();
  std::vector<Moment> moments;
  RepeatedRuns runs;
  for (const Activity& activity : source.history) {
    for (; next != dated.end() && unix_seconds(next->time) < unix_seconds(activity.time); ++next) {
      moments.push_back(std::move(*next));
    }
    add_deeds(moments, runs.without_repeats(activity), narrator, task);
    for (const Event& event : activity.events) {
      auto note =
          is_about_note(event) ? notes.extract(event.subject) : decltype(notes)::node_type();
      if (note) moments.push_back(std::move(note.mapped()));
    }
  }
  std::move(next, dated.end(), std::back_inserter(moments));
  return moments;
}

NameOf names_in_moment(const Moment& moment, NameOf name_of) {
  const PersonId actor(moment.actor);
  if (!name_of) return name_of;
  const std::string namesake = actor.is_token() ? PersonId::of_handle(actor.name()) : "";
  return [&moment, namesake, name_of = std::move(name_of)](std::string_view id) {
    const PersonId person(id);
    const bool is_typed =
        person.is_local() && id != moment.actor && moment.note_text.contains(person.mention());
    return id == namesake || is_typed ? "" : name_of(id);
  };
}

}  // namespace slack::incident
