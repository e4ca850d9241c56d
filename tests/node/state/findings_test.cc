#include "node/state/findings.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

namespace {

using node::Finding;
using testing::HasSubstr;

std::vector<Finding> findings_of(const char* status) {
  return node::judge_status(nlohmann::json::parse(status), "muster 0.1.0");
}

std::vector<std::string> names_of(const char* status) {
  std::vector<std::string> names;
  for (const Finding& finding : findings_of(status)) names.push_back(finding.name);
  return names;
}

using Names = std::vector<std::string>;

TEST(DoctorFindings, KnowWhereAnOperatorHasPutThePeerInTheRoster) {
  EXPECT_EQ(names_of(R"({"member_state": "active"})"), Names{});
  EXPECT_EQ(names_of(R"({"member_state": "draining", "not_ready": "draining"})"),
            Names{"draining"});
  EXPECT_THAT(findings_of(R"({"member_state": "draining"})").front().todo,
              HasSubstr("muster peers activate"));
  EXPECT_EQ(names_of(R"({"member_state": "joining", "not_ready": "joining"})"), Names{"joining"});
  EXPECT_EQ(names_of(R"({"member_state": "removed", "not_ready": "removed"})"), Names{"removed"});
  EXPECT_THAT(findings_of(R"({"member_state": "removed"})").front().todo, HasSubstr("muster join"));
  EXPECT_EQ(names_of(R"({"member_state": "active", "not_ready": "draining"})"), Names{"stopping"});
  EXPECT_FALSE(findings_of(R"({"member_state": "draining"})").front().wrong) << "it is wanted";
}

TEST(DoctorFindings, CallARestoreARestoreAndCountOneAsOne) {
  const auto restored = findings_of(
      R"({"catching_up": "it was restored from a backup of yesterday", "rollbacks_found": 0})");
  ASSERT_EQ(restored.size(), 1U);
  EXPECT_EQ(restored.front().name, "catching-up");
  EXPECT_THAT(findings_of(R"({"rollbacks_found": 1})").front().what, HasSubstr("once seen"));
  EXPECT_THAT(findings_of(R"({"damage_found": 1, "unreadable": 1})").front().what,
              HasSubstr("1 stored value had a wrong checksum and was not used; healed: 0; "
                        "1 document waits for a peer"));
}

TEST(DoctorFindings, SayWhatToDoWhereSlackRefusesABoard) {
  const auto found =
      findings_of(R"({"boards": {"kept": true,)"
                  R"( "refused": {"T1": "invalid_auth", "T1/C1": "not_in_channel"}}})");
  ASSERT_EQ(found.size(), 2U);
  EXPECT_THAT(found[0].todo, HasSubstr("install the app in that workspace again"));
  EXPECT_EQ(found[1].what, "Slack refuses the board of T1/C1: not_in_channel");
  EXPECT_THAT(found[1].todo, HasSubstr("invite the app"));
}

TEST(DoctorFindings, NameTheScopesThatTheBotTokenLacks) {
  const auto found = findings_of(
      R"({"boards": {"refused": {"T1": "missing_scope"}, "missing_scopes": ["pins:write"]}})");
  ASSERT_EQ(found.size(), 1U);
  EXPECT_THAT(found[0].what, HasSubstr("lacks pins:write"));
  EXPECT_THAT(found[0].todo, HasSubstr("add the scope"));
}

TEST(DoctorFindings, ReportTheRefusedCallsOfAnyFeature) {
  const auto found = findings_of(R"({"backlogs": {"poll": {"refused": {"T1": "invalid_auth"}}}})");
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found[0].what, "Slack refuses poll calls of T1: invalid_auth");
}

nlohmann::json lettered(const std::string& own, const std::string& theirs) {
  return nlohmann::json::parse(R"({"name": "a", "letter": ")" + own +
                               R"(", "peers": [{"name": "b", "letter": ")" + theirs + R"("}]})");
}

TEST(DoctorFindings, NameThePeersThatHaveOneLetter) {
  nlohmann::json shared = lettered("b", "b");
  const auto fixed = node::judge_status(shared, "");
  ASSERT_EQ(fixed.size(), 1U);
  EXPECT_EQ(fixed[0].name, "equal-letters");
  EXPECT_THAT(fixed[0].what, testing::AllOf(HasSubstr("a, b"), HasSubstr("7b-3f2a")));
  EXPECT_THAT(fixed[0].todo, HasSubstr("in its configuration"));
  shared["member_state"] = "active";
  EXPECT_THAT(node::judge_status(shared, "").front().todo, HasSubstr("muster peers letter"));
}

TEST(DoctorFindings, NameThePeersThatHoldUpForgetting) {
  const auto found = findings_of(
      R"({"retention": {"days": 365, "since": "2026-01-31", "waits_for": ["b", "c"]}})");
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found[0].name, "retention-waits");
  EXPECT_THAT(found[0].what, testing::AllOf(HasSubstr("365 days"), HasSubstr("b, c may not")));
  EXPECT_THAT(found[0].todo, HasSubstr("peers.list"));
  const auto roster =
      findings_of(R"({"member_state": "active", "retention": {"days": 30, "waits_for": ["b"]}})");
  EXPECT_THAT(roster.at(0).todo, HasSubstr("muster peers remove"));
  EXPECT_EQ(names_of(R"({"retention": {"days": 365}})"), Names{});
  EXPECT_EQ(names_of(R"({"retention": {"days": 365, "waits_for": "b"}})"), Names{});
}

