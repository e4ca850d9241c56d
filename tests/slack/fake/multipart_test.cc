#include "slack/fake/multipart.h"

#include <gtest/gtest.h>

#include "crdt/base/rng.h"

namespace {

TEST(FakeMultipart, KeepsAnyContentAndRefusesEveryTruncation) {
  constexpr std::string_view kType = "multipart/form-data; Boundary=\"ab\"";
  crdt::Rng rng(crdt::Rng::Seed{});
  for (int round = 0; round < 100; ++round) {
    std::string content(rng.below(40), ' ');
    for (char& c : content) c = "\r\n-a\xFF"[rng.below(6)];
    std::string body = "--ab\r\nContent-Disposition: form-data; filename=f; name=image\r\n\r\n";
    body.append(content).append("\r\n--ab--");
    ASSERT_EQ(slack::fake::parse_multipart(kType, body).value().at("image"), content);
    while (!body.empty()) {
      body.pop_back();
      ASSERT_FALSE(slack::fake::parse_multipart(kType, body)) << body;
    }
  }
}

}  // namespace
