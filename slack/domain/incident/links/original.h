// Finds the incident that another is said to be a duplicate of.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "slack/base/ids/slack_id.h"
#include "slack/domain/incident/vocabulary/channel_key.h"
#include "slack/runtime/feature/context.h"

namespace slack::incident {

struct Original {
  ChannelId id;
  std::string channel;  // Empty if it has none yet.
};

// `name` is as in SetMark::original. If that is a duplicate itself, returns its original. Returns
// nothing unless the incident is declared and `may_see` accepts it.
[[nodiscard]] std::optional<Original> find_original(
    FeatureContext& context, const std::string& name, const ChannelId& duplicate,
    const Tenant& tenant, const std::function<bool(const ChannelId&)>& may_see);

}  // namespace slack::incident
