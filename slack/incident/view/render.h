// Render: a Decision as the message that its author reads.
//
// Laws     the message is inside Slack's limits (slack/outbound/block_limits.h) whatever the tasks
//          hold; no text of a user's becomes a mention, a link or a broadcast; equal decisions give
//          equal bytes. tests/slack/incident/view/render_test.cc and its goldens.
#pragma once

#include "slack/incident/grammar/status_set.h"
#include "slack/incident/model/decide.h"
#include "slack/incident/view/phrases.h"
#include "slack/outbound/blocks.h"

namespace slack::incident {

[[nodiscard]] Message render(const Decision& decision, const StatusSet& statuses,
                             const Audience& audience);

}  // namespace slack::incident
