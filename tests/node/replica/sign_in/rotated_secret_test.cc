// What a rotation of the cluster secret does to links, providers and OAuth tokens.
#include "node/replica/secret_keeper.h"
#include "slack/base/text/base64.h"
#include "tests/node/replica/sign_in/team.h"

namespace tests::sign_in {
namespace {

json rotate_secret_on(api::ApiTeam& team, std::size_t peer = 0) {
  return team.write("POST", "//keys/cluster-secret", {}, {.peer = peer});
}

// Counts the stored OAuth tokens that the secret in the peers' files decrypts.
std::size_t tokens_under_first_secret(app::World& world) {
  crdt::Repository repository;
  repository.use(world.cluster.store(0).begin());
  repository.open().value();
  const slack::Vault vault(cluster_secret_of(world.cluster.config(0)));
  std::size_t count = 0;
  const auto add = [&](const std::string& key, const crdt::Document& document) {
    for (const crdt::Leaf& leaf : document.leaves())
      count += vault.decrypt(key, leaf.value) ? 1 : 0;
  };
  repository.scan_documents(add, "token/").value();
  world.cluster.store(0).abort();
  return count;
}

TEST(RotatedSecret, AnEarlierLinkAcknowledgesButNoLongerSignsIn) {
  SignInTeam team;
  const std::string earlier = team.page();
  const std::string session = team.by_token(team.page());
  rotate_secret_on(team);
  const std::string later = team.page();
  EXPECT_EQ(team.by_token(earlier, 1), "");
  EXPECT_THAT(team.open("POST", "/paging/ack?t=" + earlier, 1).body, HasSubstr("Acknowledged"));
  EXPECT_EQ(team.access_level(session), "member");
  std::string altered = slack::from_base64url(later);
  altered.back() ^= 1;
  EXPECT_EQ(team.by_token(slack::to_base64url(altered)), "");
  EXPECT_EQ(team.access_level(team.by_token(later, 2)), "member");
  EXPECT_EQ(team.by_token(later), "");
}

TEST(RotatedSecret, AReplacedKeyIsWorthNothingAfterAWeek) {
  SignInTeam team;
  rotate_secret_on(team);
  team.skip(6 * 24h);
  const std::string token = team.page();
  const std::string bytes = slack::from_base64url(token);
  const std::string by_old_key = slack::to_base64url(bytes.substr(0, bytes.size() - 12));
  EXPECT_EQ(team.open("GET", "/paging/ack?t=" + by_old_key).status, 200);
  team.skip(2 * 24h);
  EXPECT_NE(team.open("GET", "/paging/ack?t=" + by_old_key).status, 200);
  EXPECT_EQ(team.open("GET", "/paging/ack?t=" + token).status, 200);
  EXPECT_EQ(team.access_level(team.by_token(team.page())), "member");
}

TEST(RotatedSecret, APeerThatMissedItStillTakesAnAcknowledgement) {
  SignInTeam team;
  team.page();
  team.split_off(2);
  EXPECT_EQ(rotate_secret_on(team)["unreachable"], json({"c"}));
  rotate_secret_on(team, 1);
  EXPECT_EQ(team.open("POST", "/paging/ack?t=" + team.page(), 2).status, 200);
}

TEST(RotatedSecret, BothSidesOfAPartitionReadEachOtherAndKeepTheirConflict) {
  paging::Pager team;
  team.split_off(2);
  for (const std::size_t peer : {0, 2}) {
    rotate_secret_on(team, peer);
    team.write("PATCH", "/providers/ntfy", {{"url", "https://ntfy.test/" + std::to_string(peer)}},
               {.peer = peer});
    rotate_secret_on(team, peer);
    team.wait(5s);
  }
  team.rejoin();
  team.wait(10s);
  for (const std::size_t peer : {0, 1, 2}) {
    EXPECT_THAT(team.read("/providers", {.peer = peer}).dump(), HasSubstr("ntfy.test/2"));
    EXPECT_THAT(team.doctor("broken-provider-settings", peer), HasSubstr("two peers at once"));
  }
}

TEST(RotatedSecret, EncryptsMoreTokensAgainThanFitABatchOnceEveryPeerIsBack) {
  app::World world;
  world.enroll();
  for (std::size_t i = 0; i < node::SecretKeeper::kDocumentsPerBatch; ++i) {
    const std::string user = "UX" + std::to_string(i);
    world.slack.users().add({user, user});
    world.consent(user);
  }
  world.cluster.crash(2);
  ASSERT_EQ(world.post("/keys/cluster-secret", "").status, 200);
  world.run();
  EXPECT_GT(tokens_under_first_secret(world), node::SecretKeeper::kDocumentsPerBatch);
  world.cluster.start(2);
  world.run(15s);
  EXPECT_EQ(tokens_under_first_secret(world), 0U);
  EXPECT_EQ(world.status(":palm_tree:"), app::kAwayProfile);
  const int readable = world.get("/status", 2)["oauth_tokens"]["readable"];
  world.slack.oauth().revoke(world.now(), "U1");
  world.run();
  EXPECT_EQ(world.get("/status", 2)["oauth_tokens"],
            json({{"readable", readable - 1}, {"undecryptable", 0}}));
}

TEST(RotatedSecret, IsRefusedWithAChosenSecretButNotWhileMembersAreDown) {
  paging::Pager team;
  EXPECT_EQ(team.call("POST", "//keys/cluster-secret", {{"secret", "00"}}).status, 400);
  for (const std::size_t peer : {0, 1, 2}) team.cluster.crash(peer);
  team.cluster.start(0);
  EXPECT_THAT(team.read("//audit?action=key.rotate")["entries"], IsEmpty());
  team.write("POST", "//keys/cluster-secret", {});
  EXPECT_THAT(team.read("//audit?action=key.rotate")["entries"], SizeIs(1));
}

}  // namespace
}  // namespace tests::sign_in
