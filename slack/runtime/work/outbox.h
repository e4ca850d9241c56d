// Delivers the messages of one destination at least once, and exactly once if nothing fails.
//
// Every peer adds every message to its own outbox, so that it can take over at once. SenderRole
// selects the peer that sends, and receipts in the Ledger empty the outboxes of the others.
//
// 1. A channel has one request in flight, so its messages arrive in order unless one fails.
// 2. A failed message waits by itself while later ones go ahead.
// 3. While the receiver seems to be down, one message at a time probes it.
// 4. A peer that gets no answer finishes its other requests, then hands over to the next peer.
//    With `takeover_after`, it hands over at once.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "slack/runtime/work/deliveries.h"
#include "slack/runtime/work/sender_role.h"

namespace slack::work {

inline constexpr std::size_t kRequestsInFlightMax = 4;  // Per destination.

struct OutboxPolicy {
  std::size_t waiting = 10'000;  // Messages in memory.
  // From the time of the message. The default covers a receiver that is down for a weekend.
  std::chrono::seconds give_up_after = std::chrono::hours(72);
  std::chrono::seconds retry_max = std::chrono::minutes(15);  // Between attempts at one message.
  std::chrono::seconds probe_max{30};                         // Between the probes of an outage.
  // For messages that must not wait for the failure detector. If set, a peer with a request under
  // way rewrites the status three times per period, and lists its messages there. The n-th peer
  // after the owner sends a message that no write has listed for n + 1 periods. The ring then has
  // all live peers, whether or not they are ready to own work.
  std::optional<std::chrono::milliseconds> takeover_after{};
  std::size_t in_flight_max = kRequestsInFlightMax;
};

enum class OutboxEvent { kDelivered, kAttemptFailed, kGivenUp, kWithheld };

struct Destination {
  std::string key;        // Of the ledger's document.
  std::string owner_key;  // For FeatureContext::owner_rank().
  std::string label;      // Names the destination in the log.
  std::function<void(OutboxEvent)> count;
};

class Outbox {
 public:
  Outbox(FeatureContext& context, Destination destination, const OutboxPolicy& policy);
  Outbox(const Outbox&) = delete;
  Outbox& operator=(const Outbox&) = delete;

  [[nodiscard]] const Ledger& ledger() const { return ledger_; }
  [[nodiscard]] const Deliveries& deliveries() const { return deliveries_; }

  // Ignores a message that is waiting or has a receipt.
  void add(Delivery delivery);
  // Call it for each timeline record of the ledger's document that the log reports.
  void receipt_stored(std::string_view key) { deliveries_.settle(crdt::Bytes(key)); }
  // Sets two fields of the status, and ends all delays, because the settings have changed.
  void configure(std::string host, std::string filter);
  // Returns the next deadline.
  [[nodiscard]] crdt::Instant tick();

 private:
  void observe();
  // Drops messages that another peer has settled, and gives up old ones.
  void sweep();
  void send_due();
  [[nodiscard]] std::vector<crdt::Bytes> choose_due();
  void attempt(const crdt::Bytes& receipt);
  void on_answer(const crdt::Bytes& receipt, const AttemptResult& answer);
  void on_success(const crdt::Bytes& receipt);
  void on_failure(Delivery& delivery, const AttemptResult& answer);
  void record_failure(std::string error, int attempts);
  void settle(const crdt::Bytes& receipt);
  void publish();
  [[nodiscard]] bool probing() const;
  [[nodiscard]] bool owes_heartbeat() const;
  [[nodiscard]] crdt::Instant now() const { return context_.now().steady; }

  FeatureContext& context_;
  Destination destination_;
  OutboxPolicy policy_;
  Ledger ledger_;
  Deliveries deliveries_;
  std::string host_;
  std::string filter_;
  // observe() refreshes both at the start of each pass and each answer.
  DestinationStatus status_;
  SenderRole role_;

  std::set<std::string> in_flight_;                  // Channels.
  std::map<std::string, crdt::Instant> held_until_;  // Channels that are not ready.
  int outage_failures_ = 0;                          // In a row.
  bool handing_over_ = false;                        // The latest request got no answer.
  crdt::Instant paused_until_ = crdt::Instant::min();
  crdt::Instant pass_at_ = crdt::Instant::min();
  crdt::Instant last_pass_ = crdt::Instant::min();
  crdt::Instant published_at_ = crdt::Instant::min();
  crdt::Instant sweep_at_ = crdt::Instant::min();
  crdt::Instant warn_at_ = crdt::Instant::min();
  std::uint64_t swept_ = 0;  // The position among the deliveries that the sweep has reached.
};

}  // namespace slack::work
