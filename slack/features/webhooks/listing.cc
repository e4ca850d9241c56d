#include "slack/features/webhooks/listing.h"

#include <map>
#include <nlohmann/json.hpp>
#include <utility>

#include "slack/base/text/calendar.h"
#include "slack/features/webhooks/ledger.h"
#include "slack/features/webhooks/settings.h"
#include "slack/runtime/work/ledger.h"

namespace slack::webhooks {
namespace {

constexpr std::size_t kLedgersListedMax = 1'000;  // Includes those of removed endpoints.

nlohmann::json endpoint_json(const std::string& name, const work::DestinationStatus& status) {
  nlohmann::json json = {{"name", name},
                         {"host", status.host},
                         {"events", nlohmann::json::array()},
                         {"waiting", status.waiting},
                         {"last_success_at", nullptr},
                         {"last_failure", nullptr},
                         {"given_up", status.given_up}};
  for (std::size_t at = 0; at < status.filter.size();) {
    const std::string pattern = status.filter.substr(at, status.filter.find(',', at) - at);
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
  std::map<std::string, work::DestinationStatus> statuses;
  for (const std::string& key : context.document_keys(kLedgerKeyPrefix, "", kLedgersListedMax)) {
    const std::string name = key.substr(kLedgerKeyPrefix.size());
    work::DestinationStatus status = work::Ledger(context, key).status();
    const bool in_use = context.now().wall < status.written_at + 2 * work::kStatusRefresh;
    if (in_use) statuses[name] = std::move(status);
  }
  for (const WebhookEndpoint& endpoint : context.settings().of<WebhookEndpoints>()) {
    work::DestinationStatus& status = statuses[endpoint.name] =
        work::Ledger(context, ledger_key(endpoint.name)).status();
    status.host = host_of(endpoint);
    status.filter = filter_of(endpoint);
    status.waiting = waiting(endpoint.name);
  }
  nlohmann::json list = nlohmann::json::array();
  for (const auto& [name, status] : statuses) list.push_back(endpoint_json(name, status));
  return json_response({{"webhooks", std::move(list)}});
}

}  // namespace slack::webhooks
