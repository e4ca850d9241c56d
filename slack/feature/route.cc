#include "slack/feature/route.h"

#include <nlohmann/json.hpp>

#include "slack/text/json_reader.h"

namespace slack {

RouteResponse json_response(const nlohmann::json& body) {
  return {200, "application/json", json_text(body)};
}

RouteResponse error_response(int status, std::string_view message) {
  return {status, "application/json", json_text({{"error", message}})};
}

}  // namespace slack
