// A token granted on one peer works on all of them. A revocation is permanent.
#include "node/admin/grants.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "crdt/base/bytes.h"
#include "crdt/document/edit.h"
#include "crdt/repository/repository.h"
#include "gossip/crypto/noise_keys.h"
#include "slack/runtime/feature/documents.h"
#include "tests/support/admin_tokens.h"
#include "tests/support/replica_cluster.h"

namespace {

using nlohmann::json;
using testing::HasSubstr;
using testing::Not;
using tests::ReplicaCluster;
using namespace std::chrono_literals;

constexpr const char* kAlice = "alice.8899";

std::string bearer(const std::string& token) { return "Bearer " + token; }

std::string hash_of(const std::string& token) {
  return crdt::to_hex(gossip::view_of(node::hash_token(token)));
}

json granted(const std::string& name, const std::string& role, const std::string& token) {
  return {{"name", name}, {"role", role}, {"hash", hash_of(token)}};
}

struct AdminGrants : testing::Test {
  AdminGrants() { EXPECT_TRUE(cluster.settle()); }

  node::HttpRequest post_request(const std::string& target, const json& body,
                                 const std::string& authorization = tests::kOperator) {
    node::HttpRequest request = ReplicaCluster::get(target);
    request.method = "POST";
    request.authorization = authorization;
    request.body = body.dump();
    request.uuid = {++uuid_, 9};
    return request;
  }

  node::HttpReply post(std::size_t peer, const std::string& target, const json& body,
                       const std::string& authorization = tests::kOperator) {
    return cluster.ask(peer, post_request(target, body, authorization));
  }

  int look(std::size_t peer, const std::string& token) {
    node::HttpRequest request = ReplicaCluster::get("/status");
    request.authorization = bearer(token);
    return cluster.ask(peer, request).status;
  }

  std::string state_of(std::size_t peer, const std::string& name) {
    const json listing = json::parse(cluster.ask(peer, ReplicaCluster::get("/admins")).body);
    for (const json& row : listing["admins"]) {
      if (row["name"] == name) return row["state"];
    }
    return "nobody";
  }

  void isolate(std::size_t peer) {
    for (std::size_t other = 0; other < 3; ++other) {
      if (other != peer) cluster.cut(peer, other);
    }
  }

  // Writes leaves directly into peer 2's store, as a malicious member could. `write_leaves` gets a
  // function that writes one leaf and returns whether it fit.
  template <class WriteLeaves>
  void forge_at_peer_2(WriteLeaves write_leaves) {
    ASSERT_TRUE(cluster.settle());
    cluster.crash(2);
    crdt::Repository repository;
    repository.use(cluster.store(2).begin());
    ASSERT_TRUE(repository.open());
    repository.begin_epoch({99});
    write_leaves([&](const std::string& path, const std::string& value) {
      const std::string key = slack::documents::kGrants.key();
      crdt::Edit edit(*repository.document(key).value(), {99}, {{1, 1}, "U1"}, {1});
      edit.write(path, value);
      const auto outcome = repository.apply({{{key, edit.finish()}}, {}});
      return outcome && outcome->applied == crdt::Applied::kApplied;
    });
    ASSERT_TRUE(cluster.store(2).commit());
    cluster.start(2);
    ASSERT_TRUE(cluster.settle());
  }

  ReplicaCluster cluster{3, 51};

