// The id of a server-sent event, which a client returns in Last-Event-ID to resume.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "crdt/repository/log_row.h"

namespace node {

struct StreamId {
  // The client has received everything up to this row of the serving store's log. Row 0 stands for
  // an incomplete snapshot.
  crdt::Cursor cursor;
  std::uint32_t scope = 0;  // A hash of the route and filters for which that holds.

  bool operator==(const StreamId&) const = default;
};

// "EPOCH-ROW-SCOPE", each in hexadecimal.
[[nodiscard]] std::string to_string(const StreamId& id);
[[nodiscard]] std::optional<StreamId> parse_stream_id(std::string_view text);

}  // namespace node
