// Who takes part in an incident, and whether others may see it.
#pragma once

#include <set>
#include <string>

#include "slack/feature/context.h"
#include "slack/incident/model/incident.h"

namespace slack::incident {

// Slack's requests do not say whether a channel is private. The notice feature asks about the
// channel of each declared incident. Treat kUnknown as private.
enum class Privacy { kUnknown, kPublic, kPrivate };

// `notices` is the incident's notice document.
[[nodiscard]] Privacy privacy_of(const crdt::Document& document, const Incident& incident,
                                 const crdt::Document& notices);
// For a merged incident, returns that of the incident that took it over. Leaves document pointers
// valid.
[[nodiscard]] Privacy privacy_of(FeatureContext& context, const ChannelId& id);

// Returns the authors of the incident's present values, the holders of its roles and its assignees,
// without those who have left its channel.
[[nodiscard]] std::set<std::string> participants_of(const crdt::Document& document,
                                                    const Incident& incident);

// Whether incidents of kDefaultWorkspace can only belong to one installation.
[[nodiscard]] inline bool serves_one_workspace(const AppSettings& settings) {
  return settings.workspaces.size() <= 1 && !settings.workspaces.contains("*");
}

}  // namespace slack::incident
