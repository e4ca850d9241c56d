// Forest: a Mesh of more peers than link with all, and what its tests ask of it.
#pragma once

#include <algorithm>
#include <set>
#include <string>

#include "crdt/base/byte_io.h"
#include "tests/support/gossip/mesh.h"

namespace test {

class SparseMesh : public Mesh {
 public:
  static constexpr std::size_t kPayload = 10'000;  // Beside it all else that is said is little.

  // `mesh_max`: as gossip/protocol/config.h says.
  SparseMesh(std::size_t nodes, std::uint64_t seed, std::size_t mesh_max = 32)
      : Mesh(nodes, seed,
             [&](std::size_t, gossip::Config& config) { config.mesh_max = mesh_max; }) {}

  // Without time passing: only what is pushed arrives.
  void deliver() {
    while (deliver_one()) {
    }
  }

  // Nodes that lack `value`, of those that are not `gone`.
  std::size_t lacking(const std::string& value, const std::set<std::size_t>& gone = {}) {
    std::size_t count = 0;
    for (std::size_t node = 0; node < size(); ++node) {
      if (!gone.contains(node) && read(node, "k", "p") != value) ++count;
    }
    return count;
  }

  // How often each other of `nodes` is sent a change of `node` by pushes.
  double copies(std::size_t node, std::size_t nodes = 0) {
    const std::uint64_t before = bytes_sent();
    write(node, "k", "p", std::string(kPayload, static_cast<char>('a' + ++writes_ % 26)));
    deliver();
    return copies_in(bytes_sent() - before, nodes);
  }

  // As a value of the document, and in a record.
  double copies_in(std::uint64_t bytes, std::size_t nodes = 0) const {
    const std::size_t others = (nodes == 0 ? size() : nodes) - 1;
    return static_cast<double>(bytes) / static_cast<double>(2 * kPayload * others);
  }

  // So many of a hundred pushes never arrive, and nobody is told.
  void lose_pushes(std::uint64_t percent) {
    tap([this, percent](std::size_t, std::size_t, crdt::BytesView frame) {
      constexpr std::uint8_t kPush = 3;  // The first byte of one, for ever.
      crdt::ByteWriter passed;
      for (crdt::ByteReader in(frame); !in.at_end();) {
        const std::uint8_t kind = in.byte();
        const crdt::BytesView body = in.bytes(in.varint());
        if (kind == kPush && rng().below(100) < percent) continue;
        passed.byte(kind).length_prefixed(body);
      }
      return passed.take();
    });
  }

  std::size_t links_of(std::size_t node) {
    const auto all = status(node);
    return static_cast<std::size_t>(
        std::count_if(all.begin(), all.end(), [](const auto& s) { return s.state == "linked"; }));
  }

 private:
  std::size_t writes_ = 0;
};

}  // namespace test
