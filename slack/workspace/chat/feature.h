// The incident feature: takes every request about incidents. See docs/design/incidents.md.
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include "slack/domain/alert/own_pages.h"
#include "slack/domain/incident/fold/stats_source.h"
#include "slack/workspace/chat/scope.h"
#include "slack/workspace/feature/slack_feature.h"

namespace slack::chat {

// Lists the open incidents. It finds none on a peer that cannot call Slack.
using OpenIncidents = std::function<std::vector<incident::ChannelId>()>;

// Adds the incident, board, notice and archiver features. `stats` may be null, and must outlive
// them.
OpenIncidents add_features(Features& features, StatsSource* stats,
                           std::shared_ptr<alerts::PageDirectory> pages);

// The incident feature alone, as on a peer that cannot call Slack.
[[nodiscard]] std::unique_ptr<SlackFeature> make_feature();

}  // namespace slack::chat
