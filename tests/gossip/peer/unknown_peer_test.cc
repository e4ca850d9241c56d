// Connections that do not authenticate as a member. Each is closed with one log line, and they must
// not crowd out the members.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "tests/support/gossip/hostile_peer.h"

namespace {

using gossip::Peer;
using test::hostile_config;
using test::HostilePeer;
using test::LonePeer;
using testing::Contains;
using testing::HasSubstr;
using namespace std::chrono_literals;

class PeerUnauthenticated : public testing::Test {
 protected:
  LonePeer victim{{hostile_config(1, "mallory"), hostile_config(2, "trent")}};
};

// If only one of two peers lists the other, this is the only evidence on the second peer.
TEST_F(PeerUnauthenticated, ARefusedKeyIsRememberedForAWhile) {
  EXPECT_EQ(victim.peer().unknown_peer(), std::nullopt);
  HostilePeer outsider(victim, 9);
  outsider.shake_hands();
  EXPECT_TRUE(outsider.dropped());
  EXPECT_EQ(victim.peer().unknown_peer(), hostile_config(9, "").public_key);
  victim.pass(10min);
  EXPECT_EQ(victim.peer().unknown_peer(), std::nullopt);
}

TEST_F(PeerUnauthenticated, AnUnknownKeyIsClosedWithOneNotice) {
  HostilePeer outsider(victim, 9);
  outsider.shake_hands();
  EXPECT_TRUE(outsider.dropped());
  EXPECT_EQ(victim.notices().size(), 1u);
  EXPECT_TRUE(victim.data().empty());
}

TEST_F(PeerUnauthenticated, APeerOfAnotherClusterFailsInTheHandshake) {
  HostilePeer neighbour(victim, 1, "another cluster");
  neighbour.shake_hands();
  EXPECT_FALSE(neighbour.established());  // Its handshake fails, but it keeps the link open.
  victim.pass(Peer::kHandshakeMax);
  EXPECT_TRUE(neighbour.dropped());
  EXPECT_THAT(victim.notices(), Contains(HasSubstr("an unknown peer")));
}

TEST_F(PeerUnauthenticated, GarbageInsteadOfAHandshakeIsClosed) {
  const gossip::LinkId link = victim.accept();
  victim.bytes(link, "GET / HTTP/1.1\r\n\r\n");
  victim.pass(Peer::kHandshakeMax);
  EXPECT_TRUE(victim.closed(link));
}

TEST_F(PeerUnauthenticated, SilenceInsteadOfAHandshakeIsClosedAfterFiveSeconds) {
  const gossip::LinkId link = victim.accept();
  victim.pass(Peer::kHandshakeMax - 1ms);
  EXPECT_FALSE(victim.closed(link));
  victim.pass(1ms);
  EXPECT_TRUE(victim.closed(link));
  EXPECT_THAT(victim.notices(), Contains(HasSubstr("handshake timed out")));
}

TEST_F(PeerUnauthenticated, AnAuthenticatedLinkWithoutHelloIsClosedAfterFiveSeconds) {
  HostilePeer peer(victim, 1);
  peer.shake_hands();
  victim.pass(Peer::kHandshakeMax);
  EXPECT_TRUE(peer.dropped());
}

TEST_F(PeerUnauthenticated, LimitsUnauthenticatedLinksAndExpiresOldOnes) {
  for (std::size_t i = 0; i < Peer::kPendingHandshakesMax; ++i)
    EXPECT_FALSE(victim.closed(victim.accept()));
  EXPECT_TRUE(victim.closed(victim.accept()));
  EXPECT_THAT(victim.notices(), Contains(HasSubstr("too many")));
  victim.pass(Peer::kHandshakeMax);
  EXPECT_FALSE(victim.closed(victim.accept()));
}

// A refused outgoing link would leave its address marked as pending, and never be dialled again.
TEST_F(PeerUnauthenticated, UnauthenticatedLinksDoNotBlockOutgoingDials) {
  victim.pass(0ms);
  victim.pass(1s);
  const std::vector<std::string> dials = victim.take_dials();
  ASSERT_FALSE(dials.empty()) << "the victim's key must be smaller than one of its peers'";
  for (std::size_t i = 0; i < Peer::kPendingHandshakesMax; ++i) static_cast<void>(victim.accept());
  EXPECT_FALSE(victim.closed(victim.dialled(dials.front())));
}

}  // namespace
