// Tracks which peer has which request's changes. It compares the version vectors of all documents,
// and reads no value, so it knows nothing of alerts or pages.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "crdt/document/version_vector.h"
#include "simulation/cluster/machine.h"

namespace simulation {

// All that one store held at some time. A store that has lost data counts as a new one.
struct StoreMark {
  std::size_t store = 0;
  std::size_t changes = SIZE_MAX;  // By default, no peer ever has the mark.
};

// By store: how many of its first changes a peer has.
struct Holdings {
  std::vector<std::size_t> changes;

  [[nodiscard]] bool has(const StoreMark& mark) const {
    return mark.store < changes.size() && changes[mark.store] >= mark.changes;
  }
  [[nodiscard]] bool includes(const Holdings& other) const {
    for (std::size_t store = 0; store < other.changes.size(); ++store) {
      if (other.changes[store] > 0 && !has({store, other.changes[store]})) return false;
    }
    return true;
  }
};

class Arrivals {
 public:
  explicit Arrivals(Machines& machines) : machines_(machines), peers_(machines.size()) {}

  // Both read the changes of the peer's store since the last call.
  [[nodiscard]] StoreMark mark(NodeIndex peer);
  [[nodiscard]] Holdings holdings(NodeIndex peer);

 private:
  struct Peer {
    std::optional<std::uint64_t> generation{};
    std::size_t store = 0;
    std::optional<std::uint64_t> writes{};  // The disk's count when the store was last read.
    std::optional<std::uint64_t> head{};    // The last log row that was read.
    std::map<std::string, crdt::VersionVector> versions{};
    Holdings holdings{};
  };

  // Returns false if the store cannot be read.
  bool update(NodeIndex peer);
  void read(node::Store& store, Peer& peer);

  Machines& machines_;
  std::vector<Peer> peers_;
  // By store: each version that a document was seen to have, oldest first.
  std::vector<std::vector<std::pair<std::string, crdt::VersionVector>>> changes_;
};

}  // namespace simulation
