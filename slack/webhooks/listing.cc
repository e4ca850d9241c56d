#include "slack/webhooks/listing.h"

#include <map>
#include <nlohmann/json.hpp>
#include <utility>

#include "slack/text/calendar.h"
#include "slack/webhooks/ledger.h"

namespace slack::webhooks {
namespace {

constexpr std::size_t kLedgersListedMax = 1'000;  // Includes those of removed endpoints.

nlohmann::json endpoint_json(const std::string& name, const EndpointStatus& status) {
  nlohmann::json json = {{"name", name},
                         {"host", status.host},
                         {"events", nlohmann::json::array()},
                         {"waiting", status.waiting},
                         {"last_success_at", nullptr},
                         {"last_failure", nullptr},
                         {"given_up", status.given_up}};
  for (std::size_t at = 0; at < status.events.size();) {
    const std::string pattern = status.events.substr(at, status.events.find(',', at) - at);
    at += pattern.size() + 1;
    json["events"].push_back(pattern);
  }
  if (status.succeeded_at != crdt::WallTime{}) {
    json["last_success_at"] = timestamp_text(status.succeeded_at);
  }
  if (!status.error.empty()) {
    json["last_failure"] = {{"at", timestamp_text(status.failed_at)},
                            {"error", status.error},
                            {"attempts", status.attempts}};
  }
  return json;
}

}  // namespace

RouteResponse list_endpoints(FeatureContext& context,
                             const std::function<std::size_t(const std::string& name)>& waiting) {
  std::map<std::string, EndpointStatus> statuses;
  for (const std::string& key : context.document_keys(kLedgerKeyPrefix, "", kLedgersListedMax)) {
    const std::string name = key.substr(kLedgerKeyPrefix.size());
    EndpointStatus status = Ledger(context, name).status();
    const bool in_use = context.now().wall < status.written_at + 2 * kStatusRefresh;
    if (in_use) statuses[name] = std::move(status);
  }
  for (const WebhookEndpoint& endpoint : context.settings().webhooks) {
    EndpointStatus& status = statuses[endpoint.name] = Ledger(context, endpoint.name).status();
    describe_endpoint(endpoint, status);
    status.waiting = waiting(endpoint.name);
  }
  nlohmann::json list = nlohmann::json::array();
  for (const auto& [name, status] : statuses) list.push_back(endpoint_json(name, status));
  return json_response({{"webhooks", std::move(list)}});
}

}  // namespace slack::webhooks
