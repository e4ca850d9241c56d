// The names of senders, and what `muster admins grant` has bound a token to: a service, and an
// earlier sender.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/parse_integer.h"
#include "crdt/document/document.h"
#include "crdt/document/path.h"
#include "crdt/types/remove_wins_set.h"

namespace slack {

inline constexpr std::string_view kGrantedNamesPath = "who";  // A remove-wins set.
inline constexpr std::string_view kTokensPath = "token";      // Each value begins with the role.

// "key:<service>:<start of the hash>" names the sender who has one of a service's `keys`. No grant
// can have such a name. Release 0.4.0 has stored "key:<service>" for all of them.
inline constexpr std::string_view kServiceKeyTokenPrefix = "key:";
inline constexpr std::size_t kFormerSendersMax = 8;

// REQUIRES a name with kServiceKeyTokenPrefix.
[[nodiscard]] inline std::string_view shared_key_name(std::string_view token) {
  return token.substr(0, token.find(':', kServiceKeyTokenPrefix.size()));
}

[[nodiscard]] inline std::string token_service_path(std::string_view token) {
  return crdt::child_path("service", token);
}

// Its value is the id of the person who granted the token in the console.
[[nodiscard]] inline std::string token_grantor_path(std::string_view token) {
  return crdt::child_path("grantor", token);
}

// A token's name cannot be used again, so its replacement is NAME.v2, then NAME.v3. Returns NAME.
[[nodiscard]] inline std::string_view sender_of(std::string_view token) {
  const std::size_t suffix = token.rfind(".v");
  const bool versioned =
      suffix != token.npos && crdt::parse_integer<std::uint32_t>(token.substr(suffix + 2));
  return versioned ? token.substr(0, suffix) : token;
}

// Returns NAME.v2 for NAME, NAME.v3 for NAME.v2, and so on.
[[nodiscard]] inline std::string replacement_name(std::string_view token) {
  const std::string_view sender = sender_of(token);
  const std::string_view digits = sender == token ? "1" : token.substr(sender.size() + 2);
  return std::string(sender) + ".v" +
         std::to_string(crdt::parse_integer<std::uint64_t>(digits).value_or(1) + 1);
}

// Returns the service of the token, or else of the one that it has replaced, or "".
[[nodiscard]] inline std::string token_service_in(const crdt::Document& grants,
                                                  std::string_view token) {
  if (token.starts_with(kServiceKeyTokenPrefix))
    return std::string(shared_key_name(token).substr(kServiceKeyTokenPrefix.size()));
  for (const std::string_view name : {token, sender_of(token)}) {
    const crdt::Leaf* bound = name.empty() ? nullptr : grants.winner(token_service_path(name));
    if (bound != nullptr) return std::string(bound->value);
  }
  return "";
}

// Returns the names of the tokens with the role "alerts" that are not revoked.
[[nodiscard]] inline std::vector<std::string> sender_tokens(const crdt::Document& grants) {
  std::vector<std::string> names;
  for (const std::string& name :
       crdt::RemoveWinsSet(std::string(kGrantedNamesPath)).elements(grants)) {
    const crdt::Leaf* token = grants.winner(crdt::child_path(kTokensPath, name));
    if (token != nullptr && token->value.starts_with("alerts ")) names.push_back(name);
  }
  return names;
}

// Its value names the sender that the token and its replacements continue.
[[nodiscard]] inline std::string continued_sender_path(std::string_view token) {
  const std::string_view sender = sender_of(token);
  return crdt::child_path("continues", sender.empty() ? token : sender);
}

// Returns the names under which the token's monitor has sent before, the latest first.
[[nodiscard]] inline std::vector<std::string> former_senders(const crdt::Document& grants,
                                                             std::string token) {
  std::vector<std::string> names;
  while (!token.empty() && names.size() < kFormerSendersMax) {
    const crdt::Leaf* continued = grants.winner(continued_sender_path(token));
    if (continued == nullptr) break;
    token = names.emplace_back(continued->value);
  }
  return names;
}

}  // namespace slack
