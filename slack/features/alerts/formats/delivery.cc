#include "slack/features/alerts/formats/delivery.h"

#include <algorithm>
#include <string>

#include "slack/base/text/charset.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/alert/model/rules.h"
#include "slack/features/alerts/formats/body.h"

namespace slack::alerts {
namespace {

bool has_label_with_other_bytes(const Labels& labels) {
  return std::ranges::any_of(labels, [](const auto& label) {
    return shows_other_bytes(label.first) || shows_other_bytes(label.second);
  });
}

bool has_text_with_other_bytes(const AlertEvent& event) {
  return shows_other_bytes(event.key + event.title + event.severity + event.description) ||
         has_label_with_other_bytes(event.labels) ||
         has_label_with_other_bytes(event.hidden_labels);
}

// Of several alerts in one body, only those that show the bytes are marked.
void mark_other_bytes(SentBody& sent) {
  const auto mark = [](Labels& labels) { set_label(labels, kOtherBytesLabel, "true"); };
  for (SentItem& item : sent.items) {
    if (item.group) {
      for (Alert& alert : item.group->alerts) {
        if (has_label_with_other_bytes(alert.labels) ||
            has_label_with_other_bytes(alert.annotations))
          mark(alert.labels);
      }
    } else if (sent.items.size() == 1 || has_text_with_other_bytes(item.event)) {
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
  if (sent.has_other_bytes) mark_other_bytes(sent);
  return sent;
}

}  // namespace slack::alerts
