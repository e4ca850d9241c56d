// Server-sent events. Two pieces must read like their concatenation, and a Last-Event-ID header
// must survive a round trip.
#include "node/cli/common/sse_parser.h"
#include "node/feed/stream_id.h"
#include "tests/support/fuzz_target.h"

FUZZ_TARGET(sse) {
  const auto id = node::parse_stream_id(bytes);
  if (id) CHECK(node::parse_stream_id(to_string(*id)) == id);

  const crdt::BytesView first = fuzz::take_piece(bytes);
  node::cli::SseParser whole;
  const auto expected = whole.parse(crdt::Bytes(first).append(bytes));
  if (!expected) return;
  node::cli::SseParser split;
  auto events = split.parse(first).value();
  const auto rest = split.parse(bytes).value();
  events.insert(events.end(), rest.begin(), rest.end());
  CHECK(events == *expected && split.last_id() == whole.last_id());
  // The id goes into a request header.
  CHECK(whole.last_id().find_first_of("\r\n") == std::string::npos);
}
