#include "slack/workspace/alert_messages/sample.h"

#include "slack/domain/incident/vocabulary/home.h"
#include "slack/workspace/alert_messages/view.h"
#include "slack/workspace/outbound/block_kit.h"

namespace slack::alert_messages {
namespace {

nlohmann::json draw_sample_group(FeatureContext& context) {
  const alerts::AlertConfig* config = alerts::latest_config(context);
  if (config == nullptr) return nullptr;
  const crdt::WallTime now = context.cluster_time();
  std::vector<PublicAlert> shown;
  for (std::size_t i = 0; i <= kMembersMax; ++i) {
    alerts::AlertRecord record{.key = alerts::record_key('k' + std::to_string(i))};
    record.details.emplace().alert.title = sample_text(200) + std::to_string(i);
    record.listings.push_back(
        {.start = now, .incident = Home::of_service("sample").name(), .triggered = now});
    shown.push_back(public_alert_of(std::move(record), *config).value());
  }
  AssessedAlerts firing;
  for (const PublicAlert& one : shown)
    firing.emplace_back(AssessedAlert{&one}).assessment.attention = alerts::Attention::kEscalating;
  alerts::FutureTimes future_times;
  return kit::message(draw_firing(context, alerts::Moment(context, *config, future_times),
                                  shown.front().topic, firing, firing.size()));
}

}  // namespace

SlackSample sample_of_group() { return {"alerts", draw_sample_group}; }

}  // namespace slack::alert_messages
