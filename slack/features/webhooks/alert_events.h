// Sends the events of alerts' histories to an endpoint that has selected them.
#pragma once

#include <string>

#include "slack/domain/alert/history.h"
#include "slack/features/webhooks/pipeline.h"

namespace slack::webhooks {

// `key` is that of a history. Returns false to get it again later.
bool collect_alert_events(Pipeline& pipeline, alerts::HistoryCursor& cursor, const std::string& key,
                          std::uint64_t row);

}  // namespace slack::webhooks
