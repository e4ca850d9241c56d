// BoardRecord: what the cluster knows of a channel's board in Slack, and what is to be done next.
//
// Shape    a document beside the channel's, "board/<installation>/<channel>":
//            b/posted/<ts>    add-wins set: the boards that stand in the channel
//            b/intent/<id>    add-wins set: a board was about to be posted under this id, and
//                             nobody has noted how that went
//            b/shown          register: what the board shows, or why it could not (Shown)
//            b/pinned         register: the ts that was pinned
//          The channel is brought from here to where next_step() finds nothing to do, by one call
//          of Slack's Web API after another; each is noted here before the next.
// Laws     nothing is posted while an intent is open, and an intent is noted before its call. Of
//          several boards that with the smallest ts stays; another leaves the set only when Slack
//          has confirmed that it is gone. So there is one in the end, whatever died when:
//          tests/slack/incident/board/record_test.cc, tests/node/replica/board_test.cc.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/document/document.h"
#include "crdt/document/edit.h"
#include "crdt/document/leaf.h"

namespace slack::incident {

struct Shown {
  std::uint64_t version = 0;  // Of the channel's document (crdt/document/context_hash.h).
  std::uint64_t hash = 0;     // Of what was drawn (DrawnBoard).
  bool split = false;         // Drawn on one side of a split.
  std::string ts{};           // Of the message.
  std::string trouble{};      // Slack's word for why it was not done; empty where it was.

  bool operator==(const Shown&) const = default;
};

[[nodiscard]] crdt::Bytes encode(const Shown& shown);
[[nodiscard]] std::optional<Shown> decode_shown(crdt::BytesView bytes);

struct BoardRecord {
  struct Intent {
    std::string id;
    crdt::Rank since;  // The stamp of the last request before its message.
  };

  std::vector<std::string> posted;  // In the order in which they were.
  std::vector<Intent> intents;
  std::optional<Shown> shown;  // Nothing where two peers say different things, too.
  crdt::Rank shown_at;
  std::string pinned;
};

[[nodiscard]] BoardRecord read_board_record(const crdt::Document& document);

struct BoardStep {
  enum class Kind {
    kNothing,
    kLookUp,  // Whether `what`, an intent, was posted.
    kPost,
    kDelete,  // The board `what`.
    kDraw,    // The board `what` anew.
    kPin,     // The board `what`.
  };

  Kind kind = Kind::kNothing;
  std::string what;

  bool operator==(const BoardStep&) const = default;
};

// `version` is that of the channel's document now; `split`: a peer is out of reach.
[[nodiscard]] BoardStep next_step(const BoardRecord& record, std::uint64_t version, bool split);

// What is noted before and after the calls.
void note_intent(crdt::Edit& edit, std::string_view id);
void end_intent(crdt::Edit& edit, std::string_view id);
void note_posted(crdt::Edit& edit, std::string_view ts);
void note_gone(crdt::Edit& edit, std::string_view ts);
void note_shown(crdt::Edit& edit, const Shown& shown);
void note_pinned(crdt::Edit& edit, std::string_view ts);

}  // namespace slack::incident
