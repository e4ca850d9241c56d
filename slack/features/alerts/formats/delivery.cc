#include "slack/features/alerts/formats/delivery.h"

#include <algorithm>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/typed_text.h"
#include "slack/features/alerts/formats/body.h"
#include "slack/features/alerts/mail/message.h"

namespace slack::alerts {
namespace {

void add_former_keys(SentBody& sent, const SentBody& former) {
  if (former.items.size() != sent.items.size()) return;
  for (std::size_t i = 0; i < sent.items.size(); ++i)
    take_former_key(sent.items[i].event, former.items[i].event);
}

}  // namespace

SentBody read_sent_bytes(const Sources& sources, std::string_view source, std::string_view bytes,
                         std::string_view charset) {
  // A message states the character set of each part itself.
  const bool is_mail = source == kMailSource && !without_padding(bytes).starts_with('{');
  SentBody sent = is_mail || charset.empty() ? sources.read(source, bytes)
                                             : sources.read(source, recoded_body(bytes, charset));
  sent.unread = decode_body(sent.unread);
  if (std::ranges::all_of(sent.items, [](const SentItem& one) { return one.group.has_value(); }))
    return sent;
  if (const auto former = is_mail ? former_mail_fields(bytes) : former_body(bytes))
    add_former_keys(sent, sources.read(source, json_text(*former)));
  return sent;
}

}  // namespace slack::alerts
