// The words of a page about alerts. All texts are markup.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "slack/domain/alert/model/headline.h"
#include "slack/features/paging/pages/alert_watch.h"

namespace slack::paging {

using WatchedAlerts = std::vector<WatchedAlert*>;

struct PageText {
  alerts::Headline headline;
  std::string text;  // Its first line is the headline.
};

// For a page about these of its `total` alerts. With `is_public`, it is for everyone who can see
// the incident. Both REQUIRE at least one alert.
[[nodiscard]] alerts::Headline headline_of(AlertWatch& watch, const WatchedAlerts& alerts,
                                           std::size_t total, bool is_public,
                                           std::size_t namesakes_max = alerts::kNamesakesMax);
[[nodiscard]] PageText text_of_alerts(AlertWatch& watch, const WatchedAlerts& alerts,
                                      std::size_t total, bool is_public);
// Returns its public name for a list. That is told from fewer namesakes, as a list can be long.
[[nodiscard]] std::string listed_name_of(AlertWatch& watch, WatchedAlert& alert);

// Puts the alerts' highest severity and their service before `what`. REQUIRES that they are routed.
[[nodiscard]] std::string title_for(FeatureContext& context, const Settings& settings,
                                    const WatchedAlerts& alerts, std::string_view what);

// Returns the alerts in `home` for which any of these pages still sends messages.
[[nodiscard]] WatchedAlerts ringing_in(AlertWatch& watch, const alerts::Moment& moment,
                                       const Home& home, const std::set<std::string>& pages);

// Equal for the alerts that their sender or their service groups.
[[nodiscard]] std::string group_of(const alerts::AlertRecord& record);
// Returns a sentence about the other alerts that ring on their pages or in their groups, or "".
[[nodiscard]] std::string what_still_rings(AlertWatch& watch, const alerts::Moment& moment,
                                           const std::vector<alerts::AlertRecord>& records);

}  // namespace slack::paging
