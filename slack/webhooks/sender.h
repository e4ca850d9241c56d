// Empties an endpoint's outbox: sends, retries, gives up, and records the results for all peers.
//
// 1. An incident has one request in flight, so its messages arrive in order unless one fails.
// 2. A failed message waits by itself while later ones go ahead.
// 3. While the endpoint seems to be down, one message at a time probes it.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "slack/incident/settings/store.h"
#include "slack/webhooks/pipeline.h"

namespace slack::webhooks {

inline constexpr std::size_t kRequestsInFlightMax = 4;  // Per endpoint.

inline constexpr std::string_view kDeliveredCounter = "webhooks_delivered";
inline constexpr std::string_view kFailedCounter = "webhook_attempts_failed";
inline constexpr std::string_view kGivenUpCounter = "webhooks_given_up";
inline constexpr std::string_view kWithheldCounter = "webhooks_withheld";

class Sender {
 public:
  using Count = std::function<void(std::string_view counter)>;

  Sender(Pipeline& pipeline, Count count) : pipeline_(pipeline), count_(std::move(count)) {}

  // Returns the next deadline.
  [[nodiscard]] crdt::Instant tick();
  // Ends all delays, because the endpoint's settings have changed.
  void retry_now();

 private:
  // Drops messages that another peer has settled, and gives up old ones.
  void sweep();
  void send_due();
  [[nodiscard]] bool may_send(const Delivery& delivery) const;
  [[nodiscard]] std::vector<crdt::Bytes> choose_due();
  void attempt(Delivery& delivery);
  void on_result(const crdt::Bytes& receipt, const HttpResult& result);
  void on_failure(Delivery& delivery, const HttpResult& result);
  void record_failure(std::string error, int attempts);
  void settle(const crdt::Bytes& receipt, std::string_view counter);
  void publish();
  [[nodiscard]] bool probing() const;

  Pipeline& pipeline_;
  Count count_;
  SettingsCache settings_;
  // Both are read at the start of each pass and each result.
  EndpointStatus status_;
  bool owner_ = false;

  std::set<ChannelId> in_flight_;
  std::map<ChannelId, crdt::Instant> held_until_;  // Incidents that wait for clearance.
  int outage_failures_ = 0;                        // In a row.
  crdt::Instant paused_until_ = crdt::Instant::min();
  crdt::Instant pass_at_ = crdt::Instant::min();
  crdt::Instant last_pass_ = crdt::Instant::min();
  crdt::Instant sweep_at_ = crdt::Instant::min();
  crdt::Instant warn_at_ = crdt::Instant::min();
  std::uint64_t swept_ = 0;   // The position in the outbox that the sweep has reached.
  std::uint64_t newest_ = 0;  // The last position that a pass has seen.
};

}  // namespace slack::webhooks
