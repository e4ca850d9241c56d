// The tracker in which tasks become tickets. See docs/guides/tickets.md.
#pragma once

#include <string>
#include <vector>

namespace slack::incident {

// Found with AppSettings::of().
struct TrackerSettings {
  std::string title;   // Such as "Gitea". Empty if the cluster has no tracker.
  std::string kind{};  // The name of its file in slack/features/tickets/trackers.
  std::string url{};   // Without a trailing slash.
  std::string project{};
  std::string user{};
  std::string issue_type{};
  std::string token{};
  std::vector<std::string> canceled_as{};  // Further names of outcomes that cancel a task.

  bool operator==(const TrackerSettings&) const = default;
};

}  // namespace slack::incident
