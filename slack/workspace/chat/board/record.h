// What the cluster knows about a channel's board in Slack. It is stored in the document
// "board/<installation>/<channel>", under these paths:
//
//   b/posted/<ts>      set: boards that are in the channel
//   b/intent/<id>      set: posts whose result is unknown
//   b/updating/<id>    set: updates whose result is unknown
//   b/retired/<ts>     set: boards that cannot be edited and are to be deleted
//   b/unpin/<ts>       set: boards that could not be deleted and are to be unpinned
//   b/shown            register: what the board shows
//   b/pinned           register: the board that was pinned
//   b/invited          register: rewritten whenever the app joins the channel
//   b/superseded       register: present once the channel's next incident has a board. Its value is
//                      the board that has been unpinned since.
//   b/failed/<method>  register: why the last call of the method failed
//
// All sets are add-wins.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/document/document.h"
#include "crdt/document/edit.h"
#include "crdt/document/leaf.h"

namespace slack::chat {

struct Shown {
  std::uint64_t version = 0;  // Of the channel's document (crdt/document/version_hash.h).
  std::uint64_t hash = 0;     // Of what was drawn (DrawnBoard).
  bool partitioned = false;   // Drawn during a network partition.
  std::string ts{};           // Of the message.

  bool operator==(const Shown&) const = default;
};

[[nodiscard]] crdt::Bytes encode(const Shown& shown);
[[nodiscard]] std::optional<Shown> decode_shown(crdt::BytesView bytes);

struct BoardFailure {
  std::string error;          // Slack's error code, "no answer", "not sent" or "HTTP <status>".
  std::string scope;          // The missing scope, if that was the cause.
  std::uint64_t version = 0;  // Of the channel's document when the call was made.
  crdt::WallTime since{};     // When it was recorded. Ignored by note_failure().
};

struct BoardRecord {
  std::vector<std::string> posted;  // Oldest first, without retired boards.
  // By id: a time no later than the post, from which to search the channel's history.
  std::map<std::string, crdt::WallTime> intents;
  std::vector<std::string> updating;
  std::vector<std::string> retired;
  std::vector<std::string> to_unpin;
  std::optional<Shown> shown;  // Also empty if two peers drew the board concurrently.
  std::string pinned;
  crdt::WallTime invited;  // When the app last joined the channel, or the epoch.
  std::map<std::string, BoardFailure, std::less<>> failures;  // By Web API method.
  std::optional<std::string> superseded;
};

// Skips malformed entries.
[[nodiscard]] BoardRecord read_board_record(const crdt::Document& document);

void note_intent(crdt::Edit& edit, std::string_view id);
void end_intent(crdt::Edit& edit, std::string_view id);
void note_updating(crdt::Edit& edit, std::string_view id);
void end_updating(crdt::Edit& edit, std::string_view id);
void note_posted(crdt::Edit& edit, std::string_view ts);
void note_retired(crdt::Edit& edit, std::string_view ts);
// Removes the board from every set.
void note_gone(crdt::Edit& edit, std::string_view ts);
void note_shown(crdt::Edit& edit, const Shown& shown);
void note_pinned(crdt::Edit& edit, std::string_view ts);
void note_to_unpin(crdt::Edit& edit, std::string_view ts);
void note_unpinned(crdt::Edit& edit, std::string_view ts);
void note_superseded(crdt::Edit& edit);
// Also clears the failures of posts and updates, which may now succeed.
void note_invited(crdt::Edit& edit);
// Returns false, and writes nothing, if the same failure is already recorded.
bool note_failure(crdt::Edit& edit, std::string_view method, const BoardFailure& failure);
void clear_failure(crdt::Edit& edit, std::string_view method);

}  // namespace slack::chat
