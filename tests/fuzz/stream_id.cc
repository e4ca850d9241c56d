// The Last-Event-ID header of a stream.
#include "node/feed/stream_id.h"

#include "tests/fuzz/target.h"

FUZZ_TARGET(stream_id) {
  const auto id = node::parse_stream_id(bytes);
  if (id) CHECK(node::parse_stream_id(to_string(*id)) == id);
}
