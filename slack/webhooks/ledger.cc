#include "slack/webhooks/ledger.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "slack/feature/packed.h"
#include "slack/feature/timeline_key.h"

namespace slack::webhooks {
namespace {

constexpr std::string_view kEndpointStatusPath = "status";
// Peers must write equal values. The first byte differs from those of an incident's records.
constexpr std::string_view kReceiptValue = "w";

std::string since_path(std::string_view type) { return "since/" + std::string(type); }

}  // namespace

void describe_endpoint(const WebhookEndpoint& endpoint, EndpointStatus& status) {
  const std::string rest = endpoint.url.substr(endpoint.url.find("//") + 2);
  status.host = rest.substr(0, rest.find_first_of("/?"));
  status.events = endpoint.events.empty() ? "*" : "";
  for (const std::string& pattern : endpoint.events) {
    status.events.append(status.events.empty() ? "" : ",").append(pattern);
  }
}

std::optional<Subscription> Ledger::subscribe(const WebhookEndpoint& endpoint) {
  // Requests carry whole seconds of Slack's clock or of a peer's.
  const crdt::WallTime now = std::chrono::floor<std::chrono::seconds>(
      std::min(context_.slack_time(), context_.now().wall));
  Subscription subscription;
  const std::vector<std::string> all{"*"};
  for (const std::string& pattern : endpoint.events.empty() ? all : endpoint.events) {
    for (const std::string_view type : types_matching(pattern)) subscription[type] = now;
  }
  const bool stored = context_.update(key_, now, [&](crdt::Edit& edit) {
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

EndpointStatus Ledger::status() const {
  const auto document = context_.document(key_);
  const crdt::Leaf* latest = document ? (*document)->winner(kEndpointStatusPath) : nullptr;
  if (latest == nullptr) return {};
  auto status = unpack<EndpointStatus>(latest->value);
  for (const crdt::Leaf& leaf : (*document)->at(kEndpointStatusPath)) {
    const auto other = unpack<EndpointStatus>(leaf.value);
    status.given_up = std::max(status.given_up, other.given_up);
    status.succeeded_at = std::max(status.succeeded_at, other.succeeded_at);
  }
  return status;
}

void Ledger::write(EndpointStatus status) {
  status.written_at = context_.now().wall;
  context_.update(key_, status.written_at,
                  [&](crdt::Edit& edit) { edit.write(kEndpointStatusPath, pack(status)); });
}

crdt::Bytes Ledger::receipt_key(const Message& message) const {
  return timeline_key(key_, message.cause.time, message.id);
}

// A corrupt receipt was written once, so it counts.
bool Ledger::has_receipt(crdt::BytesView key) const {
  const auto value = context_.record(key);
  return !value || value->has_value();
}

void Ledger::add_receipt(crdt::Bytes key) {
  context_.commit({{}, {{std::move(key), crdt::Bytes(kReceiptValue)}}});
}

}  // namespace slack::webhooks
