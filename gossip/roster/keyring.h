// The rotated cluster secrets that one node can open (gossip/roster/secret_share.h).
//
// The current secret depends only on the set of secrets. It is one that no other replaces. Among
// concurrent ones, it excludes the most nodes, and then is the latest.
#pragma once

#include <cstddef>
#include <map>
#include <vector>

#include "crdt/repository/read_view.h"
#include "gossip/protocol/config.h"
#include "gossip/roster/secret_share.h"

namespace gossip {

class Keyring {
 public:
  // Limits the shares of one change or one answer to a joiner. It is a quarter of a frame.
  static constexpr std::size_t kSharesBytesMax = 256 << 10;

  // Starts with the shares in `config.roster`.
  explicit Keyring(const Config& config);
  Keyring(const Config& config, crdt::ReadView& store) : Keyring(config) { load(store); }

  // Both return whether they added a secret. They ignore all but this node's valid shares.
  bool add(const crdt::Record& record);
  bool load(crdt::ReadView& store);

  // Adds a secret that replaces all others, and that the `removed` nodes will not get.
  void rotate(const PreSharedKey& key, crdt::WallTime now, const std::vector<PublicKey>& removed);

  [[nodiscard]] bool empty() const { return secrets_.empty(); }
  [[nodiscard]] std::size_t size() const { return secrets_.size(); }
  [[nodiscard]] bool contains(const SecretId& id) const { return secrets_.contains(id); }
  // The current secret is first. The others follow from the latest to the earliest.
  [[nodiscard]] std::vector<RotatedSecret> secrets() const;

  // Returns the shares for `nodes`, in that order, up to about kSharesBytesMax. Omits those that
  // `store` has, unless it is null.
  [[nodiscard]] std::vector<crdt::Record> shares_for(const std::vector<PublicKey>& nodes,
                                                     crdt::ReadView* store = nullptr) const;

 private:
  [[nodiscard]] std::set<SecretId> unreplaced() const;

  PrivateKey identity_;
  crdt::Bytes own_prefix_;
  std::map<SecretId, RotatedSecret> secrets_;
};

}  // namespace gossip
