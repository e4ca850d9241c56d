#include "node/cli/diagnose/doctor_routes.h"

#include <algorithm>
#include <iterator>
#include <nlohmann/json.hpp>

#include "node/findings/socket_mode.h"
#include "slack/base/json/json_reader.h"
#include "slack/features.h"

namespace node::cli {
namespace {

// Returns "" for a success.
std::string why_route_failed(const crdt::Result<HttpAnswer>& answer) {
  if (!answer) return answer.error().message;
  if (answer->status == 200) return {};
  const std::string error =
      slack::string_at(slack::parse_json(answer->body).value_or(nullptr), "error");
  return "HTTP " + std::to_string(answer->status) + (error.empty() ? "" : ", " + error);
}

}  // namespace

Findings examine_routes(const GetRoute& get) {
  const auto metrics = get("/metrics");
  const std::string failure = why_route_failed(metrics);
  Findings all = failure.empty() ? check_socket_mode(metrics->body)
                                 : Findings{slack::failed_check_finding("/metrics", failure)};
  const auto get_json = [&](const std::string& target) -> nlohmann::json {
    const auto answer = get(target);
    if (answer && answer->status == 404) return nlohmann::json::object();
    if (const std::string why = why_route_failed(answer); !why.empty()) return why;
    return slack::parse_json(answer->body).value_or(nullptr);
  };
  for (const slack::HealthCheck& check : slack::app_hooks().health_checks) {
    std::ranges::move(check.run(get_json), std::back_inserter(all));
  }
  return all;
}

}  // namespace node::cli
