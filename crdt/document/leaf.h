// A leaf is one live value of one field of a document.
//
//   path       The field's name, such as "t/3f9c.../status". Its first two parts name its *group*,
//              the leaves that are stored in one row.
//   dot        Identifies the write.
//   timestamp  Selects the winner among siblings: the greatest is shown.
//   origin     The request that caused the write, and the user who sent it.
//   value      The value, encoded by the field's type.
//
// A last-writer-wins timestamp is in microseconds since the Unix epoch. It is the time at which
// Slack signed the request, or one more than the greatest timestamp that the write replaced if that
// is later. The limits below also apply to leaves from peers.
#pragma once

#include <compare>
#include <cstdint>
#include <string>
#include <string_view>

#include "crdt/base/bytes.h"
#include "crdt/base/request_id.h"
#include "crdt/document/dot.h"

namespace crdt {

inline constexpr std::size_t kPathBytesMax = 256;      // Three ids and a field name, with a margin.
inline constexpr std::size_t kAuthorBytesMax = 64;     // Slack ids have 9 to 11 characters today.
inline constexpr std::size_t kValueBytesMax = 16'384;  // A task's text is at most 3,000 characters.

struct LwwTimestamp {
  std::int64_t micros = 0;

  auto operator<=>(const LwwTimestamp&) const = default;
};

// The timestamp of an entity's initial values. Any edit beats it, whatever the clocks show.
inline constexpr LwwTimestamp kCreationTimestamp{0};

struct Origin {
  RequestId request;
  std::string author;  // A Slack user id, or empty for an automatic write.

  auto operator<=>(const Origin&) const = default;
};

struct Leaf {
  std::string path;
  Dot dot;
  LwwTimestamp timestamp;
  Origin origin;
  Bytes value;

  bool operator==(const Leaf&) const = default;
};

// Hashes all fields, for digests.
[[nodiscard]] std::uint64_t hash_of(const Leaf& leaf);

// Returns the first two parts of a path: "t/3f9c/status" -> "t/3f9c", "n" -> "n".
[[nodiscard]] std::string_view group_of(std::string_view path);

}  // namespace crdt
