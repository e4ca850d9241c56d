// Carries out one delivery: applies the rules, and opens or updates the group's incident.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "slack/domain/alert/rules.h"
#include "slack/features/alerts/recorder.h"

namespace slack::alerts {

inline constexpr std::size_t kListedAlertsMax = 50;  // On one timeline. People must still read it.

// In order of importance: a delivery that does several things reports the last.
enum class IntakeAction { kIgnored, kUnmatched, kRepeated, kUpdated, kCapped, kOpened };

// Returns the value of "action" in a response.
[[nodiscard]] std::string_view action_name(IntakeAction action);

struct Receipt {
  IntakeAction action = IntakeAction::kIgnored;
  std::optional<ChannelId> incident{};
  // If a storm's summary has taken the alerts: the key of its group.
  std::string summary{};
  std::string group{};  // The key of the alerts' own group.
};

struct Intake {
  Recording recording;
  const Rules& rules;
  std::string token;  // The name of the sender's token. Each sender has groups of its own.
  mutable std::map<std::string, std::string> on_call{};  // Caches lead_of(), by schedule.
};

// The version of the feature from which groups are kept apart by token.
inline constexpr std::uint16_t kTokenGroupsVersion = 2;

// A token's name cannot be used again, so its replacement is NAME.v2, then NAME.v3. Returns NAME.
[[nodiscard]] std::string_view sender_of(std::string_view token);

// Returns the lead that the rule appoints now, or "".
[[nodiscard]] std::string lead_of(const Intake& intake, const Rule& rule);

// After an error, part of the delivery may be stored. Repeating it completes the rest.
[[nodiscard]] crdt::Result<Receipt> receive(const Intake& intake, const Payload& payload);

}  // namespace slack::alerts
