#include "node/cli/diagnose/status_text.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>
#include <string>

namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;
using testing::StartsWith;

std::string rendered_status(const std::string& json) {
  return node::cli::status_text(nlohmann::json::parse(json));
}

TEST(StatusText, StartsWithASummaryAndTheOtherPeers) {
  EXPECT_EQ(
      rendered_status(R"({"name": "a", "peers": [
      {"name": "bob", "address": "h2:7", "state": "linked", "member_state": "draining", "lag": 0,
       "software": "muster 1"},
      {"name": "c", "address": "h3:7", "state": "down", "member_state": "active", "lag": 3,
       "lag_seconds": 40, "member": "dead", "member_for_s": 185, "trouble": "refused"},
      {"name": "d", "address": "h4:7", "state": "relayed", "lag": 0}]})"),
      "Peer a is ready.\n"
      "It is connected to 2 of 3 other peers.\n"
      "Peer bob is drained.\n"
      "Problems: unreachable-peer. Run `muster doctor` for details.\n"
      "\n"
      "Other peers\n"
      "  NAME  ADDRESS  MEMBERSHIP  LINK                   REPLICATION                VERSION\n"
      "  bob   h2:7     drained     linked                 in sync                    muster 1\n"
      "  c     h3:7     active      unreachable for 3 min  3 changes behind for 40 s  -\n"
      "  d     h4:7     static      relayed                unknown                    -\n"
      "  Last error for c: refused\n");
}

TEST(StatusText, ExplainsWhyThePeerIsNotReady) {
  const auto not_ready = [](const std::string& reason, const std::string& more = "") {
    return rendered_status(R"({"name": "a", "not_ready": ")" + reason + "\"" + more + "}");
  };
  for (const std::string reason :
       {"starting", "joining", "removed", "read-only", "catching up", "damaged", "clock"}) {
    EXPECT_THAT(not_ready(reason), StartsWith("Peer a is NOT READY (" + reason + "): "));
  }
  EXPECT_THAT(not_ready("draining"), HasSubstr("it is shutting down"));
  EXPECT_THAT(not_ready("draining", R"(, "member_state": "draining")"),
              AllOf(HasSubstr("an operator drained it"), HasSubstr("Problems: no-active-peer")));
  EXPECT_THAT(not_ready("new"), StartsWith("Peer a is NOT READY (new).\n"));
}

TEST(StatusText, ShowsTheLastBackup) {
  const auto with_backup = [](const std::string& backup) {
    return rendered_status(R"({"name": "a", "time": 10000, "backup": )" + backup + "}");
  };
  EXPECT_THAT(with_backup(R"({"interval_seconds": 0})"), HasSubstr("Last backup  not scheduled"));
  EXPECT_THAT(with_backup(R"({"interval_seconds": 3600, "last_success": 9400})"),
              HasSubstr("Last backup  10 min ago (scheduled every 1 h)"));
  EXPECT_THAT(with_backup(R"({"interval_seconds": 60, "error": "HTTP 403"})"),
              AllOf(HasSubstr("none yet"), HasSubstr("Backup error  HTTP 403")));
  EXPECT_THAT(rendered_status(R"({"name": "a"})"), Not(HasSubstr("backup")));
}

TEST(StatusText, GroupsRepeatedRejectionsAndOmitsZeroCounters) {
  const std::string text = rendered_status(R"({"name": "a",
      "counters": {"changes": 3, "slack_events": 0, "polls": 1},
      "roster_refused": ["a token was used", "x", "a token was used"]})");
  EXPECT_THAT(text, HasSubstr("\n  2  a token was used\n  1  x\n\n"));
  EXPECT_THAT(text, testing::EndsWith("omitted)\n  3  Changes made on this peer\n  1  polls\n"));
}

TEST(StatusText, UsesReadableUnits) {
  EXPECT_THAT(
      rendered_status(R"({"name": "a", "clock_ahead_ms": -61250,
      "system": {"store_bytes": 1610612736},
      "retention": {"days": 365, "since": "2025-01-31", "waits_for": ["c"]}})"),
      AllOf(HasSubstr("1.5 GiB"), HasSubstr("61.2 s behind Slack's"),
            HasSubstr("365 days, purged before 2025-01-31"), HasSubstr("Purge waits for  c\n")));
}

TEST(StatusText, EscapesControlCharactersAndToleratesWrongTypes) {
  const std::string text = rendered_status(R"({"name": "a\u001b[2J", "peers": [7, {"name": 1}],
      "counters": {"x\u001b": 1}, "backlogs": {"\u001b": {"refused": ["x"]}}, "backup": "x",
      "system": [], "roster_refused": ["\u001b", 2]})");
  EXPECT_THAT(text, AllOf(StartsWith("Peer a\\x1b[2J is ready"), Not(HasSubstr("\x1b"))));
}

}  // namespace
