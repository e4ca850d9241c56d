// The reply to `stats`.
#pragma once

#include "slack/domain/incident/fold/stats.h"
#include "slack/domain/incident/render/reply.h"

namespace slack::incident {

void write_stats(ReplyBuilder& out, const Stats& stats, const ShowStats& show,
                 const Settings& settings);

}  // namespace slack::incident
