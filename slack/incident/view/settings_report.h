// The replies that describe the app's configuration and its cluster.
#pragma once

#include <vector>

#include "slack/feature/context.h"
#include "slack/incident/settings/settings.h"
#include "slack/incident/view/reply.h"

namespace slack::incident {

void write_playbooks(ReplyBuilder& out, const std::vector<Playbook>& playbooks,
                     const Settings& settings);
void write_settings(ReplyBuilder& out, const Settings& settings, const std::string& installation);
void write_health(ReplyBuilder& out, const ClusterView& cluster, bool calls_slack);

}  // namespace slack::incident
