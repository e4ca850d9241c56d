// Shows the alerts of one delivery: applies the rules, and opens or updates the group's incident.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "slack/domain/alert/record.h"
#include "slack/domain/alert/routing.h"
#include "slack/features/alerts/show/timeline_writer.h"
#include "slack/runtime/feature/token_service.h"

namespace slack::alerts {

inline constexpr std::size_t kListedAlertsMax = 50;  // On one timeline. People must still read it.

// In order of importance: a delivery that does several things reports the last.
enum class IntakeAction { kIgnored, kUnmatched, kRepeated, kUpdated, kCapped, kOpened };

// Returns the value of "action" in a response.
[[nodiscard]] std::string_view action_name(IntakeAction action);

struct Receipt {
  IntakeAction action = IntakeAction::kIgnored;
  std::optional<ChannelId> incident{};  // Or a service.
};

// Where one firing alert is shown.
struct Placement {
  ChannelId incident;
  FiringId id;        // In its own group.
  FiringId shown_as;  // The same, or its group's entry in a storm's summary.
  bool is_closed = false;
  bool has_flag = false;   // The incident has a seen flag for `shown_as`.
  std::string summary{};   // The key of the summary's group, if one has taken the alert.
  bool is_hidden = false;  // The summary is public, and the alert is not.
  std::string group{};     // The key of its own group.
  bool is_private = false;
  std::string severity{};
  std::string summary_flag{};  // The summary's seen flag for the alert itself, if it has one.
  bool is_new = false;         // Only of an alert without a group: it did not fire there before.
};

struct Placed {
  Receipt receipt;
  std::map<std::size_t, Placement> placements{};  // By the alert's position in the payload.
};

// How many more alerts a sender may add, and how many of one delivery were beyond that.
struct Allowance {
  double left = 0;
  std::size_t refused = 0;
};

struct Intake {
  Recording recording;
  const AlertConfig& config;
  std::string token;      // The name of the sender's token. Each sender has groups of its own.
  std::string service{};  // To which the token is bound.
  Allowance* allowance = nullptr;                        // Null for no limit.
  mutable std::map<std::string, std::string> on_call{};  // Caches lead_of(), by schedule.

  [[nodiscard]] Routing route(const Labels& labels) const { return config.route(labels, service); }
  // The time of the delivery, in whole milliseconds.
  [[nodiscard]] crdt::WallTime arrival() const;
  // Counts a report or a resolution that adds an alert. Returns false if it is beyond the limit.
  // What concerns a firing alert is always admitted.
  [[nodiscard]] bool admits(const AlertRecord& record, const Labels& labels,
                            bool is_resolution) const;
};

// The version of the feature from which groups are kept apart by token.
inline constexpr std::uint16_t kTokenGroupsVersion = 2;
// The version from which reports store a ReportPattern. An older peer would restart each page that
// a pattern stops, so none is stored while one runs.
inline constexpr std::uint16_t kReportPatternsVersion = 5;

// Returns "" for none.
[[nodiscard]] std::string service_of_token(FeatureContext& context, std::string_view token);

// Returns the lead that the rule appoints now, or "".
[[nodiscard]] std::string lead_of(const Intake& intake, const Rule& rule);

[[nodiscard]] inline crdt::Error alerts_not_stored() {
  return crdt::Error("this peer could not store the alerts; try another one");
}

// Places each alert in an incident of its group. Gives an alert that fires again after its end a
// new id. After an error, part of the delivery may be stored. Repeating it completes the rest.
[[nodiscard]] crdt::Result<Placed> place_alerts(const Intake& intake, Payload& payload);

}  // namespace slack::alerts
