// Real peers that join, drain and are removed while the cluster runs.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <tuple>

#include "gossip/roster/join.h"
#include "gossip/roster/token.h"
#include "node/cli/cluster/operator_key.h"
#include "node/config/config.h"
#include "node/os/clock.h"
#include "node/os/text_file.h"
#include "slack/domain/people/oidc_settings.h"
#include "tests/cluster/cluster.h"

namespace {

using node::cli::CommandResult;
using testing::HasSubstr;
using testing::Not;
using tests::found_cluster;
using tests::links_on;
using tests::LocalCluster;
using tests::poll_until;
using tests::readiness_of;
using tests::roster_on;
using tests::run_slack;

TEST(RosterCluster, ACutSeparatesInvitedPeersAlsoAfterARestart) {
  const LocalCluster cluster = tests::start_invited({.relayed = true});
  ASSERT_EQ(tests::settle(cluster), "");
  cluster.links().isolate(3);
  for (const int peer : {1, 3}) ASSERT_TRUE(cluster[peer].restart());
  ASSERT_EQ(tests::settle(cluster), "");
  EXPECT_THAT(run_slack(cluster[1], "add disk full"), HasSubstr("disk full"));
  ASSERT_EQ(tests::settle(cluster), "");
  EXPECT_THAT(run_slack(cluster[2], "list"), HasSubstr("disk full"));
  EXPECT_THAT(run_slack(cluster[3], "list"), Not(HasSubstr("disk full")));
  cluster.links().heal_all();
  ASSERT_EQ(tests::settle(cluster), "");
  EXPECT_THAT(run_slack(cluster[3], "list"), HasSubstr("disk full"));
}

TEST(RosterCluster, PeersJoinByTokenDrainAndAreRemovedWhileItRuns) {
  LocalCluster cluster = found_cluster(4);
  ASSERT_TRUE(cluster[1].start());
  for (const int peer : {2, 3}) {
    invite_and_join(cluster, cluster[peer]).value();
    ASSERT_TRUE(cluster[peer].start());
  }
  EXPECT_THAT(run_slack(cluster[1], "add disk full"), HasSubstr("disk full"));

  const std::string token = new_join_token(cluster).value();
  const CommandResult joined = join_with_token(cluster, cluster[4], token);
  ASSERT_EQ(joined.code, 0) << joined.output;
  ASSERT_TRUE(cluster[4].start());
  for (const int peer : {1, 2, 3, 4}) {
    EXPECT_TRUE(poll_until([&] { return links_on(cluster[peer]) == 3; })) << peer;
    EXPECT_TRUE(poll_until([&] { return readiness_of(cluster[peer]) == "ready\n"; }))
        << peer << ": " << readiness_of(cluster[peer]);
  }
  EXPECT_THAT(run_slack(cluster[4], "list all"), HasSubstr("disk full"));
  EXPECT_THAT(run_slack(cluster[4], "add from the fourth"), HasSubstr("from the fourth"));
  EXPECT_TRUE(
      poll_until([&] { return run_slack(cluster[1], "list all").contains("from the fourth"); }));

  const CommandResult drained = run_as_operator(cluster, {"peers", "drain", "d"});
  EXPECT_EQ(drained.code, 0) << drained.output;
  EXPECT_TRUE(poll_until([&] { return readiness_of(cluster[4]) == "draining\n"; }));
  EXPECT_THAT(run_slack(cluster[4], "add while it drains"), HasSubstr("while it drains"));
  EXPECT_TRUE(
      poll_until([&] { return run_slack(cluster[1], "list all").contains("while it drains"); }));

  const CommandResult removed = run_as_operator(cluster, {"peers", "remove", "d"});
  EXPECT_EQ(removed.code, 0) << removed.output;
  for (const int peer : {1, 2, 3}) {
    EXPECT_TRUE(poll_until([&] { return links_on(cluster[peer]) == 2; })) << peer;
  }
  EXPECT_TRUE(poll_until([&] { return readiness_of(cluster[4]) == "removed\n"; }));
  EXPECT_THAT(
      run_slack(cluster[4], "add too late"),
      AllOf(HasSubstr("was removed from its cluster"), HasSubstr("muster: the peer answered 503")));

  // The removal survives a restart of either side.
  ASSERT_TRUE(cluster[4].restart());
  ASSERT_TRUE(cluster[1].restart());
  EXPECT_TRUE(poll_until([&] { return links_on(cluster[1]) == 2; }));
  EXPECT_EQ(links_on(cluster[4]), 0);
  EXPECT_THAT(run_slack(cluster[1], "list all"),
              AllOf(HasSubstr("from the fourth"), HasSubstr("while it drains"),
                    Not(HasSubstr("too late"))));
}

// The founder's membership file lists only itself. It must not mistake its empty store for a new
// cluster and acknowledge writes that no other peer receives.
TEST(RosterCluster, AFounderThatLostItsStoreServesNothingUntilItHasResynced) {
  LocalCluster cluster = found_cluster(2);
  ASSERT_TRUE(cluster[1].start());
  ASSERT_TRUE(cluster[1].restart());
  EXPECT_EQ(readiness_of(cluster[1]), "ready\n") << "it has lost nothing";
  invite_and_join(cluster, cluster[2]).value();
  ASSERT_TRUE(cluster[2].start());
  ASSERT_TRUE(poll_until([&] { return readiness_of(cluster[2]) == "ready\n"; }));
  EXPECT_THAT(run_slack(cluster[2], "add disk full"), HasSubstr("disk full"));
  for (const int peer : {1, 2}) cluster[peer].kill();
  std::filesystem::remove_all(cluster[1].store());
  ASSERT_TRUE(cluster[1].start());
  EXPECT_EQ(readiness_of(cluster[1]), "catching up\n");
  EXPECT_THAT(run_slack(cluster[1], "add alone"), HasSubstr("nothing was changed"));
  ASSERT_TRUE(cluster[2].start());
  EXPECT_TRUE(poll_until([&] { return readiness_of(cluster[1]) == "ready\n"; }));
  EXPECT_THAT(run_slack(cluster[1], "list all"),
              AllOf(HasSubstr("disk full"), Not(HasSubstr("alone"))));
}

TEST(RosterCluster, AStoreWithCorruptPagesIsSetAsideAndResynced) {
  LocalCluster cluster = found_cluster(2);
  cluster.start_all().value();
  ASSERT_TRUE(poll_until([&] { return links_on(cluster[2]) == 1; }));
  EXPECT_THAT(run_slack(cluster[1], "add disk full"), HasSubstr("disk full"));
  cluster[2].kill();
  const std::string data = cluster[2].file("store/data.mdb");
  const auto size = std::filesystem::file_size(data);
  std::ofstream(data, std::ios::binary) << std::string(size, '\x5a');
  ASSERT_TRUE(cluster[2].start());
  EXPECT_TRUE(poll_until([&] { return readiness_of(cluster[2]) == "ready\n"; }));
  EXPECT_THAT(run_slack(cluster[2], "list all"), HasSubstr("disk full"));
  const CommandResult doctor = run_cli(cluster, {"doctor", "--config", cluster[2].config()});
  EXPECT_THAT(doctor.output, HasSubstr("store-put-aside"));
}

void corrupt_journal(const std::string& peer_dir) {
  for (const auto& entry : std::filesystem::directory_iterator(peer_dir + "/store")) {
    if (!entry.path().filename().string().starts_with("journal-")) continue;
    std::fstream journal(entry.path(), std::ios::in | std::ios::out | std::ios::binary);
    constexpr int kWithinAnEarlyPage = 10'000;
    journal.seekp(kWithinAnEarlyPage);
    journal << "\xff\xff\xff\xff";
  }
}

TEST(RosterCluster, ACleanRestartSurvivesAJournalThatWasCorruptedSinceTheLastCheck) {
  LocalCluster cluster = found_cluster(1);
  cluster[1].merge_settings({{"drain_ms", 0}}).value();
  ASSERT_TRUE(cluster[1].start());
  for (int i = 0; i < 5; ++i) run_slack(cluster[1], "add task " + std::to_string(i));
  corrupt_journal(cluster[1].folder());
  ASSERT_TRUE(cluster[1].stop());
  ASSERT_TRUE(cluster[1].start());
  const std::string tasks = run_slack(cluster[1], "list");
  for (int i = 0; i < 5; ++i) EXPECT_THAT(tasks, HasSubstr("task " + std::to_string(i)));
}

// Such a backup would be nearly empty, yet look valid.
TEST(RosterCluster, BackupRefusesAJournalThatWasCorruptedWhileThePeerRuns) {
  LocalCluster cluster = found_cluster(1);
  ASSERT_TRUE(cluster[1].start());
  for (int i = 0; i < 5; ++i) run_slack(cluster[1], "add task " + std::to_string(i));
  const std::string config = cluster[1].config();
  const std::string file = cluster[1].file("backup");
  const auto back_up = [&] {
    return run_cli(cluster, {"backup", "--config", config, "--to", file});
  };
  ASSERT_EQ(back_up().code, 0);
  std::filesystem::remove(file);
  corrupt_journal(cluster[1].folder());
  const CommandResult refused = back_up();
  EXPECT_EQ(refused.code, 1);
  EXPECT_THAT(refused.output, HasSubstr("the journal of the store is damaged"));
  EXPECT_FALSE(std::filesystem::exists(file));
  EXPECT_THAT(run_cli(cluster, {"doctor", "--config", config}).output, HasSubstr("bad-store"));
}

TEST(RosterCluster, ABackupOfAnotherClusterOfTheSameNameIsNotRestored) {
  LocalCluster other = found_cluster(1);
  ASSERT_TRUE(other[1].start());
  run_slack(other[1], "add secret of others");
  const std::string file = other[1].file("backup");
  const std::string own_config = other[1].config();
  ASSERT_EQ(run_cli(other, {"backup", "--config", own_config, "--to", file}).code, 0);
  LocalCluster cluster = found_cluster(1);
  ASSERT_TRUE(cluster[1].start());
  cluster[1].kill();
  std::filesystem::remove_all(cluster[1].store());
  const auto restore = [&](const std::string& config) {
    return run_cli(cluster, {"restore", file, "--config", config});
  };
  const CommandResult refused = restore(cluster[1].config());
  EXPECT_EQ(refused.code, 1);
  EXPECT_THAT(refused.output, HasSubstr("is from another cluster named"));
  EXPECT_FALSE(std::filesystem::exists(cluster[1].file("store/data.mdb")));
  other[1].kill();
  std::filesystem::remove_all(other[1].store());
  EXPECT_EQ(restore(own_config).code, 0);
}

TEST(RosterCluster, ASuffixReservedByATokenGoesToNoOtherPeer) {
  LocalCluster cluster = found_cluster(1);
  ASSERT_TRUE(cluster[1].start());
  new_join_token(cluster).value();
  const std::string promised = roster_on(cluster[1]).at("invitations").at(0).at("letter");
  const CommandResult given = run_as_operator(cluster, {"peers", "letter", "a", promised});
  EXPECT_EQ(given.code, 1);
  EXPECT_THAT(given.output, HasSubstr("is reserved by the token"));
}

TEST(RosterCluster, AJoinerGetsTheSigningSecretAndTheBotToken) {
  LocalCluster cluster = found_cluster(2);
  ASSERT_TRUE(node::write_new_file(cluster[1].file("bot-token"), "xoxb-test\n"));
  // Nothing listens there.
  cluster[1].merge_settings({{"slack", {{"api_url", "http://127.0.0.1:1/api/"}}}}).value();
  ASSERT_TRUE(cluster[1].start());
  invite_and_join(cluster, cluster[2]).value();
  for (const char* name : {"signing-secret", "bot-token"}) {
    const auto given = node::read_text_file(cluster[2].file(name));
    ASSERT_TRUE(given) << given.error().message;
    EXPECT_EQ(given->text, node::read_text_file(cluster[1].file(name))->text);
    EXPECT_FALSE(given->world_readable);
  }
}

TEST(RosterCluster, AJoinerGetsTheSettingsForSingleSignOn) {
  LocalCluster cluster = found_cluster(2);
  ASSERT_TRUE(node::write_new_file(cluster[1].file("sso"), "hush\n"));
  const auto oidc = nlohmann::json::parse(R"({"url": "https://id.test",
      "client_id": "muster", "client_secret_file": "sso", "user_claim": "slack_id"})");
  cluster[1].merge_settings({{"oidc", oidc}}).value();
  ASSERT_TRUE(cluster[1].start());
  invite_and_join(cluster, cluster[2]).value();
  const std::string config = cluster[2].config();
  EXPECT_EQ(node::load_config(config).value().replica.app.of<slack::OidcSettings>(),
            (slack::OidcSettings{"https://id.test", "muster", "hush", "slack_id", false}));
  EXPECT_THAT(node::read_text_file(config).value().text, Not(HasSubstr("hush")));
  EXPECT_EQ(node::read_text_file(cluster[2].file("sso")).value().text, "hush\n");
}

