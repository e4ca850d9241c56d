// The reply to `stats`.
#pragma once

#include "slack/incident/fold/stats.h"
#include "slack/incident/view/message_builder.h"

namespace slack::incident {

void write_stats(MessageBuilder& out, const Stats& stats, const ShowStats& show,
                 const Settings& settings);

}  // namespace slack::incident
