#include "simulation/paging/arrivals.h"

#include <exception>
#include <set>

#include "crdt/repository/repository.h"

namespace simulation {

void Arrivals::read(node::Store& store, Peer& peer) {
  crdt::Repository repository;
  repository.use(store.begin());
  repository.open().value();
  std::set<std::string> keys;
  if (peer.head) {
    const auto note = [&](std::uint64_t, const crdt::LogRow& row) {
      keys.insert(row.documents.begin(), row.documents.end());
      return true;
    };
    repository.scan_log(*peer.head, note).value();
  } else {
    for (std::string& key : repository.document_keys({}, {}, SIZE_MAX)) keys.insert(std::move(key));
  }
  for (const std::string& key : keys) {
    changes_[peer.store].emplace_back(key, peer.versions[key] = repository.version(key).value());
  }
  peer.head = repository.head();
}

bool Arrivals::update(NodeIndex index) {
  Machine& machine = machines_[index];
  Peer& peer = peers_[index];
  if (peer.generation != machine.store_generation()) {
    peer = {machine.store_generation(), changes_.size()};
    changes_.emplace_back();
  }
  if (peer.writes == machine.disk().writes()) return true;
  node::Store* store = nullptr;
  try {
    store = &machine.store();
    read(*store, peer);
    peer.writes = machine.disk().writes();
  } catch (const std::exception&) {
    peer.writes.reset();  // The store is unusable until the process has reopened it.
  }
  if (store != nullptr) store->abort();
  return peer.writes.has_value();
}

StoreMark Arrivals::mark(NodeIndex peer) {
  if (!update(peer)) return {};
  return {peers_[peer].store, changes_[peers_[peer].store].size()};
}

Holdings Arrivals::holdings(NodeIndex index) {
  update(index);
  Peer& peer = peers_[index];
  peer.holdings.changes.resize(changes_.size());
  for (std::size_t store = 0; store < changes_.size(); ++store) {
    for (std::size_t& next = peer.holdings.changes[store]; next < changes_[store].size(); ++next) {
      const auto& [key, version] = changes_[store][next];
      if (!peer.versions[key].covers(version)) break;
    }
  }
  return peer.holdings;
}

}  // namespace simulation
