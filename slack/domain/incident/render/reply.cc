#include "slack/domain/incident/render/reply.h"

#include <nlohmann/json.hpp>
#include <utility>

#include "slack/base/markup/markup.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/utf8.h"

namespace slack::incident {
namespace {

constexpr std::size_t kReservedChars = 1500;
constexpr std::size_t kReservedParts = 6;

}  // namespace

std::string Reply::text() const {
  std::string all;
  const auto add = [&](const std::string& lines) {
    if (!lines.empty()) all.append(all.empty() ? "" : "\n").append(lines);
  };
  for (const Part& part : parts) add(part.lines);
  add(footer);
  return all;
}

nlohmann::json buttons_json(const std::vector<Offer>& offers) {
  nlohmann::json buttons = nlohmann::json::array();
  for (const Offer& offer : offers) {
    if (const auto* run = std::get_if<RunText>(&offer.press.action))
      buttons.push_back({{"label", offer.label}, {"text", plain_text(run->text)}});
  }
  return buttons;
}

bool fits_into_reply(const Offer& offer) {
  return utf8_length(encode(offer.press)) <= kOfferCharsMax;
}

bool ReplyBuilder::line(std::string text) {
  std::size_t chars = utf8_length(text);
  if (chars > kReplyPartCharsMax) {
    text = shorten(to_markup(text), kReplyPartCharsMax, kReplyPartCharsMax);
    chars = utf8_length(text);
  }
  const bool full = total_chars_ + chars + kReservedChars > kReplyCharsMax ||
                    reply_.parts.size() + kReservedParts >= kReplyPartsMax;
  if (!full && chars > 0) append(std::move(text), chars);
  return !full;
}

void ReplyBuilder::last_line(std::string text) {
  const std::size_t chars = utf8_length(text);
  append(std::move(text), chars);
}

void ReplyBuilder::append(std::string text, std::size_t chars) {
  if (reply_.summary.empty()) reply_.summary = text;
  total_chars_ += chars + 1;
  const bool open = !reply_.parts.empty() && reply_.parts.back().offers.empty();
  if (open && part_chars_ + 1 + chars <= kReplyPartCharsMax) {
    reply_.parts.back().lines.append("\n").append(text);
    part_chars_ += 1 + chars;
    return;
  }
  reply_.parts.push_back({std::move(text)});
  part_chars_ = chars;
}

void ReplyBuilder::offer(const std::vector<Offer>& offers, bool first_is_primary) {
  Reply::Part part;
  for (const Offer& one : offers) {
    if (part.offers.size() == kOffersPerPartMax || !fits_into_reply(one)) continue;
    part.first_offer_is_primary |= first_is_primary && &one == &offers.front();
    part.offers.push_back(one);
    total_chars_ += one.label.size();
  }
  if (!part.offers.empty()) reply_.parts.push_back(std::move(part));
}

void ReplyBuilder::footer(std::string text) {
  reply_.footer = reply_.footer.empty() ? std::move(text) : reply_.footer + '\n' + text;
}

}  // namespace slack::incident
