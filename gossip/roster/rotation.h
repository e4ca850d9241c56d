// A Rotation replaces the operator keys. All the keys that it replaces must sign it.
//
// It is an immutable record, whose key is kRotationKind, the generation and a hash of the value. A
// scan in key order therefore finds a rotation before everything that its new keys have signed.
//
// The signatures cover only a hash of `kept`. The *short form* omits that list, so that it fits in
// a handshake. It proves the new keys, but retires none.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "crdt/base/result.h"
#include "crdt/document/record.h"
#include "gossip/crypto/signing_keys.h"

namespace gossip {

inline constexpr char kRotationKind = 'g';
inline constexpr std::size_t kGenerationMax = 255;   // It is stored in one byte.
inline constexpr std::size_t kRotationKeysMax = 64;  // As in the answer to a joiner.
inline constexpr std::size_t kKeptMax = 4'096;       // The list then takes 128 KiB.

using RecordHash = std::array<std::uint8_t, 32>;
[[nodiscard]] RecordHash record_hash(const crdt::Record& record);

struct Rotation {
  std::size_t generation = 1;  // The generation of `to`. A cluster's first keys have 0.
  std::set<VerifyKey> from;
  std::set<VerifyKey> to;
  RecordHash kept_hash{};
  std::vector<Signature> signatures;  // In the order of `from`.
  // The records of earlier keys that stay valid. Absent in the short form.
  std::optional<std::set<RecordHash>> kept;

  bool operator==(const Rotation&) const = default;
};

// Fails if the result would exceed a limit.
[[nodiscard]] crdt::Result<Rotation> sign_rotation(const std::string& cluster,
                                                   std::size_t generation,
                                                   const std::vector<SigningSeed>& from,
                                                   std::set<VerifyKey> to,
                                                   std::set<RecordHash> kept);

[[nodiscard]] crdt::Record to_record(const std::string& cluster, const Rotation& rotation);

[[nodiscard]] bool is_rotation(const crdt::Record& record);

// Rebuilds the record of a rotation or of a roster entry from its value. Verifies nothing.
[[nodiscard]] crdt::Result<crdt::Record> rotation_or_entry(crdt::BytesView value);

// Checks the format, key, cluster and signatures. KeyHistory decides whether the signers are
// operators.
[[nodiscard]] crdt::Result<Rotation> read_rotation(const std::string& cluster,
                                                   const crdt::Record& record);

}  // namespace gossip
