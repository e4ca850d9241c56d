// The background work after a rotation of the cluster secret. See docs/design/security.md.
//
// 1. Every member gets a share of every secret.
// 2. If the current secret does not exclude a removed peer, a new one replaces it.
// 3. Stored values are sealed again, once every member has the secret and all members' changes.
//    No member then gets a copy that it cannot read, and no copy hides an unseen conflict.
#pragma once

#include <optional>
#include <string>
#include <utility>

#include "node/replica/core.h"

namespace node {

class SecretKeeper {
 public:
  static constexpr std::size_t kDocumentsPerBatch = 50;

  explicit SecretKeeper(ReplicaCore& core) : core_(core) {}

  // Returns when to call it again. REQUIRES that the peer may write.
  [[nodiscard]] std::optional<crdt::Instant> tick(crdt::Instant now);

 private:
  // One pass over the documents with sealed values.
  struct Pass {
    gossip::ReplicationCheck check{};
    bool confirmed = false;
    std::size_t prefix = 0;  // An index into the list of their key prefixes.
    std::string after{};
    std::size_t values = 0;  // Sealed again so far.
  };

  // Each of these does one step of its work, and returns whether that is finished.
  bool share();
  bool exclude_removed(crdt::Instant now);
  bool reseal();

  void reseal_document(const std::string& key);

  ReplicaCore& core_;
  // The keyring's size and the roster's revision when the present round began.
  std::pair<std::size_t, std::uint64_t> seen_{};
  crdt::Instant began_{};
  crdt::Instant due_{};
  bool shared_ = false;
  std::optional<Pass> pass_;  // Absent once the round is over.
};

}  // namespace node
