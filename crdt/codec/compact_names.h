// Dictionary compression for peer links: a name is sent once, and later referenced by its slot.
//
// A *name* is any byte string that recurs, such as a replica id, an author, a document key or half
// of a path. The sender has one SentNames for all its links, so it encodes each message only once.
// Each link has a DefinedNames at the sender and a ReceivedNames at the receiver, which track the
// definitions sent on that link and end with it.
//
//   reference    varint 2 * slot + 1
//   literal      varint 2 * length, then the bytes
//   definitions  a sequence of: varint slot, varint length, bytes
//
// A new name evicts the least recently used one, unless the current message refers to that. A name
// without a slot is sent as a literal. Definitions are untyped, so the receiver must validate a
// referenced name just like a literal.
//
// This resembles the dynamic table of QPACK (RFC 9204), except that the sender chooses the slot.
#pragma once

#include <cstdint>
#include <list>
#include <map>
#include <optional>
#include <vector>

#include "crdt/base/byte_io.h"
#include "crdt/base/bytes.h"

namespace crdt {

// Enough for a thousand active channels and their active tasks. A table typically takes 100 KB.
inline constexpr std::uint32_t kNameSlots = 2'048;

// Longer names are rare. This limits the memory that a peer can make a link use to 256 KB.
inline constexpr std::size_t kNameBytesMax = 128;

// Shorter names gain nothing: a reference takes up to two bytes, and a literal its length plus one.
inline constexpr std::size_t kNameBytesMin = 2;

class SentNames {
 public:
  // REQUIRES 1 <= slots <= kNameSlots.
  explicit SentNames(std::uint32_t slots = kNameSlots) : slots_(slots) {}
  SentNames(const SentNames&) = delete;  // by_bytes_ points into names_.
  SentNames& operator=(const SentNames&) = delete;

  // Starts a new current message.
  void begin_message();

  // Writes a reference to `name`, or a literal. May evict another name.
  void refer(ByteWriter& out, BytesView name);

 private:
  friend class DefinedNames;

  struct Name {
    Bytes bytes;
    std::uint32_t slot = 0;
    std::uint64_t version = 0;  // Identifies this definition. Counts from 1 across all slots.
    std::uint64_t message = 0;  // The last message that referred to the name.
  };
  using Names = std::list<Name>;

  Names::iterator define(BytesView name);  // Returns end() if no slot can be reused.

  std::uint32_t slots_;
  Names names_;                                    // The most recently used first.
  std::map<BytesView, Names::iterator> by_bytes_;  // An index of names_.
  std::vector<Names::iterator> used_;              // The names that the current message refers to.
  std::uint64_t versions_ = 0;
  std::uint64_t message_ = 1;
};

class DefinedNames {
 public:
  // Returns the definitions that the current message needs and this link lacks, and records them as
  // sent. The caller must send them before the message, unless they are empty.
  [[nodiscard]] Bytes take_definitions(const SentNames& sent);

 private:
  std::vector<std::uint64_t> versions_;  // The Name::version last sent for each slot, or 0.
};

class ReceivedNames {
 public:
  // Returns false if a definition is malformed or exceeds a limit. Earlier ones still take effect.
  [[nodiscard]] bool define(BytesView definitions);

  // Reads a reference or a literal. The result is valid until the next define(). Makes `in` bad()
  // if the slot is undefined.
  [[nodiscard]] BytesView name(ByteReader& in) const;

 private:
  std::vector<Bytes> names_;  // Indexed by slot. Empty if the slot is undefined.
};

}  // namespace crdt
