#include "slack/features/webhooks/clearance.h"

#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/domain/incident/model/notice_record.h"

namespace slack::webhooks {
namespace {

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

}  // namespace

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

}  // namespace slack::webhooks
