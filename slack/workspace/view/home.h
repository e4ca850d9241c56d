// Draws App Home: the open incidents that a user may see, and the user's open tasks.
#pragma once

#include <string>
#include <vector>

#include "slack/domain/incident/model/field.h"
#include "slack/domain/incident/settings/settings.h"
#include "slack/domain/incident/vocabulary/channel_key.h"
#include "slack/workspace/outbound/blocks.h"

namespace slack::incident {

struct HomeEntry {
  ChannelId id;
  crdt::Document document;
  bool member = false;  // Only members see a channel's tasks.
};

[[nodiscard]] Message draw_open_incidents(const std::vector<HomeEntry>& entries,
                                          const Settings& settings);
[[nodiscard]] Message draw_own_tasks(const std::string& user, const std::vector<HomeEntry>& entries,
                                     const Settings& settings);
[[nodiscard]] Message draw_home(const std::string& user, const std::vector<HomeEntry>& entries,
                                const Settings& settings);

}  // namespace slack::incident
