#include "slack/features/paging/send/outboxes.h"

#include <algorithm>
#include <utility>

#include "crdt/base/deadline.h"
#include "slack/features/paging/pages/page_store.h"
#include "slack/runtime/feature/timeline_key.h"

namespace slack::paging {
namespace {

constexpr work::OutboxPolicy kPagingOutboxPolicy{.give_up_after = kMessageLifetime,
                                                 .retry_max = std::chrono::seconds(30),
                                                 .probe_max = std::chrono::seconds(5),
                                                 .takeover_after = std::chrono::seconds(1)};

// A page must go out soon after its provider is back. A refusal is retried less often.
constexpr std::chrono::seconds kOutageRetryEvery{2};

}  // namespace

work::AttemptResult answer_of(const SendResult& result) {
  if (result.error.empty()) return {};
  work::AttemptResult answer{work::AttemptResult::Kind::kUnreachable, result.error,
                             result.retry_in};
  answer.is_retried_soon = result.may_be_brief;
  if (result.is_outage) answer.retry_max = kOutageRetryEvery;
  return answer;
}

std::optional<std::string> error_of_provider(FeatureContext& context, const Provider& provider) {
  const work::DestinationStatus status = work::Ledger(context, provider.outbox_key()).status();
  return status.failed_at > status.succeeded_at ? std::optional(status.error) : std::nullopt;
}

void Outboxes::add(const Provider& provider, const std::string& lane, crdt::WallTime time,
                   const crdt::RequestId& id, std::unique_ptr<work::Message> message) {
  const work::Destination destination{provider.outbox_key(), std::string(kPagingOwnerKey),
                                      "paging by " + std::string(provider.name),
                                      [](work::OutboxEvent) {}};
  work::OutboxPolicy policy = kPagingOutboxPolicy;
  policy.in_flight_max = provider.requests_max;
  work::Outbox& outbox =
      outboxes_.try_emplace(&provider, context_, destination, policy).first->second;
  outbox.add({std::move(message), outbox.ledger().receipt_key(time, id), lane});
}

bool Outboxes::changed(const work::Change& change) {
  for (auto& [provider, outbox] : outboxes_) {
    if (timeline_document(change.key) == provider->outbox_key()) outbox.receipt_stored(change.key);
  }
  return true;
}

void Outboxes::record_test(const Provider& provider, const SendResult& result) {
  if (result.permanent) return;  // The address is wrong, and the provider is not.
  work::Ledger ledger(context_, provider.outbox_key());
  work::DestinationStatus status = ledger.status();
  (result.error.empty() ? status.succeeded_at : status.failed_at) = context_.now().wall;
  status.error = result.error;
  ledger.write(std::move(status));
}

void Outboxes::settings_changed() {
  throttle_.reset();
  for (auto& [provider, outbox] : outboxes_) outbox.configure({}, {});
}

std::optional<crdt::Instant> Outboxes::tick() {
  std::optional<crdt::Instant> deadline;
  for (auto& [provider, outbox] : outboxes_) keep_earliest(deadline, outbox.tick());
  return deadline;
}

void Outboxes::keep_cause() {
  const Cause cause = std::exchange(cause_, nullptr);
  if (cause.use_count() <= 1) return;
  std::erase_if(causes_, [](const auto& one) { return one.expired(); });
  causes_.push_back(cause);
}

std::optional<std::uint64_t> Outboxes::oldest_row() const {
  std::optional<std::uint64_t> oldest;
  for (const auto& one : causes_) {
    if (const Cause row = one.lock()) oldest = std::min(oldest.value_or(*row), *row);
  }
  return oldest;
}

}  // namespace slack::paging
