// Large bodies against a real peer: each is refused, and the peer's memory stays small.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>

#include "node/config/local_access.h"
#include "node/demo/harness/demo_cluster.h"
#include "tests/node/net/raw_client.h"
#include "tests/support/places.h"
#include "tests/support/process.h"

namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::StartsWith;

struct LargeBodies : testing::Test {
  void SetUp() override { ASSERT_TRUE(peers->start(1)); }

  // Returns `start`, then copies of `item` and a comma up to about `bytes`, then `item` and `end`.
  static std::string filled(std::string start, const std::string& item, const std::string& end,
                            std::size_t bytes) {
    std::string run;
    while (run.size() < 4096) run.append(item).append(",");
    while (start.size() + run.size() + item.size() + end.size() <= bytes) start += run;
    return start.append(item).append(end);
  }

  // Like most HTTP libraries, this sends the whole body before it reads.
  std::string send(const std::string& line, const std::string& body) {
    const std::string store = (peers->folder_of(1) / "store").string();
    tests::RawClient client(peers->admin(1).address());
    client.send(line + " HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer " +
                node::read_token(node::operator_token_file(store)).value() +
                "\r\nContent-Length: " + std::to_string(body.size()) + "\r\n\r\n");
    client.send(body);
    return client.read_answer();
  }

  void expect_peak_below([[maybe_unused]] std::size_t mib) {
    EXPECT_TRUE(peers->running(1));
#ifndef MUSTER_SANITIZE  // A sanitizer keeps freed memory.
    std::ifstream status("/proc/" + std::to_string(peers->pid_of(1)) + "/status");
    std::string word;
    while (status >> word && word != "VmHWM:") {
    }
    std::size_t kib = 0;
    ASSERT_TRUE(status >> kib);
    EXPECT_LT(kib >> 10, mib);
#endif
  }

  tests::TemporaryFolder folder;
  std::unique_ptr<node::cli::DemoCluster> peers =
      node::cli::DemoCluster::create(
          {.folder = folder.path(), .binary = tests::muster_binary(), .peers = 1})
          .value();
};

TEST_F(LargeBodies, AConfigValueOfEmptyObjectsIsRefusedUnread) {
  EXPECT_THAT(send("PUT /config/k", filled(R"({"value":[)", "{}", "]}", 15 << 20)),
              AllOf(StartsWith("HTTP/1.1 413 "), HasSubstr(R"({"error":")"), HasSubstr("256 KiB")));
  EXPECT_THAT(send("PUT /config/k", R"({"value": 1})"), StartsWith("HTTP/1.1 200 "));
  expect_peak_below(128);
}

TEST_F(LargeBodies, RoutesWithLargeLimitsBuildNoLargeTree) {
  constexpr std::size_t kImport = 15 << 20;  // As one tree, this takes over 400 MiB.
  EXPECT_THAT(send("POST /import", filled(R"({"lines":[)", "{}", "]}", kImport)),
              AllOf(StartsWith("HTTP/1.1 400 "), HasSubstr("entry 1 of lines")));
  EXPECT_THAT(send("POST /import", filled(R"({"lines":[{"leaves":[)", "{}", "]}]}", kImport)),
              AllOf(StartsWith("HTTP/1.1 413 "), HasSubstr("JSON values")));
  for (const char* line : {"POST /onboard", "POST /api/v1/alerts/alertmanager"}) {
    EXPECT_THAT(send(line, filled(R"({"alerts":[)", "[]", "]}", 1 << 20)),
                StartsWith("HTTP/1.1 400 "))
        << line;
  }
  expect_peak_below(256);
}

}  // namespace
