// `muster admins` against real peers, and the exit code of commands with unusable input.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/stat.h>

#include <filesystem>
#include <nlohmann/json.hpp>

#include "node/demo/harness/loopback_port.h"
#include "node/demo/language/people.h"
#include "tests/cluster/cluster.h"
#include "tests/support/places.h"

namespace {

namespace fs = std::filesystem;
using nlohmann::json;
using testing::AllOf;
using testing::HasSubstr;
using testing::Not;
using tests::LocalCluster;
using tests::run_muster;

struct Admins : testing::Test {
  std::string admins(int peer, std::vector<std::string> command, int expected = 0) {
    command.insert(command.begin(), "admins");
    command.insert(command.end(), {"--config", cluster[peer].config()});
    return run_muster(std::move(command), expected);
  }

  // Queries a peer using only its address and a token.
  std::string look(int peer, const std::string& token_file, int expected) {
    const auto port = static_cast<std::uint16_t>(cluster[peer].admin_port());
    return run_muster(
        {"status", "--address", node::cli::loopback_address(port), "--token-file", token_file},
        expected);
  }

  LocalCluster cluster = tests::start_listed();
};

TEST_F(Admins, ATokenWorksOnEveryPeerUntilItIsRevoked) {
  const std::string file = cluster[1].file("alice.token");
  EXPECT_THAT(admins(1, {"grant", "alice", "--to", file, "--wait", "all", "--timeout", "60s"}),
              HasSubstr("alice has the role reader"));
  struct stat info{};
  ASSERT_EQ(::stat(file.c_str(), &info), 0);
  EXPECT_EQ(info.st_mode & 0777, 0600U);
  for (int peer = 1; peer <= 3; ++peer) EXPECT_THAT(look(peer, file, 0), HasSubstr("linked"));
  const auto as_alice =
      run_muster({"config", "set", "k", "v", "--address",
                  node::cli::loopback_address(cluster[2].admin_port()), "--token-file", file},
                 1);
  EXPECT_THAT(as_alice, HasSubstr("\"alice\" has the role reader"));
  EXPECT_THAT(admins(2, {"list"}), HasSubstr("alice  reader  granted  operator"));
  EXPECT_THAT(admins(3, {"revoke", "alice", "--wait", "all", "--timeout", "60s"}),
              AllOf(HasSubstr("alice is revoked permanently"), HasSubstr("durable on")));
  for (int peer = 1; peer <= 3; ++peer) {
    EXPECT_THAT(look(peer, file, 1), HasSubstr("does not know this token"));
  }
  EXPECT_THAT(admins(1, {"grant", "alice"}, 1), HasSubstr("was revoked permanently"));
  EXPECT_THAT(admins(2, {"list", "--json"}), HasSubstr("\"state\":\"revoked\""));
}

TEST_F(Admins, RevokeCountsTheFiringAlertsThatAnotherTokenCanContinue) {
  const auto send = [&](const std::string& granted, const json& event) {
    const node::cli::AdminOptions options{"",
                                          "",
                                          {node::cli::loopback_address(cluster[1].admin_port())},
                                          json::parse(granted).value("token", "")};
    auto client = node::cli::AdminClient::open(options);
    return client.value().ask("POST", "/api/v1/alerts/generic", event).value().value("action", "");
  };
  send(admins(1, {"grant", "mon", "--role", "alerts", "--json"}), {{"title", "Disk"}});
  EXPECT_THAT(admins(1, {"revoke", "mon"}),
              AllOf(HasSubstr("1 firing alert"), HasSubstr("mon.v2")));
  EXPECT_EQ(send(admins(1, {"grant", "icinga", "--continues", "mon", "--json"}),
                 {{"title", "Disk"}, {"status", "resolved"}}),
            "updated");
  EXPECT_EQ(json::parse(admins(1, {"revoke", "mon", "--json"}))["firing_alerts"], 0);
}

TEST_F(Admins, ARefusedGrantLeavesNoTokenAndATokenCanBePrintedAsJson) {
  const json made =
      json::parse(admins(1, {"grant", "bob", "--role", "operator", "--to", "-", "--json"}));
  EXPECT_EQ(made["name"], "bob");
  EXPECT_THAT(made["token"].get<std::string>(), testing::StartsWith("bob."));
  const std::string file = cluster[1].file("bob.token");
  EXPECT_THAT(admins(1, {"grant", "bob", "--to", file}, 1), HasSubstr("bob"));
  EXPECT_FALSE(fs::exists(file));
  EXPECT_THAT(admins(1, {"grant", "carol", "--wait", "bogus"}, 2), HasSubstr("wait must be local"));
}

TEST_F(Admins, UnusableInputExitsWith2AndAnEmptyWaitNamesNoPeer) {
  const std::string missing = cluster[1].config() + ".missing";
  EXPECT_THAT(run_muster({"status", "--config", missing}, 2), HasSubstr("missing"));
  const std::string channel = "T0MUSTER/C0NONE";
  EXPECT_THAT(run_muster({"forget", "--channel", channel, "--yes", "--config", cluster[1].config(),
                          "--wait", "bogus"},
                         2),
              HasSubstr("wait must be local"));
  EXPECT_THAT(
      run_muster({"forget", "--channel", "C0NONE", "--yes", "--config", cluster[1].config()}, 2),
      HasSubstr("a workspace id, a slash"));
  EXPECT_THAT(admins(1, {"grant", "no name!"}, 2), HasSubstr("name"));
  EXPECT_THAT(admins(1, {"grant", "dora", "--wait", "5"}, 2), HasSubstr("wait"));
  tests::send_to(cluster[1], tests::UserCommand{.text = "add x", .channel = "room"});
  const std::string room = "T0MUSTER/" + node::cli::channel_id_of("room");
  EXPECT_THAT(run_muster({"forget", "--channel", room, "--yes", "--config", cluster[1].config()}),
              AllOf(HasSubstr("Purged 1 task"), Not(HasSubstr("not known to be durable"))));
}

TEST(Init, KeepsTheOperatorsKeysOutOfThePeersFolder) {
  const tests::TemporaryFolder folder;
  const std::string dir = (folder.path() / "a").string();
  for (const char* inside : {"", "/", "/keys", "/../a/keys"}) {
    EXPECT_THAT(run_muster({"init", "--name", "a", "--cluster", "demo", "--dir", dir,
                            "--operator-dir", dir + inside},
                           2),
                HasSubstr("is inside the peer's directory"));
  }
  EXPECT_FALSE(fs::exists(dir));
}

// A failed attempt must leave no file that blocks the corrected command.
TEST(Init, ARefusedInitLeavesNoKey) {
  tests::TemporaryFolder folder;
  const std::string keys = (folder.path() / "keys").string();
  const auto init = [&](const std::string& name, const std::string& operator_dir, int expected) {
    return run_muster({"init", "--name", name, "--cluster", "demo", "--dir", (folder.path() / name),
                       "--operator-dir", operator_dir},
                      expected);
  };
  init("a", keys, 0);
  init("b", keys, 2);
  EXPECT_FALSE(fs::exists(folder.path() / "b" / "identity.key"));
  init("b", keys + "-of-b", 0);
}

}  // namespace
