// What a button or a modal showed, so that using it never overwrites a value that it did not show.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/document/document.h"
#include "crdt/document/dot.h"

namespace slack::incident {

// A field with more concurrent values than this makes every press stale.
inline constexpr std::size_t kDotsMax = 4;

// The dots of a field's leaves. Empty if nobody had written the field.
using FieldVersion = std::vector<crdt::Dot>;

[[nodiscard]] FieldVersion version_of(const crdt::Document& document, std::string_view path);
[[nodiscard]] std::string encode(const FieldVersion& version);
[[nodiscard]] std::optional<FieldVersion> decode_version(std::string_view text);

enum class Freshness {
  kCurrent,  // The field has no value that was not shown.
  kStale,    // It has changed since.
  kAhead,    // What was shown has not reached this peer.
};

[[nodiscard]] Freshness freshness_of(const crdt::Document& document, std::string_view path,
                                     const FieldVersion& shown);

// The block_id of a task's buttons on the board: "<task id> <dot> <dot>...". Boards stay in Slack,
// so this form must remain readable.
struct Seen {
  std::string task;
  FieldVersion status;

  bool operator==(const Seen&) const = default;
};

[[nodiscard]] Seen seen_in(const crdt::Document& document, std::string_view task);
[[nodiscard]] std::string encode(const Seen& seen);
[[nodiscard]] std::optional<Seen> decode_seen(std::string_view block_id);

}  // namespace slack::incident
