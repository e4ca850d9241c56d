#include "node/cli/bootstrap/cluster_keys.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <nlohmann/json.hpp>
#include <string>

#include "node/cli/bootstrap/peer_directory.h"
#include "node/config/config.h"
#include "node/os/text_file.h"
#include "tests/support/process.h"
#include "tests/support/property.h"

namespace node::cli {
namespace {

class BootstrapFiles : public testing::Test {
 protected:
  ClusterKeys draw() {
    return draw_cluster_keys({.cluster = "test", .initial_peers = 2, .peers_max = 4}, signer,
                             {verify_key_of(signer)}, rng);
  }

  // Returns "new", "existing" or the error.
  std::string prepare(const ClusterKeys& from, std::size_t peer, const std::string& settings = "") {
    const auto config = bootstrap_config(from, from.peers[peer], settings);
    if (!config) return config.error().message;
    const auto created = prepare_peer_directory(dir, from, from.peers[peer]);
    if (!created) return created.error().message;
    const auto installed = install_config(dir, *config, /*strict=*/false);
    if (!installed) return installed.error().message;
    return *created ? "new" : "existing";
  }

  // Returns the error for the file with one value replaced.
  std::string refusal_with(const std::string& pointer, const nlohmann::json& value) {
    auto json = nlohmann::json::parse(cluster_keys_text(keys));
    json[nlohmann::json::json_pointer(pointer)] = value;
    const auto parsed = parse_cluster_keys(json.dump());
    return parsed ? "accepted" : parsed.error().message;
  }