TEST(DoctorFindings, SayNothingOfLettersThatDifferOrAreNotKnown) {
  EXPECT_EQ(node::judge_status(lettered("a", "b"), "").size(), 0U);
  EXPECT_EQ(names_of(R"({"name": "a", "peers": [{"name": "b"}]})"), Names{});
}

TEST(DoctorFindings, NameWhoRunsAnotherVersion) {
  EXPECT_EQ(names_of(R"({"software": "muster 0.1.0", "peers": [{"name": "b",
                         "software": "muster 0.1.0"}]})"),
            Names{});
  const auto mixed = findings_of(
      R"({"software": "muster 0.1.0", "peers": [{"name": "b", "software": "muster 0.2.0"},
                                                {"name": "c", "software": ""}]})");
  ASSERT_EQ(mixed.size(), 1U);
  EXPECT_EQ(mixed[0].name, "mixed-versions");
  EXPECT_THAT(mixed[0].what, HasSubstr("this peer is muster 0.1.0, b is muster 0.2.0"));
  EXPECT_THAT(mixed[0].todo, HasSubstr("upgrade the older one"));
}

TEST(DoctorFindings, NameWhoKeepsRecordsForAnotherTime) {
  const auto found = findings_of(
      R"({"retention": {"days": 365}, "peers": [{"name": "b", "retention_days": 30},
          {"name": "c", "retention_days": 365}, {"name": "d"}]})");
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found[0].name, "different-retention");
  EXPECT_THAT(found[0].what,
              testing::AllOf(HasSubstr("b keeps"), HasSubstr("30 days, this peer for 365 days")));
}

TEST(DoctorFindings, SayThatNobodyTellsTheTime) {
  const auto quiet = findings_of(R"({"retention": {"days": 30, "waits_for_slack": true}})");
  ASSERT_EQ(quiet.size(), 1U);
  EXPECT_EQ(quiet[0].name, "retention-waits");
  EXPECT_THAT(quiet[0].what, HasSubstr("no request of Slack's came here"));
}

TEST(DoctorFindings, NameAPeerThatRunsTwice) {
  EXPECT_EQ(names_of(R"({"peers": [{"name": "b", "doubled": true}]})"), Names{"doubled-peer"});
  const auto itself = findings_of(R"({"doubled": true})");
  ASSERT_EQ(itself.size(), 1U);
  EXPECT_EQ(itself[0].name, "doubled-peer");
  EXPECT_THAT(itself[0].what, HasSubstr("two processes lately had this peer's key"));
}

// Of two peers one listed the other, and the other nobody: there doctor found nothing.
TEST(DoctorFindings, NameWhoIsTurnedAwayForItsKey) {
  const auto fixed = findings_of(R"({"stranger": "0abc"})");
  ASSERT_EQ(fixed.size(), 1U);
  EXPECT_EQ(fixed[0].name, "unknown-peer");
  EXPECT_THAT(fixed[0].what, HasSubstr("0abc"));
  EXPECT_THAT(fixed[0].todo, HasSubstr("peers.list"));
  const auto roster = findings_of(R"({"stranger": "0abc", "member_state": "active"})");
  ASSERT_EQ(roster.size(), 1U);
  EXPECT_THAT(roster[0].todo, HasSubstr("muster invite"));
}

// Renamed as an error message advised, with a new folder: what only the old one held was missing.
TEST(DoctorFindings, NameWhomItsClusterKnowsByAnotherName) {
  const auto found =
      findings_of(R"({"name": "hugo", "member_state": "active", "member_name": "h"})");
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found[0].name, "other-name");
  EXPECT_THAT(found[0].what, HasSubstr("calls it hugo, and its cluster knows it as h"));
  EXPECT_THAT(found[0].todo, HasSubstr("data_dir"));
}

TEST(DoctorFindings, NameWhoHasAnotherClusterSecret) {
  EXPECT_EQ(names_of(R"({"peers": [{"name": "b", "other_cluster_secret": true}]})"),
            Names{"different-cluster-secrets"});
}

TEST(DoctorFindings, NameAPeerThatLagsForLong) {
  const auto late = findings_of(R"({"peers": [{"name": "b", "lag": 7, "lag_seconds": 31}]})");
  ASSERT_EQ(late.size(), 1U);
  EXPECT_EQ(late[0].name, "stale-peer");
  EXPECT_THAT(late[0].what, HasSubstr("b has lacked 7 changes for 31 s"));
  EXPECT_EQ(names_of(R"({"peers": [{"name": "b", "lag": 7, "lag_seconds": 30}]})"), Names{});
}

TEST(DoctorFindings, NameAPeerThatLies) {
  EXPECT_EQ(names_of(R"({"peers": [{"name": "b", "lies": 2}]})"), Names{"lying-peer"});
}

}  // namespace
