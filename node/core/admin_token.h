// Bearer tokens for the admin API. A local token is a file in a peer's data directory and is valid
// only there (node/config/local_access.h). A granted token is valid on every peer
// (node/admin/grants.h).
//
// A token is the text "name.secret", and its bearer has the role that was given to the name. Peers
// keep only hashes in memory and in the store. A secret has 256 random bits, written as 64
// hexadecimal digits, so it needs no slow password hash.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/rng.h"
#include "slack/runtime/feature/caller.h"

namespace node {

using AdminRole = slack::Role;

using TokenHash = std::array<std::uint8_t, 32>;

struct AdminToken {
  std::string name;
  AdminRole role = AdminRole::kNobody;
  TokenHash hash{};

  bool operator==(const AdminToken&) const = default;
};

[[nodiscard]] std::string draw_token(crdt::Rng& rng, std::string_view name);

// A routing key is a token of 32 hexadecimal digits without a name, as PagerDuty's clients expect.
inline constexpr std::size_t kRoutingKeyChars = 32;
[[nodiscard]] std::string draw_routing_key(crdt::Rng& rng);
[[nodiscard]] bool is_routing_key(std::string_view token);

[[nodiscard]] TokenHash hash_token(std::string_view token);

// Returns the token of a "Bearer" Authorization header, or "" if there is none.
[[nodiscard]] std::string_view bearer_token(std::string_view authorization);

// Returns the entry of `tokens` that an Authorization header matches, or nullptr. The running time
// does not depend on which entry matches, or on partial matches.
[[nodiscard]] const AdminToken* find_token(std::string_view authorization,
                                           const std::vector<AdminToken>& tokens);

}  // namespace node
