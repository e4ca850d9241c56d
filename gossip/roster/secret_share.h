// A rotated cluster secret, and the records that carry it. See docs/design/security.md.
//
// A share is one secret in a sealed box for one node. Its value is the node's key, the secret's id
// and the box. Its key is kShareKind and the first two. Every peer makes the same bytes for it.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <set>

#include "crdt/base/instant.h"
#include "crdt/document/record.h"
#include "gossip/crypto/noise_keys.h"

namespace gossip {

inline constexpr char kShareKind = 's';

using SecretId = std::array<std::uint8_t, 16>;
using KeyPrefix = std::array<std::uint8_t, 8>;

[[nodiscard]] KeyPrefix prefix_of(const PublicKey& node);

struct RotatedSecret {
  PreSharedKey key;
  crdt::WallTime made{};
  std::set<SecretId> replaces{};
  // The nodes that had been removed. A peer can receive the secret before their removals.
  std::set<KeyPrefix> excluded{};

  // A hash of all fields, which reveals none of them.
  [[nodiscard]] SecretId id() const;
  [[nodiscard]] bool excludes(const PublicKey& node) const;

  bool operator==(const RotatedSecret&) const = default;
};

[[nodiscard]] crdt::Bytes encode(const RotatedSecret& secret);
[[nodiscard]] std::optional<RotatedSecret> decode_rotated_secret(crdt::BytesView bytes);

// The start of the keys of all shares for `node`.
[[nodiscard]] crdt::Bytes share_prefix(const PublicKey& node);
[[nodiscard]] crdt::Bytes share_key(const PublicKey& node, const SecretId& id);

// Returns nothing if the secret excludes the node, or if its key is invalid.
[[nodiscard]] std::optional<crdt::Record> make_share(const RotatedSecret& secret,
                                                     const PublicKey& node);
[[nodiscard]] std::optional<RotatedSecret> open_share(const crdt::Record& share,
                                                      const PrivateKey& identity);

// Returns the record with this value, or nothing if that is too short for a share.
[[nodiscard]] std::optional<crdt::Record> share_from_value(crdt::BytesView value);
[[nodiscard]] bool is_share(const crdt::Record& record);
// REQUIRES is_share(share).
[[nodiscard]] SecretId secret_id_of(const crdt::Record& share);

}  // namespace gossip
