#include "slack/features/webhooks/sender.h"

#include <memory>
#include <utility>

#include "slack/features/webhooks/clearance.h"
#include "slack/features/webhooks/payload.h"

namespace slack::webhooks {
namespace {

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
    const Snapshot snapshot{clearance.incident, *clearance.document,
                            pipeline_.settings.get(context), context.settings().console_url};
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
