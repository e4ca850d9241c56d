#include "node/admin/feature_checks.h"

#include <memory>
#include <utility>

#include "slack/base/json/json_reader.h"
#include "slack/features.h"
#include "slack/runtime/feature/long_work.h"

namespace node {
namespace {

struct FeatureChecks {
  slack::Caller caller;
  std::function<void(AdminContext&, const Findings&)> done;
  std::span<const slack::HealthCheck> checks = slack::app_hooks().health_checks;  // Those left.
  std::string next_page{};  // Of the first check.
  std::shared_ptr<std::optional<slack::RouteResponse>> awaited{};
  Findings found{};

  static nlohmann::json body_of(const slack::RouteResponse& response) {
    if (response.status == 403 || response.status == 404) return nlohmann::json::object();
    nlohmann::json body = slack::parse_json(response.body).value_or(nullptr);
    if (response.status != 200) return slack::string_at(body, "error");
    return body;
  }

  bool operator()(AdminContext& context, slack::Budget& budget) {
    while (!checks.empty()) {
      if (budget.left() == 0) return false;
      if (awaited == nullptr) {
        awaited = std::make_shared<std::optional<slack::RouteResponse>>();
        call_route(
            context, caller, {next_page.empty() ? std::string(checks[0].path) : next_page},
            [into = awaited](slack::RouteResponse response) { *into = std::move(response); });
      }
      if (!awaited->has_value()) return false;
      budget.spend(slack::Budget::kItem + awaited->value().body.size());
      next_page = checks[0].take(body_of(awaited->value()), found);
      if (next_page.empty()) checks = checks.subspan(1);
      awaited.reset();
    }
    done(context, found);
    return true;
  }
};

}  // namespace

AdminWork check_features(slack::Caller caller,
                         std::function<void(AdminContext&, const Findings&)> done) {
  return FeatureChecks{std::move(caller), std::move(done)};
}

}  // namespace node
