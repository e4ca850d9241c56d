// AdminToken: what opens the admin API, and what each token may do there. Some lie beside a peer's
// store and open that peer (node/config/local_access.h), others were granted to open all of them
// (node/admin/grants.h).
//
// Shape    a token is text, "name.secret": whoever shows it has the role that its name was given.
//          A peer keeps hashes, so neither its memory nor its store tells a token.
// Size     a secret is 64 hexadecimal digits: 256 bits, beyond guessing, so a plain hash will do.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/rng.h"
#include "slack/feature/caller.h"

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

// The token in an Authorization header; empty where it holds none.
[[nodiscard]] std::string_view bearer_token(std::string_view authorization);

// What an Authorization header ("Bearer <token>") opens; nullptr where it is none of `tokens`.
// Takes the same time for whichever of them it is, and whatever they have in common.
[[nodiscard]] const AdminToken* find_token(std::string_view authorization,
                                           const std::vector<AdminToken>& tokens);

}  // namespace node
