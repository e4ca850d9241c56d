// The incident settings, which operators store in replicated config.
// See docs/reference/configuration.md.
#pragma once

#include <algorithm>
#include <chrono>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/result.h"
#include "slack/base/json/read_value.h"
#include "slack/domain/incident/vocabulary/severity.h"
#include "slack/domain/incident/vocabulary/status_set.h"
#include "slack/runtime/feature/shared_config.h"

namespace slack::incident {

inline constexpr std::size_t kSettingListMax = 16;  // Of statuses and severities. Help lists all.
inline constexpr std::size_t kUrgentByDefault = 2;  // Of the severities, from the first.

// Who may do something. The entries are user ids, "anyone" and "lead".
struct Permission {
  std::set<std::string, std::less<>> allowed{"anyone"};

  [[nodiscard]] bool permits(std::string_view user, std::string_view lead) const {
    return allowed.contains("anyone") || allowed.contains(user) ||
           (user == lead && allowed.contains("lead"));
  }
};

// How long each condition lasts before its reminder. Zero turns the reminder off.
struct ReminderDelays {
  std::chrono::minutes no_lead{10};
  std::chrono::minutes overdue_update{30};
  std::chrono::minutes stale_task{60};
};

// Emoji names without colons. An empty name turns the reaction off.
struct Reactions {
  std::string add_task = "ballot_box_with_check";
  std::string timeline = "pushpin";
  std::string take = "raising_hand";
  std::string done = "white_check_mark";
};

struct Settings {
  StatusSet statuses = StatusSet::standard();
  std::vector<Severity> severities{standard_severities().begin(), standard_severities().end()};
  ReminderDelays reminders;
  Reactions reactions;
  Permission declare;
  Permission resolve;  // Also covers reopening.
  // Channel ids by installation. The empty key applies to all other installations.
  std::map<std::string, std::string> announcements;
  std::string channel_prefix = "inc-";
  // From an incident's resolution until the channel that Muster created is archived. Zero is never.
  std::chrono::days archive_after{0};
  std::string tracker{};  // TrackerSettings::title. It is not stored with the others.

  [[nodiscard]] static const Settings& standard();

  // Returns the announcements channel's id, or "" if there is none.
  [[nodiscard]] std::string announcements_of(const std::string& installation) const;
  // Returns plain text. A severity that is no longer configured keeps a default label.
  [[nodiscard]] std::string severity_label(std::string_view name) const;
  // Returns 0 for the most severe, and the number of severities for an empty or unknown name.
  [[nodiscard]] std::size_t severity_position(std::string_view name) const;
  [[nodiscard]] bool is_urgent(std::string_view severity) const {
    return severity_position(severity) < std::min(kUrgentByDefault, severities.size());
  }
  // Returns `present`, unless one of `names` is more severe.
  [[nodiscard]] std::string most_severe(const std::set<std::string>& names,
                                        std::string_view present) const;
};

[[nodiscard]] Settings read_settings(const ValueReader& root);
// An absent value leaves `permission` as it is. `has_lead` allows the word "lead".
void read_permission(const ValueReader& value, bool has_lead, Permission& permission);
[[nodiscard]] std::string read_severity_name(const ValueReader& value);

// Returns the severity that has this name or label, or nullptr.
[[nodiscard]] const Severity* find_severity(const Settings& settings, std::string_view word);

}  // namespace slack::incident
