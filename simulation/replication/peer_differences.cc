#include "simulation/replication/peer_differences.h"

#include <algorithm>
#include <stdexcept>
#include <tuple>
#include <utility>

#include "crdt/repository/repository.h"
#include "simulation/cluster/store_view.h"
#include "simulation/replication/visible_facts.h"

namespace simulation {
namespace {

// Ignores an unreadable store. The checkers decide whether that is a failure.
void read_if_possible(Machine& machine, const std::function<void(node::Store&)>& read) {
  node::Store* store = nullptr;
  try {
    store = &machine.store();
    read(*store);
  } catch (const std::runtime_error&) {
    if (store != nullptr) store->abort();
  }
}

VisibleFacts stored_facts(Machine& machine, const std::string& key) {
  VisibleFacts facts;
  read_if_possible(machine, [&](node::Store& store) {
    crdt::Repository repository;
    repository.use(store.begin());
    if (const auto document = repository.copy_of(key)) facts = visible_facts(key, *document);
    store.abort();
  });
  return facts;
}

// Groups the peers by their state of the fact at `path`. `sample` is one peer's fact.
PeerDifference states_of_fact(const std::string& path, const VisibleFact& sample,
                              const std::map<NodeIndex, VisibleFacts>& facts) {
  PeerDifference difference{sample.place, sample.subject, {}};
  auto& states = difference.states;
  for (const auto& [peer, held] : facts) {
    const auto fact = held.find(path);
    std::string state = fact == held.end() ? sample.absent : fact->second.state;
    if (fact != held.end() && fact->second.subject != sample.subject) {
      state.append(" as “").append(fact->second.subject).append("”");
    }
    auto same = std::ranges::find_if(states, [&](const auto& one) { return one.first == state; });
    if (same == states.end()) same = states.insert(same, {state, {}});
    same->second.push_back(peer);
  }
  bool is_first = true;
  for (auto& [state, peers] : states) {
    if (!sample.is_opaque || state == sample.absent) continue;
    state = std::exchange(is_first, false) ? "one version" : "another version";
  }
  return difference;
}

std::set<std::string> unequal_paths(const std::vector<const DocumentView*>& copies) {
  std::set<std::string> paths;
  const auto add = [&](const DocumentView& one, const DocumentView& other) {
    for (const auto& [path, leaves] : one.leaves) {
      const auto found = other.leaves.find(path);
      if (found == other.leaves.end() || found->second != leaves) paths.insert(path);
    }
  };
  for (std::size_t i = 1; i < copies.size(); ++i) {
    add(*copies[0], *copies[i]);
    add(*copies[i], *copies[0]);
  }
  return paths;
}

// `paths` are those at which the peers' copies of one document differ.
void name_differences(const std::map<NodeIndex, VisibleFacts>& facts, std::set<std::string> paths,
                      PeerDifferences& to) {
  VisibleFacts samples;
  for (const auto& [peer, held] : facts) samples.insert(held.begin(), held.end());
  for (const auto& [path, sample] : samples) {
    PeerDifference difference = states_of_fact(path, sample, facts);
    if (difference.states.size() == 1) continue;
    to.named.push_back(std::move(difference));
    const std::string below = path.empty() ? "" : path + '/';
    paths.erase(path);
    std::erase_if(paths, [&](const std::string& other) { return other.starts_with(below); });
  }
  to.other_values += paths.size();
}

}  // namespace

void UnsharedData::subtract(Machine& machine) {
  read_if_possible(machine, [&](node::Store& store) {
    std::erase_if(records, [&](const crdt::Bytes& key) { return holds_record(store, key); });
    crdt::Repository repository;
    repository.use(store.begin());
    std::erase_if(versions, [&](const auto& wanted) {
      const auto version = repository.version(wanted.first);
      return version && version->covers(wanted.second);
    });
    store.abort();
  });
}

PeerComparison compare_peers(Machines& machines, const std::vector<NodeIndex>& peers) {
  std::map<NodeIndex, StoreView> views;
  std::map<std::string, crdt::VersionVector> versions;
  std::map<crdt::Bytes, std::size_t> holders;
  for (const NodeIndex peer : peers) {
    StoreView& view = views[peer];
    read_if_possible(machines[peer], [&](node::Store& store) { view = view_of(store); });
    for (const auto& [key, document] : view.documents) versions[key].join(document.version);
    for (const auto& [key, value] : view.timeline) ++holders[key];
  }
  PeerComparison result;
  PeerDifferences& differences = result.differences;
  for (const auto& [key, count] : holders) {
    if (count < peers.size()) result.unshared.records.insert(key);
  }
  differences.records = result.unshared.records.size();
  for (const auto& [key, version] : versions) {
    std::vector<const DocumentView*> copies;
    copies.reserve(views.size());
    for (auto& [peer, view] : views) copies.push_back(&view.documents[key]);
    if (std::ranges::all_of(copies, [&](const auto* copy) { return *copy == *copies[0]; }))
      continue;
    result.unshared.versions.emplace(key, version);
    std::map<NodeIndex, VisibleFacts> facts;
    for (const NodeIndex peer : peers) facts[peer] = stored_facts(machines[peer], key);
    name_differences(facts, unequal_paths(copies), differences);
  }
  std::ranges::stable_sort(differences.named, {}, [](const PeerDifference& difference) {
    return std::tie(difference.place, difference.subject);
  });
  if (differences.named.size() > PeerDifferences::kNamedMax) {
    differences.named_left_out = differences.named.size() - PeerDifferences::kNamedMax;
    differences.named.resize(PeerDifferences::kNamedMax);
  }
  return result;
}

bool have_equal_digests(Machines& machines, const std::vector<NodeIndex>& peers) {
  std::set<std::uint64_t> hashes;
  for (const NodeIndex peer : peers) {
    std::optional<crdt::StoreDigest> digest;
    read_if_possible(machines[peer], [&](node::Store& store) { digest = digest_of(store); });
    if (!digest) return false;
    hashes.insert(digest->hash);
  }
  return hashes.size() <= 1;
}

}  // namespace simulation
