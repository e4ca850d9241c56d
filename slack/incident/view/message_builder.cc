#include "slack/incident/view/message_builder.h"

#include <utility>

#include "slack/incident/view/phrases.h"
#include "slack/outbound/block_limits.h"
#include "slack/outbound/markup.h"
#include "slack/text/utf8.h"

namespace slack::incident {
namespace {

constexpr std::size_t kReservedChars = 1500;
constexpr std::size_t kReservedBlocks = 6;
constexpr std::size_t kButtonsPerRowMax = 12;

}  // namespace

bool MessageBuilder::line(std::string text) {
  std::size_t chars = utf8_length(text);
  if (chars > kSectionCharsMax) {
    text = shorten(to_markup(text), kSectionCharsMax, kSectionCharsMax);
    chars = utf8_length(text);
  }
  const bool full = total_chars_ + chars + kReservedChars > kMessageCharsMax ||
                    message_.blocks.size() + kReservedBlocks >= kBlocksMax;
  if (!full && chars > 0) append(std::move(text), chars);
  return !full;
}

void MessageBuilder::last_line(std::string text) {
  const std::size_t chars = utf8_length(text);
  append(std::move(text), chars);
}

void MessageBuilder::append(std::string text, std::size_t chars) {
  if (message_.fallback.empty()) message_.fallback = text;
  total_chars_ += chars + 1;
  const bool open = !message_.blocks.empty() && message_.blocks.back().kind == BlockKind::kSection;
  if (open && section_chars_ + 1 + chars <= kSectionCharsMax) {
    message_.blocks.back().text.append("\n").append(text);
    section_chars_ += 1 + chars;
    return;
  }
  message_.blocks.push_back({BlockKind::kSection, std::move(text)});
  section_chars_ = chars;
}

void MessageBuilder::buttons(const std::vector<Offer>& offers, bool first_is_primary) {
  Block row{BlockKind::kActions};
  for (const Offer& offer : offers) {
    std::string value = encode(offer.press);
    if (utf8_length(value) > kButtonValueCharsMax || row.buttons.size() == kButtonsPerRowMax) {
      continue;
    }
    const bool primary = first_is_primary && &offer == &offers.front();
    row.buttons.push_back({escaped(offer.label, kButtonCharsMax), std::move(value), primary});
    total_chars_ += offer.label.size();
  }
  if (!row.buttons.empty()) message_.blocks.push_back(std::move(row));
}

void MessageBuilder::footer(std::string text) {
  footer_ = footer_.empty() ? std::move(text) : footer_ + '\n' + text;
}

Message MessageBuilder::finish() {
  if (!footer_.empty()) message_.blocks.push_back({BlockKind::kContext, std::move(footer_)});
  return std::move(message_);
}

void bind_buttons(Message& message, const ChannelId& incident, const std::string& channel) {
  const std::uint32_t number = incident.number();
  if (number == 1 && channel.empty()) return;
  for (Block& block : message.blocks) {
    for (Button& button : block.buttons) {
      auto press = decode_press(button.value);
      if (!press) continue;
      if (!channel.empty()) press->channel = channel;
      if (number > 1 && press->number == 0) press->number = number;
      button.value = encode(*press);
    }
    std::erase_if(block.buttons,
                  [](const Button& one) { return utf8_length(one.value) > kButtonValueCharsMax; });
  }
  std::erase_if(message.blocks, [](const Block& block) {
    return block.kind == BlockKind::kActions && block.buttons.empty();
  });
}

}  // namespace slack::incident
