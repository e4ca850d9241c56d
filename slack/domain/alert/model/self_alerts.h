// A *self-alert* is an alert that Muster raises about itself. See docs/guides/self-alerts.md.
#pragma once

#include <functional>
#include <set>
#include <string>
#include <vector>

#include "slack/domain/alert/model/routing.h"

namespace slack::alerts {

// No configured source or service has a capital letter, so no sender can use these two.
inline constexpr const char* kSelfActor = "@alerts/Muster";
inline constexpr const char* kSelfService = "Muster";

inline constexpr const char* kUrgentSelfSeverity = "error";
inline constexpr const char* kQuietSelfSeverity = "warning";

// Whether the rule has the condition `integration: muster`. No other rule applies to a self-alert.
[[nodiscard]] bool is_for_self_alerts(const Rule& rule);
[[nodiscard]] Routing route_self_alert(const AlertConfig& config, const Labels& labels);
// Returns who is paged when the alert's own policies have failed, or "".
[[nodiscard]] std::string fallback_for(const oncall::Safeguards& safeguards,
                                       const Routing& routing);

// Returns the people of the first step that can reach anyone, in its policy or else the fallback.
[[nodiscard]] std::vector<std::string> first_to_hear(FeatureContext& context,
                                                     const AlertConfig& config,
                                                     const Routing& routing);

// Has the first few of Trouble::alerts.
inline constexpr const char* kAffectedAlertLabel = "alert";
// Returns the present names of those that are public, in markup.
[[nodiscard]] std::vector<std::string> affected_alert_names(FeatureContext& context,
                                                            const Labels& labels);

// The cause of a self-alert, as one peer sees it now. Its texts are plain.
struct Trouble {
  std::string code;
  std::string about{};  // Each pair of `code` and `about` has one alert in the cluster.
  std::string title{};
  std::string advice{};
  std::string error{};
  // What it affects, such as peers or people. A further one is paged despite an earlier answer.
  std::set<std::string> members{};
  // From when it raises its alert. Until then, it only keeps a firing one from resolving.
  crdt::Instant due = crdt::Instant::max();
  // Set if it is urgent. Trouble from before the upgrade to self-alerts is quiet nevertheless.
  std::optional<crdt::WallTime> urgent_since{};
  crdt::WallTime lasts_until{};  // Its alert fires at least this long, even across restarts.
  // The ids of other alerts that it is about. A copy of their names would outlast their purge.
  std::set<std::string> alerts{};
};

using Troubles = std::vector<Trouble>;

inline constexpr const char* kLostPagesCode = "lost-pages";

// Adds the provider to the one trouble about failing providers, and returns that. It raises no
// alert beside the one for lost pages.
Trouble& add_failing_provider(Troubles& troubles, std::string_view provider, crdt::Instant due);

struct PagingHealth {
  Troubles troubles{};
  bool is_blocked = false;  // Urgent pages fail, and no provider has delivered one since.
};

[[nodiscard]] inline bool is_self_alert(const Routing& routing) {
  return routing.service == kSelfService;
}

// Shared by two features of a replica. Paging sets it when it starts.
using PagingHealthSource = std::function<PagingHealth()>;

}  // namespace slack::alerts
