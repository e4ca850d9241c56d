// Who has sent one delivery, and what became of it. The folders `store` and `show` share these.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "slack/domain/alert/model/record.h"
#include "slack/domain/alert/model/routing.h"
#include "slack/features/alerts/grouping.h"
#include "slack/runtime/feature/token_service.h"

namespace slack::alerts {

// In order of importance: a delivery that does several things reports the last.
enum class IntakeAction { kIgnored, kUnmatched, kRepeated, kUpdated, kCapped, kOpened };

// Returns the value of "action" in a response.
[[nodiscard]] std::string_view action_name(IntakeAction action);

struct Receipt {
  IntakeAction action = IntakeAction::kIgnored;
  std::optional<Home> incident{};  // Or a service.
  std::string key{};               // Under which an event is stored. A group has none.
};

// Where and as whom a writer writes. The references must outlive it.
struct Recording {
  FeatureContext& context;
  const Settings& settings;
  std::string actor;     // Names the source, such as "@alertmanager".
  bool dry_run = false;  // Nothing is stored or counted.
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
  GroupTurns* turns = nullptr;                           // Null if no alert waits for its group.
  mutable std::map<std::string, std::string> on_call{};  // Caches lead_of(), by schedule.

  [[nodiscard]] Routing route(const Labels& labels) const {
    return config.route(labels, service, arrival());
  }
  [[nodiscard]] Rule rule_for(const Labels& labels) const {
    return config.rule_for(labels, service, arrival());
  }
  // A firing alert keeps its route until its next round.
  [[nodiscard]] crdt::WallTime routed_at(const AlertRecord& record) const {
    return record.firing() ? record.routed_at() : arrival();
  }
  // The time of the delivery, in whole milliseconds.
  [[nodiscard]] crdt::WallTime arrival() const;
  // Counts a report or a resolution that adds an alert. Returns false if it is beyond the limit.
  // What concerns a firing alert is always admitted.
  [[nodiscard]] bool admits(const AlertRecord& record, const Labels& labels,
                            bool is_resolution) const;
};

// Returns "" for none.
[[nodiscard]] std::string service_of_token(FeatureContext& context, std::string_view token);

[[nodiscard]] inline crdt::Error alerts_not_stored() {
  return crdt::Error("this peer could not store the alerts; try another one");
}

}  // namespace slack::alerts
