// The tables of replica ids and origins at the start of each message in document.capnp. NameTable
// writes them and NameReader reads them, for crdt/codec/codec.cc.
//
// The rest of the message refers to an entry by its index. Both tables are sorted, so packed dots
// sort like the dots that they represent.
//
// NameReader records its first error. After that it returns meaningless but safe values, so the
// caller needs to check fault() only once.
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

  // Sorts the tables. Call it after the last add() and before the first index_of().
  void finish();

  [[nodiscard]] std::uint64_t index_of(const Dot& dot) const;
  [[nodiscard]] std::uint32_t index_of(const Origin& origin) const;
  void write(wire::Names::Builder out) const;

 private:
  // The inline capacity covers a typical request: three peers with a few epochs each, the request's
  // origin, and the origins of the leaves that it restores.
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
  [[nodiscard]] const char* fault() const { return fault_; }  // The first error, or nullptr.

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
