// An incident's notes. They are stored only as events, so their state is a fold of the history.
#pragma once

#include <string>
#include <vector>

#include "slack/domain/incident/model/history.h"

namespace slack::incident {

struct RecordedNote {
  Event added;  // Its subject is the note's id. Its `after` is the present text.
  std::string author;
  crdt::WallTime time;  // The past time that the note is about, or else when it was added.
  bool removed = false;
  std::string editor{};  // Who wrote the present text, if that is not the original.
};

[[nodiscard]] inline bool is_about_note(const Event& event) {
  return event.type >= EventType::kNoteAdded && event.type <= EventType::kNoteEdited;
}

// Returns the notes in the order in which they were added, with the removed ones. A note's number
// is its position, from 1. Of concurrent edits the last in the history wins.
[[nodiscard]] std::vector<RecordedNote> read_notes(const History& history);

// Returns the history without the events of removed notes, and without those that restore a note.
[[nodiscard]] History without_removed_notes(History history);

}  // namespace slack::incident
