// Draws the board: the pinned message that shows the incident and its open tasks, with buttons.
#pragma once

#include <cstddef>
#include <cstdint>

#include "crdt/base/instant.h"
#include "crdt/document/document.h"
#include "slack/domain/incident/settings/settings.h"
#include "slack/domain/incident/vocabulary/channel_key.h"
#include "slack/workspace/outbound/block_limits.h"
#include "slack/workspace/outbound/web_api.h"

namespace slack::incident {

// Each task takes two blocks. The header takes up to two, and the buttons and the footer one each.
inline constexpr std::size_t kBoardTasksMax = (kBlocksMax - 4) / 2;

// What the peer that draws the board sees of its cluster.
struct Outlook {
  std::size_t peers = 1;
  std::size_t seen = 1;  // Includes this peer.
  crdt::WallTime now;

  [[nodiscard]] bool partitioned() const { return seen < peers; }
};

struct DrawnBoard {
  MessageText text;
  std::uint64_t hash = 0;  // Of everything except the time of drawing.
};

// The result is within Slack's limits whatever the document holds.
[[nodiscard]] DrawnBoard draw_board(const crdt::Document& document, const ChannelId& id,
                                    const Settings& settings, const Outlook& outlook);

}  // namespace slack::incident
