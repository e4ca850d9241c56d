// One outbox for each provider. docs/design/paging.md explains how peers take over from each other.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "slack/domain/oncall/contacts/provider.h"
#include "slack/features/paging/scope.h"
#include "slack/features/paging/send/throttle.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/manifest.h"
#include "slack/runtime/feature/worker.h"
#include "slack/runtime/work/outbox.h"
#include "slack/runtime/work/queue.h"

namespace slack::paging {

// One key for all of paging, so that the peer that begins a step usually sends its messages too.
inline constexpr std::string_view kPagingOwnerKey = "paging";

inline constexpr CounterInfo kPageMessagesSent{"page_messages_sent",
                                               "Messages about pages that a provider accepted."};
inline constexpr CounterInfo kPageAttemptsFailed{"page_attempts_failed",
                                                 "Attempts to send a page that failed."};

// Any failure may be particular to this peer, so the next one tries.
[[nodiscard]] work::AttemptResult answer_of(const SendResult& result);

// Returns the error if the latest attempt of any peer has failed.
[[nodiscard]] std::optional<std::string> error_of_provider(FeatureContext& context,
                                                           const Provider& provider);

class Outboxes final : public work::Worker {
 public:
  explicit Outboxes(FeatureContext& context) : context_(context) {}

  [[nodiscard]] Throttle& throttle() { return throttle_; }

  // All peers must give a message the same `time` and `id`. Messages of one `lane` are sent one at
  // a time. Ignores a message that is waiting or has been sent.
  void add(const Provider& provider, const std::string& lane, crdt::WallTime time,
           const crdt::RequestId& id, std::unique_ptr<work::Message> message);
  // Shows the result of a test page in the provider's status.
  void record_test(const Provider& provider, const SendResult& result);
  // Ends all delays.
  void settings_changed();

  [[nodiscard]] work::Prefixes follows() const override { return {documents::kPageReceipts}; }
  bool changed(const work::Change& change) override;
  [[nodiscard]] std::optional<crdt::Instant> tick() override;
  // Returns the earliest cause() that a message still has.
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override;

  // Waiting messages are only in memory. One that is derived from a change keeps that change's log
  // row, so that a restart reports the change again.
  using Cause = std::shared_ptr<const std::uint64_t>;
  // Runs a pass of the queue, with its oldest row as the cause().
  template <class Key, class Examine>
  [[nodiscard]] std::optional<crdt::Instant> derive_from(work::Queue<Key>& queue,
                                                         const Examine& examine) {
    if (const auto row = queue.oldest_row()) cause_ = std::make_shared<const std::uint64_t>(*row);
    const auto deadline = queue.run(examine);
    keep_cause();
    return deadline;
  }
  [[nodiscard]] const Cause& cause() const { return cause_; }

 private:
  void keep_cause();

  FeatureContext& context_;
  Throttle throttle_{context_};
  std::map<const Provider*, work::Outbox> outboxes_;
  Cause cause_;
  std::vector<std::weak_ptr<const std::uint64_t>> causes_;
};

}  // namespace slack::paging
