// The findings of `muster doctor` on misconfigured real peers.
#include <fcntl.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <iostream>
#include <memory>
#include <nlohmann/json.hpp>

#include "crdt/base/rng.h"
#include "gossip/crypto/noise_keys.h"
#include "node/cli/common/slack_request.h"
#include "node/demo/harness/loopback_port.h"
#include "node/demo/harness/poll_until.h"
#include "node/demo/prompt/slack.h"
#include "node/net/http_client.h"
#include "node/os/clock.h"
#include "node/os/entropy.h"
#include "tests/support/places.h"
#include "tests/support/process.h"

namespace {

using nlohmann::json;
using testing::AllOf;
using testing::HasSubstr;
using tests::Process;
namespace fs = std::filesystem;

constexpr const char* kSecret = "8f742231b10e8888abcd99yyyzzz85a5";
constexpr std::chrono::seconds kAnswerWithin{60};

struct Peer {
  std::string name;
  fs::path dir;
  gossip::PublicKey key;
  std::uint16_t slack = 0, admin = 0, peers = 0;

  [[nodiscard]] std::string config() const { return (dir / "config.json").string(); }
  [[nodiscard]] std::string store() const { return (dir / "store").string(); }
};

struct Diagnosis {
  int code = 0;
  std::string text;
  json found;

  // Returns the text of the finding with this code, or "" if there is none.
  [[nodiscard]] std::string words(const std::string& name) const {
    for (const json& finding : found.value("findings", json::array())) {
      if (finding["name"] == name)
        return finding["what"].get<std::string>() +
               ". Action: " + finding["todo"].get<std::string>();
    }
    return {};
  }
};

class Doctor : public testing::Test {
 protected:
  Peer make(const std::string& name, const std::string& cluster = "demo") {
    Peer peer;
    peer.name = name;
    peer.dir = folder.path() / name;
    fs::create_directories(peer.dir);
    const gossip::PrivateKey identity = gossip::draw_private_key(rng);
    peer.key = gossip::public_key_of(identity);
    write(peer.dir / "identity.key", gossip::exposed_hex(identity) + "\n");
    write(peer.dir / "signing-secret", std::string(kSecret) + "\n");
    const auto ports = node::cli::free_loopback_ports(3);
    EXPECT_TRUE(ports);
    peer.slack = (*ports)[0];
    peer.admin = (*ports)[1];
    peer.peers = (*ports)[2];
    const json config = {
        {"name", name},
        {"letter", name.substr(0, 1)},
        {"data_dir", "store"},
        {"identity_file", "identity.key"},
        {"drain_ms", 0},
        {"slack", {{"listen", at(peer.slack)}, {"signing_secret_file", "signing-secret"}}},
        {"admin", {{"listen", at(peer.admin)}}},
        {"peers", {{"listen", at(peer.peers)}, {"cluster", cluster}, {"list", json::array()}}},
        {"store", {{"disk_reserve_bytes", 0}}},
        {"limits", {{"connections", 64}}}};
    write(peer.config(), config.dump(2));
    return peer;
  }

  static std::string at(std::uint16_t port) { return "127.0.0.1:" + std::to_string(port); }

  static void write(const fs::path& path, const std::string& text) {
    std::ofstream(path) << text;
    ::chmod(path.c_str(), 0600);
  }

  static void edit(const Peer& peer, const char* pointer, const json& value) {
    std::ifstream in(peer.config());
    json config = json::parse(in);
    config[json::json_pointer(pointer)] = value;
    write(peer.config(), config.dump(2));
  }

  // Adds `other` to the peer list of `peer`, but not the reverse.
  static void list(const Peer& peer, const Peer& other) {
    edit(peer, "/peers/list/-",
         {{"name", other.name}, {"address", at(other.peers)}, {"public_key", to_hex(other.key)}});
  }

  Process& start(const Peer& peer) {
    return start({tests::muster_binary(), "serve", "--config", peer.config()});
  }
  Process& start(const std::vector<std::string>& command) {
    running.push_back(std::make_unique<Process>(command));
    EXPECT_TRUE(running.back()->read_until("listening slack=")) << running.back()->output();
    return *running.back();
  }

