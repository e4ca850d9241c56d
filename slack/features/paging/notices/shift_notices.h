// Tells people of shifts that are still to come: a day ahead, and for each request for cover.
#pragma once

#include <string>

#include "slack/domain/oncall/setup.h"
#include "slack/features/paging/send/outboxes.h"

namespace slack::paging {

// It may be repeated, and must be at least once an hour.
void announce_coming_shifts(FeatureContext& context, Outboxes& outboxes, OnCallSetup& setup,
                            const std::string& name, const Schedule& schedule);

}  // namespace slack::paging
