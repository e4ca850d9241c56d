// Which keys sign the links in messages. A backup or an export holds only the stored one.
#include "crdt/base/byte_io.h"
#include "slack/base/text/base64.h"
#include "slack/base/text/sha256.h"
#include "tests/node/replica/sign_in/team.h"

namespace tests::sign_in {
namespace {

constexpr std::size_t kLinkSignatureBytes = 12;

// Returns the token that release 0.6.0 issues for this content.
std::string signed_with_stored_key(SignInTeam& team, const std::string& content) {
  crdt::Repository repository;
  repository.use(team.cluster.store(0).begin());
  repository.open().value();
  const crdt::Document keys = repository.copy_of("paging/keys").value();
  team.cluster.store(0).abort();
  const std::string key(keys.at("key").front().value);
  return slack::to_base64url(slack::hmac_sha256(key, content).substr(0, kLinkSignatureBytes) +
                             content);
}

TEST(LinkKeys, TheStoredKeySignsNobodyIn) {
  SignInTeam team;
  const std::string sent = team.page();
  crdt::ByteWriter request;
  request.varint(static_cast<std::uint64_t>(team.now().time_since_epoch() / 1s));
  request.varint(15).length_prefixed("U1");
  const std::string token = signed_with_stored_key(team, request.take());
  ASSERT_EQ(team.open("GET", "/paging/ack?t=" + token).status, 200);
  EXPECT_EQ(team.by_token(token), "");
  EXPECT_EQ(team.access_level(team.by_token(sent, 1)), "member");
}

// Release 0.6.0 checks the first signature with the stored key, and passes over a second one.
TEST(LinkKeys, ALinkAcknowledgesWhicheverReleaseSendsOrTakesIt) {
  SignInTeam team;
  const std::string incident = team.fire();
  team.wait(2s);
  std::string bytes = slack::from_base64url(team.token());
  bytes.resize(bytes.size() - kLinkSignatureBytes);
  const std::string earlier = signed_with_stored_key(team, bytes.substr(kLinkSignatureBytes));
  ASSERT_EQ(earlier, slack::to_base64url(bytes));
  EXPECT_EQ(team.by_token(earlier), "");
  team.open("POST", "/paging/ack?t=" + earlier, 1);
  team.wait(1s);
  EXPECT_EQ(team.state_of(incident), "acknowledged");
}

TEST(LinkKeys, WithoutAClusterSecretPagesAcknowledgeAndAnOperatorsLinkSignsIn) {
  SignInTeam team;
  for (const std::size_t peer : {0, 1, 2}) team.cluster.crash(peer);
  for (const std::size_t peer : {0, 1, 2}) {
    team.cluster.config(peer).gossip.cluster_secret.reset();
    team.cluster.config(peer).app.client_id.clear();
    team.cluster.start(peer);
  }
  team.wait(15s);
  const std::string incident = team.fire();
  team.wait(2s);
  EXPECT_THAT(team.message(), Not(HasSubstr("Sign in:")));
  EXPECT_EQ(team.by_token(team.token()), "");
  team.open("POST", "/paging/ack?t=" + team.token(), 1);
  team.wait(1s);
  EXPECT_EQ(team.state_of(incident), "acknowledged");

  EXPECT_EQ(team.read("/sign-in", {""})["email"], false);
  EXPECT_THAT(team.ask_for_link("ann@example.com").reply.body, HasSubstr("muster sign-ins link"));
  EXPECT_THAT(team.call("POST", "/people/U1/invitation", {{"link", true}}).reply.body,
              HasSubstr("peers.cluster_secret_file"));
  EXPECT_EQ(team.access_level(team.by_operator("U1")), "member");
}

}  // namespace
}  // namespace tests::sign_in
