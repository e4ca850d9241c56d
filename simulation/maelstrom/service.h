// Answers Maelstrom's client requests (Maelstrom's doc/workloads.md) from replicated documents.
//
// broadcast and g-set each use an add-wins set, and g-counter and pn-counter share a counter. Each
// of the three is one document. A unique id is the replica id and a counter, like a dot.
//
// All workloads use the request "read", but expect different answers. Unless the constructor names
// the workload, it is inferred from a "topology" request, which only broadcast sends, or from the
// first write. Until then reads fail as temporarily unavailable.
//
// Other requests, including those of lin-kv, fail as not supported. Peers that all accept writes
// cannot provide a total order.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "crdt/document/edit.h"
#include "crdt/repository/repository.h"
#include "simulation/maelstrom/envelope.h"

namespace simulation::maelstrom {

class Service {
 public:
  // The element's path must fit in crdt::kPathBytesMax with every byte escaped. Maelstrom's
  // elements are integers.
  static constexpr std::size_t kElementBytesMax = 80;

  // The sequence number of a change's log row, and the change.
  using LocalChange = std::pair<std::uint64_t, crdt::Change>;

  // `workload` is "broadcast", "g-set", "g-counter", "pn-counter" or empty.
  Service(crdt::Repository& repository, crdt::ReplicaId self, const std::string& workload);

  [[nodiscard]] Envelope answer(const Envelope& request);

  [[nodiscard]] std::vector<LocalChange> take_changes() { return std::exchange(changes_, {}); }

 private:
  Envelope add_element(const Envelope& request, const std::string& key, const char* field);
  Envelope add_amount(const Envelope& request);
  Envelope read(const Envelope& request);

  const crdt::Document& document(const std::string& key);
  template <class Operate>
  void change(const std::string& key, Operate operate);

  crdt::Repository& repository_;
  crdt::ReplicaId self_;
  std::uint64_t requests_ = 0;  // Counts the requests that made a change or generated an id.
  std::string read_key_;  // The document that "read" returns. Empty while the workload is unknown.
  std::vector<LocalChange> changes_;
};

}  // namespace simulation::maelstrom
