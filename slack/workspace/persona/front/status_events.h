// Records user_change events, and admits status changes to the request queue.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "slack/workspace/feature/outcome.h"
#include "slack/workspace/persona/model/store.h"

namespace slack::persona {

// Returns the id of the user that a user_change event describes.
[[nodiscard]] std::string changed_user(const EventCallback& callback);

// Writes nothing for a user who is not onboarded and connected, or for a known event.
[[nodiscard]] Overload record_user_change(FeatureContext& context, PersonaStore& store,
                                          const Account& account, const EventCallback& callback,
                                          const nlohmann::json& event);

}  // namespace slack::persona
