// A real peer's memory stays small under large requests and responses.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/resource.h>

#include <deque>
#include <fstream>

#include "node/config/local_access.h"
#include "node/demo/harness/loopback_port.h"
#include "tests/cluster/cluster.h"
#include "tests/node/net/raw_client.h"
#include "tests/support/places.h"
#include "tests/support/process.h"

namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::StartsWith;

struct LargeBodies : testing::Test {
  void SetUp() override { ASSERT_TRUE(cluster[1].start()); }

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
    const std::string store = cluster[1].store();
    tests::RawClient client(cluster[1].admin().address());
    client.send(line + " HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer " +
                node::read_token(node::operator_token_file(store)).value() +
                "\r\nContent-Length: " + std::to_string(body.size()) + "\r\n\r\n");
    client.send(body);
    return client.read_answer();
  }

  // Returns a field of the peer's /proc/PID/status.
  std::size_t memory_kib(const std::string& field) {
    std::ifstream status("/proc/" + std::to_string(cluster[1].pid()) + "/status");
    std::string word;
    while (status >> word && word != field) {
    }
    std::size_t kib = 0;
    EXPECT_TRUE(status >> kib);
    return kib;
  }

  // Makes allocations fail once the peer has grown by this much.
  void cap_growth([[maybe_unused]] std::size_t mib) {
#ifndef MUSTER_SANITIZE
    const rlim_t bytes = (memory_kib("VmData:") << 10) + (mib << 20);
    const rlimit limit{bytes, bytes};
    ASSERT_EQ(::prlimit(cluster[1].pid(), RLIMIT_DATA, &limit, nullptr), 0);
#endif
  }

  void expect_peak_below([[maybe_unused]] std::size_t mib) {
    EXPECT_TRUE(cluster[1].running());
#ifndef MUSTER_SANITIZE  // A sanitizer keeps freed memory.
    EXPECT_LT(memory_kib("VmHWM:") >> 10, mib);
#endif
  }

  tests::LocalCluster cluster = tests::create_cluster({.peers = 1, .serves_status_page = true});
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

TEST_F(LargeBodies, EventsThatAreTooLargeDeepOrWideAreRefusedWithAndWithoutAToken) {
  cap_growth(64);
  const auto send_anonymously = [&](const std::string& line, std::size_t length,
                                    const std::string& body) {
    tests::RawClient client(cluster[1].admin().address());
    client.send(line + " HTTP/1.1\r\nHost: x\r\nContent-Length: " + std::to_string(length) +
                "\r\n\r\n" + body);
    return client.read_answer();
  };
  const std::pair<std::string, const char*> bodies[] = {
      {R"({"title":)" + std::string(500'000, '['), "nested more than 128 levels"},
      {filled(R"({"title":[)", "{}", "]}", 500'000), "more than 50000 JSON values"}};
  for (const char* line : {"POST /v2/enqueue", "POST /v2/alerts", "POST /api/v1/alerts/generic"}) {
    SCOPED_TRACE(line);
    // The refusal comes before any of the body is sent.
    EXPECT_THAT(send_anonymously(line, 1 << 30, ""), StartsWith("HTTP/1.1 413 "));
    EXPECT_THAT(send(line, std::string(15 << 20, '[')), StartsWith("HTTP/1.1 413 "));
    for (const auto& [body, cause] : bodies) {
      EXPECT_THAT(send(line, body), AllOf(StartsWith("HTTP/1.1 400 "), HasSubstr(cause)));
      EXPECT_THAT(
          send_anonymously(line, body.size(), body),
          StartsWith(line == std::string("POST /v2/enqueue") ? "HTTP/1.1 401 " : "HTTP/1.1 413 "));
    }
  }
  // JSON within a string has the same limits, beyond which it stays text.
  for (const std::string& inner :
       {std::string(1'000'000, '['), filled("[", "{}", "]", 1'000'000)}) {
    EXPECT_THAT(send("POST /api/v1/alerts/cloudwatch", R"({"Message":")" + inner + "\"}"),
                StartsWith("HTTP/1.1 200 "));
  }
  expect_peak_below(128);
}

void publish_long_history(node::cli::AdminClient& admin) {
  const nlohmann::json page{{"title", "Status"}, {"url", "https://status.test"}};
  ASSERT_TRUE(admin.ask("POST", "/apply", {{"status_page", page}}));
  std::string text;
  for (int i = 0; i < 3000; ++i) text += "🔥";
  for (int i = 0; i < 50; ++i)
    ASSERT_TRUE(admin.ask("POST", "/api/v1/status/incidents", {{"title", "Down"}, {"body", text}}));
}

TEST_F(LargeBodies, SlowReadersOfTheStatusPageShareOneCopyWhileThePeerTakesAlerts) {
  constexpr std::size_t kReaders = 900;  // Within the usual limit of 1,024 descriptors.
  ASSERT_NO_FATAL_FAILURE(publish_long_history(cluster[1].admin()));
  node::HttpClient fast("127.0.0.1", cluster[1].status_port(), tests::Process::kPatience);
  const std::string file = fast.call({"GET", "/api/v2/incidents.json"}).value().body;
  ASSERT_GT(file.size() * kReaders, 500U << 20);

  std::deque<tests::RawClient> readers;
  while (readers.size() < kReaders)
    readers.emplace_back(node::cli::loopback_address(cluster[1].status_port()));
  for (auto& reader : readers) reader.send("GET /api/v2/incidents.json HTTP/1.0\r\n\r\n");
  for (auto& reader : readers)
    ASSERT_THAT(reader.read_until("\r\n\r\n"), testing::StartsWith("HTTP/1.1 200"));
  EXPECT_TRUE(cluster[1].admin().ask("POST", "/api/v1/alerts/generic", {{"title", "Disk full"}}));
  expect_peak_below(128);
  EXPECT_TRUE(readers.front().read_to_end() == file);
}

}  // namespace
