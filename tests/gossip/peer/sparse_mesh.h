// A Mesh that is too large to link every pair of peers, with helpers for broadcast tree tests.
#pragma once

#include <algorithm>
#include <set>
#include <string>

#include "crdt/base/byte_io.h"
#include "tests/support/gossip/mesh.h"

namespace test {

class SparseMesh : public Mesh {
 public:
  static constexpr std::size_t kPayload = 10'000;  // Large enough to dwarf all other traffic.

  // `mesh_max` is described in gossip/protocol/config.h.
  SparseMesh(std::size_t nodes, std::uint64_t seed, std::size_t mesh_max = 32)
      : Mesh(nodes, seed,
             [&](std::size_t, gossip::Config& config) { config.mesh_max = mesh_max; }) {}

  // Delivers all bytes in flight without advancing time, so only pushed changes arrive.
  void deliver() {
    while (deliver_one()) {
    }
  }

  // Counts the nodes outside `gone` that do not have `value`.
  std::size_t lacking(const std::string& value, const std::set<std::size_t>& gone = {}) {
    std::size_t count = 0;
    for (std::size_t node = 0; node < size(); ++node) {
      if (!gone.contains(node) && read(node, "k", "p") != value) ++count;
    }
    return count;
  }

  // Writes on `node` and returns the pushed copies per other peer. `nodes` is the number of live
  // peers, or 0 for all.
  double copies(std::size_t node, std::size_t nodes = 0) {
    const std::uint64_t before = bytes_sent();
    write(node, "k", "p", std::string(kPayload, static_cast<char>('a' + ++writes_ % 26)));
    deliver();
    return copies_in(bytes_sent() - before, nodes);
  }

  // Converts bytes to copies per peer. One copy has the payload twice: in the document and a
  // record.
  double copies_in(std::uint64_t bytes, std::size_t nodes = 0) const {
    const std::size_t others = (nodes == 0 ? size() : nodes) - 1;
    return static_cast<double>(bytes) / static_cast<double>(2 * kPayload * others);
  }

  // Silently drops `percent` percent of all pushes.
  void lose_pushes(std::uint64_t percent) {
    tap([this, percent](std::size_t, std::size_t, crdt::BytesView frame) {
      constexpr std::uint8_t kPush = 3;  // The first byte of a push, fixed by the wire format.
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
