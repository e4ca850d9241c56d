// What all peers know about one endpoint. None of it is secret.
//
// The document "webhook/<name>" has a fixed number of paths:
//
//   since/<type>  when the endpoint first selected the type. The earliest sibling counts.
//   status        an EndpointStatus
//
// A *receipt* says that a message needs no further attempt. It is a timeline record of that
// document, named after the message's time and id, so it expires together with the event.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>

#include "slack/feature/context.h"
#include "slack/webhooks/message.h"

namespace slack::webhooks {

inline constexpr std::string_view kLedgerKeyPrefix = "webhook/";
// How often the owner rewrites an unchanged status, to show that the endpoint still exists.
inline constexpr std::chrono::hours kStatusRefresh{1};

struct EndpointStatus {
  std::string host;
  std::string events;  // The patterns, separated by commas.
  std::uint64_t waiting = 0;
  std::uint64_t given_up = 0;
  crdt::WallTime succeeded_at;  // Like the other times, the epoch if there is none.
  crdt::WallTime failed_at;
  std::string error;
  std::uint64_t attempts = 0;   // Of the message that failed last.
  crdt::WallTime paused_until;  // As the endpoint's Retry-After header asked.
  crdt::WallTime written_at;

  static auto fields(auto& self) {
    return std::tie(self.host, self.events, self.waiting, self.given_up, self.succeeded_at,
                    self.failed_at, self.error, self.attempts, self.paused_until, self.written_at);
  }

  bool operator==(const EndpointStatus&) const = default;
};

// Sets `host` and `events`. The rest of a URL can be a secret.
void describe_endpoint(const WebhookEndpoint& endpoint, EndpointStatus& status);

// The time from which each selected type is sent.
using Subscription = std::map<std::string_view, crdt::WallTime>;

// The methods that use the document invalidate document pointers.
class Ledger {
 public:
  Ledger(FeatureContext& context, std::string_view name)
      : context_(context), key_(std::string(kLedgerKeyPrefix).append(name)) {}

  // Starts the types that are new to the endpoint now. Returns nothing if the store failed.
  [[nodiscard]] std::optional<Subscription> subscribe(const WebhookEndpoint& endpoint);

  [[nodiscard]] EndpointStatus status() const;
  void write(EndpointStatus status);

  [[nodiscard]] crdt::Bytes receipt_key(const Message& message) const;
  [[nodiscard]] bool has_receipt(crdt::BytesView key) const;
  void add_receipt(crdt::Bytes key);

 private:
  FeatureContext& context_;
  std::string key_;
};

}  // namespace slack::webhooks
