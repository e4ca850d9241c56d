// The replies that describe the app's configuration and its cluster.
#pragma once

#include <span>
#include <vector>

#include "slack/domain/incident/render/reply.h"
#include "slack/domain/incident/settings/playbook.h"
#include "slack/domain/incident/settings/settings.h"
#include "slack/runtime/feature/context.h"

namespace slack::incident {

void write_playbooks(ReplyBuilder& out, std::span<const Playbook> playbooks,
                     const Settings& settings);
void write_settings(ReplyBuilder& out, const Settings& settings, const std::string& installation);
void write_health(ReplyBuilder& out, const ClusterView& cluster, bool calls_slack);

}  // namespace slack::incident
