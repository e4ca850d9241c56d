#include "node/findings/status.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "node/findings/peers.h"
#include "node/findings/storage.h"

namespace {

using node::Finding;
using testing::HasSubstr;

std::vector<Finding> findings_of(const char* status) {
  return node::check_status(nlohmann::json::parse(status), "muster 0.1.0");
}

std::vector<std::string> names_of(const char* status) {
  std::vector<std::string> names;
  for (const Finding& finding : findings_of(status)) names.push_back(finding.code);
  return names;
}

using Names = std::vector<std::string>;

TEST(DoctorFindings, ReportThePeersRosterState) {
  EXPECT_EQ(names_of(R"({"member_state": "active"})"), Names{});
  EXPECT_EQ(names_of(R"({"member_state": "draining", "not_ready": "draining", "peers": [{}]})"),
            Names{"draining"});
  EXPECT_THAT(findings_of(R"({"member_state": "draining"})").front().remedy,
              HasSubstr("muster peers activate"));
  EXPECT_EQ(names_of(R"({"member_state": "joining", "not_ready": "joining"})"), Names{"joining"});
  EXPECT_EQ(names_of(R"({"member_state": "removed", "not_ready": "removed"})"), Names{"removed"});
  EXPECT_THAT(findings_of(R"({"member_state": "removed"})").front().remedy,
              HasSubstr("muster join"));
  EXPECT_EQ(names_of(R"({"member_state": "active", "not_ready": "draining"})"), Names{"stopping"});
  EXPECT_FALSE(findings_of(R"({"member_state": "draining"})").back().is_problem) << "it is wanted";
}

TEST(DoctorFindings, ReportARestoreAndUseTheSingularForOne) {
  const auto restored = findings_of(
      R"({"catching_up": "it was restored from a backup of yesterday", "rollbacks_found": 0})");
  ASSERT_EQ(restored.size(), 1U);
  EXPECT_EQ(restored.front().code, "catching-up");
  EXPECT_EQ(names_of(R"({"rollbacks_found": 1})"), Names{"rolled-back"});
  EXPECT_THAT(findings_of(R"({"corruption_found": 1, "unreadable": 1})").front().message,
              HasSubstr("1 stored value failed a checksum (repaired: 0, unrecoverable: 0). "
                        "Awaiting repair: 1 document"));
}

TEST(DoctorFindings, GiveAdviceWhenSlackRefusesABoard) {
  const auto found =
      findings_of(R"({"boards": {"kept": true,)"
                  R"( "refused": {"T1": "invalid_auth", "T1/C1": "not_in_channel"}}})");
  ASSERT_EQ(found.size(), 2U);
  for (const Finding& finding : found) EXPECT_EQ(finding.code, "refused-board");
  EXPECT_THAT(found[0].remedy, HasSubstr("Install the app in that workspace again"));
  EXPECT_EQ(found[1].message, "Slack refuses board updates for T1/C1: not_in_channel");
  EXPECT_THAT(found[1].remedy, HasSubstr("Invite the app"));
}

TEST(DoctorFindings, NameTheScopesThatTheBotTokenLacks) {
  const auto found = findings_of(
      R"({"boards": {"refused": {"T1": "missing_scope"}, "missing_scopes": ["pins:write"]}})");
  ASSERT_EQ(found.size(), 1U);
  EXPECT_THAT(found[0].message, HasSubstr("lacks pins:write"));
  EXPECT_THAT(found[0].remedy, HasSubstr("Add the scope"));
}

TEST(DoctorFindings, ReportTheRefusedCallsOfAnyFeature) {
  const auto found = findings_of(R"({"backlogs": {"poll": {"refused": {"T1": "invalid_auth"}}}})");
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found[0].code, "refused-call");
  EXPECT_THAT(found[0].message, testing::AllOf(HasSubstr("poll"), HasSubstr("T1: invalid_auth")));
}

nlohmann::json status_with_suffixes(const std::string& own, const std::string& theirs) {
  return nlohmann::json::parse(R"({"name": "a", "task_suffix": ")" + own +
                               R"(", "peers": [{"name": "b", "task_suffix": ")" + theirs +
                               R"("}]})");
}

TEST(DoctorFindings, NameThePeersThatShareASuffix) {
  nlohmann::json shared = status_with_suffixes("b", "b");
  const auto fixed = node::check_status(shared, "");
  ASSERT_EQ(fixed.size(), 1U);
  EXPECT_EQ(fixed[0].code, "equal-letters");
  EXPECT_THAT(fixed[0].message, testing::AllOf(HasSubstr("a, b"), HasSubstr("7b-3f2a")));
  EXPECT_THAT(fixed[0].remedy, HasSubstr("in its configuration"));
  shared["member_state"] = "active";
  EXPECT_THAT(node::check_status(shared, "").front().remedy, HasSubstr("muster peers suffix"));
}

