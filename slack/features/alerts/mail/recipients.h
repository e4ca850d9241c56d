// The names by which the recipients of a message can select services.
#pragma once

#include <string>
#include <vector>

#include "slack/runtime/feature/context.h"

namespace slack::alerts {

// Returns "db" for "db@example.com" and for "alerts+db@example.com".
[[nodiscard]] std::string name_in_address(const std::string& address);

// Reduces the mailbox's own addresses to "@DOMAIN", which selects no service. The domain still
// shows whether the other recipients belong to the same organization.
[[nodiscard]] std::vector<std::string> without_own_name(std::vector<std::string> recipients,
                                                        const AppSettings& settings);

// Stores the recipients' names, so that a change which would redirect their mail is noticed.
void note_mailed_names(FeatureContext& context, const std::vector<std::string>& recipients);

}  // namespace slack::alerts
