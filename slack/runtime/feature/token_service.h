// The service to which `muster admins grant --service` has bound a token.
#pragma once

#include <string>
#include <string_view>

#include "crdt/document/document.h"
#include "crdt/document/path.h"

namespace slack {

inline constexpr std::string_view kGrantsKey = "cluster/admins";
inline constexpr std::string_view kGrantedNamesPath = "who";  // A remove-wins set.
inline constexpr std::string_view kTokenServicesPath = "service";

[[nodiscard]] inline std::string token_service_path(std::string_view token) {
  return crdt::child_path(kTokenServicesPath, token);
}

// Returns "" for none.
[[nodiscard]] inline std::string token_service_in(const crdt::Document& grants,
                                                  std::string_view token) {
  const crdt::Leaf* bound = token.empty() ? nullptr : grants.winner(token_service_path(token));
  return bound == nullptr ? "" : std::string(bound->value);
}

}  // namespace slack
