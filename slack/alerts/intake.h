// Carries out one delivery: applies the rules, and opens or updates the group's incident.
#pragma once

#include <optional>
#include <string>

#include "slack/alerts/rules.h"
#include "slack/feature/context.h"

namespace slack::alerts {

inline constexpr std::size_t kListedAlertsMax = 50;  // On one timeline. People must still read it.

// In order of importance: a delivery that does several things reports the last.
enum class IntakeAction { kIgnored, kUnmatched, kRepeated, kUpdated, kCapped, kOpened };

struct Receipt {
  IntakeAction action = IntakeAction::kIgnored;
  std::optional<ChannelId> incident{};
};

struct Intake {
  FeatureContext& context;
  const Settings& settings;
  const Rules& rules;
  std::string actor;  // Names the source, such as "@alertmanager".
};

// After an error, part of the delivery may be stored. Repeating it completes the rest.
[[nodiscard]] crdt::Result<Receipt> receive(const Intake& intake, const Payload& payload);

}  // namespace slack::alerts