// Signs a token with any key, cluster name and lifetime, including ones that `muster invite` never
// uses.
gossip::Token forge_token(const tests::LocalPeer& sponsor, const std::string& cluster,
                          const gossip::SigningSeed& signer, std::chrono::seconds valid) {
  const std::string hex = node::read_text_file(sponsor.file("cluster-secret")).value().text;
  gossip::PreSharedKey secret;
  secret.bytes = gossip::private_key_from_hex(hex.substr(0, 64)).value().bytes;
  const std::string own = node::read_text_file(sponsor.file("identity.key")).value().text;
  gossip::Token token;
  token.cluster = cluster;
  token.seed.bytes.fill(42);
  gossip::TokenId id{};
  id.fill(static_cast<std::uint8_t>(valid.count() & 0xff));
  token.permit = make_permit(cluster, signer, id, node::read_clock().wall + valid, 'z',
                             verify_key_of(token.seed));
  token.pre_shared_key = gossip::joining_key(secret, id);
  token.sponsors = {{node::cli::loopback_address(sponsor.peers_port()),
                     public_key_of(gossip::private_key_from_hex(own.substr(0, 64)).value())}};
  return token;
}

TEST(RosterCluster, EveryBadTokenIsRefusedWithAReasonAndLeavesNoFiles) {
  LocalCluster cluster = found_cluster(2);
  ASSERT_TRUE(cluster[1].start());
  const std::string token = new_join_token(cluster).value();
  ASSERT_EQ(join_with_token(cluster, cluster[2], token).code, 0);
  using namespace std::chrono_literals;
  const gossip::SigningSeed signer =
      node::cli::read_operator_key(cluster.folder() / "operator/operator.key").value().seed;
  gossip::SigningSeed unknown_signer;
  unknown_signer.bytes.fill(7);
  const auto text = [](const gossip::Token& token) { return exposed_text(token); };
  const gossip::Token expired = forge_token(cluster[1], "test", signer, -7200s);
  const gossip::Token forged = forge_token(cluster[1], "test", unknown_signer, 3600s);
  const gossip::Token foreign = forge_token(cluster[1], "other", signer, 3601s);
  constexpr int kRefused = 1;
  constexpr int kUnusable = 2;  // No peer was contacted.
  const std::vector<std::tuple<std::string, int, std::string>> cases = {
      {token, kRefused, "already used by b"},
      {text(expired), kRefused, "expired 2 h"},
      {text(forged), kRefused, "not signed by an operator of this cluster"},
      {text(foreign), kRefused, "may be for another cluster"},
      {token.substr(0, token.size() - 9), kUnusable, "is incomplete"},
      {"hello", kUnusable, "begins with muster-join-1."},
  };
  int number = 0;
  for (const auto& [bad, code, sentence] : cases) {
    const int peer = cluster.add("x" + std::to_string(++number)).value();
    const CommandResult refused = join_with_token(cluster, cluster[peer], bad);
    EXPECT_EQ(refused.code, code) << sentence;
    EXPECT_THAT(refused.output, HasSubstr(sentence));
    EXPECT_FALSE(std::filesystem::exists(cluster[peer].folder()));
  }
  // The peer lists every refused attempt that reached it.
  EXPECT_EQ(roster_on(cluster[1])["refused"].size(), 4U);
  EXPECT_EQ(roster_on(cluster[1])["peers"].size(), 2U);
}

