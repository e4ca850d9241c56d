// The replies that describe the app's configuration and its cluster.
#pragma once

#include <vector>

#include "slack/feature/context.h"
#include "slack/incident/settings/settings.h"
#include "slack/incident/view/message_builder.h"

namespace slack::incident {

void write_playbooks(MessageBuilder& out, const std::vector<Playbook>& playbooks,
                     const Settings& settings);
void write_settings(MessageBuilder& out, const Settings& settings, const std::string& installation);
void write_health(MessageBuilder& out, const ClusterView& cluster, bool calls_slack);

}  // namespace slack::incident
