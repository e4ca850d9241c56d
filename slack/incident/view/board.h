// Board: the message of a channel that shows everybody its unfinished tasks, with buttons.
//
// Shape    a headline, for each task a section and its buttons (slack/incident/model/click.h), and
//          a line that says how fresh all this is.
// Size     kBoardTasksMax tasks; how many more there are is said.
// Laws     inside Slack's limits (slack/outbound/block_limits.h) whatever the tasks hold; boards
//          that show the same have one hash, whenever they were drawn:
//          tests/slack/incident/view/board_test.cc.
#pragma once

#include <cstddef>
#include <cstdint>

#include "crdt/base/instant.h"
#include "crdt/document/document.h"
#include "slack/incident/grammar/status_set.h"
#include "slack/outbound/block_limits.h"
#include "slack/outbound/web_api.h"

namespace slack::incident {

// Two blocks each, beside the first and the last one: all that the largest incidents have.
inline constexpr std::size_t kBoardTasksMax = (kBlocksMax - 2) / 2;

// What the peer that draws it sees of its cluster.
struct Outlook {
  std::size_t peers = 1;  // In the cluster.
  std::size_t seen = 1;   // Those that it hears, itself among them.
  crdt::WallTime now;

  [[nodiscard]] bool split() const { return seen < peers; }
};

struct DrawnBoard {
  MessageText text;
  std::uint64_t hash = 0;  // Of what it shows, the time apart.
};

[[nodiscard]] DrawnBoard draw_board(const crdt::Document& document, const StatusSet& statuses,
                                    const Outlook& outlook);

}  // namespace slack::incident