TEST(DoctorFindings, NameThePeersThatBlockPurging) {
  const auto found = findings_of(
      R"({"retention": {"days": 365, "since": "2026-01-31", "waits_for": ["b", "c"]}})");
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found[0].code, "retention-waits");
  EXPECT_THAT(found[0].message,
              testing::AllOf(HasSubstr("365 days"), HasSubstr("Peers b, c are unreachable")));
  EXPECT_THAT(found[0].remedy, HasSubstr("peers.list"));
  const auto roster =
      findings_of(R"({"member_state": "active", "retention": {"days": 30, "waits_for": ["b"]}})");
  EXPECT_THAT(roster.at(0).remedy, HasSubstr("muster peers remove"));
  EXPECT_EQ(names_of(R"({"retention": {"days": 365}})"), Names{});
  EXPECT_EQ(names_of(R"({"retention": {"days": 365, "waits_for": "b"}})"), Names{});
}

TEST(DoctorFindings, IgnoreDistinctOrUnknownSuffixes) {
  EXPECT_EQ(node::check_status(status_with_suffixes("a", "b"), "").size(), 0U);
  EXPECT_EQ(names_of(R"({"name": "a", "peers": [{"name": "b"}]})"), Names{});
}

TEST(DoctorFindings, NameThePeersWithAnotherVersion) {
  EXPECT_EQ(names_of(R"({"software": "muster 0.1.0", "peers": [{"name": "b",
                         "software": "muster 0.1.0"}]})"),
            Names{});
  const auto mixed = findings_of(
      R"({"software": "muster 0.1.0", "peers": [{"name": "b", "software": "muster 0.2.0"},
                                                {"name": "c", "software": ""}]})");
  ASSERT_EQ(mixed.size(), 1U);
  EXPECT_EQ(mixed[0].code, "mixed-versions");
  EXPECT_THAT(mixed[0].message, HasSubstr("b runs muster 0.2.0, but this peer runs muster 0.1.0"));
  EXPECT_THAT(mixed[0].remedy, HasSubstr("Finish the upgrade"));
}

TEST(DoctorFindings, NameThePeersWithAnotherRetention) {
  const auto found = findings_of(
      R"({"retention": {"days": 365}, "peers": [{"name": "b", "retention_days": 30},
          {"name": "c", "retention_days": 365}, {"name": "d"}]})");
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found[0].code, "different-retention");
  EXPECT_THAT(found[0].message, testing::AllOf(HasSubstr("b keeps"),
                                               HasSubstr("30 days, and this peer for 365 days")));
}

TEST(DoctorFindings, NameAPeerWithADuplicateIdentity) {
  EXPECT_EQ(names_of(R"({"peers": [{"name": "b", "duplicate_identity": true}]})"),
            Names{"doubled-peer"});
  const auto itself = findings_of(R"({"duplicate_identity": true})");
  ASSERT_EQ(itself.size(), 1U);
  EXPECT_EQ(itself[0].code, "doubled-peer");
  EXPECT_THAT(itself[0].message, HasSubstr("identity key of this peer"));
}

// One peer lists the other, but not the reverse.
TEST(DoctorFindings, NameAPeerThatIsRejectedForItsKey) {
  const auto fixed = findings_of(R"({"unknown_peer": "0abc"})");
  ASSERT_EQ(fixed.size(), 1U);
  EXPECT_EQ(fixed[0].code, "unknown-peer");
  EXPECT_THAT(fixed[0].message, HasSubstr("0abc"));
  EXPECT_THAT(fixed[0].remedy, HasSubstr("peers.list"));
  const auto roster = findings_of(R"({"unknown_peer": "0abc", "member_state": "active"})");
  ASSERT_EQ(roster.size(), 1U);
  EXPECT_THAT(roster[0].remedy, HasSubstr("muster invite"));
}

// A peer that is renamed and given a new folder lacks the data that only its old folder has.
TEST(DoctorFindings, NameAPeerThatTheClusterKnowsByAnotherName) {
  const auto found =
      findings_of(R"({"name": "hugo", "member_state": "active", "member_name": "h"})");
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found[0].code, "other-name");
  EXPECT_THAT(found[0].message, HasSubstr("this peer hugo, but it joined the cluster as h"));
  EXPECT_THAT(found[0].remedy, HasSubstr("data_dir"));
}

TEST(DoctorFindings, NameThePeersWithAnotherClusterSecret) {
  EXPECT_EQ(names_of(R"({"peers": [{"name": "b", "other_cluster_secret": true}]})"),
            Names{"different-cluster-secrets"});
}

TEST(DoctorFindings, NameAPeerThatLagsForLong) {
  const auto late = findings_of(R"({"peers": [{"name": "b", "lag": 7, "lag_seconds": 31}]})");
  ASSERT_EQ(late.size(), 1U);
  EXPECT_EQ(late[0].code, "stale-peer");
  EXPECT_THAT(late[0].message, HasSubstr("b is 7 changes behind, and has lagged for 31 s"));
  EXPECT_EQ(names_of(R"({"peers": [{"name": "b", "lag": 7, "lag_seconds": 30}]})"), Names{});
  EXPECT_EQ(names_of(R"({"peers": [{"state": "down", "lag": 7, "lag_seconds": 99}]})"), Names{});
}

