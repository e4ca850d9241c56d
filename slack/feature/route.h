// HTTP routes that a feature serves to browsers and operators.
#pragma once

#include <functional>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "slack/text/form.h"

namespace slack {

inline constexpr std::string_view kInstallPath = "/slack/install";
inline constexpr std::string_view kOAuthCallbackPath = "/slack/oauth/callback";

enum class Access {
  kPublic,    // On the Slack listener. The feature authenticates the caller.
  kReader,    // On the admin listener, with any token.
  kOperator,  // On the admin listener, with an operator's token.
};

struct Route {
  std::string_view method;
  std::string_view path;  // If it ends with '/', it takes any longer path.
  Access access = Access::kOperator;
  std::string_view description{};  // Shown in the admin API's index.

  [[nodiscard]] bool matches(std::string_view asked) const {
    return path.ends_with('/') ? asked.size() > path.size() && asked.starts_with(path)
                               : asked == path;
  }
};

// Valid only during Feature::serve().
struct RouteRequest {
  const Route& route;
  const Form& query;
  std::string_view bearer_token;
  std::string_view cookies;
  std::string_view body;
  std::string_view rest{};  // What follows the route's path, not decoded.
};

struct RouteResponse {
  int status = 200;
  std::string_view content_type;  // A static string.
  std::string body{};
  std::vector<std::pair<std::string, std::string>> headers{};
};

using Respond = std::function<void(RouteResponse)>;

[[nodiscard]] RouteResponse json_response(const nlohmann::json& body);
// The body is {"error": message}.
[[nodiscard]] RouteResponse error_response(int status, std::string_view message);

}  // namespace slack
