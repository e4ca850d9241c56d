#include "slack/domain/incident/model/notes.h"

#include <map>
#include <set>
#include <utility>

#include "slack/base/text/calendar.h"

namespace slack::incident {

std::vector<RecordedNote> read_notes(const History& history) {
  std::vector<RecordedNote> notes;
  std::map<std::string, std::pair<std::size_t, std::string>> originals;  // Position and first text.
  for (const Activity& activity : history) {
    for (const Event& event : activity.events) {
      if (event.type == EventType::kNoteAdded &&
          originals.try_emplace(event.subject, notes.size(), event.after).second) {
        notes.push_back({event, activity.actor, parse_rfc3339(event.at).value_or(activity.time)});
      }
      const auto original = is_about_note(event) ? originals.find(event.subject) : originals.end();
      if (original == originals.end()) continue;
      const auto& [position, first_text] = original->second;
      RecordedNote& note = notes[position];
      if (event.type == EventType::kNoteEdited) {
        note.added.after = event.after;
        note.editor = event.after == first_text ? "" : activity.actor;
      } else {
        note.removed = event.type == EventType::kNoteRemoved;
      }
    }
  }
  return notes;
}

History without_removed_notes(History history) {
  std::set<std::string> present;
  for (const RecordedNote& note : read_notes(history)) {
    if (!note.removed) present.insert(note.added.subject);
  }
  std::set<std::string> added;
  for (Activity& activity : history) {
    std::erase_if(activity.events, [&](const Event& event) {
      if (!is_about_note(event)) return false;
      if (event.type == EventType::kNoteRemoved || !present.contains(event.subject)) return true;
      return event.type == EventType::kNoteAdded && !added.insert(event.subject).second;
    });
  }
  return history;
}

}  // namespace slack::incident
