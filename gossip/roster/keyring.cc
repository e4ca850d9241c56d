#include "gossip/roster/keyring.h"

#include <algorithm>
#include <functional>
#include <tuple>
#include <utility>

namespace gossip {

Keyring::Keyring(const Config& config)
    : identity_(config.identity), own_prefix_(share_prefix(public_key_of(identity_))) {
  for (const crdt::Record& record : config.roster) add(record);
}

bool Keyring::add(const crdt::Record& record) {
  if (!record.key.starts_with(own_prefix_) || !is_share(record)) return false;
  const SecretId id = secret_id_of(record);
  auto secret = contains(id) ? std::nullopt : open_share(record, identity_);
  return secret && secrets_.emplace(id, *std::move(secret)).second;
}

bool Keyring::load(crdt::ReadView& store) {
  const std::size_t before = size();
  // The store reports a corrupt share, and repairs it from the other peers.
  std::ignore = store.scan_records(own_prefix_, [&](crdt::BytesView key, crdt::BytesView value) {
    add({crdt::Bytes(key), crdt::Bytes(value)});
    return true;
  });
  return size() > before;
}

void Keyring::rotate(const PreSharedKey& key, crdt::WallTime now,
                     const std::vector<PublicKey>& removed) {
  RotatedSecret secret{key, std::max(now, crdt::WallTime{}), unreplaced()};
  for (const PublicKey& node : removed) secret.excluded.insert(prefix_of(node));
  secrets_.emplace(secret.id(), secret);
}

std::set<SecretId> Keyring::unreplaced() const {
  std::set<SecretId> ids;
  for (const auto& [id, secret] : secrets_) ids.insert(id);
  for (const auto& [id, secret] : secrets_) {
    for (const SecretId& replaced : secret.replaces) ids.erase(replaced);
  }
  return ids;
}

std::vector<RotatedSecret> Keyring::secrets() const {
  if (empty()) return {};
  // An id covers the ids that its secret replaces, so there is no cycle.
  const SecretId current = std::ranges::max(unreplaced(), {}, [&](const SecretId& id) {
    const RotatedSecret& secret = secrets_.at(id);
    return std::tuple(secret.excluded.size(), secret.made, id);
  });
  std::vector<RotatedSecret> ordered{secrets_.at(current)};
  for (const auto& [id, secret] : secrets_) {
    if (id != current) ordered.push_back(secret);
  }
  std::ranges::sort(ordered.begin() + 1, ordered.end(), std::greater(),
                    [](const RotatedSecret& one) { return std::tie(one.made, one.key.bytes); });
  return ordered;
}

std::vector<crdt::Record> Keyring::shares_for(const std::vector<PublicKey>& nodes,
                                              crdt::ReadView* store) const {
  std::vector<crdt::Record> shares;
  std::size_t bytes = 0;
  for (const RotatedSecret& secret : secrets()) {
    const SecretId id = secret.id();
    for (const PublicKey& node : nodes) {
      if (store != nullptr) {
        const auto stored = store->record(share_key(node, id));
        if (!stored || *stored) continue;  // A corrupt one is being repaired.
      }
      auto share = make_share(secret, node);
      if (!share) continue;
      bytes += share->key.size() + share->value.size();
      shares.push_back(*std::move(share));
      if (bytes >= kSharesBytesMax) return shares;
    }
  }
  return shares;
}

}  // namespace gossip
