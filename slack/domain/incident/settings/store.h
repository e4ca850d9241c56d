// Reads the settings and playbooks from replicated config.
#pragma once

#include <vector>

#include "slack/domain/incident/settings/fields.h"
#include "slack/domain/incident/settings/playbook.h"
#include "slack/domain/incident/settings/reviews.h"
#include "slack/domain/incident/settings/settings.h"
#include "slack/runtime/feature/context.h"
#include "slack/runtime/feature/documents.h"

namespace slack::incident {

inline const std::string kSettingsDocument = documents::kShared.key(kSettingsKey);
inline constexpr std::size_t kPlaybooksMax = 100;  // Further ones are ignored.

// An invalid or corrupt value leaves the previous settings in force. The result lasts as long as
// the replica, and changes in the first call after its document has changed.
[[nodiscard]] const Settings& settings_of(FeatureContext& context);

// Ordered by name. Skips playbooks that are invalid or set to null. The result lasts like that of
// settings_of().
[[nodiscard]] const std::vector<Playbook>& read_playbooks(FeatureContext& context);
// Returns none if the stored value is invalid.
[[nodiscard]] std::vector<LabelField> fields_of(FeatureContext& context);
[[nodiscard]] crdt::Result<ReviewSettings> reviews_of(FeatureContext& context);

}  // namespace slack::incident
