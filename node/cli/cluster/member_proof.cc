#include "node/cli/cluster/member_proof.h"

#include "crdt/base/bytes.h"

namespace node::cli {

crdt::Result<gossip::Member> read_member_proof(const nlohmann::json& entries,
                                               gossip::Roster& proven,
                                               const gossip::PublicKey& key) {
  for (const nlohmann::json& entry : entries) {
    if (!entry.is_string()) continue;
    const auto record =
        gossip::rotation_or_entry(crdt::from_hex(entry.get_ref<const std::string&>()));
    if (record && gossip::Roster::concerns(*record)) proven.insert(*record);
  }
  if (proven.find_even_unapproved(key) == nullptr) {
    return crdt::Error("the peer has no proof that an operator known to this key admitted " +
                       short_key(key) +
                       ", so nothing was signed; check the operator key, or ask another peer");
  }
  return proven.successor(key);
}

}  // namespace node::cli
