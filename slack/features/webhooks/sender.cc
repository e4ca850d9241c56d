#include "slack/features/webhooks/sender.h"
#include <memory>
#include <utility>
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/domain/incident/model/notice_record.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/domain/sites/place.h"
#include "slack/features/webhooks/payload.h"
#include "slack/features/webhooks/pipeline.h"

namespace slack::webhooks {
namespace {

struct Clearance {
  enum class Verdict {
    kSend,
    kWait,      // For the incident's document, or for Slack to say whether the channel is private.
    kStuck,     // Like kWait, but it has taken so long that operators should know.
    kWithhold,  // The endpoint never gets this message.
  };

  Verdict verdict = Verdict::kWait;
  // With kSend: the incident that now has the message's data, and its document.
  ChannelId incident{};
  crdt::DocumentHandle document{};
};

using Verdict = Clearance::Verdict;

// A peer that is catching up can get an activity shortly before the change to its document.
constexpr std::chrono::seconds kDocumentWait{10};
// Slack normally says within two seconds whether a channel is private.
constexpr std::chrono::seconds kPrivacyWait{60};
// After this time the last answer counts, so that events leave while Slack is down.
constexpr std::chrono::seconds kRecheckWait{5};

// Whether the event makes the notice feature ask Slack if the channel is still public.
bool causes_recheck(FeatureContext& context, const ChannelId& id, const Message& message) {
  const auto notices = context.copy_of(id.notice_key());
  const crdt::WallTime asked =
      notices ? read_field(*notices, kLookedUpPath).time() : crdt::WallTime{};
  return asked != crdt::WallTime{} && asked + kChannelFactsLast < message.cause.time;
}

// Decides whether a message may leave the cluster now. In doubt, it does not.
Clearance clear(Pipeline& pipeline, const Message& message, crdt::Instant queued_at) {
  FeatureContext& context = pipeline.context;
  const std::string key = message.incident.incident_key();
  const bool purged = message.cause.time < context.cutoff().of(key);
  if (purged || !pipeline.subscription.contains(message.type)) return {Verdict::kWithhold};

  const auto waited = pipeline.now() - queued_at;
  const auto own = context.document(key);
  if (!own) return {Verdict::kWait};
  const bool behind = order_after(**own, {}).clock <= message.cause.order.clock;
  if (behind && waited < kDocumentWait) return {Verdict::kWait};
  const Incident incident = read_incident(**own, message.incident);
  const bool declared = incident.declared;
  const ChannelId current = incident.merged_into.value_or(message.incident);

  if (!pipeline.endpoint.include_private) {
    const Privacy privacy = privacy_of(context, current);
    if (privacy == Privacy::kPrivate) return {Verdict::kWithhold};
    if (privacy == Privacy::kUnknown) {
      if (waited < kPrivacyWait) return {Verdict::kWait};
      return {declared ? Verdict::kStuck : Verdict::kWithhold};
    }
    if (waited < kRecheckWait && causes_recheck(context, current, message)) return {Verdict::kWait};
  }
  const auto document = context.document(current.incident_key());
  if (!document) return {Verdict::kWait};
  return {Verdict::kSend, current, *document};
}

class SignedPost final : public work::Message {
 public:
  SignedPost(Pipeline& pipeline, webhooks::Message message)
      : pipeline_(pipeline), message_(std::move(message)) {}

  work::Attempt send(crdt::Instant queued_at, OnAnswer on_answer) override {
    using Kind = work::Attempt::Kind;
    const Clearance clearance = clear(pipeline_, message_, queued_at);
    if (clearance.verdict == Clearance::Verdict::kWithhold) return {Kind::kWithhold};
    if (clearance.verdict == Clearance::Verdict::kWait) return {Kind::kWait};
    // The status does not name the incident, which its readers may not be allowed to see.
    if (clearance.verdict == Clearance::Verdict::kStuck) {
      return {Kind::kStuck, "events wait until Slack says whether their channel is private"};
    }
    FeatureContext& context = pipeline_.context;
    const Snapshot snapshot{clearance.incident, *clearance.document, settings_of(context),
                            sites::console_url(context.settings())};
    context.request(request_for(pipeline_.endpoint, message_, snapshot, context.cluster_time()),
                    [on_answer = std::move(on_answer)](const HttpResult& result) {
                      on_answer(work::answer_of(result));
                    });
    return {};
  }

  [[nodiscard]] std::string describe() const override {
    return id_text(message_) + " (" + std::string(message_.type) + " of " +
           message_.incident.name() + ")";
  }

 private:
  Pipeline& pipeline_;
  webhooks::Message message_;
};

}  // namespace

void queue_message(Pipeline& pipeline, Message message, std::uint64_t row) {
  work::Delivery delivery{
      .receipt = pipeline.outbox.ledger().receipt_key(message.cause.time, message.id),
      .channel = message.incident.name(),
      .row = row,
      .bytes = message.event().before.size() + message.event().after.size()};
  delivery.message = std::make_unique<SignedPost>(pipeline, std::move(message));
  pipeline.outbox.add(std::move(delivery));
}

}  // namespace slack::webhooks
