// Finds the first incident of a Slack channel. series.h leads from there to the later ones.
//
// By default, a channel's incident is named after the channel and the installation. Links cover the
// other cases: Enterprise Grid, changed channel ids, and incidents that get their channel later.
//
//   link/<channel>       has a path "<scope>/<incident>" for each of the channel's incidents
//   grid/<organization>  has a path for each of the organization's workspaces that has used the app
//
// A scope is a workspace or an organization. A request sees only the links of its own scopes, and
// of scopes that share an incident with those, so unrelated installations stay separate. If several
// incidents are linked, the one with the oldest link is used, and the others are merged into it.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "slack/base/ids/slack_id.h"
#include "slack/domain/incident/vocabulary/channel_key.h"
#include "slack/runtime/feature/context.h"

namespace slack::incident {

// Returns the incidents that a link document has for these scopes, the one to use first.
[[nodiscard]] std::vector<ChannelId> linked_incidents(const crdt::Document& links,
                                                      std::set<std::string> scopes);

// Returns the channel's first incident, whose document may be empty. Writes nothing.
[[nodiscard]] ChannelId find_incident(FeatureContext& context, const Tenant& tenant,
                                      const std::string& channel);

// Takes an incident's id, in which its present channel may stand for the original one.
[[nodiscard]] std::optional<ChannelId> incident_named(FeatureContext& context,
                                                      std::string_view name);

// Stores the links that find_incident() has inferred, merges the other incidents of the channel,
// and points the incident at an installation that can reach the channel. Repeating it is harmless.
void claim_channel(FeatureContext& context, const Tenant& tenant, const std::string& channel);

// Moves `incident` and its series to `channel`. Returns false if that could not be stored.
bool move_incident(FeatureContext& context, const ChannelId& incident, const Tenant& tenant,
                   const std::string& channel);

// Links the incidents that a peer began in the channel before it had received the channel's links.
// Does nothing if the channel has none.
void link_stray_incidents(FeatureContext& context, const std::string& channel);

// Merges the incidents that the channel's links connect, for example after a partition.
void merge_linked(FeatureContext& context, const std::string& channel);

}  // namespace slack::incident
