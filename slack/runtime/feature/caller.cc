#include "slack/runtime/feature/caller.h"

#include <algorithm>
#include <array>

namespace slack {
namespace {

constexpr std::array<std::string_view, 7> kRoleNames{"nobody", "reader",  "operator", "responder",
                                                     "alerts", "planner", "scribe"};
constexpr std::array<std::string_view, 11> kAccessNames{"public",    "anyone", "viewer",   "reader",
                                                        "responder", "alerts", "operator", "status",
                                                        "responder", "scribe", "planner"};

}  // namespace

std::string_view to_string(Role role) {
  const auto index = static_cast<std::size_t>(role);
  return kRoleNames[index < kRoleNames.size() ? index : 0];
}

Role role_named(std::string_view name) {
  const auto* found = std::ranges::find(kRoleNames, name);
  return found == kRoleNames.end() ? Role::kNobody : static_cast<Role>(found - kRoleNames.begin());
}

std::string_view to_string(Access access) {
  return kAccessNames.at(static_cast<std::size_t>(access));
}

bool permits(Access access, Role role) {
  if (access == Access::kOpen) return true;
  switch (role) {
    case Role::kOperator:
      return true;
    case Role::kReader:
      return access == Access::kViewer || access == Access::kReader;
    case Role::kResponder:
      return access == Access::kViewer || access == Access::kScribe ||
             access == Access::kResponder || needs_full_sign_in(access);
    case Role::kScribe:
      return access == Access::kViewer || access == Access::kScribe;
    case Role::kPlanner:
      return access == Access::kPlanner;
    case Role::kAlerts:
      return access == Access::kAlerts;
    case Role::kNobody:
      break;
  }
  return false;
}

}  // namespace slack
