#include "node/state/keyring.h"

#include "gossip/peer/peer.h"

namespace node {
namespace {

bool is_shut_out(const gossip::Roster& roster, const gossip::PublicKey& key) {
  return roster.removed(key) || (roster.find(key) != nullptr && !roster.void_removals(key).empty());
}

}  // namespace

slack::Vault vault_of(const gossip::Keyring& keyring, const gossip::Config& config) {
  static_assert(slack::Vault::kSecretBytes == gossip::kKeyBytes);
  crdt::Bytes secrets;
  for (const gossip::RotatedSecret& secret : keyring.secrets())
    secrets += gossip::view_of(secret.key.bytes);
  if (config.cluster_secret) secrets += gossip::view_of(config.cluster_secret->bytes);
  return slack::Vault(secrets);
}

slack::Vault vault_of(crdt::ReadView& repository, const gossip::Config& config) {
  return vault_of(gossip::Keyring(config, repository), config);
}

std::vector<slack::LinkKey> link_keys_of(const gossip::Keyring& keyring,
                                         const gossip::Config& config) {
  std::vector<slack::LinkKey> keys;
  const auto add = [&keys](const gossip::PreSharedKey& secret, crdt::WallTime made) {
    const gossip::PreSharedKey key = gossip::derive_key(secret, "muster links 1", {});
    keys.push_back({std::string(gossip::view_of(key.bytes)), made});
  };
  for (const gossip::RotatedSecret& secret : keyring.secrets()) add(secret.key, secret.made);
  if (keys.empty() && config.cluster_secret) add(*config.cluster_secret, {});
  return keys;
}

std::vector<gossip::PublicKey> member_keys(const gossip::Peer& peer, const gossip::Config& config) {
  std::set<gossip::PublicKey> known;
  for (const gossip::PeerConfig& listed : config.peers) known.insert(listed.public_key);
  for (const auto& [key, status] : peer.roster().members()) known.insert(key);
  std::vector<gossip::PublicKey> keys{public_key_of(config.identity)};
  for (const gossip::PublicKey& key : known) {
    if (key != keys.front() && !is_shut_out(peer.roster(), key)) keys.push_back(key);
  }
  return keys;
}

std::vector<std::string> member_names(const std::string& own, const gossip::Peer* peer) {
  std::vector<std::string> names{own};
  if (peer == nullptr) return names;
  for (const gossip::Holder& other : peer->holders(0)) names.push_back(other.name);
  return names;
}

std::vector<gossip::PublicKey> removed_keys(const gossip::Peer& peer) {
  std::vector<gossip::PublicKey> keys;
  for (const auto& [key, status] : peer.roster().members()) {
    if (is_shut_out(peer.roster(), key)) keys.push_back(key);
  }
  return keys;
}

std::vector<crdt::Record> rotation_shares(crdt::ReadView& repository, const gossip::Peer& peer,
                                          const gossip::Config& config, std::string_view drawn,
                                          const crdt::Now& now) {
  gossip::Keyring keyring(config, repository);
  keyring.rotate({gossip::private_key_from_hex(drawn).value().bytes}, peer.cluster_time(now),
                 removed_keys(peer));
  return keyring.shares_for(member_keys(peer, config), &repository);
}

}  // namespace node