 private:
  std::uint64_t uuid_ = 0;
};

TEST_F(AdminGrants, ATokenGrantedOnOnePeerHasItsRoleOnAllPeers) {
  const auto reply = post(0, "/admins/grant?wait=all", granted("alice", "reader", kAlice));
  ASSERT_EQ(reply.status, 200) << reply.body;
  ASSERT_TRUE(cluster.settle());
  for (std::size_t peer = 0; peer < 3; ++peer) {
    EXPECT_EQ(look(peer, kAlice), 200);
    EXPECT_EQ(look(peer, "alice.8898"), 401);
    EXPECT_EQ(look(peer, "alicia.8899"), 401);
    EXPECT_EQ(look(peer, "alice"), 401);
  }
  EXPECT_EQ(post(1, "/admins/revoke", {{"name", "alice"}}, bearer(kAlice)).status, 403);
  EXPECT_EQ(post(1, "/admins/grant", granted("bob", "operator", "bob.1")).status, 200);
  ASSERT_TRUE(cluster.settle());
  EXPECT_EQ(post(2, "/admins/revoke", {{"name", "alice"}}, bearer("bob.1")).status, 200);
  ASSERT_TRUE(cluster.settle());
  for (std::size_t peer = 0; peer < 3; ++peer) EXPECT_EQ(look(peer, kAlice), 401);
  EXPECT_EQ(state_of(0, "alice"), "revoked");
  EXPECT_EQ(state_of(0, "bob"), "granted");
}

TEST_F(AdminGrants, NoStoreContainsAToken) {
  ASSERT_EQ(post(0, "/admins/grant", granted("alice", "operator", kAlice)).status, 200);
  ASSERT_TRUE(cluster.settle());
  for (std::size_t peer = 0; peer < 3; ++peer) {
    std::string all;
    for (const auto& [key, value] : cluster.store(peer).contents()) all.append(key).append(value);
    EXPECT_THAT(all, HasSubstr("alice"));
    EXPECT_THAT(all, Not(HasSubstr(kAlice)));
  }
}

// Without a leader, a peer accepts the token until the revocation reaches it.
TEST_F(AdminGrants, AGrantOnAPartitionedPeerDoesNotReviveARevokedToken) {
  isolate(2);
  ASSERT_EQ(post(0, "/admins/grant", granted("alice", "operator", kAlice)).status, 200);
  ASSERT_EQ(post(0, "/admins/revoke", {{"name", "alice"}}).status, 200);
  ASSERT_EQ(post(2, "/admins/grant", granted("alice", "operator", "alice.other")).status, 200);
  EXPECT_EQ(look(2, "alice.other"), 200);
  cluster.heal();
  ASSERT_TRUE(cluster.settle());
  for (std::size_t peer = 0; peer < 3; ++peer) {
    EXPECT_EQ(look(peer, kAlice), 401);
    EXPECT_EQ(look(peer, "alice.other"), 401);
    EXPECT_EQ(state_of(peer, "alice"), "revoked");
  }
  EXPECT_THAT(post(1, "/admins/grant", granted("alice", "reader", "alice.3")).body,
              HasSubstr("alice was revoked permanently"));
}

TEST_F(AdminGrants, APeerThatMissedARevocationRefusesTheTokenOnceItSyncs) {
  ASSERT_EQ(post(0, "/admins/grant", granted("alice", "operator", kAlice)).status, 200);
  ASSERT_TRUE(cluster.settle());
  cluster.crash(2);
  ASSERT_EQ(post(0, "/admins/revoke", {{"name", "alice"}}).status, 200);
  cluster.start(2);
  ASSERT_TRUE(cluster.settle());
  EXPECT_EQ(look(2, kAlice), 401);
  cluster.crash(2);
  cluster.start(2);
  EXPECT_EQ(look(2, kAlice), 401) << "it is in its store";
}

TEST_F(AdminGrants, ARevocationCanBeRepeatedToWaitForOfflinePeers) {
  ASSERT_EQ(post(0, "/admins/grant", granted("alice", "operator", kAlice)).status, 200);
  ASSERT_TRUE(cluster.settle());
  isolate(2);
  const auto revoke = [&] {
    const std::string target = "/admins/revoke?wait=all&timeout=100ms";
    return json::parse(post(0, target, {{"name", "alice"}}).body);
  };
  EXPECT_EQ(revoke()["wait"]["satisfied"], false);
  EXPECT_EQ(look(2, kAlice), 200);
  cluster.heal();
  ASSERT_TRUE(cluster.settle());
  EXPECT_EQ(revoke()["wait"]["satisfied"], true);
  EXPECT_EQ(revoke()["was"], "revoked");
}

// A token that the revoked admin granted may be a back door.
TEST_F(AdminGrants, ARevocationListsTheTokensThatTheRevokedAdminGranted) {
  ASSERT_EQ(post(0, "/admins/grant", granted("mal", "operator", "mal.1")).status, 200);
  for (const char* name : {"back", "door"}) {
    ASSERT_EQ(post(0, "/admins/grant", granted(name, "reader", "x.1"), bearer("mal.1")).status,
              200);
  }
  ASSERT_EQ(post(0, "/admins/revoke", {{"name", "back"}}).status, 200);
  EXPECT_EQ(json::parse(post(0, "/admins/revoke", {{"name", "mal"}}).body)["gave"],
            json::array({"door"}));
}

TEST_F(AdminGrants, AnInvalidGrantIsRefusedWithAReason) {
  const auto refusal = [&](const json& body, int status) {
    const auto reply = post(0, "/admins/grant", body);
    EXPECT_EQ(reply.status, status) << body;
    return reply.body;
  };
  EXPECT_THAT(refusal(granted("", "reader", "x"), 400), HasSubstr("a name must have"));
  EXPECT_THAT(refusal(granted("a b", "reader", "x"), 400), HasSubstr("a name must have"));
  EXPECT_THAT(refusal(granted("operator", "reader", "x"), 400), HasSubstr("and cannot be"));
  EXPECT_THAT(refusal(granted("alice", "root", "x"), 400), HasSubstr("alerts, operator"));
  EXPECT_THAT(refusal({{"name", "alice"}, {"role", "reader"}, {"hash", "12"}}, 400),
              HasSubstr("64 hexadecimal digits"));
  EXPECT_THAT(refusal(json::object(), 400), HasSubstr("a name must have"));
  EXPECT_EQ(post(0, "/admins/grant", granted("alice", "reader", "x")).status, 200);
  EXPECT_THAT(refusal(granted("alice", "reader", "y"), 409), HasSubstr("already has a token"));
  const auto unknown = post(0, "/admins/revoke", {{"name", "bob"}});
  EXPECT_EQ(unknown.status, 404);
  EXPECT_THAT(unknown.body, HasSubstr("muster admins list"));
}

TEST_F(AdminGrants, TooManyNamesAreRefusedWithAReason) {
  std::vector<node::ExchangeId> grants;
  for (std::size_t i = 0; i < node::kGrantsMax; ++i) {
    const std::string name = "n" + std::to_string(i);
    grants.push_back(
        cluster.submit(0, post_request("/admins/grant", granted(name, "reader", name + ".1"))));
    if (i % 50 == 0) cluster.pump();  // Each peer reads all grants after a batch that adds one.
  }
  ASSERT_TRUE(cluster.settle());
  for (const node::ExchangeId grant : grants) {
    ASSERT_NE(cluster.reply(0, grant), nullptr);
    ASSERT_EQ(cluster.reply(0, grant)->status, 200);
  }
  const auto reply = post(0, "/admins/grant", granted("alice", "reader", kAlice));
  EXPECT_EQ(reply.status, 409);
  EXPECT_THAT(reply.body, HasSubstr("at most 1000 names"));
}

// Listing the admins must not read a leaf that a malformed grant lacks.
TEST_F(AdminGrants, MalformedGrantLeavesAuthorizeNobody) {
  ASSERT_EQ(post(0, "/admins/grant?wait=all", granted("alice", "reader", kAlice)).status, 200);
  forge_at_peer_2([](const auto& write) {
    for (const char* path : {"token/x/y", "token/%61lice", "token/", "token/%"}) {
      EXPECT_TRUE(write(path, "operator " + hash_of("x.1")));
    }
  });
  for (std::size_t peer = 0; peer < 3; ++peer) {
    const auto reply = cluster.ask(peer, ReplicaCluster::get("/admins"));
    ASSERT_EQ(reply.status, 200);
    EXPECT_EQ(json::parse(reply.body)["admins"].size(), 1U) << reply.body;
    EXPECT_EQ(look(peer, "x.1"), 401);
    EXPECT_EQ(look(peer, kAlice), 200);
  }
}

// Otherwise a revoked operator could regain access through a peer that lacks the revocation.
TEST_F(AdminGrants, ARevokedOperatorsGrantOnAPartitionedPeerIsVoidAfterASync) {
  ASSERT_EQ(post(0, "/admins/grant", granted("mallory", "operator", "mallory.1")).status, 200);
  ASSERT_TRUE(cluster.settle());
  const auto before = granted("bob", "reader", "bob.1");
  ASSERT_EQ(post(1, "/admins/grant", before, bearer("mallory.1")).status, 200);
  ASSERT_TRUE(cluster.settle());
  isolate(2);
  const auto revoked = post(0, "/admins/revoke", {{"name", "mallory"}});
  EXPECT_EQ(json::parse(revoked.body)["gave"], json({"bob"})) << revoked.body;
  const auto eve = granted("eve", "operator", "eve.1");
  ASSERT_EQ(post(2, "/admins/grant", eve, bearer("mallory.1")).status, 200);
  ASSERT_EQ(post(2, "/admins/grant", granted("mia", "reader", "mia.1"), bearer("eve.1")).status,
            200);
  cluster.heal();
  ASSERT_TRUE(cluster.settle());
  // Repeating the revocation does not validate those grants.
  const auto again = post(1, "/admins/revoke", {{"name", "mallory"}});
  EXPECT_EQ(json::parse(again.body)["gave"], json({"bob"})) << again.body;
  ASSERT_TRUE(cluster.settle());
  for (std::size_t peer = 0; peer < 3; ++peer) {
    for (const char* token : {"mallory.1", "eve.1", "mia.1"}) EXPECT_EQ(look(peer, token), 401);
    EXPECT_EQ(look(peer, "bob.1"), 200);
    EXPECT_EQ(state_of(peer, "eve"), "void");
    EXPECT_EQ(state_of(peer, "mia"), "void");
    EXPECT_EQ(state_of(peer, "bob"), "granted");
  }
}

// On the partitioned peer, mallory can revoke herself after making grants there.
TEST_F(AdminGrants, ARevokedOperatorCannotValidateGrantsByRevokingThemselves) {
  ASSERT_EQ(post(0, "/admins/grant", granted("mallory", "operator", "mallory.1")).status, 200);
  ASSERT_TRUE(cluster.settle());
  isolate(2);
  ASSERT_EQ(post(0, "/admins/revoke", {{"name", "mallory"}}).status, 200);
  ASSERT_EQ(post(1, "/admins/grant", granted("bob", "reader", "bob.1")).status, 200);
  const std::string by = bearer("mallory.1");
  ASSERT_EQ(post(2, "/admins/grant", granted("zz", "operator", "zz.1"), by).status, 200);
  ASSERT_EQ(post(2, "/admins/grant", granted("bob", "operator", "bob.2"), by).status, 200);
  ASSERT_EQ(post(2, "/admins/revoke", {{"name", "mallory"}}, bearer("zz.1")).status, 200);
  cluster.heal();
  ASSERT_TRUE(cluster.settle());
  for (std::size_t peer = 0; peer < 3; ++peer) {
    EXPECT_EQ(look(peer, "zz.1"), 401);
    EXPECT_EQ(look(peer, "bob.2"), 401);
    EXPECT_EQ(look(peer, "bob.1"), 200) << "the same name, granted by a valid operator";
  }
}

TEST_F(AdminGrants, AGrantSurvivesTheSuccessiveRevocationOfItsGrantors) {
  ASSERT_EQ(post(0, "/admins/grant", granted("ann", "operator", "ann.1")).status, 200);
  ASSERT_EQ(post(0, "/admins/grant", granted("ben", "operator", "ben.1"), bearer("ann.1")).status,
            200);
  const auto carol = granted("carol", "reader", "carol.1");
  ASSERT_EQ(post(0, "/admins/grant", carol, bearer("ben.1")).status, 200);
  for (const char* name : {"ben", "ann"}) {
    ASSERT_EQ(post(0, "/admins/revoke", {{"name", name}}).status, 200);
    EXPECT_EQ(look(0, "carol.1"), 200);
  }
  EXPECT_EQ(look(0, "ben.1"), 401);
  EXPECT_EQ(state_of(0, "carol"), "granted");
}

// No peer can add to a full document, which must not keep every token valid.
TEST_F(AdminGrants, RevocationWorksEvenIfAFaultyPeerFilledTheDocument) {
  ASSERT_EQ(post(0, "/admins/grant?wait=all", granted("alice", "reader", kAlice)).status, 200);
  forge_at_peer_2([](const auto& write) {
    std::size_t leaves = 0;
    for (std::size_t size = crdt::kValueBytesMax; size > 0; size /= 2) {
      while (write("x/" + std::to_string(++leaves), crdt::Bytes(size, 'x'))) continue;
    }
  });
  EXPECT_THAT(post(1, "/admins/grant", granted("bob", "reader", "bob.1")).body,
              HasSubstr("exceed the size limit"));
  for (const char* was : {"granted", "revoked"}) {
    const auto revoked = post(1, "/admins/revoke?wait=all", {{"name", "alice"}});
    ASSERT_EQ(revoked.status, 200) << revoked.body;
    EXPECT_EQ(json::parse(revoked.body)["was"], was);
  }
  ASSERT_TRUE(cluster.settle());
  for (std::size_t peer = 0; peer < 3; ++peer) {
    EXPECT_EQ(look(peer, kAlice), 401);
    EXPECT_EQ(state_of(peer, "alice"), "revoked");
  }
  EXPECT_THAT(post(0, "/admins/grant", granted("alice", "reader", "alice.3")).body,
              HasSubstr("alice was revoked permanently"));
}

}  // namespace
