#include "slack/domain/incident/change/undo.h"

#include <algorithm>
#include <ranges>
#include <set>

#include "crdt/base/injected_bugs.h"
#include "crdt/document/path.h"
#include "slack/base/ids/person_id.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/shown_time.h"
#include "slack/domain/incident/change/answer_changes.h"
#include "slack/domain/incident/change/lifecycle.h"
#include "slack/domain/incident/model/note_versions.h"
#include "slack/domain/incident/model/notes.h"
#include "slack/domain/incident/model/pages.h"
#include "slack/domain/incident/model/restatements.h"

namespace slack::incident {
namespace {

bool is_public_news(const Event& event) {
  return event.type == EventType::kPublished || event.type == EventType::kUnpublished;
}

// Also true for what `undo` refuses, so that it does not revert an earlier change instead.
bool is_reversible(const Event& event) {
  return event.field() || is_public_news(event) || event.type == EventType::kDeclaredElsewhere ||
         event.type == EventType::kTicketRequested || event.type == EventType::kTaskAdded ||
         is_about_note(event) || event.type == EventType::kPageStarted ||
         event.type >= EventType::kPageSnoozed;
}

// Cancels a page that the activity has started, or ends a snooze.
void revert_paging(Draft& draft, const Activity& activity, const Event& event) {
  if (event.type == EventType::kPageSnoozed)
    return answer_pages(
        draft, for_page(Snooze{.duration = {}}, draft.situation().present_target(event.subject)));
  if (std::ranges::any_of(activity.events,
                          [](const Event& one) { return one.type > EventType::kPageSnoozed; })) {
    return draft.refuse(
        {"I can't undo what you did to the page. Use `page`, `reassign` or `ack`."});
  }
  const std::vector<Page> pages = read_pages(draft.document());
  const Answer cancel{Answer::Kind::kCancel, {}, draft.actor()};
  const auto page = std::ranges::find(pages, event.page, &Page::id);
  if (page == pages.end()) return draft.record(answer_event(cancel, event.subject, event.page));
  answer_page(draft, *page, cancel);
}

// The change has won over values that its peer lacked, so those hold again.
void yield_to_rivals(Draft& draft, const FieldId& id) {
  const std::vector<const crdt::Leaf*> rivals = draft.field(id).rivals;
  change_field(draft, id, value_of(draft.document(), id, *rivals.front()));
  for (const crdt::Leaf* rival : rivals | std::views::drop(1)) draft.edit().keep(rival->dot);
}

void revert_field(Draft& draft, const FieldId& id, const Event& event) {
  const std::string current = draft.value(id);
  // Reverting a section would also discard its other versions.
  if (id.kind == FieldKind::kSection && draft.field(id).in_conflict()) {
    return draft.refuse({"Someone else has edited that section too. Change it in the console."});
  }
  if (current == event.after && shows_conflicts(id.kind) && draft.field(id).in_conflict())
    return yield_to_rivals(draft, id);
  if (current == event.after || current == event.before) {
    return change_field(draft, id, event.before);
  }
  const crdt::Leaf* shown = draft.field(id).shown;
  if (!id.task.empty()) draft.show(id.task);
  draft.remark({Remark::Kind::kStale, id, event.before, current,
                shown == nullptr ? "" : shown->origin.author});
}

// The time belongs to the incident's present resolution, which an undo may have made since.
void revert_resolution_time(Draft& draft, const Activity& activity, const Event& event) {
  const bool resolves = std::ranges::contains(activity.events, EventType::kResolved, &Event::type);
  if (resolves || draft.value({FieldKind::kPhase}) != kResolved) return;
  revert_field(draft, draft.resolution(), event);
}

void revert_reopening(Draft& draft, const Event& event) {
  const FieldId phase{FieldKind::kPhase};
  const bool open = draft.value(phase) != kResolved;
  revert_field(draft, phase, event);
  if (open && !crdt::injected(crdt::Bug::kUndoMovesResolution))
    keep_resolution_time(draft, event.at);
}

void revert_note(Draft& draft, const History& history, Event event) {
  const bool edited_since = std::ranges::any_of(history, [&](const Activity& later) {
    return later.actor != draft.actor() && std::ranges::any_of(later.events, [&](const Event& one) {
             return one.type == EventType::kNoteEdited && one.subject == event.subject &&
                    one.before == event.after;
           });
  });
  if (edited_since) return draft.refuse({"Someone has edited that note since, so I left it."});
  if (event.type != EventType::kNoteEdited) {
    const bool added = event.type == EventType::kNoteAdded;
    event.type = added ? EventType::kNoteRemoved : EventType::kNoteAdded;
  }
  std::swap(event.before, event.after);
  if (draft.situation().store) write_note_version(draft.edit(), event.subject, event.after);
  draft.record(std::move(event));
}

// Returns another user who has written below `prefix` since `time`, or "".
std::string later_author(const Draft& draft, const std::string& prefix, crdt::WallTime time) {
  std::string author;
  crdt::for_each_below(draft.document(), prefix, [&](const auto&, auto leaves, auto) {
    for (const crdt::Leaf& leaf : leaves) {
      if (time_of(leaf.timestamp) >= time && leaf.origin.author != draft.actor() &&
          leaf.origin.author != kPagerActor) {
        author = leaf.origin.author;
      }
    }
  });
  return author;
}

// Removing a task or withdrawing the incident would also hide what has been built on it.
bool is_built_upon(Draft& draft, const Activity& activity, const Event& event) {
  if (event.type == EventType::kDeclared) {
    const bool used = draft.value({FieldKind::kPhase}) == kResolved ||
                      !later_author(draft, "i", activity.time).empty();
    if (used) draft.refuse({"The incident has been worked on since, so I did not withdraw it."});
    return used;
  }
  if (event.type != EventType::kTaskAdded) return false;
  const std::string author = later_author(draft, "t/" + event.task, activity.time);
  if (author.empty() || draft.task(event.task) == nullptr) return false;
  const SetField remove{{FieldKind::kRemoved, event.task}, std::string(kOn)};
  draft.refuse({(PersonId(author).is_person() ? PersonId(author).mention() : escape(author)) +
                    " has changed #" + draft.task(event.task)->label() +
                    " since you added it, so I did not remove it.",
                {{"Remove it anyway", {remove}}}});
  return true;
}

void revert(Draft& draft, const History& history, const Activity& activity) {
  if (activity.command) {
    return draft.refuse(
        {"That change was made by an older version of Muster, so I can't undo it."});
  }
  if (std::ranges::any_of(activity.events, is_public_news)) {
    return draft.refuse(
        {"Your latest change was to the status page. Use `publish` to add an update "
         "there, or `unpublish` to withdraw the latest."});
  }
  const auto has_published = [&](const Activity& later) {
    return later.time >= activity.time && std::ranges::any_of(later.events, is_public_news);
  };
  if (std::ranges::contains(activity.events, EventType::kDeclared, &Event::type) &&
      std::ranges::any_of(history, has_published)) {
    return draft.refuse(
        {"The incident has been on the status page, so I did not withdraw it. Use "
         "`false alarm`, and `unpublish` for the page."});
  }
  draft.mark_as_undo(activity.request);
  std::set<std::string> added;
  for (const Event& event : activity.events) {
    if (is_built_upon(draft, activity, event)) return;
    if (event.type == EventType::kTaskAdded) added.insert(event.task);
  }
  for (auto event = activity.events.rbegin(); event != activity.events.rend(); ++event) {
    if (!event->task.empty() && draft.task(event->task) == nullptr) continue;  // Purged.
    if (is_about_note(*event)) {
      revert_note(draft, history, *event);
    } else if (event->type == EventType::kPageStarted || event->type >= EventType::kPageSnoozed) {
      revert_paging(draft, activity, *event);
    } else if (event->type == EventType::kReopened) {
      revert_reopening(draft, *event);
    } else if (event->type == EventType::kResolutionCorrected) {
      revert_resolution_time(draft, activity, *event);
    } else if (event->type == EventType::kDeclaredElsewhere) {
      draft.record(*event);  // The next undo goes further back.
      draft.tell("Your latest change declared an incident in a new channel. Undo it there.");
    } else if (event->type == EventType::kTicketRequested) {
      draft.refuse({"I can't take back a ticket. Close it in the tracker instead."});
    } else if (event->type == EventType::kTaskAdded) {
      draft.set({FieldKind::kRemoved, event->task}, std::string(kOn));
    } else if (const auto field = event->field(); field && !added.contains(event->task)) {
      revert_field(draft, *field, *event);
    }
  }
  withdraw_restatements(draft.edit(), activity.request);
}

// The user's latest change may be on the other side of the partition.
Question confirm_undo(const Activity& activity) {
  const Event& first = activity.events.front();
  const std::string at = std::to_string(unix_seconds(activity.time));
  return {"Your latest change that I can see here was to " +
              (first.label.empty() ? "the incident" : '#' + first.label) + ", at <!date^" + at +
              "^{time_secs}|" + absolute_time(activity.time, TimePrecision::kSeconds) +
              ">. Do you want to undo it?",
          {{"Undo it", {UndoRequest{activity.request, activity.time}}}}};
}

}  // namespace

const Activity* latest_reversible(const History& history, const std::string& user,
                                  crdt::WallTime now) {
  const std::set<crdt::RequestId> undone = undone_requests(history);
  const auto found = std::find_if(history.rbegin(), history.rend(), [&](const Activity& activity) {
    return activity.actor == user && activity.time <= now && activity.undoes == crdt::RequestId{} &&
           !undone.contains(activity.request) &&
           std::ranges::any_of(activity.events, is_reversible);
  });
  return found == history.rend() ? nullptr : &*found;
}

void undo_latest(Draft& draft) {
  const crdt::WallTime now = draft.activity().time;
  const auto history = draft.history_since(now - kUndoWindow);
  if (!history) return;
  const Activity* latest = latest_reversible(*history, draft.actor(), now);
  if (latest == nullptr)
    return draft.refuse({"You have no change from the last 24 hours to undo in this channel."});
  if (draft.situation().partitioned) return draft.refuse(confirm_undo(*latest));
  revert(draft, *history, *latest);
}

void undo_request(Draft& draft, const UndoRequest& undo) {
  const auto history = draft.history_since(undo.time);
  if (!history) return;
  const auto activity = std::ranges::find(*history, undo.request, &Activity::request);
  if (activity == history->end()) {
    return draft.refuse({"I can't find that change on this peer. Please try again in a moment.",
                         {{"Try again", {undo}}}});
  }
  if (undone_requests(*history).contains(undo.request)) {
    return draft.refuse({"That change has already been undone."});
  }
  revert(draft, *history, *activity);
}

}  // namespace slack::incident
