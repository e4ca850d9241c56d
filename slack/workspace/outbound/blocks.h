// A Slack message: Block Kit blocks of mrkdwn, and a fallback text for notifications.
//
// Every text object is "verbatim". Slack then links and mentions only what is written as "<...>",
// and never a user's word that looks like a channel or an address.
// Reference: docs.slack.dev/reference/block-kit/blocks.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/result.h"

namespace slack {

enum class BlockKind { kSection, kContext, kDivider, kActions };

// The action_id of a Button is its prefix and its position in the block.
inline constexpr std::string_view kButtonActionPrefix = "button:";

struct Button {
  std::string label;  // Plain text.
  std::string value;
  bool primary = false;
  // A static string that selects the feature. encode() does not keep it.
  std::string_view action_prefix = kButtonActionPrefix;

  bool operator==(const Button&) const = default;
};

struct Block {
  BlockKind kind = BlockKind::kSection;
  std::string text;               // Mrkdwn; empty for a divider and for actions.
  std::vector<Button> buttons{};  // Of actions.

  bool operator==(const Block&) const = default;
};

struct Message {
  std::string fallback;  // Mrkdwn.
  std::vector<Block> blocks;

  bool operator==(const Message&) const = default;
};

class JsonWriter;
void write_block(JsonWriter& json, const Block& block);

// Returns the blocks as a JSON array.
[[nodiscard]] std::string to_json(const std::vector<Block>& blocks);

// The body that answers a slash command: seen by its author only.
[[nodiscard]] std::string to_ephemeral_json(const Message& message);

// The message as it is kept: without the JSON around its texts, which is half of a short one.
// Inverse of each other; what was kept may come from a peer, and then may be no message.
[[nodiscard]] std::string encode(const Message& message);
[[nodiscard]] crdt::Result<Message> decode_message(std::string_view bytes);

}  // namespace slack
