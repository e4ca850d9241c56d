#include "gossip/cluster/dialer.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "gossip/protocol/peer_limits.h"
#include "tests/support/gossip/component_rig.h"

namespace gossip {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using namespace std::chrono_literals;

struct DialerTest : testing::Test, test::ComponentRig {
  // Adds peer 2. The node with the smaller key is the one that should dial.
  void start(bool has_smaller_key) {
    self.key.bytes.fill(has_smaller_key ? 0 : 255);
    dialer.add(now, add_peer(2).public_key);
    dialer.tick(now, false);
  }

  // Fails the current dial and runs the next one. Returns the pause between them.
  crdt::Instant::duration fail(const std::string& reason) {
    EXPECT_THAT(std::exchange(output.dials, {}), ElementsAre("p2:7100"));
    unreachable = dialer.on_dial_failed(now, "p2:7100", reason);
    const crdt::Instant failed_at = std::exchange(now, dialer.wake_at().value());
    dialer.tick(now, false);
    return now - failed_at;
  }

  Dialer dialer{self, peers, rng, output};
  std::vector<PublicKey> unreachable;
};

TEST_F(DialerTest, BacksOffExponentiallyUpToTheLimit) {
  start(true);
  for (const auto limit : {100ms, 200ms, 400ms, 800ms, 1600ms, 2000ms, 2000ms}) {
    const auto pause = fail("refused");
    EXPECT_LE(pause, limit);
    EXPECT_GE(pause, limit * 3 / 4);
  }
}

TEST_F(DialerTest, TheLargerKeyMakesOnlyFallbackDials) {
  start(false);
  EXPECT_THAT(output.dials, IsEmpty());
  EXPECT_EQ(dialer.wake_at(), now + PeerLimits::kFirstFallbackDialAfter);
  dialer.tick(now += PeerLimits::kFirstFallbackDialAfter, false);
  EXPECT_GE(fail("refused"), 7500ms);
}

TEST_F(DialerTest, LogsANewErrorOnlyWhenItRepeats) {
  start(true);
  for (const char* reason : {"refused", "refused", "timeout", "refused", "timeout"}) fail(reason);
  EXPECT_THAT(logged(), ElementsAre("not linked with p2 at p2:7100: refused"));
  fail("timeout");
  EXPECT_THAT(logged(), ElementsAre(HasSubstr("timeout")));
  EXPECT_EQ(dialer.error(key_of(2)), "timeout");
}

TEST_F(DialerTest, ReportsOnlyTheFirstFailureAfterALostLink) {
  start(true);
  output.dials.clear();
  Link& link = connect(2);
  link.address = "p2:7100";
  dialer.on_established(key_of(2));
  EXPECT_FALSE(dialer.wake_at());
  dialer.on_closed(now, link, peers.detach(link));
  dialer.tick(now, false);
  fail("refused");
  EXPECT_THAT(unreachable, ElementsAre(key_of(2)));
  fail("refused");
  EXPECT_THAT(unreachable, IsEmpty());
}

}  // namespace
}  // namespace gossip
