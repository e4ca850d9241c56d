// The HTTP parser. It must return the same requests wherever the input is split.
#include <algorithm>
#include <vector>

#include "node/net/http_parser.h"
#include "tests/support/fuzz_target.h"

namespace {

using node::HttpParser;

constexpr std::size_t kBodyBytesMax = 1'000;
constexpr std::size_t kBufferBytes = 16 << 10;  // The size of a connection's buffer.

// Returns the requests up to the first error. The moment of the error depends on the splits,
// because the parser may reject an invalid line only at its end.
std::vector<node::HttpRequest> requests_in(crdt::BytesView bytes, std::size_t piece) {
  std::vector<node::HttpRequest> requests;
  HttpParser parser(kBodyBytesMax);
  crdt::Bytes buffer;
  while (!bytes.empty()) {
    const std::size_t count = std::min({piece, bytes.size(), kBufferBytes - buffer.size()});
    buffer += bytes.substr(0, count);
    bytes.remove_prefix(count);
    for (bool more = true; more;) {
      std::size_t taken = 0;
      const HttpParser::State state = parser.put(buffer, taken);
      CHECK(taken <= buffer.size());
      buffer.erase(0, taken);
      if (state == HttpParser::State::kRefused || buffer.size() == kBufferBytes) return requests;
      more = state == HttpParser::State::kDone;
      if (!more) break;
      requests.push_back(parser.take());
      CHECK(requests.back().body.size() <= kBodyBytesMax);
      parser.reset();
      more = !buffer.empty();
    }
  }
  return requests;
}

}  // namespace

FUZZ_TARGET(http) {
  const std::size_t piece = 1 + fuzz::take_byte(bytes);
  CHECK(requests_in(bytes, kBufferBytes) == requests_in(bytes, piece));
}
