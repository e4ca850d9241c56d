#include "slack/runtime/work/outbox.h"

#include <algorithm>
#include <array>
#include <utility>

#include "slack/runtime/feature/timeline_key.h"
#include "slack/runtime/work/backoff.h"
#include "slack/runtime/work/wait_list.h"

namespace slack::work {
namespace {

using std::chrono::milliseconds;

constexpr std::chrono::seconds kRetryAfterMax{3'600};
constexpr std::array kEarlyRetries{std::chrono::seconds(2), std::chrono::seconds(8),
                                   std::chrono::seconds(30)};
// By the monotonic clock, so that a long partition or a wrong date loses no message untried.
constexpr std::chrono::seconds kTriedForMin{3'600};
constexpr int kFailuresOfAnOutage = 3;
// These keep Slack's requests from waiting for a long outbox.
constexpr std::size_t kAttemptsPerPass = 16;
constexpr std::size_t kSweptPerPass = 256;
constexpr milliseconds kOutboxPassPause{10};
constexpr std::chrono::minutes kIdlePassEvery{10};  // To refresh the status.
constexpr std::chrono::seconds kSolePassEvery{30};  // To give up messages, and to find new peers.
constexpr std::chrono::minutes kWarnEvery{1};       // About an unchanged error.
constexpr int kHeartbeatsPerPeriod = 3;             // Of OutboxPolicy::takeover_after.
constexpr int kPassesPerPeriod = 20;                // A takeover is late by at most one pass.
constexpr std::size_t kTagsMax = 256;               // A status is written several times a second.

std::optional<std::vector<std::uint16_t>> tags_of(Deliveries& deliveries) {
  if (deliveries.size() > kTagsMax) return std::nullopt;
  std::vector<std::uint16_t> tags;
  for (const auto& [position, delivery] : deliveries.waiting())
    tags.push_back(tag_of(delivery.receipt));
  std::ranges::sort(tags);
  return tags;
}

crdt::Instant first_due(Deliveries& deliveries) {
  crdt::Instant first = crdt::Instant::max();
  for (const auto& [position, delivery] : deliveries.waiting())
    first = std::min(first, delivery.due_at);
  return first;
}

}  // namespace

Outbox::Outbox(FeatureContext& context, Destination destination, const OutboxPolicy& policy)
    : context_(context),
      destination_(std::move(destination)),
      policy_(policy),
      ledger_(context, destination_.key),
      deliveries_(policy.waiting),
      role_(policy.takeover_after) {}

void Outbox::add(Delivery delivery) {
  if (ledger_.has_receipt(delivery.receipt)) return;
  delivery.queued_at = delivery.due_at = now();
  deliveries_.add(std::move(delivery));
  pass_at_ = std::min(pass_at_, last_pass_ + kOutboxPassPause);
}

void Outbox::configure(std::string host, std::string filter) {
  host_ = std::move(host);
  filter_ = std::move(filter);
  for (auto& [position, delivery] : deliveries_.waiting()) delivery.due_at = now();
  held_until_.clear();
  outage_failures_ = 0;
  paused_until_ = pass_at_ = crdt::Instant::min();
}

crdt::Instant Outbox::tick() {
  if (now() < pass_at_) return pass_at_;
  last_pass_ = now();
  observe();
  const DestinationStatus before = status_;
  const bool sweeps = now() >= sweep_at_;
  pass_at_ =
      now() + (policy_.takeover_after ? *policy_.takeover_after / kPassesPerPeriod : kPollEvery);
  if (sweeps) sweep();
  send_due();

  const bool fresh = context_.now().wall < status_.written_at + kStatusRefresh;
  const bool outdated = !fresh || status_.host != host_ || status_.filter != filter_ ||
                        (sweeps && status_.waiting != deliveries_.size());
  // A write could hide one of the previous owner's, which shows that it has a request under way.
  const bool refreshes = role_.owner() && outdated && !role_.awaits_predecessor();
  if (status_ != before || refreshes || owes_heartbeat()) publish();
  // A sole sender has no other peer to watch, and sleeps until a message is due.
  if (sweeps && role_.alone() && in_flight_.empty() && held_until_.empty()) {
    const crdt::Instant due = first_due(deliveries_);
    pass_at_ = std::max(pass_at_, std::min(std::max(due, paused_until_), now() + kSolePassEvery));
  }
  if (deliveries_.size() > 0) return pass_at_;
  // A peer that has just started is not the owner yet, and may have to write the first status.
  pass_at_ = fresh && status_.waiting == 0 ? now() + kIdlePassEvery : sweep_at_;
  return pass_at_;
}

void Outbox::observe() {
  status_ = ledger_.status();
  const std::string& key = destination_.owner_key;
  const OwnerRank rank =
      policy_.takeover_after ? context_.live_rank(key) : context_.owner_rank(key);
  if (!role_.observe(now(), rank, ledger_.handovers(), status_) || !policy_.takeover_after) return;
  for (auto& [position, delivery] : deliveries_.waiting()) {
    if (status_.writer_may_have(delivery.receipt)) delivery.claimed_at = now();
  }
}

bool Outbox::probing() const { return outage_failures_ >= kFailuresOfAnOutage; }

bool Outbox::owes_heartbeat() const {
  if (!policy_.takeover_after || (in_flight_.empty() && held_until_.empty())) return false;
  return now() >= published_at_ + *policy_.takeover_after / kHeartbeatsPerPeriod;
}

// A full outbox stops the log, and with it the reports of receipts. They are looked up here.
void Outbox::sweep() {
  sweep_at_ = now() + kPollEvery;
  std::erase_if(held_until_, [&](const auto& held) { return held.second <= now(); });
  Deliveries::Waiting& waiting = deliveries_.waiting();
  std::size_t given_up = 0;
  auto next = waiting.upper_bound(swept_);
  for (std::size_t i = 0; i < kSweptPerPass && next != waiting.end(); ++i) {
    swept_ = next->first;
    const Delivery& delivery = (next++)->second;
    const std::chrono::seconds limit = policy_.give_up_after;
    const bool old = context_.slack_time() - timeline_time(delivery.receipt) > limit &&
                     now() - delivery.queued_at > std::min(limit, kTriedForMin);
    if (ledger_.has_receipt(delivery.receipt)) {
      deliveries_.settle(delivery.receipt);
    } else if (old && role_.may_send(delivery.queued_at) &&
               !in_flight_.contains(delivery.channel)) {
      context_.warn(destination_.label + ": gave up " + delivery.message->describe());
      settle(delivery.receipt);
      destination_.count(OutboxEvent::kGivenUp);
      ++given_up;
    }
  }
  if (next == waiting.end()) swept_ = 0;
  status_.given_up += given_up;
  if (given_up > 0 && status_.error.empty()) record_failure("an event became too old to send", 0);
}

// Returns receipt keys, for at most one message of each channel.
std::vector<crdt::Bytes> Outbox::choose_due() {
  std::vector<crdt::Bytes> chosen;
  std::set<std::string> busy = in_flight_;
  const Delivery* probe = nullptr;
  for (const auto& [position, delivery] : deliveries_.waiting()) {
    if (chosen.size() == kAttemptsPerPass) break;
    if (!role_.may_send(delivery.queued_at, delivery.failures > 0, delivery.claimed_at) &&
        !role_.has_waited_out_failures(delivery.due_at)) {
      continue;
    }
    const std::string& channel = delivery.channel;
    if (delivery.due_at > now() || busy.contains(channel) || held_until_.contains(channel))
      continue;
    if (!probing()) {
      chosen.push_back(delivery.receipt);
      busy.insert(channel);
    } else if (probe == nullptr || delivery.failures < probe->failures) {
      probe = &delivery;  // A message that has often failed may be the cause.
    }
  }
  if (probe != nullptr) chosen.push_back(probe->receipt);
  return chosen;
}

void Outbox::send_due() {
  const auto asked = status_.paused_until - context_.now().wall;
  if (now() < paused_until_ || (asked.count() > 0 && asked <= kRetryAfterMax)) return;
  const std::size_t limit = probing() ? 1 : policy_.in_flight_max;
  if (handing_over_ || in_flight_.size() >= limit) return;
  for (const crdt::Bytes& receipt : choose_due()) {
    if (in_flight_.size() < limit) attempt(receipt);
    pass_at_ = now() + kOutboxPassPause;  // If it was withheld, its channel's next message is due.
  }
}

void Outbox::attempt(const crdt::Bytes& receipt) {
  if (ledger_.has_receipt(receipt)) return deliveries_.settle(receipt);
  // Two peers that accept one request in different seconds record its messages under two times.
  if (deliveries_.repeats(receipt)) return settle(receipt);
  Delivery& delivery = *deliveries_.find(receipt);
  const std::string& channel = delivery.channel;
  const Attempt started = delivery.message->send(
      delivery.queued_at, [this, receipt, channel](const AttemptResult& answer) {
        in_flight_.erase(channel);
        on_answer(receipt, answer);
      });
  switch (started.kind) {
    case Attempt::Kind::kStarted:
      in_flight_.insert(channel);
      break;
    case Attempt::Kind::kWait:
      held_until_[channel] = now();
      break;
    case Attempt::Kind::kStuck:
      held_until_[channel] = now() + policy_.probe_max;
      record_failure(started.error, 0);
      break;
    case Attempt::Kind::kPostpone:
      delivery.queued_at = delivery.due_at = started.until;
      break;
    case Attempt::Kind::kWithhold:
      settle(receipt);
      destination_.count(OutboxEvent::kWithheld);
      break;
  }
}

void Outbox::on_answer(const crdt::Bytes& receipt, const AttemptResult& answer) {
  pass_at_ = crdt::Instant::min();
  observe();
  const bool delivered = answer.kind == AttemptResult::Kind::kDelivered;
  outage_failures_ =
      delivered || answer.kind == AttemptResult::Kind::kRefused ? 0 : outage_failures_ + 1;
  if (delivered) {
    role_.succeeded();
    on_success(receipt);
  } else {
    destination_.count(OutboxEvent::kAttemptFailed);
    if (Delivery* delivery = deliveries_.find(receipt)) on_failure(*delivery, answer);
  }
  publish();
  handing_over_ = answer.kind == AttemptResult::Kind::kUnreachable && !role_.alone();
  if (!handing_over_ || (!in_flight_.empty() && !policy_.takeover_after)) return;
  handing_over_ = false;
  role_.failed();
  ledger_.write_handovers(role_.next_handovers());
}

void Outbox::on_success(const crdt::Bytes& receipt) {
  settle(receipt);
  destination_.count(OutboxEvent::kDelivered);
  status_.succeeded_at = context_.now().wall;
  // A failure that a fast clock has dated would otherwise count as the latest outcome.
  status_.failed_at = std::min(status_.failed_at, status_.succeeded_at);
  const auto failing = [&](const auto& entry) {
    return entry.second.failures > 0 || held_until_.contains(entry.second.channel);
  };
  if (status_.error.empty() || std::ranges::any_of(deliveries_.waiting(), failing)) return;
  context_.log({}, destination_.label + ": delivery works again");
  status_.error.clear();
}

void Outbox::on_failure(Delivery& delivery, const AttemptResult& answer) {
  std::chrono::seconds asked = std::min(answer.retry_after, kRetryAfterMax);
  if (answer.is_retried_soon && static_cast<std::size_t>(delivery.failures) < kEarlyRetries.size())
    asked = kEarlyRetries.at(static_cast<std::size_t>(delivery.failures));
  const milliseconds delay =
      backoff(++delivery.failures, answer.retry_max.value_or(policy_.retry_max));
  // Up to a quarter more, so that messages that failed together do not return together.
  const auto jitter = delay * (static_cast<unsigned char>(delivery.receipt.back()) % 26) / 100;
  delivery.due_at = now() + std::max<milliseconds>(delay + jitter, asked);
  if (probing()) {
    paused_until_ = now() + backoff(outage_failures_ - kFailuresOfAnOutage + 1,
                                    answer.retry_max.value_or(policy_.probe_max));
  }
  if (answer.kind == AttemptResult::Kind::kThrottled && asked.count() > 0) {
    status_.paused_until = context_.now().wall + asked;
  }
  record_failure(answer.error, delivery.failures);
}

void Outbox::record_failure(std::string error, int attempts) {
  if (error != status_.error || now() >= warn_at_) {
    warn_at_ = now() + kWarnEvery;
    context_.warn(destination_.label + ": delivery failed, " + std::to_string(deliveries_.size()) +
                  " waiting: " + error);
  }
  status_.failed_at = context_.now().wall;
  status_.succeeded_at = std::min(status_.succeeded_at, status_.failed_at - milliseconds(1));
  status_.error = std::move(error);
  status_.attempts = static_cast<std::uint64_t>(attempts);
}

// If the receipt cannot be stored, another peer repeats the message.
void Outbox::settle(const crdt::Bytes& receipt) {
  ledger_.add_receipt(receipt);
  deliveries_.settle(receipt);
}

void Outbox::publish() {
  status_.host = host_;
  status_.filter = filter_;
  if (role_.owner()) status_.waiting = deliveries_.size();
  if (policy_.takeover_after) status_.tags = tags_of(deliveries_);
  ledger_.write(status_);
  role_.wrote_status(context_.now().wall, status_.succeeded_at);
  published_at_ = now();
}

}  // namespace slack::work
