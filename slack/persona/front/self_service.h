// Handles /persona, its buttons and its modals. A request can change only its sender's data.
#pragma once

#include "slack/feature/account.h"
#include "slack/feature/context.h"
#include "slack/feature/outcome.h"

namespace slack::persona {

// REQUIRES a SlashCommand, ButtonPress or ViewSubmission from `account`, whose document has just
// been loaded.
[[nodiscard]] Outcome serve_user(FeatureContext& context, const Account& account,
                                 const Request& request);

}  // namespace slack::persona
