#include "slack/features/alerts/formats/delivery.h"

#include <algorithm>
#include <string>

#include "slack/base/text/charset.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/utf8.h"
#include "slack/domain/alert/model/rules.h"
#include "slack/features/alerts/formats/body.h"

namespace slack::alerts {
namespace {

bool is_more_than_ascii(std::string_view text) {
  return ascii_bytes(text) < text.size() || shows_other_bytes(text);
}

bool has_more_than_ascii(const Labels& labels) {
  return std::ranges::any_of(labels, [](const auto& label) {
    return is_more_than_ascii(label.first) || is_more_than_ascii(label.second);
  });
}

bool has_more_than_ascii(const AlertEvent& event) {
  return is_more_than_ascii(event.key + event.title + event.severity + event.description) ||
         has_more_than_ascii(event.labels) || has_more_than_ascii(event.hidden_labels);
}

// Of several alerts in one body, those in plain ASCII were read correctly, and are not marked.
void mark_other_bytes(SentBody& sent) {
  const auto mark = [](Labels& labels) { set_label(labels, kOtherBytesLabel, "true"); };
  for (SentItem& item : sent.items) {
    if (item.group) {
      for (Alert& alert : item.group->alerts) {
        if (has_more_than_ascii(alert.labels) || has_more_than_ascii(alert.annotations))
          mark(alert.labels);
      }
    } else if (sent.items.size() == 1 || has_more_than_ascii(item.event)) {
      mark(item.event.labels);
    }
  }
}

}  // namespace

SentBody read_sent_bytes(const Sources& sources, std::string_view source, std::string_view bytes,
                         std::string_view charset) {
  // A message states the character set of each part itself.
  const bool is_mail = source == kMailSource && !without_padding(bytes).starts_with('{');
  const RecodedBody body = is_mail ? RecodedBody() : recode_body(bytes, charset);
  SentBody sent =
      sources.read(source, is_mail || charset.empty() ? bytes : std::string_view(body.text));
  const std::string unread = recode_text(sent.unread);
  sent.unread = escape_other_bytes(unread);
  sent.has_other_bytes |= body.has_other_bytes || !is_utf8(unread);
  // Such as UTF-16 whose byte order nobody has stated.
  if (!sent.error.empty()) sent.has_other_bytes |= bytes.contains('\0');
  if (sent.has_other_bytes) mark_other_bytes(sent);
  return sent;
}

}  // namespace slack::alerts
