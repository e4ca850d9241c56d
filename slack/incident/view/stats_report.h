// The reply to `stats`.
#pragma once

#include "slack/incident/fold/stats.h"
#include "slack/incident/view/reply.h"

namespace slack::incident {

void write_stats(ReplyBuilder& out, const Stats& stats, const ShowStats& show,
                 const Settings& settings);

}  // namespace slack::incident