// Both tokens are issued before either is used, so both could reserve the suffix b.
TEST(RosterCluster, ConcurrentInvitationsReserveDistinctSuffixesAndCanBeWithdrawn) {
  LocalCluster cluster = found_cluster(4);
  ASSERT_TRUE(cluster[1].start());
  const std::string first = new_join_token(cluster).value();
  const std::string second = new_join_token(cluster).value();
  const std::string third = new_join_token(cluster).value();
  ASSERT_EQ(roster_on(cluster[1])["invitations"].size(), 3U);
  constexpr int kDay = 86'400;
  EXPECT_NEAR(roster_on(cluster[1])["invitations"][0]["expires_in_s"].get<int>(), kDay, 300);
  const CommandResult withdrawn = run_as_operator(cluster, {"invite", "--withdraw", third});
  EXPECT_EQ(withdrawn.code, 0) << withdrawn.output;
  EXPECT_THAT(join_with_token(cluster, cluster[4], third).output,
              HasSubstr("withdrawn by an operator"));
  EXPECT_FALSE(std::filesystem::exists(cluster[4].folder()));
  for (const auto& [peer, token] : {std::pair(2, second), std::pair(3, first)}) {
    const CommandResult joined = join_with_token(cluster, cluster[peer], token);
    ASSERT_EQ(joined.code, 0) << joined.output;
    ASSERT_TRUE(cluster[peer].start());
  }
  const auto roster = roster_on(cluster[1]);
  EXPECT_EQ(roster["peers"][1]["letter"], "c");
  EXPECT_EQ(roster["peers"][2]["letter"], "b");
  EXPECT_EQ(roster["invitations"].size(), 0U);
  EXPECT_THAT(run_as_operator(cluster, {"peers", "letter", "b", "b"}).output,
              HasSubstr("belongs to c"));
  const CommandResult set_suffix = run_as_operator(cluster, {"peers", "letter", "b", "x"});
  EXPECT_EQ(set_suffix.code, 0) << set_suffix.output;
  EXPECT_EQ(roster_on(cluster[1])["peers"][1]["letter"], "x");
}

