// What is known about a Slack user group that follows schedules.
#pragma once

#include <string>
#include <tuple>

#include "crdt/base/instant.h"
#include "crdt/document/path.h"

namespace slack::oncall {

// `group` is the `slack_group` of a schedule.
[[nodiscard]] inline std::string user_group_path(const std::string& group) {
  return crdt::child_path("g", group);
}

// The latest attempt to set its members.
struct UserGroupStatus {
  crdt::WallTime at{};
  std::string members{};  // Separated by commas. Empty if they are unknown.
  std::string error{};

  static auto fields(auto& self) { return std::tie(self.at, self.members, self.error); }
};

}  // namespace slack::oncall
