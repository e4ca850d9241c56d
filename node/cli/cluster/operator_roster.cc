#include "node/cli/cluster/operator_roster.h"

#include <string>
#include <vector>

namespace node::cli {
namespace {

bool lists_own_keys(const nlohmann::json& listing, const char* field, const OperatorKey& key) {
  nlohmann::json own = nlohmann::json::array();
  for (const gossip::VerifyKey& each : key.operators) own.push_back(to_hex(each));
  return listing.value(field, nlohmann::json()) == own;
}

}  // namespace

gossip::Roster trusted_roster(const OperatorKey& key, const nlohmann::json& listing) {
  const auto cluster = listing.at("cluster").get<std::string>();
  // Keys from a rotation may have founded another cluster.
  if (key.rotations.empty() || lists_own_keys(listing, "first_operators", key))
    return {cluster, key.operators};
  const auto first = gossip::read_rotation(cluster, key.rotations.front());
  gossip::Roster roster(cluster, first ? first->from : key.operators);
  for (const crdt::Record& rotation : key.rotations) roster.insert(rotation);
  return roster;
}

nlohmann::json rotations_body(const OperatorKey& key) {
  nlohmann::json body;
  for (const crdt::Record& rotation : key.rotations)
    body["rotations"].push_back(crdt::to_hex(rotation.value));
  return body;
}

crdt::Result<nlohmann::json> fetch_roster(const OperatorKey& key, AdminClient& client) {
  auto listing = client.ask("GET", "/peers");
  if (!listing || key.rotations.empty() || lists_own_keys(*listing, "operators", key))
    return listing;
  const auto taken = client.ask("POST", "/keys/operator?assume_upgraded=true", rotations_body(key));
  if (!taken) return taken.error();
  return client.ask("GET", "/peers");
}

}  // namespace node::cli
