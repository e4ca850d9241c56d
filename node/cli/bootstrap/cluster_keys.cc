#include "node/cli/bootstrap/cluster_keys.h"

#include <algorithm>
#include <boost/algorithm/string/replace.hpp>
#include <nlohmann/json.hpp>
#include <utility>
#include <variant>

#include "crdt/base/bytes.h"
#include "gossip/crypto/node_signature.h"
#include "gossip/roster/roster.h"
#include "node/net/host_port.h"
#include "node/os/named_file.h"
#include "node/os/text_file.h"
#include "slack/base/text/typed_text.h"

namespace node::cli {
namespace {

constexpr int kBootstrapFormat = 1;

// Returns peer `number` without its keys.
gossip::Member planned_member(const ClusterLayout& layout, std::size_t number) {
  gossip::Member member;
  member.name = layout.prefix + "-" + std::to_string(number);
  member.address = layout.address;
  boost::replace_all(member.address, "{name}", member.name);
  boost::replace_all(member.address, "{number}", std::to_string(number));
  member.suffix = static_cast<char>('a' + number);
  member.state = gossip::RosterState::kActive;
  return member;
}

bool fits_roster(const std::string& address) {
  const auto plain = [](char c) { return c > ' ' && c < 0x7f && c != '{' && c != '}'; };
  return address.size() <= gossip::kMemberAddressBytesMax && std::ranges::all_of(address, plain) &&
         parse_host_port(address).has_value();
}

PeerKeys draw_peer_keys(const std::string& cluster, gossip::Member member, bool initial,
                        const gossip::SigningSeed& signer, crdt::Rng& rng) {
  const gossip::PrivateKey identity = gossip::draw_private_key(rng);
  member.node_key = gossip::public_key_of(identity);
  member.signing_key = gossip::verify_key_of(identity);
  return {identity, gossip::sign_as_operator(cluster, member, signer), initial};
}

gossip::Roster roster_of_operators(const ClusterKeys& keys) {
  gossip::Roster roster(keys.cluster, keys.operators);
  for (const crdt::Record& rotation : keys.rotations) roster.insert(rotation);
  return roster;
}

// Throws if a field is missing or has the wrong type.
crdt::Result<PeerKeys> parse_peer_keys(const nlohmann::json& json, const ClusterKeys& keys) {
  const auto record = gossip::to_record(crdt::from_hex(json.at("entry").get<std::string>()));
  if (!record) return record.error();
  const auto entry = gossip::read_entry(keys.cluster, *record);
  if (!entry) return entry.error();
  const auto* proof = std::get_if<gossip::OperatorProof>(&entry->proof);
  if (proof == nullptr || !roster_of_operators(keys).keys().knows(proof->key)) {
    return crdt::Error("no operator of the cluster signed it");
  }
  if (json.at("name") != entry->member.name) {
    return crdt::Error("its name differs from the signed name, " + entry->member.name);
  }
  const auto identity = gossip::private_key_from_hex(json.at("identity").get<std::string>());
  if (!identity || gossip::public_key_of(*identity) != entry->member.node_key) {
    return crdt::Error("its private key does not match the signed public key");
  }
  return PeerKeys{*identity, *entry, json.at("initial").get<bool>()};
}

// Throws if a field is missing or has the wrong type.
crdt::Result<ClusterKeys> cluster_keys_in(const nlohmann::json& json) {
  if (json.at("muster_bootstrap") != kBootstrapFormat) {
    return crdt::Error("this version of Muster does not know its format");
  }
  ClusterKeys keys;
  keys.cluster = json.at("cluster").get<std::string>();
  const auto secret = gossip::private_key_from_hex(json.at("cluster_secret").get<std::string>());
  if (!secret) return crdt::Error("its cluster secret is not 64 hexadecimal digits");
  keys.secret.bytes = secret->bytes;
  for (const nlohmann::json& hex : json.at("operators")) {
    const auto key = gossip::verify_key_from_hex(hex.get<std::string>());
    if (!key) return crdt::Error("an operator key is not 64 hexadecimal digits");
    keys.operators.insert(*key);
  }
  for (const nlohmann::json& hex : json.value("rotations", nlohmann::json::array())) {
    const auto record = gossip::rotation_or_entry(crdt::from_hex(hex.get<std::string>()));
    if (!record || !gossip::read_rotation(keys.cluster, *record))
      return crdt::Error("a key rotation is invalid");
    keys.rotations.push_back(*record);
  }
  if (json.at("peers").size() > kBootstrapPeersMax) {
    return crdt::Error("it lists more than " + std::to_string(kBootstrapPeersMax) + " peers");
  }
  for (const nlohmann::json& item : json.at("peers")) {
    const std::string which = "entry " + std::to_string(keys.peers.size() + 1) + " of \"peers\"";
    auto peer = parse_peer_keys(item, keys);
    if (!peer) return crdt::Error(which + " is invalid: " + peer.error().message);
    if (keys.index_of(peer->entry.member.name)) return crdt::Error(which + " repeats a name");
    keys.peers.push_back(std::move(*peer));
  }
  if (std::cmp_less(std::ranges::count_if(keys.peers, &PeerKeys::initial), kBootstrapPeersMin)) {
    return crdt::Error("it lists fewer than two initial peers");
  }
  return keys;
}

}  // namespace

crdt::Result<std::size_t> ClusterKeys::index_of(const std::string& name) const {
  std::string names;
  for (std::size_t i = 0; i < peers.size(); ++i) {
    if (peers[i].entry.member.name == name) return i;
    names += (i == 0 ? "" : ", ") + peers[i].entry.member.name;
  }
  return crdt::Error("the bootstrap file has no peer named " + name + "; its peers are " + names);
}

crdt::Result<void> check_layout(const ClusterLayout& layout) {
  if (layout.initial_peers < kBootstrapPeersMin || layout.initial_peers > layout.peers_max ||
      layout.peers_max > kBootstrapPeersMax) {
    return crdt::Error("--peers must be at least 2, and --max-peers between --peers and 26");
  }
  const gossip::Member first = planned_member(layout, 0);
  const gossip::Member last = planned_member(layout, layout.peers_max - 1);
  if (!slack::is_name(layout.cluster) || layout.prefix.empty() || !slack::is_name(last.name)) {
    return crdt::Error(
        "cluster and peer names must have 1 to 64 letters, digits, dots, dashes or underscores");
  }
  if (!fits_roster(first.address) || !fits_roster(last.address) || first.address == last.address) {
    return crdt::Error(
        "--address must be host:port and contain {name} or {number}, as in "
        "{name}.muster-peers:7100");
  }
  return {};
}

ClusterKeys draw_cluster_keys(const ClusterLayout& layout, const gossip::SigningSeed& signer,
                              const std::set<gossip::VerifyKey>& operators, crdt::Rng& rng) {
  ClusterKeys keys{layout.cluster, {}, operators, {}};
  rng.fill(keys.secret.bytes);
  for (std::size_t number = 0; number < layout.peers_max; ++number) {
    keys.peers.push_back(draw_peer_keys(keys.cluster, planned_member(layout, number),
                                        number < layout.initial_peers, signer, rng));
  }
  return keys;
}

void add_proof_of(ClusterKeys& keys, const gossip::VerifyKey& signer,
                  const std::vector<crdt::Record>& rotations) {
  gossip::Roster roster = roster_of_operators(keys);
  for (const crdt::Record& rotation : rotations) roster.insert(rotation);
  for (crdt::Record& rotation : roster.proof_of(signer)) {
    if (!std::ranges::contains(keys.rotations, rotation))
      keys.rotations.push_back(std::move(rotation));
  }
}

crdt::Result<void> replace_peer_key(ClusterKeys& keys, const std::string& name,
                                    const gossip::SigningSeed& signer, crdt::Rng& rng) {
  if (!roster_of_operators(keys).keys().knows(gossip::verify_key_of(signer))) {
    return crdt::Error("this key is not an operator key of cluster " + keys.cluster);
  }
  const auto index = keys.index_of(name);
  if (!index) return index.error();
  PeerKeys& peer = keys.peers[*index];
  peer = draw_peer_keys(keys.cluster, peer.entry.member, peer.initial, signer, rng);
  return {};
}

std::string cluster_keys_text(const ClusterKeys& keys) {
  nlohmann::ordered_json json{{"muster_bootstrap", kBootstrapFormat},
                              {"cluster", keys.cluster},
                              {"cluster_secret", crdt::to_hex(gossip::view_of(keys.secret.bytes))}};
  for (const gossip::VerifyKey& key : keys.operators) {
    json["operators"].push_back(gossip::to_hex(key));
  }
  for (const crdt::Record& rotation : keys.rotations) {
    json["rotations"].push_back(crdt::to_hex(rotation.value));
  }
  for (const PeerKeys& peer : keys.peers) {
    json["peers"].push_back(
        {{"name", peer.entry.member.name},
         {"initial", peer.initial},
         {"identity", gossip::exposed_hex(peer.identity)},
         {"entry", crdt::to_hex(gossip::to_record(keys.cluster, peer.entry).value)}});
  }
  return json.dump(2) + "\n";
}

crdt::Result<ClusterKeys> parse_cluster_keys(std::string_view text) {
  const auto json = nlohmann::json::parse(text, nullptr, false);
  if (!json.is_object()) return crdt::Error("it is not a complete JSON object");
  try {
    return cluster_keys_in(json);
  } catch (const nlohmann::json::exception&) {
    return crdt::Error("a field is missing or has the wrong type");
  }
}

crdt::Result<ClusterKeys> read_bootstrap_file(const std::string& path) {
  const auto file = open_to_read(path);
  if (!file) return file.error();
  std::string text(kTextFileBytesMax, '\0');
  file->in->read(text.data(), static_cast<std::streamsize>(text.size()));
  text.resize(static_cast<std::size_t>(file->in->gcount()));
  auto keys = parse_cluster_keys(text);
  if (keys) return keys;
  return crdt::Error(file->name + " is not a valid bootstrap file: " + keys.error().message);
}

}  // namespace node::cli
