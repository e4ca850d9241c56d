// What a peer does with its cluster secrets: the one in its file, and the rotated ones.
#pragma once

#include <string_view>
#include <vector>

#include "gossip/roster/keyring.h"
#include "slack/runtime/feature/link_key.h"
#include "slack/workspace/feature/vault.h"

namespace gossip {
class Peer;
}

namespace node {

// Returns a vault that encrypts with the current secret, and decrypts with all.
[[nodiscard]] slack::Vault vault_of(const gossip::Keyring& keyring, const gossip::Config& config);
[[nodiscard]] slack::Vault vault_of(crdt::ReadView& repository, const gossip::Config& config);

// See slack::FeatureContext::link_keys().
[[nodiscard]] std::vector<slack::LinkKey> link_keys_of(const gossip::Keyring& keyring,
                                                       const gossip::Config& config);

// Returns the names of all members, starting with `own`. `peer` is null while it is read-only.
[[nodiscard]] std::vector<std::string> member_names(const std::string& own,
                                                    const gossip::Peer* peer);
// Returns the keys of all members, starting with this peer's.
[[nodiscard]] std::vector<gossip::PublicKey> member_keys(const gossip::Peer& peer,
                                                         const gossip::Config& config);
[[nodiscard]] std::vector<gossip::PublicKey> removed_keys(const gossip::Peer& peer);

// Returns the shares that make `drawn` the current secret. REQUIRES 64 hexadecimal digits.
[[nodiscard]] std::vector<crdt::Record> rotation_shares(crdt::ReadView& repository,
                                                        const gossip::Peer& peer,
                                                        const gossip::Config& config,
                                                        std::string_view drawn,
                                                        const crdt::Now& now);

}  // namespace node
