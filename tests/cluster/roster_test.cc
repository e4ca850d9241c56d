// Real peers that join, drain and are removed while the cluster runs.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <tuple>

#include "node/config/config.h"
#include "node/os/text_file.h"
#include "slack/domain/people/oidc_settings.h"
#include "tests/cluster/roster_cluster.h"

namespace {

using testing::HasSubstr;
using testing::Not;
using tests::CommandResult;
using tests::RosterCluster;

TEST(RosterCluster, PeersJoinByTokenDrainAndAreRemovedWhileItRuns) {
  RosterCluster cluster;
  ASSERT_TRUE(cluster.serve("a"));
  for (const char* name : {"b", "c"}) {
    const CommandResult joined = cluster.join(name, cluster.invite());
    ASSERT_EQ(joined.code, 0) << joined.output;
    ASSERT_TRUE(cluster.serve(name));
  }
  EXPECT_THAT(cluster.say("a", "add disk full"), HasSubstr("disk full"));

  const std::string token = cluster.invite();
  const CommandResult joined = cluster.join("d", token);
  ASSERT_EQ(joined.code, 0) << joined.output;
  ASSERT_TRUE(cluster.serve("d"));
  for (const char* name : {"a", "b", "c", "d"}) {
    EXPECT_TRUE(cluster.eventually([&] { return cluster.linked(name) == 3; })) << name;
    EXPECT_TRUE(cluster.eventually([&] { return cluster.get(name, "/readyz") == "ready\n"; }))
        << name << ": " << cluster.get(name, "/readyz");
  }
  EXPECT_THAT(cluster.say("d", "list all"), HasSubstr("disk full"));
  EXPECT_THAT(cluster.say("d", "add from the fourth"), HasSubstr("from the fourth"));
  EXPECT_TRUE(cluster.eventually(
      [&] { return cluster.say("a", "list all").find("from the fourth") != std::string::npos; }));

  const CommandResult drained = cluster.operate({"peers", "drain", "d"});
  EXPECT_EQ(drained.code, 0) << drained.output;
  EXPECT_TRUE(cluster.eventually([&] { return cluster.get("d", "/readyz") == "draining\n"; }));
  EXPECT_THAT(cluster.say("d", "add while it drains"), HasSubstr("while it drains"));
  EXPECT_TRUE(cluster.eventually(
      [&] { return cluster.say("a", "list all").find("while it drains") != std::string::npos; }));

  const CommandResult removed = cluster.operate({"peers", "remove", "d"});
  EXPECT_EQ(removed.code, 0) << removed.output;
  for (const char* name : {"a", "b", "c"}) {
    EXPECT_TRUE(cluster.eventually([&] { return cluster.linked(name) == 2; })) << name;
  }
  EXPECT_TRUE(cluster.eventually([&] { return cluster.get("d", "/readyz") == "removed\n"; }));
  EXPECT_THAT(cluster.say("d", "add too late"), AllOf(HasSubstr("was removed from its cluster"),
                                                      HasSubstr("muster: the peer answered 503")));

  // The removal survives a restart of either side.
  ASSERT_TRUE(cluster.serve("d"));
  ASSERT_TRUE(cluster.serve("a"));
  EXPECT_TRUE(cluster.eventually([&] { return cluster.linked("a") == 2; }));
  EXPECT_EQ(cluster.linked("d"), 0);
  EXPECT_THAT(cluster.say("a", "list all"),
              AllOf(HasSubstr("from the fourth"), HasSubstr("while it drains"),
                    Not(HasSubstr("too late"))));
}

// The founder's membership file lists only itself. It must not mistake its empty store for a new
// cluster and acknowledge writes that no other peer receives.
TEST(RosterCluster, AFounderThatLostItsStoreServesNothingUntilItHasResynced) {
  RosterCluster cluster;
  ASSERT_TRUE(cluster.serve("a"));
  ASSERT_TRUE(cluster.serve("a"));
  EXPECT_EQ(cluster.get("a", "/readyz"), "ready\n") << "it has lost nothing";
  const CommandResult joined = cluster.join("b", cluster.invite());
  ASSERT_EQ(joined.code, 0) << joined.output;
  ASSERT_TRUE(cluster.serve("b"));
  ASSERT_TRUE(cluster.eventually([&] { return cluster.get("b", "/readyz") == "ready\n"; }));
  EXPECT_THAT(cluster.say("b", "add disk full"), HasSubstr("disk full"));
  for (const char* name : {"a", "b"}) cluster.kill(name);
  std::filesystem::remove_all(cluster.dir("a") + "/store");
  cluster.serve("a");
  EXPECT_EQ(cluster.get("a", "/readyz"), "catching up\n");
  EXPECT_THAT(cluster.say("a", "add alone"), HasSubstr("nothing was changed"));
  ASSERT_TRUE(cluster.serve("b"));
  EXPECT_TRUE(cluster.eventually([&] { return cluster.get("a", "/readyz") == "ready\n"; }));
  EXPECT_THAT(cluster.say("a", "list all"), AllOf(HasSubstr("disk full"), Not(HasSubstr("alone"))));
}

TEST(RosterCluster, AStoreWithCorruptPagesIsSetAsideAndResynced) {
  RosterCluster cluster;
  ASSERT_TRUE(cluster.serve("a"));
  const CommandResult joined = cluster.join("b", cluster.invite());
  ASSERT_EQ(joined.code, 0) << joined.output;
  ASSERT_TRUE(cluster.serve("b"));
  ASSERT_TRUE(cluster.eventually([&] { return cluster.linked("b") == 1; }));
  EXPECT_THAT(cluster.say("a", "add disk full"), HasSubstr("disk full"));
  cluster.kill("b");
  const std::string data = cluster.dir("b") + "/store/data.mdb";
  const auto size = std::filesystem::file_size(data);
  std::ofstream(data, std::ios::binary) << std::string(size, '\x5a');
  ASSERT_TRUE(cluster.serve("b"));
  EXPECT_TRUE(cluster.eventually([&] { return cluster.get("b", "/readyz") == "ready\n"; }));
  EXPECT_THAT(cluster.say("b", "list all"), HasSubstr("disk full"));
  const CommandResult doctor =
      cluster.muster({"doctor", "--config", cluster.dir("b") + "/config.json"});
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
  RosterCluster cluster;
  cluster.configure("a", "/drain_ms", 0);
  ASSERT_TRUE(cluster.serve("a"));
  for (int i = 0; i < 5; ++i) cluster.say("a", "add task " + std::to_string(i));
  corrupt_journal(cluster.dir("a"));
  ASSERT_TRUE(cluster.stop("a"));
  ASSERT_TRUE(cluster.serve("a"));
  const std::string tasks = cluster.say("a", "list");
  for (int i = 0; i < 5; ++i) EXPECT_THAT(tasks, HasSubstr("task " + std::to_string(i)));
}

// Such a backup would be nearly empty, yet look valid.
TEST(RosterCluster, BackupRefusesAJournalThatWasCorruptedWhileThePeerRuns) {
  RosterCluster cluster;
  ASSERT_TRUE(cluster.serve("a"));
  for (int i = 0; i < 5; ++i) cluster.say("a", "add task " + std::to_string(i));
  const std::string config = cluster.dir("a") + "/config.json";
  const std::string file = cluster.dir("a") + "/backup";
  const auto back_up = [&] { return cluster.muster({"backup", "--config", config, "--to", file}); };
  ASSERT_EQ(back_up().code, 0);
  std::filesystem::remove(file);
  corrupt_journal(cluster.dir("a"));
  const CommandResult refused = back_up();
  EXPECT_EQ(refused.code, 1);
  EXPECT_THAT(refused.output, HasSubstr("the journal of the store is damaged"));
  EXPECT_FALSE(std::filesystem::exists(file));
  EXPECT_THAT(cluster.muster({"doctor", "--config", config}).output, HasSubstr("bad-store"));
}

TEST(RosterCluster, ABackupOfAnotherClusterOfTheSameNameIsNotRestored) {
  RosterCluster other;
  ASSERT_TRUE(other.serve("a"));
  other.say("a", "add secret of others");
  const std::string file = other.dir("a") + "/backup";
  const std::string own_config = other.dir("a") + "/config.json";
  ASSERT_EQ(other.muster({"backup", "--config", own_config, "--to", file}).code, 0);
  RosterCluster cluster;
  ASSERT_TRUE(cluster.serve("a"));
  cluster.kill("a");
  std::filesystem::remove_all(cluster.dir("a") + "/store");
  const auto restore = [&](const std::string& config) {
    return cluster.muster({"restore", file, "--config", config});
  };
  const CommandResult refused = restore(cluster.dir("a") + "/config.json");
  EXPECT_EQ(refused.code, 1);
  EXPECT_THAT(refused.output, HasSubstr("is from another cluster named"));
  EXPECT_FALSE(std::filesystem::exists(cluster.dir("a") + "/store/data.mdb"));
  other.kill("a");
  std::filesystem::remove_all(other.dir("a") + "/store");
  EXPECT_EQ(restore(own_config).code, 0);
}

TEST(RosterCluster, ASuffixReservedByATokenGoesToNoOtherPeer) {
  RosterCluster cluster;
  ASSERT_TRUE(cluster.serve("a"));
  cluster.invite();
  const std::string promised = cluster.peers("a").at("invitations").at(0).at("letter");
  const CommandResult given = cluster.operate({"peers", "letter", "a", promised});
  EXPECT_EQ(given.code, 1);
  EXPECT_THAT(given.output, HasSubstr("is reserved by the token"));
}

TEST(RosterCluster, AJoinerGetsTheSigningSecretAndTheBotToken) {
  RosterCluster cluster;
  ASSERT_TRUE(node::write_new_file(cluster.dir("a") + "/bot-token", "xoxb-test\n"));
  cluster.configure("a", "/slack/api_url", "http://127.0.0.1:1/api/");  // Nothing listens there.
  ASSERT_TRUE(cluster.serve("a"));
  const CommandResult joined = cluster.join("b", cluster.invite());
  ASSERT_EQ(joined.code, 0) << joined.output;
  for (const char* name : {"signing-secret", "bot-token"}) {
    const auto given = node::read_text_file(cluster.dir("b") + "/" + name);
    ASSERT_TRUE(given) << given.error().message;
    EXPECT_EQ(given->text, node::read_text_file(cluster.dir("a") + "/" + name)->text);
    EXPECT_FALSE(given->world_readable);
  }
}

TEST(RosterCluster, AJoinerGetsTheSettingsForSingleSignOn) {
  RosterCluster cluster;
  ASSERT_TRUE(node::write_new_file(cluster.dir("a") + "/sso", "hush\n"));
  cluster.configure("a", "/oidc", nlohmann::json::parse(R"({"url": "https://id.test",
      "client_id": "muster", "client_secret_file": "sso", "user_claim": "slack_id"})"));
  ASSERT_TRUE(cluster.serve("a"));
  const CommandResult joined = cluster.join("b", cluster.invite());
  ASSERT_EQ(joined.code, 0) << joined.output;
  const std::string config = cluster.dir("b") + "/config.json";
  EXPECT_EQ(node::load_config(config).value().replica.app.of<slack::OidcSettings>(),
            (slack::OidcSettings{"https://id.test", "muster", "hush", "slack_id", false}));
  EXPECT_THAT(node::read_text_file(config).value().text, Not(HasSubstr("hush")));
  EXPECT_EQ(node::read_text_file(cluster.dir("b") + "/sso").value().text, "hush\n");
}

TEST(RosterCluster, EveryBadTokenIsRefusedWithAReasonAndLeavesNoFiles) {
  RosterCluster cluster;
  ASSERT_TRUE(cluster.serve("a"));
  const std::string token = cluster.invite();
  ASSERT_EQ(cluster.join("b", token).code, 0);
  using namespace std::chrono_literals;
  gossip::SigningSeed unknown_signer;
  unknown_signer.bytes.fill(7);
  const auto text = [](const gossip::Token& token) { return exposed_text(token); };
  const gossip::Token expired = cluster.forge("test", cluster.operator_seed(), -7200s);
  const gossip::Token forged = cluster.forge("test", unknown_signer, 3600s);
  const gossip::Token foreign = cluster.forge("other", cluster.operator_seed(), 3601s);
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
    const std::string name = "x" + std::to_string(++number);
    const CommandResult refused = cluster.join(name, bad);
    EXPECT_EQ(refused.code, code) << sentence;
    EXPECT_THAT(refused.output, HasSubstr(sentence));
    EXPECT_FALSE(std::filesystem::exists(cluster.dir(name)));
  }
  // The peer lists every refused attempt that reached it.
  EXPECT_EQ(cluster.peers("a")["refused"].size(), 4U);
  EXPECT_EQ(cluster.peers("a")["peers"].size(), 2U);
}

