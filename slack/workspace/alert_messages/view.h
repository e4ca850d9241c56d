// Draws the message of one topic, and encodes its buttons.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "slack/domain/alert/moment.h"
#include "slack/workspace/alert_messages/roster.h"
#include "slack/workspace/outbound/web_api.h"

namespace slack::alert_messages {

inline constexpr std::string_view kAlertActionPrefix = "alerts:";
inline constexpr std::string_view kChooseIncident = "attach";

// The value of a button. It names the alerts as the message showed them.
struct AlertPress {
  std::string command;  // For run_alert_command(), or kChooseIncident.
  std::string topic;
  std::string stamps;  // One stamp_of() after the other.

  [[nodiscard]] std::string encode() const;
  [[nodiscard]] static std::optional<AlertPress> decode(std::string_view value);
  [[nodiscard]] bool has(std::string_view stamp) const;
};

struct AssessedAlert {
  const PublicAlert* alert = nullptr;
  alerts::Assessment assessment;
};
using AssessedAlerts = std::vector<AssessedAlert>;

// Both REQUIRE at least one alert. The title tells the alerts from their `namesakes`.

// The buttons answer the first kMembersMax alerts. `total` includes those that have ended.
[[nodiscard]] MessageText draw_firing(FeatureContext& context, const alerts::Moment& moment,
                                      const std::string& topic, const AssessedAlerts& firing,
                                      std::size_t total, const AssessedAlerts& namesakes = {});
// For alerts that have ended, or have left the channel.
[[nodiscard]] MessageText draw_ended(FeatureContext& context, const alerts::Moment& moment,
                                     const std::string& topic, const AssessedAlerts& members,
                                     const AssessedAlerts& namesakes);

}  // namespace slack::alert_messages
