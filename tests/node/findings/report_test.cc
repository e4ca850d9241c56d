#include "node/findings/report.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "crdt/base/rng.h"
#include "gossip/protocol/bulletin.h"
#include "node/findings/cluster.h"

namespace node {
namespace {

TEST(PeerReportFormat, KeepsWhatFitsAndCountsTheRest) {
  crdt::Rng rng(crdt::Rng::Seed{});
  for (std::size_t count = 0; count < 60; count += 3) {
    PeerReport report{"b", "muster 1", {}, rng.below(1'000'000), {"posts to Slack"}};
    report.retention_days = rng.below(36'500);
    while (report.findings.size() < count) {
      const std::string text(rng.below(1'000), static_cast<char>(' ' + rng.below(50)));
      report.findings.push_back({{"code", text, "Act", rng.below(2) == 0},
                                 crdt::WallTime(std::chrono::seconds(rng.below(1 << 30)))});
    }
    const std::string bytes = encode_report(report);
    EXPECT_LE(bytes.size(), gossip::Bulletin::kBytesMax);
    EXPECT_FALSE(decode_report(bytes.substr(0, rng.below(bytes.size()))));
    const PeerReport read = decode_report(bytes).value();
    report.findings.resize(count - read.omitted);
    report.omitted = read.omitted;
    EXPECT_TRUE(read == report) << count;
  }
}

TEST(PeerReportFormat, AFindingKeepsItsIdWhenOnlyFiguresChange) {
  const auto id = [](const char* message) { return finding_id({"code", message, ""}); };
  EXPECT_EQ(id("1.5 GiB (3%) free, 5 s ago"), id("900 MiB (1%) free, 2 h 5 min ago"));
  EXPECT_NE(id("The webhook hook1 fails"), id("The webhook hook2 fails"));
}

TEST(PeerReportFormat, APeerWithoutAReportIsUnknownAndMayDoAnyWork) {
  const ClusterHealth cluster{{},
                              {{.name = "a",
                                .software = "muster 0.6.0",
                                .is_reachable = true,
                                .duties = {"makes scheduled backups"},
                                .report = PeerReport{}},
                               {.name = "b", .is_reachable = true}}};
  const nlohmann::json found = peer_findings_json(cluster);
  ASSERT_EQ(found.size(), 1u);
  EXPECT_THAT(found[0].value("what", ""), testing::HasSubstr("unknown: it has sent no report yet"));
}

}  // namespace
}  // namespace node
