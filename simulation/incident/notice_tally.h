// Counts notices by their text in Slack, and derives the expected counts from the events.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "simulation/incident/evidence.h"

namespace simulation {

enum class NoticeKind {
  kChange,       // A line in the incident's channel.
  kAppointment,  // A DM about a task or a role.
  kReplacement,  // A DM about a value that another user replaced soon after.
  kConflict,     // A DM about a value that lost to a concurrent one.
  kSection,      // A DM about a section of the postmortem that has several versions.
};

// Notices with the same key cannot be told apart.
struct NoticeKey {
  NoticeKind kind = NoticeKind::kChange;
  std::string to;       // A channel or a user.
  std::string channel;  // The incident's channel.
  std::string actor{};  // Set only for a change or an appointment.

  auto operator<=>(const NoticeKey&) const = default;
};

struct NoticeCount {
  std::size_t least = 0;
  std::size_t most = 0;
  std::size_t seen = 0;
};

// REQUIRES the incidents of one channel.
[[nodiscard]] std::map<NoticeKey, NoticeCount> tally_notices(const IncidentEvidence& evidence,
                                                             const Series& series);

struct ShownLine {
  std::string text;
  std::string ts;
};

// Returns the lines of the messages to a channel or user whose ids start with `kind`.
[[nodiscard]] std::vector<ShownLine> lines_shown(const IncidentEvidence& evidence,
                                                 const std::string& to, std::string_view kind);

[[nodiscard]] inline bool has_text(std::string_view text, std::string_view part) {
  return text.contains(part);
}

}  // namespace simulation
