// Encodes and validates version vectors, deltas, fragments and stored groups of leaves.
//
// All but groups are unpacked Cap'n Proto messages (crdt/codec/document.capnp). Input need not be
// aligned. decode(encode(x)) == x.
//
// The decoders read bytes from peers and disks. They enforce the limits below, and turn every
// failure, including a kj::Exception, into an Error. The encoders check only what the format cannot
// represent, so callers must keep documents within the limits.
//
// A decoded value is safe to apply, because it satisfies these invariants:
// 1. Lists are sorted and have no duplicates.
// 2. Counters and replica ids are not zero.
// 3. Delta: written dots lie in (after, advance].
// 4. Delta: `after` covers each killed dot whose replica it lists. Document::apply() checks the
//    other killed dots against the document's version, and returns kGap if they are unknown.
// 5. Fragment: fresh dots lie in (requester, version], and both vectors cover the kept dots.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "crdt/base/byte_io.h"
#include "crdt/base/bytes.h"
#include "crdt/base/result.h"
#include "crdt/document/delta.h"
#include "crdt/document/version_vector.h"

namespace crdt {

// A document of 1,000 tasks takes about 1.5 MB. A larger message is rejected before it is copied.
inline constexpr std::size_t kMessageBytesMax = 16'777'216;

// 8,000 tasks of 8 leaves. That exceeds any real channel, and can still be processed in one step.
inline constexpr std::size_t kLeavesMax = 65'536;

// An index into a message's table of replica ids has 16 bits.
inline constexpr std::size_t kReplicasMax = 65'536;

// An encoded counter has 48 bits, which lasts 890 years at 10,000 writes per second.
inline constexpr std::uint64_t kCounterMax = (std::uint64_t{1} << 48) - 1;

// Cap'n Proto's traversal limit, as a multiple of the message size. A valid message reads each word
// once. One that amplifies its size with overlapping pointers exceeds the limit.
inline constexpr std::uint64_t kTraversalFactor = 2;

// The schema nests five deep (message, names, origin list, origin, author). The rest is for future
// fields.
inline constexpr int kNestingMax = 8;

// Checks the invariants above that relate the parts of `delta` to each other. Returns a description
// of the first violation, or nullptr. Every decoder of deltas calls it.
[[nodiscard]] const char* fault_of(const Delta& delta);

[[nodiscard]] Bytes encode(const VersionVector& vector);
[[nodiscard]] Bytes encode(const Delta& delta);
[[nodiscard]] Bytes encode(const Fragment& fragment);

// Encodes a group of leaves (crdt/document/leaf.h) for the store, in the given order. It uses
// crdt/base/byte_io.h, which takes a third of the space of Cap'n Proto and is several times faster.
// Each leaf omits the path prefix and the request that it shares with the previous one.
[[nodiscard]] Bytes encode_leaves(std::span<const Leaf> group);

// Decodes a stored group one leaf at a time, so that validation needs no memory per leaf. Also
// reads store format 4.
class LeafReader {
 public:
  explicit LeafReader(BytesView group);

  // Updates `leaf` to the next leaf. It must hold the previous leaf, or have an empty path on the
  // first call. Returns false at the end, or if the leaf is invalid.
  [[nodiscard]] bool next(Leaf& leaf);
  // Describes the invalid leaf, or returns nullptr. Duplicate dots are not detected.
  [[nodiscard]] const char* fault() const { return fault_; }

 private:
  bool fail(const char* fault) {
    fault_ = fault;
    return false;
  }

  ByteReader in_;
  std::uint64_t left_;
  bool format4_;  // In store format 4, every leaf has all of its metadata.
  const char* fault_ = nullptr;
};

[[nodiscard]] Result<VersionVector> decode_version_vector(BytesView bytes);
[[nodiscard]] Result<Delta> decode_delta(BytesView bytes);
[[nodiscard]] Result<Fragment> decode_fragment(BytesView bytes);
[[nodiscard]] Result<std::vector<Leaf>> decode_leaves(BytesView bytes);

}  // namespace crdt