  static node::HttpAnswer say(const Peer& peer, const std::string& secret,
                              std::chrono::seconds ago) {
    node::cli::SlashCommand command;
    command.text = "list";
    command.trigger_id = node::cli::fresh_trigger_id();
    const auto now =
        std::chrono::floor<std::chrono::seconds>(node::read_clock().wall.time_since_epoch());
    node::HttpClient client("127.0.0.1", peer.slack, kAnswerWithin);
    const auto answer = client.call(node::cli::signed_call(command, secret, now - ago));
    EXPECT_TRUE(answer);
    return answer ? *answer : node::HttpAnswer{};
  }

  static Diagnosis examine(const Peer& peer) {
    Diagnosis diagnosis;
    Process as_text({tests::muster_binary(), "doctor", "--config", peer.config()});
    diagnosis.code = as_text.finish();
    diagnosis.text = as_text.output();
    Process as_json({tests::muster_binary(), "doctor", "--config", peer.config(), "--json"});
    EXPECT_EQ(as_json.finish(), diagnosis.code);
    diagnosis.found = json::parse(as_json.output(), nullptr, false);
    EXPECT_TRUE(diagnosis.found.is_object()) << as_json.output();
    EXPECT_EQ(diagnosis.found["healthy"], diagnosis.code == 0);
    std::cout << diagnosis.text << "\n";
    return diagnosis;
  }

