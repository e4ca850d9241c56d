// Finds notes that several people have changed without seeing each other.
//
// A note exists only as events, which do not show concurrency. Each edit, removal or restoration
// therefore also writes its text to the register v/<note>, even if the note has that text already.
#pragma once

#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "crdt/document/edit.h"

namespace slack::incident {

inline constexpr std::string_view kNoteVersionPrefix = "v/";

struct NoteVersion {
  std::string author;
  std::string text;  // Markup. Empty for a removal.
  const crdt::Leaf* leaf = nullptr;

  static auto fields(auto& self) { return std::tie(self.author, self.text); }
};

struct DisputedNote {
  std::string id;
  std::vector<NoteVersion> versions{};  // With different texts, the latest first.
};

void write_note_version(crdt::Edit& edit, std::string_view note, const std::string& text);
[[nodiscard]] std::vector<DisputedNote> find_disputed_notes(const crdt::Document& document);

}  // namespace slack::incident
