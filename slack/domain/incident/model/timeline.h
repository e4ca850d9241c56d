// The two records that a command leaves on the timeline.
//
// An Entry says what was asked. It depends only on the request, so every peer that handles the
// request makes the same record, and folds may count it. A Detail says what one replica did: paths,
// old and new values, and dots. Peers in different states make different details, so no fold counts
// them.
//
// The first byte identifies the record and its version. The fields follow in the order below, as
// crdt/base/byte_io.h encodes them. Readers ignore further bytes, which later versions may use.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/base/request_id.h"
#include "crdt/base/result.h"
#include "crdt/document/delta.h"
#include "crdt/document/document.h"

namespace slack::incident {

// Views into the request, or into the bytes it was decoded from.
struct Entry {
  crdt::RequestId request;
  crdt::WallTime asked_at;
  std::string_view verb;  // "add", "update", "done", ...
  std::string_view text;  // As typed: not always UTF-8 (slack/base/text/utf8.h).
  std::string_view author;
  std::string_view team;      // The author's, which in a shared channel may not be the channel's.
  std::string_view document;  // Key of the channel's document.

  bool operator==(const Entry&) const = default;
};

[[nodiscard]] std::string encode(const Entry& entry);
[[nodiscard]] crdt::Result<Entry> decode_entry(std::string_view bytes);

struct OldValue {
  std::string value;
  std::string author;
  crdt::Dot dot;

  bool operator==(const OldValue&) const = default;
};

struct FieldChange {
  std::string path;
  std::vector<OldValue> old_values;
  std::string value;
  crdt::Dot dot;

  bool operator==(const FieldChange&) const = default;
};

struct Detail {
  crdt::RequestId request;
  crdt::ReplicaId replica;
  std::vector<FieldChange> changes;

  bool operator==(const Detail&) const = default;
};

[[nodiscard]] std::string encode(const Detail& detail);

// The encoded Detail of what `delta` writes to the tasks of `document`, the state before it.
// Bookkeeping is left out.
[[nodiscard]] std::string encode_detail(const crdt::Document& document, const crdt::Delta& delta,
                                        const crdt::RequestId& request, crdt::ReplicaId replica);
[[nodiscard]] crdt::Result<Detail> decode_detail(std::string_view bytes);

}  // namespace slack::incident
