#include "slack/workspace/view/message.h"

#include <utility>

#include "slack/base/text/utf8.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/workspace/outbound/block_limits.h"

namespace slack::incident {

static_assert(kReplyCharsMax <= kMessageCharsMax && kReplyPartsMax <= kBlocksMax &&
              kReplyPartCharsMax <= kSectionCharsMax && kOffersPerPartMax <= kActionsMax &&
              kOfferCharsMax <= kButtonValueCharsMax);

Message to_message(Reply reply) {
  Message message{std::move(reply.summary), {}};
  message.blocks.reserve(reply.parts.size() + 1);
  for (Reply::Part& part : reply.parts) {
    Block block{part.offers.empty() ? BlockKind::kSection : BlockKind::kActions,
                std::move(part.lines)};
    for (const Offer& offer : part.offers) {
      const bool primary = part.first_offer_is_primary && block.buttons.empty();
      block.buttons.push_back(
          {escaped(offer.label, kButtonCharsMax), encode(offer.press), primary});
    }
    message.blocks.push_back(std::move(block));
  }
  if (!reply.footer.empty())
    message.blocks.push_back({BlockKind::kContext, std::move(reply.footer)});
  return message;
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