// Both tokens are issued before either is used, so both could reserve the suffix b.
TEST(RosterCluster, ConcurrentInvitationsReserveDistinctSuffixesAndCanBeWithdrawn) {
  RosterCluster cluster;
  ASSERT_TRUE(cluster.serve("a"));
  const std::string first = cluster.invite();
  const std::string second = cluster.invite();
  const std::string third = cluster.invite();
  ASSERT_EQ(cluster.peers("a")["invitations"].size(), 3U);
  constexpr int kDay = 86'400;
  EXPECT_NEAR(cluster.peers("a")["invitations"][0]["expires_in_s"].get<int>(), kDay, 300);
  const CommandResult withdrawn = cluster.operate({"invite", "--withdraw", third});
  EXPECT_EQ(withdrawn.code, 0) << withdrawn.output;
  EXPECT_THAT(cluster.join("d", third).output, HasSubstr("withdrawn by an operator"));
  EXPECT_FALSE(std::filesystem::exists(cluster.dir("d")));
  for (const auto& [name, token] : {std::pair("b", second), std::pair("c", first)}) {
    const CommandResult joined = cluster.join(name, token);
    ASSERT_EQ(joined.code, 0) << joined.output;
    ASSERT_TRUE(cluster.serve(name));
  }
  const auto roster = cluster.peers("a");
  EXPECT_EQ(roster["peers"][1]["letter"], "c");
  EXPECT_EQ(roster["peers"][2]["letter"], "b");
  EXPECT_EQ(roster["invitations"].size(), 0U);
  EXPECT_THAT(cluster.operate({"peers", "letter", "b", "b"}).output, HasSubstr("belongs to c"));
  const CommandResult set_suffix = cluster.operate({"peers", "letter", "b", "x"});
  EXPECT_EQ(set_suffix.code, 0) << set_suffix.output;
  EXPECT_EQ(cluster.peers("a")["peers"][1]["letter"], "x");
}

