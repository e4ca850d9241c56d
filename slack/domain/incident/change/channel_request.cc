#include "slack/domain/incident/change/channel_request.h"

#include "slack/base/ids/person_id.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/unicode.h"
#include "slack/base/text/utf8.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/runtime/feature/packed.h"

namespace slack::incident {

void request_channel(Draft& draft, bool is_private, const Tenant& tenant) {
  const ChannelRequest request{
      new_channel_name(draft.settings(), draft.situation().id, draft.value({FieldKind::kTitle}),
                       draft.activity().time),
      is_private, PersonId(draft.actor()).is_slack_user() ? draft.actor() : "", tenant.team,
      tenant.enterprise};
  draft.edit().write(kWantedPath, pack(request));
}

std::string new_channel_name(const Settings& settings, const ChannelId& id, std::string_view title,
                             crdt::WallTime time) {
  constexpr std::size_t kSlugCharsMax = 40;  // Slack allows 80 characters in all.
  std::string slug;
  const std::string folded = casefold(plain_text(title));
  for (std::string_view rest = folded; !rest.empty() && utf8_length(slug) < kSlugCharsMax;) {
    const CodePoint point = first_code_point(rest);
    if (is_word_char(point.value)) {
      slug += rest.substr(0, point.bytes);
    } else if (!slug.empty() && slug.back() != '-') {
      slug += '-';
    }
    rest.remove_prefix(point.bytes);
  }
  if (!slug.empty() && slug.back() != '-') slug += '-';
  return settings.channel_prefix + timestamp_text(time).substr(0, 10) + '-' + slug +
         id.channel.substr(std::string_view("new").size(), 4);
}

}  // namespace slack::incident
