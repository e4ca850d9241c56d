#include "slack/workspace/view/message_content.h"

#include "slack/base/ids/slack_id.h"
#include "slack/base/markup/markup.h"
#include "slack/base/markup/mrkdwn.h"

namespace slack::incident {

MessageContent content_of(const UserMessage& message) {
  // With four bytes per character, both the markup and its plain text fit into a field.
  constexpr std::size_t kShownMax = 2000;
  constexpr std::size_t kCharsMax = 3000;
  constexpr std::size_t kAppNameCharsMax = 80;
  return {.author = is_slack_id(message.user) ? message.user : "",
          .text = shorten(to_markup(message.text), kShownMax, kCharsMax),
          .thread_ts = is_ts(message.thread_ts) ? message.thread_ts : "",
          .app = shorten(to_markup(escape(message.app)), kAppNameCharsMax, 2 * kAppNameCharsMax)};
}

}  // namespace slack::incident