  crdt::Rng rng{crdt::Rng::Seed{}};
  gossip::SigningSeed signer = gossip::draw_signing_seed(rng);
  ClusterKeys keys = draw();
  tests::TemporaryFolder folder;
  std::string dir = folder.path().string();
};

TEST_F(BootstrapFiles, SurviveAByteOrderMarkAndCrlf) {
  const std::string text = cluster_keys_text(keys);
  std::string saved = "\xEF\xBB\xBF";
  for (const char c : text) saved += c == '\n' ? std::string("\r\n") : std::string(1, c);
  EXPECT_EQ(cluster_keys_text(parse_cluster_keys(saved).value()), text);
}

TEST_F(BootstrapFiles, ACorruptByteNeverChangesAPeerOrRevealsASecret) {
  const std::string text = cluster_keys_text(keys);
  const auto holds = [&] {
    std::string corrupt = text;
    const auto at = *rc::gen::resize(100, rc::gen::inRange<std::size_t>(0, text.size()));
    corrupt[at] = *rc::gen::arbitrary<char>();
    const auto parsed = parse_cluster_keys(corrupt);
    for (std::size_t i = 0; i < keys.peers.size(); ++i) {
      if (parsed) {
        RC_ASSERT(parsed->peers.at(i).entry == keys.peers[i].entry);
      } else {
        const std::string secret = gossip::exposed_hex(keys.peers[i].identity).substr(0, 8);
        RC_ASSERT(!parsed.error().message.contains(secret));
      }
    }
  };
  EXPECT_EQ(tests::counterexample(100, holds), "");
}

TEST_F(BootstrapFiles, AnEditedFileIsRefusedWithTheCause) {
  using testing::HasSubstr;
  EXPECT_THAT(refusal_with("/muster_bootstrap", 2), HasSubstr("does not know its format"));
  EXPECT_THAT(refusal_with("/cluster", "other"), HasSubstr("entry 1 of \"peers\" is invalid"));
  EXPECT_THAT(refusal_with("/operators", nlohmann::json::array()), HasSubstr("no operator"));
  EXPECT_THAT(refusal_with("/peers/1/name", "x"), HasSubstr("signed name, muster-1"));
  EXPECT_THAT(refusal_with("/peers/1/identity", gossip::exposed_hex(keys.peers[0].identity)),
              HasSubstr("does not match"));
  EXPECT_THAT(refusal_with("/peers/1/initial", false), HasSubstr("fewer than two"));
  EXPECT_THAT(refusal_with("/peers/1", 7), HasSubstr("wrong type"));
}

TEST_F(BootstrapFiles, LayoutsWithoutDistinctValidPeersAreRefused) {
  EXPECT_TRUE(check_layout({.cluster = "c", .address = "[::1]:710{number}"}));
  EXPECT_FALSE(check_layout({.cluster = "c", .address = "muster:7100"}));
  EXPECT_FALSE(check_layout({.cluster = "c", .address = "{name}"}));
  EXPECT_FALSE(check_layout({.cluster = "c", .address = "{name}.{domain}:7100"}));
  EXPECT_FALSE(check_layout({.cluster = "c", .prefix = "a b"}));
  EXPECT_FALSE(check_layout({.cluster = "c", .initial_peers = 1}));
  EXPECT_FALSE(check_layout({.cluster = "c", .initial_peers = 10}));
  EXPECT_FALSE(check_layout({.cluster = "c", .peers_max = 27}));
}

TEST_F(BootstrapFiles, ALaterPeerKnowsTheInitialPeersAndItself) {
  ASSERT_EQ(prepare(keys, 3, R"({"slack": {"signing_secret_file": "cluster-secret"}})"), "new");
  const Config config = load_config(dir + "/config.json").value();
  EXPECT_EQ(config.replica.name, "muster-3");
  EXPECT_EQ(config.replica.suffix, 'd');
  EXPECT_EQ(config.replica.gossip.address, "muster-3.muster-peers:7100");
  EXPECT_EQ(config.replica.gossip.roster.size(), 3U);
}

TEST_F(BootstrapFiles, ARepeatedRunAppliesNewSettingsAndCompletesTheDirectory) {
  ASSERT_EQ(prepare(keys, 0, R"({"drain_ms": 1})"), "new");
  std::filesystem::remove(dir + "/membership");
  EXPECT_EQ(prepare(keys, 0, R"({"retention_days": 7})"), "existing");
  EXPECT_TRUE(std::filesystem::exists(dir + "/membership"));
  const auto config = nlohmann::json::parse(read_text_file(dir + "/config.json").value().text);
  EXPECT_EQ(config.at("retention_days"), 7);
  EXPECT_FALSE(config.contains("drain_ms"));
}

TEST_F(BootstrapFiles, SettingsCannotChangeTheIdentity) {
  using testing::HasSubstr;
  EXPECT_THAT(prepare(keys, 0, R"({"name": "x"})"), HasSubstr("may not change name"));
  EXPECT_THAT(prepare(keys, 0, R"({"peers": null})"), HasSubstr("may not change peers.cluster"));
  EXPECT_THAT(prepare(keys, 0, "{"), HasSubstr("invalid JSON"));
  EXPECT_TRUE(std::filesystem::is_empty(dir));
}

TEST_F(BootstrapFiles, TheDirectoryOfAnotherPeerIsLeftAlone) {
  using testing::HasSubstr;
  ASSERT_EQ(prepare(keys, 0), "new");
  const std::string config = read_text_file(dir + "/config.json").value().text;
  EXPECT_THAT(prepare(keys, 1), HasSubstr("not the key of muster-1"));
  EXPECT_THAT(prepare(draw(), 0, R"({"drain_ms": 1})"), HasSubstr("belongs to another cluster"));
  write_new_file(dir + "/data.mdb", "").value();
  EXPECT_THAT(prepare(keys, 0, R"({"drain_ms": 1})"), HasSubstr("set up by hand"));
  EXPECT_EQ(read_text_file(dir + "/config.json").value().text, config);
}

TEST_F(BootstrapFiles, OnlyAnOperatorReplacesAKey) {
  const ClusterKeys before = keys;
  EXPECT_FALSE(replace_peer_key(keys, "muster-1", gossip::draw_signing_seed(rng), rng));
  EXPECT_FALSE(replace_peer_key(keys, "muster-9", signer, rng));
  ASSERT_TRUE(replace_peer_key(keys, "muster-1", signer, rng));
  const ClusterKeys after = parse_cluster_keys(cluster_keys_text(keys)).value();
  EXPECT_TRUE(after.peers[0].identity == before.peers[0].identity);
  EXPECT_FALSE(after.peers[1].identity == before.peers[1].identity);
}

}  // namespace
}  // namespace node::cli
