#include "slack/features/webhooks/alert_events.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/calendar.h"
#include "slack/domain/alert/history_text.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/sites/place.h"
#include "slack/features/webhooks/payload.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"

namespace slack::webhooks {
namespace {

// For the record and the rest of the history, which say who may see the alert.
constexpr std::chrono::seconds kHeadingWait{10};
constexpr std::chrono::minutes kAlertPrivacyWait{1};

// Reads its event for each attempt, so that it sends nothing that has been purged.
class AlertEventPost final : public work::Message {
 public:
  AlertEventPost(Pipeline& pipeline, std::string alert, std::uint64_t event)
      : pipeline_(pipeline), alert_(std::move(alert)), event_(event) {}

  [[nodiscard]] crdt::RequestId id() const { return crdt::request_id_of({alert_, pack(event_)}); }

  work::Attempt send(crdt::Instant queued_at, OnAnswer on_answer) override {
    using Kind = work::Attempt::Kind;
    const auto history = load_alert_history(pipeline_.context, alert_, alerts::SharedPages::kOnce);
    if (!history) return {Kind::kWait};
    const auto waited = pipeline_.now() - queued_at;
    for (const alerts::AlertFiring& firing : history->firings) {
      const auto event = std::ranges::find(firing.events, event_, &alerts::HistoryEvent::id);
      if (event == firing.events.end()) continue;
      const Privacy privacy = pipeline_.endpoint.include_private
                                  ? Privacy::kPublic
                                  : alerts::privacy_of_firing(pipeline_.context, firing);
      if (privacy == Privacy::kPrivate || !pipeline_.subscription.contains(name_of(event->type)))
        return {Kind::kWithhold};
      if (privacy == Privacy::kUnknown) {
        if (waited < kAlertPrivacyWait) return {Kind::kWait};
        return {Kind::kStuck, "events wait until Slack says whether their channel is private"};
      }
      post(firing.heading, *event, std::move(on_answer));
      return {};
    }
    return {waited < kHeadingWait ? Kind::kWait : Kind::kWithhold};
  }

  [[nodiscard]] std::string describe() const override {
    return "msg_" + to_string(id()) + " (of the alert " + alert_ + ')';
  }

 private:
  void post(const alerts::AlertHeading& heading, const alerts::HistoryEvent& event,
            OnAnswer on_answer) {
    FeatureContext& context = pipeline_.context;
    nlohmann::json data{{"alert", heading_json(alert_, heading)},
                        {"event", alerts::HistoryNarrator(context).json_of(alert_, event)}};
    data["alert"]["url"] = sites::console_url(context.settings()) + "/ui/#/alerts/" + alert_;
    std::string body = json_text(
        {{"type", name_of(event.type)}, {"timestamp", timestamp_text(event.at)}, {"data", data}});
    context.request(signed_request(pipeline_.endpoint, "msg_" + to_string(id()), std::move(body),
                                   context.cluster_time()),
                    [on_answer = std::move(on_answer)](const HttpResult& result) {
                      on_answer(work::answer_of(result));
                    });
  }

  Pipeline& pipeline_;
  std::string alert_;
  std::uint64_t event_;
};

}  // namespace

bool collect_alert_events(Pipeline& pipeline, alerts::HistoryCursor& cursor, const std::string& key,
                          std::uint64_t row) {
  const auto is_selected = [](const auto& type) {
    return type.first.starts_with(kHistoryTypePrefix);
  };
  if (std::ranges::none_of(pipeline.subscription, is_selected)) return true;
  if (pipeline.outbox.deliveries().full()) return false;
  const auto document = pipeline.context.copy_of(key);
  if (!document) return true;  // The log reports the repair.
  const std::set<std::uint64_t> fresh = cursor.advance(key, *document);
  const std::string alert(documents::kAlertHistory.name_in(key));
  for (const alerts::HistoryEvent& event : alerts::read_history(*document)) {
    const auto type = pipeline.subscription.find(name_of(event.type));
    if (!fresh.contains(event.id) || type == pipeline.subscription.end() ||
        event.at < type->second || pipeline.age_of(event.at) > pipeline.policy.give_up_after)
      continue;
    auto message = std::make_unique<AlertEventPost>(pipeline, alert, event.id);
    work::Delivery delivery{
        .receipt = pipeline.outbox.ledger().receipt_key(event.at, message->id()),
        .channel = alert,
        .row = row};
    delivery.message = std::move(message);
    pipeline.outbox.add(std::move(delivery));
  }
  return true;
}

}  // namespace slack::webhooks
