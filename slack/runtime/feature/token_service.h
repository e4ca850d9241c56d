// The service to which `muster admins grant --service` has bound a token.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "crdt/base/parse_integer.h"
#include "crdt/document/document.h"
#include "crdt/document/path.h"

namespace slack {

inline constexpr std::string_view kGrantsKey = "cluster/admins";
inline constexpr std::string_view kGrantedNamesPath = "who";  // A remove-wins set.
inline constexpr std::string_view kTokensPath = "token";      // Each value begins with the role.

// With the name of a service, this names the sender who has one of its `keys`. No grant can have
// such a name.
inline constexpr std::string_view kServiceKeyTokenPrefix = "key:";

[[nodiscard]] inline std::string token_service_path(std::string_view token) {
  return crdt::child_path("service", token);
}

// A token's name cannot be used again, so its replacement is NAME.v2, then NAME.v3. Returns NAME.
[[nodiscard]] inline std::string_view sender_of(std::string_view token) {
  const std::size_t suffix = token.rfind(".v");
  const bool versioned =
      suffix != token.npos && crdt::parse_integer<std::uint32_t>(token.substr(suffix + 2));
  return versioned ? token.substr(0, suffix) : token;
}

// Returns the service of the token, or else of the one that it has replaced, or "".
[[nodiscard]] inline std::string token_service_in(const crdt::Document& grants,
                                                  std::string_view token) {
  if (token.starts_with(kServiceKeyTokenPrefix))
    return std::string(token.substr(kServiceKeyTokenPrefix.size()));
  for (const std::string_view name : {token, sender_of(token)}) {
    const crdt::Leaf* bound = name.empty() ? nullptr : grants.winner(token_service_path(name));
    if (bound != nullptr) return std::string(bound->value);
  }
  return "";
}

}  // namespace slack
