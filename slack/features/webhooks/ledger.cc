#include "slack/features/webhooks/ledger.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "slack/features/webhooks/message.h"
#include "slack/runtime/feature/packed.h"

namespace slack::webhooks {
namespace {

std::string since_path(std::string_view type) { return "since/" + std::string(type); }

}  // namespace

std::string host_of(const WebhookEndpoint& endpoint) {
  const std::string rest = endpoint.url.substr(endpoint.url.find("//") + 2);
  return rest.substr(0, rest.find_first_of("/?"));
}

std::string filter_of(const WebhookEndpoint& endpoint) {
  std::string filter = endpoint.events.empty() ? "*" : "";
  for (const std::string& pattern : endpoint.events) {
    filter.append(filter.empty() ? "" : ",").append(pattern);
  }
  return filter;
}

std::optional<Subscription> subscribe(FeatureContext& context, const WebhookEndpoint& endpoint) {
  // Requests carry whole seconds of Slack's clock or of a peer's.
  const crdt::WallTime now = std::chrono::floor<std::chrono::seconds>(
      std::min(context.slack_time(), context.cluster_time()));
  Subscription subscription;
  const std::vector<std::string> all{"*"};
  for (const std::string& pattern : endpoint.events.empty() ? all : endpoint.events) {
    for (const std::string_view type : types_matching(pattern)) subscription[type] = now;
  }
  const bool stored = context.update(ledger_key(endpoint.name), now, [&](crdt::Edit& edit) {
    for (auto& [type, since] : subscription) {
      const auto siblings = edit.document().at(since_path(type));
      if (siblings.empty()) edit.write(since_path(type), pack(now));
      for (const crdt::Leaf& leaf : siblings) {
        since = std::min(since, unpack<crdt::WallTime>(leaf.value));
      }
    }
  });
  return stored ? std::optional(std::move(subscription)) : std::nullopt;
}

}  // namespace slack::webhooks
