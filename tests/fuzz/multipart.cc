// The fake Slack's multipart parser: a Content-Type on the first line, then a body.
#include "slack/fake/multipart.h"

#include "tests/support/fuzz_target.h"

FUZZ_TARGET(multipart) {
  const std::size_t end = bytes.find('\n');
  if (end == crdt::BytesView::npos) return;
  const auto parts = slack::fake::parse_multipart(bytes.substr(0, end), bytes.substr(end + 1));
  if (!parts) return;
  for (const auto& [name, content] : *parts) CHECK(bytes.find(content) != crdt::BytesView::npos);
}
