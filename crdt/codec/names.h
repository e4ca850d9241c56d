// NameTable, NameReader: the ids that a message names, once each; the two halves of
// crdt/codec/codec.cc that know how document.capnp refers to them.
//
// Shape    replicas and stamps ascend, so places sort as what they stand for, and a list of packed
//          dots ascends exactly where the dots do.
// Errors   NameReader fails on the first fault and keeps its sentence; what it returns after a
//          fault is meaningless but harmless, so that readers need not check at every field.
#pragma once

#include <boost/container/small_vector.hpp>
#include <string>
#include <vector>

#include "crdt/codec/document.capnp.h"
#include "crdt/document/delta.h"
#include "crdt/document/dot.h"
#include "crdt/document/leaf.h"
#include "crdt/document/version_vector.h"

namespace crdt {

[[nodiscard]] Bytes to_bytes(capnp::Data::Reader data);

class NameTable {
 public:
  void add(const VersionVector& vector);
  void add(const std::vector<Dot>& dots);
  void add(const std::vector<Leaf>& leaves);

  // Sorts; nothing may be added after it, nothing looked up before.
  void finish();

  [[nodiscard]] std::uint64_t index_of(const Dot& dot) const;
  [[nodiscard]] std::uint32_t index_of(const Origin& origin) const;
  void write(wire::Names::Builder out) const;

 private:
  // Inline room for what one request touches: three peers, a few restarts each; its stamp and those
  // that a restore rewrites.
  boost::container::small_vector<ReplicaId, 16> replicas_;
  boost::container::small_vector<const Origin*, 16> origins_;
};

class NameReader {
 public:
  explicit NameReader(wire::Names::Reader names);

  [[nodiscard]] VersionVector vector(capnp::List<std::uint64_t>::Reader list);
  [[nodiscard]] std::vector<Dot> dots(capnp::List<std::uint64_t>::Reader list);
  [[nodiscard]] std::vector<Leaf> leaves(capnp::List<wire::Leaf>::Reader list);

  void fail(const char* why) {
    if (fault_ == nullptr) fault_ = why;
  }
  [[nodiscard]] const char* fault() const { return fault_; }  // nullptr: none so far.

 private:
  void read_replicas(capnp::List<std::uint64_t>::Reader list);
  void read_origins(capnp::List<wire::Stamp>::Reader list);
  [[nodiscard]] Dot dot(std::uint64_t packed);
  [[nodiscard]] Leaf leaf(wire::Leaf::Reader in);

  std::vector<ReplicaId> replicas_;
  std::vector<Origin> origins_;
  const char* fault_ = nullptr;
};

}  // namespace crdt
