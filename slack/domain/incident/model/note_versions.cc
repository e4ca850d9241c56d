#include "slack/domain/incident/model/note_versions.h"

#include <algorithm>

#include "crdt/types/mv_register.h"
#include "slack/runtime/feature/packed.h"

namespace slack::incident {

// The leaf has no author, because that would make the sender a participant of the incident.
void write_note_version(crdt::Edit& edit, std::string_view note, const std::string& text) {
  crdt::Bytes value = pack(NoteVersion{edit.origin().author, text});
  if (value.size() > crdt::kValueBytesMax ||
      edit.document().estimated_size() > crdt::Document::kBytesMax / 2) {
    return;
  }
  edit.write_with_timestamp(crdt::concat(kNoteVersionPrefix, note), std::move(value), edit.time(),
                            {edit.origin().request, {}});
}

std::vector<DisputedNote> find_disputed_notes(const crdt::Document& document) {
  std::vector<DisputedNote> notes;
  for (const auto* group : document.groups_starting_with(kNoteVersionPrefix)) {
    DisputedNote note{group->first.substr(kNoteVersionPrefix.size())};
    for (const crdt::Leaf* leaf : crdt::MvRegister(group->first).values(document)) {
      auto version = unpack<NoteVersion>(leaf->value);
      version.leaf = leaf;
      if (!std::ranges::contains(note.versions, version.text, &NoteVersion::text))
        note.versions.push_back(std::move(version));
    }
    if (note.versions.size() > 1) notes.push_back(std::move(note));
  }
  return notes;
}

}  // namespace slack::incident
