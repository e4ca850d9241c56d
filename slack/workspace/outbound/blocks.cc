#include "slack/workspace/outbound/blocks.h"

#include <utility>

#include "crdt/base/byte_io.h"
#include "slack/base/json/json_writer.h"
#include "slack/workspace/outbound/block_limits.h"

namespace slack {
namespace {

constexpr std::size_t kJsonOverhead = 128;  // Keys and brackets of one block, with room.
constexpr std::size_t kRunOverhead = 4;     // Kind and length of one block: no text has 2 MiB.
constexpr std::uint8_t kForm = 1;           // Another form of the bytes takes another number.

void write_text(JsonWriter& json, std::string_view mrkdwn) {
  json.begin_object().field("type", "mrkdwn").field("text", mrkdwn);
  json.key("verbatim").boolean(true).end_object();
}

void write_buttons(JsonWriter& json, const std::vector<Button>& buttons) {
  json.field("type", "actions").key("elements").begin_array();
  for (std::size_t i = 0; i < buttons.size(); ++i) {
    json.begin_object().field("type", "button").key("text").begin_object();
    json.field("type", "plain_text").field("text", buttons[i].label).end_object();
    json.field("action_id", std::string(buttons[i].action_prefix) + std::to_string(i));
    if (buttons[i].primary) json.field("style", "primary");
    json.field("value", buttons[i].value).end_object();
  }
  json.end_array();
}

std::vector<Button> decode_buttons(crdt::ByteReader& in) {
  std::vector<Button> buttons;
  for (std::uint64_t left = in.varint(); left > 0 && !in.bad(); --left) {
    buttons.push_back(
        {std::string(in.length_prefixed()), std::string(in.length_prefixed()), in.byte() != 0});
  }
  return buttons;
}

}  // namespace

void write_block(JsonWriter& json, const Block& block) {
  json.begin_object();
  switch (block.kind) {
    case BlockKind::kSection:
      json.field("type", "section").key("text");
      write_text(json, block.text);
      break;
    case BlockKind::kContext:
      json.field("type", "context").key("elements").begin_array();
      write_text(json, block.text);
      json.end_array();
      break;
    case BlockKind::kDivider:
      json.field("type", "divider");
      break;
    case BlockKind::kActions:
      write_buttons(json, block.buttons);
      break;
  }
  json.end_object();
}

std::string to_json(const std::vector<Block>& blocks) {
  std::string out;
  JsonWriter json(out);
  json.begin_array();
  for (const Block& block : blocks) write_block(json, block);
  json.end_array();
  return out;
}

std::string to_ephemeral_json(const Message& message) {
  std::string out;
  std::size_t size = message.fallback.size() + kJsonOverhead;
  for (const Block& block : message.blocks) size += block.text.size() + kJsonOverhead;
  out.reserve(size);
  JsonWriter json(out);
  json.begin_object().field("response_type", "ephemeral").field("text", message.fallback);
  json.key("blocks").begin_array();
  for (const Block& block : message.blocks) write_block(json, block);
  json.end_array().end_object();
  return out;
}

std::string encode(const Message& message) {
  std::size_t size = message.fallback.size() + kRunOverhead;
  for (const Block& block : message.blocks) size += block.text.size() + kRunOverhead;
  crdt::ByteWriter out;
  out.reserve(size).byte(kForm).length_prefixed(message.fallback);
  for (const Block& block : message.blocks) {
    out.byte(static_cast<std::uint8_t>(block.kind)).length_prefixed(block.text);
    if (block.kind != BlockKind::kActions) continue;
    out.varint(block.buttons.size());
    for (const Button& button : block.buttons) {
      out.length_prefixed(button.label).length_prefixed(button.value).byte(button.primary ? 1 : 0);
    }
  }
  return out.take();
}

crdt::Result<Message> decode_message(std::string_view bytes) {
  crdt::ByteReader in(bytes);
  if (in.byte() != kForm) return crdt::Error("the stored reply has an unknown format");
  Message message;
  message.fallback = in.length_prefixed();
  while (in.left() > 0 && !in.bad()) {
    const std::uint8_t kind = in.byte();
    if (kind > static_cast<std::uint8_t>(BlockKind::kActions)) in.fail();
    message.blocks.push_back({static_cast<BlockKind>(kind), std::string(in.length_prefixed())});
    Block& block = message.blocks.back();
    if (block.kind == BlockKind::kActions) block.buttons = decode_buttons(in);
    if (message.blocks.size() > kBlocksMax) in.fail();
  }
  if (!in.at_end()) return crdt::Error("the stored reply is corrupt");
  return message;
}

}  // namespace slack