  tests::TemporaryFolder folder;
  crdt::Rng rng{node::seed_from_system()};
  std::vector<std::unique_ptr<Process>> running;
};

TEST_F(Doctor, FindsNothingOnAHealthyPair) {
  const Peer a = make("a");
  const Peer b = make("b");
  list(a, b);
  list(b, a);
  start(a);
  Process& second = start(b);
  ASSERT_TRUE(second.read_until("linked with a")) << second.output();
  EXPECT_EQ(say(a, kSecret, std::chrono::seconds(0)).status, 200);
  const Diagnosis found = examine(a);
  EXPECT_EQ(found.code, 0) << found.text;
  EXPECT_THAT(found.text, AllOf(HasSubstr("a: no problems found"), HasSubstr("links with 1 peer")));
}

TEST_F(Doctor, FindsAnUnknownConfigurationKey) {
  const Peer a = make("a");
  edit(a, "/slack/lisen", "x");
  const Diagnosis found = examine(a);
  EXPECT_EQ(found.code, 1);
  EXPECT_THAT(found.words("bad-configuration"),
              AllOf(HasSubstr("slack.lisen"), HasSubstr("did you mean \"listen\"?")));
}

TEST_F(Doctor, DoesNotBlameARunningPeerForAVariableThatOnlyItHas) {
  const Peer a = make("a");
  edit(a, "/paging/ntfy", {{"url", "http://127.0.0.1:9"}, {"token_env", "MUSTER_TEST_NTFY"}});
  EXPECT_THAT(examine(a).words("bad-configuration"), HasSubstr("MUSTER_TEST_NTFY"));
  start({"/usr/bin/env", "MUSTER_TEST_NTFY=tk_1", tests::muster_binary(), "serve", "--config",
         a.config()});
  const Diagnosis found = examine(a);
  EXPECT_EQ(found.code, 0) << found.text;
  EXPECT_THAT(found.text, HasSubstr("this shell lacks a variable"));
}

// A running peer is unaffected by a later mistake in its file.
TEST_F(Doctor, DoesNotReportAPeerAsStoppedIfItsConfigurationIsInvalid) {
  const Peer a = make("a");
  Process& serving = start(a);
  write(a.config(), "{");
  ASSERT_TRUE(serving.read_until("cannot reload")) << serving.output();
  const Diagnosis found = examine(a);
  EXPECT_EQ(found.code, 1);
  EXPECT_EQ(found.found["running"], true);
  EXPECT_THAT(found.words("bad-configuration"), HasSubstr("invalid JSON"));
  EXPECT_THAT(found.words("failed-reload"),
              AllOf(HasSubstr("keeps its old settings"), HasSubstr("invalid JSON")));
}

TEST_F(Doctor, FindsAStoppedPeerWithoutAStore) {
  const Diagnosis found = examine(make("a"));
  EXPECT_EQ(found.code, 1);
  EXPECT_EQ(found.found["running"], false);
  EXPECT_THAT(found.words("not-running"), HasSubstr("muster serve"));
  EXPECT_THAT(found.words("no-store"), HasSubstr("first start creates one"));
}

TEST_F(Doctor, FindsWorldReadableSecrets) {
  const Peer a = make("a");
  start(a);
  ::chmod((a.dir / "signing-secret").c_str(), 0644);
  ::chmod((a.dir / "store" / "operator.token").c_str(), 0644);
  const Diagnosis found = examine(a);
  EXPECT_EQ(found.code, 1);
  EXPECT_EQ(found.found["findings"].size(), 2U);
  for (const json& finding : found.found["findings"]) EXPECT_EQ(finding["name"], "exposed-secret");
  EXPECT_THAT(found.text, AllOf(HasSubstr("signing-secret"), HasSubstr("operator.token"),
                                HasSubstr("chmod 600")));
}

TEST_F(Doctor, FindsAStoreThatAnotherProcessHolds) {
  const Peer a = make("a");
  Process& peer = start(a);
  peer.signal(SIGTERM);
  ASSERT_EQ(peer.finish(), 0);
  const int lock = ::open((a.store() + "/lock").c_str(), O_RDWR | O_CLOEXEC);
  ASSERT_EQ(::flock(lock, LOCK_EX | LOCK_NB), 0);
  const Diagnosis found = examine(a);
  ::close(lock);
  EXPECT_EQ(found.code, 1);
  EXPECT_THAT(found.words("locked-store"), AllOf(HasSubstr("process "), HasSubstr("ps -p")));
}

TEST_F(Doctor, FindsAPortInUse) {
  const Peer a = make("a");
  const Peer b = make("b");
  start(a);
  edit(b, "/slack/listen", at(a.slack));
  const Diagnosis found = examine(b);
  EXPECT_EQ(found.code, 1);
  EXPECT_THAT(found.words("port-taken"), AllOf(HasSubstr(at(a.slack)), HasSubstr("ss -ltnp")));
}

TEST_F(Doctor, FindsAWrongSigningSecret) {
  const Peer a = make("a");
  start(a);
  for (int i = 0; i < 3; ++i) {
    EXPECT_EQ(say(a, "the secret of another app", std::chrono::seconds(0)).status, 401);
  }
  const Diagnosis found = examine(a);
  EXPECT_EQ(found.code, 1);
  EXPECT_THAT(found.words("wrong-secret"),
              AllOf(HasSubstr("3 requests"), HasSubstr("Signing Secret"), HasSubstr("restart")));
}

// The peer has received no Slack request, so the finding relies on the other peers.
TEST_F(Doctor, FindsThatAPeerHasAnotherSigningSecret) {
  const Peer a = make("a");
  const Peer b = make("b");
  list(a, b);
  list(b, a);
  write(b.dir / "signing-secret", "the one of last year\n");
  start(a);
  Process& second = start(b);
  ASSERT_TRUE(second.read_until("linked with a")) << second.output();
  for (const auto& [peer, other] : {std::pair(a, "Peer b has"), std::pair(b, "Peer a has")}) {
    const Diagnosis found = examine(peer);
    EXPECT_EQ(found.code, 1);
    EXPECT_THAT(found.words("different-signing-secrets"),
                AllOf(HasSubstr(other), HasSubstr("Signing Secret"), HasSubstr("restart")));
  }
}

TEST_F(Doctor, FindsThatOnlySomePeersHaveSlack) {
  const auto slack = node::cli::DemoSlack::open().value();
  const Peer a = make("a");
  const Peer b = make("b");
  list(a, b);
  list(b, a);
  write(a.dir / "bot-token", std::string(node::cli::kDemoToken));
  edit(a, "/slack/bot_token_file", "bot-token");
  edit(a, "/slack/api_url", slack->url());
  start(b);
  EXPECT_THAT(examine(b).text, testing::Not(HasSubstr("peer-without-slack")));
  ASSERT_TRUE(start(a).read_until("linked with b"));
  for (const Peer& peer : {a, b})
    EXPECT_THAT(examine(peer).words("peer-without-slack"), HasSubstr("Peer b has no bot token"));
}

TEST_F(Doctor, FindsAMissingRefusedOrUnverifiableBotToken) {
  const auto slack = node::cli::DemoSlack::open();
  ASSERT_TRUE(slack);
  const Peer a = make("a");
  edit(a, "/slack/bot_token_file", "bot-token");
  edit(a, "/slack/api_url", (*slack)->url());
  start(a);
  const Diagnosis without = examine(a);
  EXPECT_EQ(without.code, 0) << "the command works without one";
  EXPECT_THAT(without.words("no-bot-token"),
              AllOf(HasSubstr("bot-token is missing"), HasSubstr("OAuth & Permissions")));
  write(a.dir / "bot-token", "xoxb-of-another-app\n");
  EXPECT_THAT(examine(a).words("refused-token"),
              AllOf(HasSubstr("invalid_auth"), HasSubstr("OAuth & Permissions")));
  write(a.dir / "bot-token", std::string(node::cli::kDemoToken) + "\n");
  const Diagnosis fine = examine(a);
  EXPECT_EQ(fine.code, 0) << fine.text;
  EXPECT_THAT(fine.text, HasSubstr("Slack's Web API"));
  const auto ports = node::cli::free_loopback_ports(1);
  ASSERT_TRUE(ports);
  edit(a, "/slack/api_url", "http://" + at(ports->front()) + "/api/");
  EXPECT_THAT(examine(a).words("unreachable-slack"),
              AllOf(HasSubstr("refused"), HasSubstr("firewall")));
}

TEST_F(Doctor, FindsASkewedClockThatFailsReadiness) {
  const Peer a = make("a");
  start(a);
  EXPECT_EQ(say(a, kSecret, std::chrono::seconds(102)).status, 200);
  // The request may just be late.
  EXPECT_THAT(examine(a).words("skewed-clock"), Not(HasSubstr("/readyz")));
  for (const int late : {101, 100}) {
    EXPECT_EQ(say(a, kSecret, std::chrono::seconds(late)).status, 200);
  }
  const Diagnosis found = examine(a);
  EXPECT_EQ(found.code, 1);
  EXPECT_THAT(found.words("skewed-clock"), AllOf(HasSubstr("10"), HasSubstr("s ahead of Slack's"),
                                                 HasSubstr("/readyz"), HasSubstr("set-ntp")));
  node::HttpClient client("127.0.0.1", a.slack, kAnswerWithin);
  const auto ready = client.call({"GET", "/readyz", {}, {}});
  ASSERT_TRUE(ready);
  EXPECT_EQ(ready->status, 503);
  EXPECT_EQ(ready->body, "clock\n");
}

TEST_F(Doctor, FindsAnUnreachablePeerAndReportsTheDialError) {
  const Peer a = make("a");
  const Peer b = make("b");  // Not started.
  list(a, b);
  start(a);
  const Diagnosis found = examine(a);
  EXPECT_EQ(found.code, 1);
  EXPECT_THAT(found.words("unreachable-peer"),
              AllOf(HasSubstr("b at " + at(b.peers)), HasSubstr("refused"), HasSubstr("firewall")));
}

TEST_F(Doctor, FindsAnUnreachableAdvertisedAddress) {
  const Peer a = make("a");
  edit(a, "/peers/address", at(a.peers));
  Process& first = start(a);
  EXPECT_EQ(examine(a).words("wrong-address"), "");
  first.signal(SIGTERM);
  ASSERT_EQ(first.finish(), 0);
  edit(a, "/peers/address", at((*node::cli::free_loopback_ports(1))[0]));
  start(a);
  EXPECT_THAT(examine(a).words("wrong-address"), HasSubstr("nothing listens there"));
}

TEST_F(Doctor, FindsAPeerOfAnotherCluster) {
  const Peer a = make("a");
  const Peer b = make("b", "staging");
  list(a, b);
  start(a);
  start(b);
  const Diagnosis found = examine(a);
  EXPECT_EQ(found.code, 1);
  EXPECT_THAT(found.words("other-cluster"),
              AllOf(HasSubstr("cluster \"demo\""), HasSubstr("peers.cluster")));
}

TEST_F(Doctor, FindsTheStoreOfAnotherClusterWhenStartupFails) {
  const Peer a = make("a");
  Process& first = start(a);
  first.signal(SIGTERM);
  ASSERT_EQ(first.finish(), 0);
  edit(a, "/peers/cluster", "staging");
  const Diagnosis found = examine(a);
  EXPECT_EQ(found.code, 1);
  EXPECT_THAT(found.words("other-store"),
              AllOf(HasSubstr("of cluster demo"), HasSubstr("of cluster staging")));
}

TEST_F(Doctor, FindsAPeerWithAnotherKey) {
  const Peer a = make("a");
  Peer b = make("b");
  const gossip::PublicKey key = b.key;
  b.key.bytes.fill(7);  // Peer a lists this wrong key.
  list(a, b);
  start(a);
  start(b);
  const Diagnosis found = examine(a);
  EXPECT_EQ(found.code, 1);
  EXPECT_THAT(found.words("other-key"), AllOf(HasSubstr(to_hex(key)), HasSubstr("public_key")));
}

TEST_F(Doctor, FindsAPeerThatDoesNotListThisOne) {
  const Peer a = make("a");
  const Peer b = make("b");
  list(a, b);
  start(a);
  start(b);
  const Diagnosis found = examine(a);
  EXPECT_EQ(found.code, 1);
  EXPECT_THAT(found.words("refused-link"),
              AllOf(HasSubstr("responds with the right key"), HasSubstr("b lists this peer")));
  EXPECT_TRUE(node::cli::poll_until(
      [&] { return examine(b).words("unknown-peer").contains(to_hex(a.key)); }));
  EXPECT_THAT(examine(b).words("unknown-peer"),
              AllOf(HasSubstr(to_hex(a.key)), HasSubstr("peers.list")));
}

TEST_F(Doctor, FindsLowDiskSpace) {
  const Peer a = make("a");
  Process& first = start(a);
  first.signal(SIGTERM);
  ASSERT_EQ(first.finish(), 0);
  edit(a, "/store/disk_reserve_bytes", std::uint64_t{1} << 44);
  start(a);
  const Diagnosis found = examine(a);
  EXPECT_EQ(found.code, 1);
  EXPECT_THAT(found.words("full-disk"), HasSubstr("store.disk_reserve_bytes (16.0 TiB)"));
  EXPECT_THAT(found.words("read-only"), HasSubstr("resumes automatically"));
}

TEST_F(Doctor, FindsALowDescriptorLimit) {
  const Peer a = make("a");
  edit(a, "/limits/connections", 4096);
  start({"/bin/sh", "-c", "ulimit -n 512; exec \"$0\" serve --config \"$1\"",
         tests::muster_binary(), a.config()});
  const Diagnosis found = examine(a);
  EXPECT_EQ(found.code, 1);
  EXPECT_THAT(found.words("few-descriptors"),
              AllOf(HasSubstr("may open only 512"), HasSubstr("LimitNOFILE")));
}

TEST_F(Doctor, NamesTheChangedKeysThatNeedARestart) {
  const Peer a = make("a");
  Process& serving = start(a);
  EXPECT_EQ(examine(a).words("changed-since-start"), "");
  edit(a, "/letter", "z");
  ASSERT_TRUE(serving.read_until("need a restart")) << serving.output();
  const Diagnosis found = examine(a);
  EXPECT_EQ(found.code, 0) << "it may be meant so";
  EXPECT_THAT(found.words("changed-since-start"), AllOf(HasSubstr("letter"), HasSubstr("Restart")));
}

TEST_F(Doctor, StopsReportingAWrongSecretOnceItIsReplaced) {
  const Peer a = make("a");
  Process& serving = start(a);
  for (int i = 0; i < 3; ++i) EXPECT_EQ(say(a, "right", std::chrono::seconds(0)).status, 401);
  EXPECT_NE(examine(a).words("wrong-secret"), "");
  write(a.dir / "signing-secret", "right");
  ASSERT_TRUE(serving.read_until("reloaded")) << serving.output();
  EXPECT_EQ(examine(a).code, 0);
}

TEST_F(Doctor, ExitsWith2IfItCannotExamineThePeer) {
  const Peer a = make("a");
  Process no_file({tests::muster_binary(), "doctor", "--config", a.config() + "x"});
  EXPECT_EQ(no_file.finish(), 2);
  EXPECT_THAT(no_file.output(), HasSubstr("cannot check the peer"));
  start(a);
  write(a.dir / "guessed", "operator.guessed\n");
  Process no_token({tests::muster_binary(), "doctor", "--config", a.config(), "--token-file",
                    (a.dir / "guessed").string()});
  EXPECT_EQ(no_token.finish(), 2);
  EXPECT_THAT(no_token.output(), HasSubstr("does not know this token"));
}

}  // namespace