TEST(RosterCluster, RemovingTheConnectedPeerNeedsForceAndARemovedPeerCannotDrain) {
  RosterCluster cluster;
  ASSERT_TRUE(cluster.serve("a"));
  ASSERT_EQ(cluster.join("b", cluster.invite()).code, 0);
  ASSERT_TRUE(cluster.serve("b"));
  ASSERT_TRUE(cluster.eventually([&] { return cluster.linked("a") == 1; }));
  const CommandResult asked = cluster.operate({"peers", "remove", "a"});
  EXPECT_EQ(asked.code, 1);
  EXPECT_THAT(asked.output,
              AllOf(HasSubstr("the peer that this command is connected to"), HasSubstr("--force")));
  ASSERT_EQ(cluster.operate({"peers", "remove", "b", "--force"}).code, 0);
  const CommandResult drained = cluster.operate({"peers", "drain", "b"});
  EXPECT_EQ(drained.code, 1);
  EXPECT_THAT(drained.output, HasSubstr("was removed permanently"));
  const CommandResult again = cluster.operate({"peers", "remove", "b"});
  EXPECT_EQ(again.code, 0);
  EXPECT_THAT(again.output, HasSubstr("was already removed"));
}

TEST(RosterCluster, RemovingAnOfflinePeerNeedsForceAndWarnsOfDataLoss) {
  RosterCluster cluster;
  ASSERT_TRUE(cluster.serve("a"));
  ASSERT_EQ(cluster.join("b", cluster.invite()).code, 0);
  ASSERT_TRUE(cluster.serve("b"));
  ASSERT_TRUE(cluster.eventually([&] { return cluster.linked("a") == 1; }));
  cluster.kill("b");
  ASSERT_TRUE(cluster.eventually([&] { return cluster.linked("a") == 0; }));
  const CommandResult refused = cluster.operate({"peers", "remove", "b"});
  EXPECT_EQ(refused.code, 1);
  EXPECT_THAT(refused.output, AllOf(HasSubstr("b is unreachable"), HasSubstr("--force")));
  EXPECT_EQ(cluster.peers("a")["peers"][1]["name"], "b");  // It stays visible.
  const CommandResult forced = cluster.operate({"peers", "remove", "b", "--force"});
  EXPECT_EQ(forced.code, 0) << forced.output;
  EXPECT_THAT(forced.output, HasSubstr("may exist on no other peer"));
  EXPECT_EQ(cluster.peers("a")["peers"][1]["state"], "removed");
}

TEST(RosterCluster, APeerFolderGivenAsDataDirLeadsToItsConfiguration) {
  RosterCluster cluster;
  const CommandResult asked = cluster.muster({"status", "--data", cluster.dir("a")});
  EXPECT_EQ(asked.code, 2);
  EXPECT_THAT(asked.output, HasSubstr("use --config " + cluster.dir("a") + "/config.json"));
}

}  // namespace
