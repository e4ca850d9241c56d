#include "slack/workspace/install/oauth_access.h"

#include <algorithm>

#include "slack/base/json/json_reader.h"

namespace slack::install {

std::string access_arguments(const AppSettings& settings, nlohmann::json arguments) {
  arguments["client_id"] = settings.client_id;
  arguments["client_secret"] = settings.client_secret;
  return json_text(arguments);
}

OAuthToken read_token(const nlohmann::json& object, crdt::WallTime issued) {
  constexpr std::int64_t kLifetimeSeconds = 43'200;  // As documented.
  OAuthToken token{.access = string_at(object, "access_token"),
                   .refresh = string_at(object, "refresh_token"),
                   .issued = issued};
  if (token.refresh.empty()) return token;
  const std::int64_t seconds = number_at(object, "expires_in").value_or(kLifetimeSeconds);
  token.expires =
      issued + std::chrono::seconds(std::clamp<std::int64_t>(seconds, 1, kLifetimeSeconds));
  return token;
}

}  // namespace slack::install
