// The client's parser of server-sent events: two pieces must read like their concatenation.
#include "node/cli/common/sse_parser.h"
#include "tests/fuzz/target.h"

FUZZ_TARGET(sse) {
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
