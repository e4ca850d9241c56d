#include "slack/webhooks/sender.h"

#include <algorithm>
#include <utility>

#include "slack/webhooks/clearance.h"
#include "slack/webhooks/payload.h"
#include "slack/work/backoff.h"
#include "slack/work/schedule.h"

namespace slack::webhooks {
namespace {

constexpr std::chrono::minutes kMessageRetryMax{15};
constexpr std::chrono::seconds kProbeEveryMax{30};  // Bounds the delay after a recovery.
constexpr std::chrono::seconds kRetryAfterMax{3'600};
// By the monotonic clock, so that neither a long partition nor a wrong date loses an event untried.
constexpr std::chrono::seconds kTriedForMin{3'600};
constexpr int kFailuresOfAnOutage = 3;
// The owner can lack a message, for example while the peers' filters differ. Another peer sends it
// if the owner reports an empty outbox after this time.
constexpr std::chrono::minutes kAdoptAfter{2};
// These keep Slack's requests from waiting for a long outbox.
constexpr std::size_t kAttemptsPerPass = 16;
constexpr std::size_t kSweptPerPass = 256;
constexpr std::chrono::milliseconds kPassPause{10};
constexpr std::chrono::minutes kIdlePassEvery{10};  // To refresh the status.
constexpr std::chrono::minutes kWarnEvery{1};       // About an unchanged error.

bool asks_for_a_pause(const HttpResult& result) {
  return result.status == 429 || result.status == 503;
}

// Whether any other message would probably fail too.
bool suggests_outage(const HttpResult& result) {
  return result.status == 0 || result.status == 502 || result.status == 504 ||
         asks_for_a_pause(result);
}

}  // namespace

crdt::Instant Sender::tick() {
  const crdt::Instant now = pipeline_.now();
  const Outbox::Deliveries& deliveries = pipeline_.outbox.deliveries();
  if (!deliveries.empty() && deliveries.rbegin()->first > newest_) {
    pass_at_ = std::min(pass_at_, last_pass_ + kPassPause);
  }
  if (now < pass_at_) return pass_at_;
  last_pass_ = now;
  if (!deliveries.empty()) newest_ = deliveries.rbegin()->first;
  owner_ = pipeline_.context.owns(pipeline_.endpoint.name);
  status_ = pipeline_.ledger.status();
  const EndpointStatus before = status_;
  const bool sweeps = now >= sweep_at_;
  pass_at_ = now + work::kPollEvery;
  if (sweeps) sweep();
  send_due();

  const bool fresh = pipeline_.context.now().wall < status_.written_at + kStatusRefresh;
  if (owner_) describe_endpoint(pipeline_.endpoint, status_);
  const bool miscounted = status_.waiting != deliveries.size();
  if (status_ != before || (owner_ && (!fresh || (sweeps && miscounted)))) publish();
  // A peer that has just started is not the owner yet, and may have to write the first status.
  if (deliveries.empty() && fresh && status_.waiting == 0) pass_at_ = now + kIdlePassEvery;
  return pass_at_;
}

void Sender::retry_now() {
  for (auto& [position, delivery] : pipeline_.outbox.deliveries())
    delivery.due_at = pipeline_.now();
  held_until_.clear();
  outage_failures_ = 0;
  paused_until_ = pass_at_ = crdt::Instant::min();
}

bool Sender::probing() const { return outage_failures_ >= kFailuresOfAnOutage; }

bool Sender::may_send(const Delivery& delivery) const {
  return owner_ || (status_.waiting == 0 && pipeline_.now() >= delivery.queued_at + kAdoptAfter);
}

// A full outbox stops the log, and with it the reports of receipts. They are looked up here.
void Sender::sweep() {
  const crdt::Instant now = pipeline_.now();
  sweep_at_ = now + work::kPollEvery;
  std::erase_if(held_until_, [&](const auto& held) { return held.second <= now; });
  Outbox::Deliveries& deliveries = pipeline_.outbox.deliveries();
  std::size_t given_up = 0;
  auto next = deliveries.upper_bound(swept_);
  for (std::size_t i = 0; i < kSweptPerPass && next != deliveries.end(); ++i) {
    swept_ = next->first;
    const Delivery& delivery = (next++)->second;
    const std::chrono::seconds limit = pipeline_.limits.give_up_after;
    const bool old = pipeline_.age_of(delivery.message.cause.time) > limit &&
                     now - delivery.queued_at > std::min(limit, kTriedForMin);
    if (pipeline_.ledger.has_receipt(delivery.receipt)) {
      pipeline_.outbox.erase(crdt::Bytes(delivery.receipt));
    } else if (old && may_send(delivery) && !in_flight_.contains(delivery.message.incident)) {
      pipeline_.context.warn("webhook " + pipeline_.endpoint.name + ": gave up " +
                             id_text(delivery.message) + " (" + std::string(delivery.message.type) +
                             " of " + delivery.message.incident.name() + ")");
      settle(crdt::Bytes(delivery.receipt), kGivenUpCounter);
      ++given_up;
    }
  }
  if (next == deliveries.end()) swept_ = 0;
  status_.given_up += given_up;
  if (given_up > 0 && status_.error.empty()) record_failure("an event became too old to send", 0);
}

// Returns receipt keys, for at most one message of each incident.
std::vector<crdt::Bytes> Sender::choose_due() {
  const crdt::Instant now = pipeline_.now();
  std::vector<crdt::Bytes> chosen;
  std::set<ChannelId> busy = in_flight_;
  const Delivery* probe = nullptr;
  for (const auto& [position, delivery] : pipeline_.outbox.deliveries()) {
    if (!may_send(delivery) || chosen.size() == kAttemptsPerPass) break;
    const ChannelId& incident = delivery.message.incident;
    if (delivery.due_at > now || busy.contains(incident) || held_until_.contains(incident))
      continue;
    if (!probing()) {
      chosen.push_back(delivery.receipt);
      busy.insert(incident);
    } else if (probe == nullptr || delivery.failures < probe->failures) {
      probe = &delivery;  // A message that has often failed may be the cause.
    }
  }
  if (probe != nullptr) chosen.push_back(probe->receipt);
  return chosen;
}

void Sender::send_due() {
  const crdt::Instant now = pipeline_.now();
  const auto asked = status_.paused_until - pipeline_.context.now().wall;
  if (now < paused_until_ || (asked.count() > 0 && asked <= kRetryAfterMax)) return;
  const std::size_t limit = probing() ? 1 : kRequestsInFlightMax;
  if (in_flight_.size() >= limit) return;
  for (const crdt::Bytes& receipt : choose_due()) {
    if (in_flight_.size() < limit) attempt(*pipeline_.outbox.find(receipt));
    pass_at_ = now + kPassPause;  // If it was withheld, its incident's next message is due.
  }
}

void Sender::attempt(Delivery& delivery) {
  const crdt::Bytes receipt = delivery.receipt;
  if (pipeline_.ledger.has_receipt(receipt)) return pipeline_.outbox.erase(receipt);
  FeatureContext& context = pipeline_.context;
  const ChannelId incident = delivery.message.incident;
  const Clearance clearance = clear(pipeline_, delivery);
  if (clearance.verdict == Clearance::Verdict::kWithhold) return settle(receipt, kWithheldCounter);
  if (clearance.verdict != Clearance::Verdict::kSend) {
    const bool stuck = clearance.verdict == Clearance::Verdict::kStuck;
    held_until_[incident] = pipeline_.now() + (stuck ? kProbeEveryMax : std::chrono::seconds(0));
    // The status does not name the incident, which its readers may not be allowed to see.
    if (stuck) record_failure("events wait until Slack says whether their channel is private", 0);
    return;
  }
  const Snapshot snapshot{clearance.incident, *clearance.document, settings_.get(context),
                          context.settings().console_url};
  in_flight_.insert(incident);
  context.request(request_for(pipeline_.endpoint, delivery.message, snapshot, context.now().wall),
                  [this, receipt, incident](const HttpResult& result) {
                    in_flight_.erase(incident);
                    on_result(receipt, result);
                  });
}

void Sender::on_result(const crdt::Bytes& receipt, const HttpResult& result) {
  pass_at_ = crdt::Instant::min();
  status_ = pipeline_.ledger.status();
  outage_failures_ = suggests_outage(result) ? outage_failures_ + 1 : 0;
  if (result.status / 100 != 2) {
    count_(kFailedCounter);
    if (Delivery* delivery = pipeline_.outbox.find(receipt)) on_failure(*delivery, result);
    return publish();
  }
  settle(receipt, kDeliveredCounter);
  status_.succeeded_at = pipeline_.context.now().wall;
  const auto failing = [&](const auto& entry) {
    return entry.second.failures > 0 || held_until_.contains(entry.second.message.incident);
  };
  if (!status_.error.empty() && std::ranges::none_of(pipeline_.outbox.deliveries(), failing)) {
    pipeline_.context.log({}, "webhook " + pipeline_.endpoint.name + ": delivery works again");
    status_.error.clear();
  }
  publish();
}

void Sender::on_failure(Delivery& delivery, const HttpResult& result) {
  const crdt::Instant now = pipeline_.now();
  const std::chrono::seconds asked = std::min(result.retry_after, kRetryAfterMax);
  const std::chrono::milliseconds delay = work::backoff(++delivery.failures, kMessageRetryMax);
  // Up to a quarter more, so that messages that failed together do not return together.
  const auto jitter = delay * static_cast<int>(delivery.message.id.low % 26) / 100;
  delivery.due_at = now + std::max<std::chrono::milliseconds>(delay + jitter, asked);
  if (probing()) {
    paused_until_ = now + work::backoff(outage_failures_ - kFailuresOfAnOutage + 1, kProbeEveryMax);
  }
  if (asks_for_a_pause(result) && asked.count() > 0) {
    status_.paused_until = pipeline_.context.now().wall + asked;
  }
  record_failure(result.status == 0 ? result.error : "HTTP " + std::to_string(result.status),
                 delivery.failures);
}

void Sender::record_failure(std::string error, int attempts) {
  if (error != status_.error || pipeline_.now() >= warn_at_) {
    warn_at_ = pipeline_.now() + kWarnEvery;
    pipeline_.context.warn("webhook " + pipeline_.endpoint.name + ": delivery failed, " +
                           std::to_string(pipeline_.outbox.size()) + " waiting: " + error);
  }
  status_.failed_at = pipeline_.context.now().wall;
  status_.error = std::move(error);
  status_.attempts = static_cast<std::uint64_t>(attempts);
}

// If the receipt cannot be stored, another peer repeats the message.
void Sender::settle(const crdt::Bytes& receipt, std::string_view counter) {
  pipeline_.ledger.add_receipt(receipt);
  pipeline_.outbox.erase(receipt);
  count_(counter);
}

void Sender::publish() {
  describe_endpoint(pipeline_.endpoint, status_);
  if (owner_) status_.waiting = pipeline_.outbox.size();
  pipeline_.ledger.write(status_);
}

}  // namespace slack::webhooks