TEST(RosterCluster, RemovingTheConnectedPeerNeedsForceAndARemovedPeerCannotDrain) {
  LocalCluster cluster = found_cluster(2);
  cluster.start_all().value();
  ASSERT_TRUE(poll_until([&] { return links_on(cluster[1]) == 1; }));
  const CommandResult asked = run_as_operator(cluster, {"peers", "remove", "a"});
  EXPECT_EQ(asked.code, 1);
  EXPECT_THAT(asked.output,
              AllOf(HasSubstr("the peer that this command is connected to"), HasSubstr("--force")));
  ASSERT_EQ(run_as_operator(cluster, {"peers", "remove", "b", "--force"}).code, 0);
  const CommandResult drained = run_as_operator(cluster, {"peers", "drain", "b"});
  EXPECT_EQ(drained.code, 1);
  EXPECT_THAT(drained.output, HasSubstr("was removed permanently"));
  const CommandResult again = run_as_operator(cluster, {"peers", "remove", "b"});
  EXPECT_EQ(again.code, 0);
  EXPECT_THAT(again.output, HasSubstr("was already removed"));
}

TEST(RosterCluster, RemovingAnOfflinePeerNeedsForceAndWarnsOfDataLoss) {
  LocalCluster cluster = found_cluster(2);
  cluster.start_all().value();
  ASSERT_TRUE(poll_until([&] { return links_on(cluster[1]) == 1; }));
  tests::await_convergence(cluster, {1, 2});
  cluster[2].kill();
  ASSERT_TRUE(poll_until([&] { return links_on(cluster[1]) == 0; }));
  const CommandResult refused = run_as_operator(cluster, {"peers", "remove", "b"});
  EXPECT_EQ(refused.code, 1);
  EXPECT_THAT(refused.output, AllOf(HasSubstr("b is unreachable"), HasSubstr("--force")));
  EXPECT_EQ(roster_on(cluster[1])["peers"][1]["name"], "b");  // It stays visible.
  const CommandResult forced = run_as_operator(cluster, {"peers", "remove", "b", "--force"});
  EXPECT_EQ(forced.code, 0) << forced.output;
  EXPECT_THAT(forced.output, HasSubstr("may exist on no other peer.\n"));
  EXPECT_EQ(roster_on(cluster[1])["peers"][1]["state"], "removed");
}

TEST(RosterCluster, APeerFolderGivenAsDataDirLeadsToItsConfiguration) {
  LocalCluster cluster = found_cluster(1);
  const CommandResult asked = run_cli(cluster, {"status", "--data", cluster[1].folder().string()});
  EXPECT_EQ(asked.code, 2);
  EXPECT_THAT(asked.output, HasSubstr("use --config " + cluster[1].config()));
}

}  // namespace
