#include "slack/runtime/feature/caller.h"

#include <algorithm>
#include <array>

namespace slack {
namespace {

constexpr std::array<std::string_view, 5> kRoleNames{"nobody", "reader", "operator", "responder",
                                                     "alerts"};
constexpr std::array<std::string_view, 9> kAccessNames{"public",   "anyone",    "viewer",
                                                       "reader",   "responder", "alerts",
                                                       "operator", "status",    "responder"};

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
  if (access == Access::kOpen || role == Role::kOperator) return true;
  if (role == Role::kAlerts) return access == Access::kAlerts;
  if (role == Role::kReader) return access == Access::kViewer || access == Access::kReader;
  return role == Role::kResponder && (access == Access::kViewer || access == Access::kResponder ||
                                      access == Access::kFullSignIn);
}

}  // namespace slack
