#include "node/cli/cluster/member_proof.h"

#include "crdt/base/bytes.h"
#include "gossip/roster/roster.h"

namespace node::cli {

crdt::Result<gossip::Member> read_member_proof(const nlohmann::json& entries,
                                               const std::string& cluster,
                                               const std::set<gossip::VerifyKey>& operators,
                                               const gossip::PublicKey& key) {
  gossip::Roster proven(cluster, operators);
  for (const nlohmann::json& entry : entries) {
    if (!entry.is_string()) continue;
    const auto record = gossip::to_record(crdt::from_hex(entry.get_ref<const std::string&>()));
    if (record && gossip::Roster::concerns(*record)) proven.insert(*record);
  }
  if (proven.find(key) == nullptr) {
    return crdt::Error("the peer has no proof that an operator known to this key admitted " +
                       short_key(key) +
                       ", so nothing was signed; check the operator key, or ask another peer");
  }
  return proven.successor(key);
}

}  // namespace node::cli
