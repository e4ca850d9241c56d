// The arguments and response of oauth.v2.access, which redeems codes and refresh tokens.
#pragma once

#include <nlohmann/json.hpp>
#include <string>

#include "slack/workspace/feature/token_store.h"

namespace slack::install {

// Returns `arguments` with the app's credentials added.
[[nodiscard]] std::string access_arguments(const AppSettings& settings, nlohmann::json arguments);

// Reads the token in `object`, which is a response or its "authed_user". OAuthToken::access is
// empty if there is none.
[[nodiscard]] OAuthToken read_token(const nlohmann::json& object, crdt::WallTime issued);

}  // namespace slack::install
