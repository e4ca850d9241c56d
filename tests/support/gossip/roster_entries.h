// Keys and roster entries for tests: an operator, a founder "a" and nodes by name.
#pragma once

#include <string>

#include "gossip/crypto/node_signature.h"
#include "gossip/roster/entry.h"

namespace tests {

inline const std::string kCluster = "test";

inline gossip::SigningSeed seed(std::uint8_t byte) {
  gossip::SigningSeed seed;
  seed.bytes.fill(byte);
  return seed;
}

// Returns the node's private key, which derives from the first character of its name.
inline gossip::PrivateKey identity(const std::string& name) {
  gossip::PrivateKey key;
  key.bytes.fill(static_cast<std::uint8_t>(name.front()));
  return key;
}

inline gossip::Member member(const std::string& name, gossip::RosterState state,
                             std::uint64_t version = 1) {
  return {gossip::public_key_of(identity(name)),
          gossip::verify_key_of(identity(name)),
          name,
          name + ":7100",
          name.front(),
          state,
          version};
}

inline crdt::WallTime wall(int seconds) { return crdt::WallTime(std::chrono::seconds(seconds)); }

struct Admissions {
  gossip::SigningSeed operator_seed = seed(200);

  [[nodiscard]] gossip::RosterEntry by_operator(const gossip::Member& about) const {
    return gossip::sign_as_operator(kCluster, about, operator_seed);
  }
  [[nodiscard]] gossip::RosterEntry founder() const {
    return by_operator(member("a", gossip::RosterState::kActive));
  }
  [[nodiscard]] gossip::Permit permit(std::uint8_t token, char suffix = 'b') const {
    gossip::TokenId id{};
    id.fill(token);
    return gossip::make_permit(kCluster, operator_seed, id, wall(1000), suffix,
                               gossip::verify_key_of(seed(token)));
  }
  // Returns a join entry for `about`, signed by `node` and countersigned by `sponsor`.
  [[nodiscard]] gossip::RosterEntry joined_as(const std::string& node, const gossip::Member& about,
                                              std::uint8_t token,
                                              const std::string& sponsor) const {
    const gossip::JoinerProof joiner =
        gossip::sign_as_joiner(kCluster, about, permit(token), seed(token), identity(node));
    return gossip::countersign(kCluster, about, permit(token), joiner, identity(sponsor));
  }
  [[nodiscard]] gossip::RosterEntry joined(const gossip::Member& about, std::uint8_t token,
                                           const std::string& sponsor = "a") const {
    return joined_as(about.name, about, token, sponsor);
  }
  [[nodiscard]] gossip::RosterEntry joined(const std::string& name, std::uint8_t token,
                                           const std::string& sponsor = "a") const {
    gossip::Member about = member(name, gossip::RosterState::kJoining);
    about.suffix = 'b';
    return joined(about, token, sponsor);
  }
  [[nodiscard]] gossip::RosterEntry self(const std::string& name, std::uint64_t version) const {
    return gossip::sign_as_self(kCluster, member(name, gossip::RosterState::kActive, version),
                                identity(name));
  }
};

}  // namespace tests