TEST(DoctorFindings, NameAPeerThatViolatesTheProtocol) {
  EXPECT_EQ(names_of(R"({"peers": [{"name": "b", "too_old": true}]})"), Names{"too-old-peer"});
  EXPECT_EQ(names_of(R"({"peers": [{"name": "b", "protocol_violations": 2}]})"),
            Names{"lying-peer"});
}

TEST(DoctorFindings, ExplainEveryReasonForWhichAPeerIsNotReady) {
  EXPECT_EQ(names_of(R"({"not_ready": "starting"})"), Names{"starting"});
  EXPECT_EQ(names_of(R"({"not_ready": "read-only", "read_only": true})"), Names{"read-only"});
  EXPECT_EQ(names_of(R"({"not_ready": "catching up", "catching_up": "x"})"), Names{"catching-up"});
  EXPECT_EQ(names_of(R"({"not_ready": "damaged", "unreadable": 1})"), Names{"damaged-values"});
  EXPECT_EQ(names_of(R"({"not_ready": "clock", "clock_ahead_ms": -61000})"), Names{"skewed-clock"});
  EXPECT_EQ(names_of(R"({"not_ready": "of a later version"})"), Names{"not-ready"});
}

TEST(DoctorFindings, ReportADrainAsAProblemOnlyIfNoOtherPeerCanServe) {
  const auto beside = [](const std::string& other) {
    const std::string status =
        R"({"name": "a", "member_state": "draining", "not_ready": "draining", "peers": [)";
    return names_of((status + other + "]}").c_str());
  };
  EXPECT_EQ(beside(R"({"state": "linked", "member_state": "active"})"), Names{"draining"});
  EXPECT_EQ(beside(R"({"state": "relayed", "member_state": "active"})"), Names{"draining"});
  for (const char* other : {"", R"({"state": "linked", "member_state": "draining"})",
                            R"({"state": "linked", "member_state": "joining"})",
                            R"({"state": "linked", "member_state": "active", "catching_up": true})",
                            R"({"state": "down", "member_state": "active"})"}) {
    EXPECT_EQ(beside(other).at(0), "no-active-peer") << other;
  }
  EXPECT_EQ(names_of(R"({"member_state": "active", "peers": [{"member_state": "draining"}]})"),
            Names{"drained-peer"});
}

TEST(DoctorFindings, SuggestSeedsWhenPeersAreUnreachable) {
  EXPECT_EQ(node::check_reach(0, 0).size(), 0U);
  EXPECT_THAT(node::check_reach(1, 2).at(0).message, HasSubstr("1 of 2 other peers"));
  EXPECT_THAT(node::check_reach(2, 2).at(0).message, HasSubstr("any other peer"));
  EXPECT_THAT(node::check_reach(2, 2).at(0).remedy, HasSubstr("peers.seeds"));
}

TEST(DoctorFindings, ReportFailingAndOverdueBackups) {
  const auto with_backup = [](const std::string& backup, int uptime = 60) {
    const std::string status = R"({"time": 100000, "uptime_seconds": )" + std::to_string(uptime);
    return names_of((status + R"(, "backup": {)" + backup + "}}").c_str());
  };
  EXPECT_EQ(with_backup(R"("interval_seconds": 0)", 99'999), Names{});
  EXPECT_EQ(with_backup(R"("interval_seconds": 3600, "last_success": 92500)"), Names{});
  EXPECT_EQ(with_backup(R"("interval_seconds": 3600, "last_success": 100100)"), Names{});
  EXPECT_EQ(with_backup(R"("interval_seconds": 3600, "last_success": 92499)"),
            Names{"overdue-backup"});
  EXPECT_EQ(with_backup(R"("interval_seconds": 3600)"), Names{});
  EXPECT_EQ(with_backup(R"("interval_seconds": 3600)", 7501), Names{"overdue-backup"});
  EXPECT_EQ(with_backup(R"("interval_seconds": 3600, "error": "HTTP 403")"),
            Names{"failing-backup"});
}

TEST(DoctorFindings, WarnOfNetworkFilesystemsOnly) {
  for (const char* type : {"nfs", "nfs4", "cifs", "smb3", "ceph", "fuse.ceph-fuse", "9p",
                           "fuse.glusterfs", "fuse.sshfs", "lustre"}) {
    const auto found = node::check_filesystem(type, "/data");
    ASSERT_EQ(found.size(), 1U) << type;
    EXPECT_EQ(found[0].code, "network-filesystem");
    EXPECT_THAT(found[0].message, HasSubstr(type));
  }
  for (const char* type : {"", "ext4", "xfs", "zfs", "overlay", "fuse.fuse-overlayfs", "fuse."}) {
    EXPECT_EQ(node::check_filesystem(type, "/data").size(), 0U) << type;
  }
}

}  // namespace
