#include "simulation/check/secret_checker.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "crdt/repository/repository.h"
#include "node/state/keyring.h"
#include "simulation/cluster/store_view.h"
#include "slack/runtime/feature/documents.h"
#include "slack/workspace/feature/sealed_values.h"

namespace simulation {

SecretChecker::Holding SecretChecker::holding_of(NodeIndex peer) const {
  const std::string key = slack::documents::kProviders.key();
  Machine& machine = cluster_.machine(peer);
  crdt::Repository repository;
  repository.use(machine.store().begin());
  const gossip::Keyring keyring(machine.config().gossip, repository);
  const auto document = repository.copy_of(key);
  machine.store().abort();

  Holding holding{peer, machine.store_generation(), keyring.secrets()};
  if (!document) return holding;  // Other checkers report a corrupt store.
  const slack::Vault all = node::vault_of(keyring, machine.config().gossip);
  const slack::Vault current =
      keyring.empty() ? all : slack::Vault(gossip::view_of(holding.secrets.front().key.bytes));
  const std::string purpose = key + '/' + kSealedProvider;
  for (const crdt::Leaf* leaf : slack::sealed_values(*document, kSealedProvider)) {
    if (leaf->value.empty()) continue;
    const auto plain = all.decrypt(purpose, leaf->value);
    if (plain) holding.values.insert(*plain);
    holding.has_unreadable |= !plain;
    holding.has_outdated |= !current.decrypt(purpose, leaf->value);
  }
  return holding;
}

void SecretChecker::check(const std::vector<NodeIndex>& nodes, const nlohmann::json& roster) {
  if (rotations_.empty() && changes_.empty()) return;
  const Holding first = holding_of(nodes.front());
  std::size_t members = 0;
  for (const nlohmann::json& row : roster.at("peers")) {
    const bool is_member = row.value("state", "") != "removed";
    members += is_member && row.value("state", "") != "joining" ? 1 : 0;
    if (is_member || first.secrets.empty()) continue;
    const auto key = gossip::public_key_from_hex(row.at("key").get<std::string>()).value();
    require(!holds_record(cluster_.machine(first.peer).store(),
                          share_key(key, first.secrets.front().id())),
            Check::kSecretIsReplaced, first,
            "uses a secret that the removed " + row.value("name", "") + " can open");
  }
  for (const NodeIndex node : nodes) {
    const Holding now = holding_of(node);
    require(now.secrets == first.secrets, Check::kSecretIsReplaced, now,
            "has other secrets than " + name_of(first.peer));
    require(!now.has_unreadable, Check::kSealedValueIsKept, now, "cannot open a value");
    if (members > nodes.size()) {
      coverage_.excused(Check::kSecretIsReplaced);
    } else {
      require(!now.has_outdated, Check::kSecretIsReplaced, now, "has a value under an old secret");
    }
    check_acknowledged(now, nodes);
  }
}

void SecretChecker::check_acknowledged(const Holding& now, const std::vector<NodeIndex>& nodes) {
  for (const Holding& before : rotations_) {
    if (is_lost(before, nodes)) {
      coverage_.excused(Check::kSecretIsReplaced);
      continue;
    }
    require(!now.secrets.empty() && !std::ranges::contains(before.secrets, now.secrets.front()),
            Check::kSecretIsReplaced, now,
            "uses a secret that was replaced on " + name_of(before.peer));
  }
  for (const Holding& before : changes_) {
    if (is_lost(before, nodes)) {
      coverage_.excused(Check::kSealedValueIsKept);
      continue;
    }
    for (const std::string& value : before.values)
      require(!now.values.contains(value), Check::kSealedValueIsKept, now,
              "reads the replaced " + value);
  }
}

bool SecretChecker::is_lost(const Holding& before, const std::vector<NodeIndex>& nodes) const {
  return !std::ranges::contains(nodes, before.peer) ||
         cluster_.machine(before.peer).store_generation() != before.store_generation;
}

void SecretChecker::require(bool holds, Check check, const Holding& now,
                            const std::string& otherwise) {
  coverage_.ran(check);
  if (!holds) verdict_.fail({check, name_of(now.peer) + ' ' + otherwise, scheduler_.now()});
}

}  // namespace simulation
