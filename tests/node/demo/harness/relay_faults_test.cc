// The faults that a relay injects.
#include "node/demo/harness/relay.h"

#include <arpa/inet.h>
#include <fcntl.h>
#include <gtest/gtest.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <string>
#include <string_view>

#include "tests/support/process.h"
#include "tests/support/seed.h"

namespace {

using node::cli::LaneFaults;
using node::cli::LaneState;
using std::chrono::milliseconds;

sockaddr_in loopback(std::uint16_t port) {
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_port = htons(port);
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  return address;
}

// A blocking socket with a timeout.
class Socket {
 public:
  explicit Socket(int descriptor) : descriptor_(descriptor) {}
  ~Socket() { ::close(descriptor_); }
  Socket(const Socket&) = delete;
  Socket& operator=(const Socket&) = delete;

  void say(std::string_view text) const {
    ::send(descriptor_, text.data(), text.size(), MSG_NOSIGNAL);
  }

  // Reads at most `count` bytes. Returns "" after a clean close, and "reset" after a reset.
  [[nodiscard]] std::string receive(std::size_t count) const {
    std::string received;
    while (received.size() < count) {
      if (!something_within(tests::Process::kPatience)) return received + " and then nothing";
      char bytes[256];
      const ssize_t got =
          ::recv(descriptor_, bytes, std::min(count - received.size(), sizeof bytes), 0);
      if (got < 0) return "reset";
      if (got == 0) return received;
      received.append(bytes, static_cast<std::size_t>(got));
    }
    return received;
  }

  [[nodiscard]] bool something_within(milliseconds time) const {
    pollfd entry{descriptor_, POLLIN, 0};
    return ::poll(&entry, 1, static_cast<int>(time.count())) > 0;
  }

  [[nodiscard]] int descriptor() const { return descriptor_; }

 private:
  int descriptor_;
};

int listen_on_loopback(std::uint16_t& port) {
  const int descriptor = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  sockaddr_in address = loopback(0);
  socklen_t size = sizeof address;
  EXPECT_EQ(::bind(descriptor, reinterpret_cast<sockaddr*>(&address), size), 0);
  ::listen(descriptor, 8);
  ::getsockname(descriptor, reinterpret_cast<sockaddr*>(&address), &size);
  port = ntohs(address.sin_port);
  return descriptor;
}

int dial(std::uint16_t port) {
  const int descriptor = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  const sockaddr_in address = loopback(port);
  const int result =
      ::connect(descriptor, reinterpret_cast<const sockaddr*>(&address), sizeof address);
  EXPECT_TRUE(result == 0 || errno == ECONNRESET);  // The relay may reset it immediately.
  return descriptor;
}

class RelayTest : public testing::Test {
 protected:
  void SetUp() override {
    const auto lane = relay.open(target_port);
    ASSERT_TRUE(lane) << lane.error().message;
    open_lane = *lane;
  }

  [[nodiscard]] int accepted() const {
    return ::accept4(listener.descriptor(), nullptr, nullptr, SOCK_CLOEXEC);
  }

  // How long to wait for data that must not arrive. A slow machine cannot fail the test.
  static constexpr milliseconds kNothing{60};

  std::uint16_t target_port = 0;
  Socket listener{listen_on_loopback(target_port)};
  node::cli::Relay relay{tests::seed_of(7)};
  std::uint16_t open_lane = 0;
};

TEST_F(RelayTest, ForwardsBothWaysAndPropagatesACleanClose) {
  const Socket near(dial(open_lane));
  const Socket far(accepted());
  near.say("there");
  EXPECT_EQ(far.receive(5), "there");
  far.say("back");
  ::shutdown(far.descriptor(), SHUT_WR);
  EXPECT_EQ(near.receive(100), "back");
  near.say("still");
  EXPECT_EQ(far.receive(5), "still");
}

TEST_F(RelayTest, ARefusingLaneFailsConnectAndThenReopensOnTheSamePort) {
  const Socket earlier(dial(open_lane));
  const Socket earlier_far(accepted());
  relay.set(open_lane, LaneState{.refusing = true});
  EXPECT_EQ(earlier.receive(1), "reset");
  const Socket refused(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
  const sockaddr_in address = loopback(open_lane);
  const auto* target = reinterpret_cast<const sockaddr*>(&address);
  EXPECT_EQ(::connect(refused.descriptor(), target, sizeof address) == 0 ? 0 : errno, ECONNREFUSED);

  relay.set(open_lane, LaneState{});
  const Socket near(dial(open_lane));
  const Socket far(accepted());
  near.say("again");
  EXPECT_EQ(far.receive(5), "again");
}

TEST_F(RelayTest, APausedDirectionBuffersWhileTheOtherContinues) {
  const Socket near(dial(open_lane));
  const Socket far(accepted());
  relay.set(open_lane, LaneState{.forward = LaneFaults{.held = true}});
  near.say("held");
  far.say("passes");
  EXPECT_EQ(near.receive(6), "passes");
  EXPECT_FALSE(far.something_within(kNothing));
  relay.set(open_lane, {});
  EXPECT_EQ(far.receive(4), "held");
}

TEST_F(RelayTest, ASlowDirectionDelaysAndKeepsTheOrder) {
  constexpr milliseconds kDelay{30};
  relay.set(open_lane, LaneState{.forward = LaneFaults{.delay = kDelay, .jitter = kDelay}});
  const Socket near(dial(open_lane));
  const Socket far(accepted());
  const auto start = std::chrono::steady_clock::now();
  std::string written;
  for (int i = 100; i < 120; ++i) {
    near.say(std::to_string(i));
    written += std::to_string(i);
  }
  EXPECT_EQ(far.receive(written.size()), written);
  EXPECT_GE(std::chrono::steady_clock::now() - start, kDelay);
}

TEST_F(RelayTest, ACutResetsOpenAndNewConnections) {
  const Socket near(dial(open_lane));
  const Socket far(accepted());
  near.say("x");
  ASSERT_EQ(far.receive(1), "x");
  relay.set(open_lane, LaneState{.cut = true});
  EXPECT_EQ(near.receive(1), "reset");
  EXPECT_EQ(far.receive(1), "reset");
  const Socket again(dial(open_lane));
  EXPECT_EQ(again.receive(1), "reset");
  relay.set(open_lane, {});
  const Socket healed(dial(open_lane));
  const Socket reached(accepted());
  healed.say("y");
  EXPECT_EQ(reached.receive(1), "y");
}

TEST_F(RelayTest, ALossyDirectionResetsItsConnections) {
  relay.set(open_lane, LaneState{.back = LaneFaults{.resets_per_mille = 1000}});
  const Socket near(dial(open_lane));
  const Socket far(accepted());
  near.say("x");
  ASSERT_EQ(far.receive(1), "x");
  far.say("lost");
  EXPECT_EQ(near.receive(4), "reset");
  EXPECT_EQ(relay.resets_drawn(), 1U);
}

TEST_F(RelayTest, AppliesBackpressureAndLosesNoBytes) {
  relay.set(open_lane, LaneState{.forward = LaneFaults{.held = true}});
  const Socket near(dial(open_lane));
  const Socket far(accepted());
  // Writes more than the relay and the kernel can buffer, so the writer must block.
  ::fcntl(near.descriptor(), F_SETFL, O_NONBLOCK);
  const std::string block(64 << 10, 'x');
  std::size_t sent = 0;
  pollfd entry{near.descriptor(), POLLOUT, 0};
  while (::poll(&entry, 1, static_cast<int>(kNothing.count())) > 0) {
    const ssize_t count = ::send(near.descriptor(), block.data(), block.size(), MSG_NOSIGNAL);
    if (count > 0) sent += static_cast<std::size_t>(count);
    ASSERT_LT(sent, std::size_t{64} << 20) << "nothing slows the writer";
  }
  ASSERT_GT(sent, node::cli::Relay::kWaitingBytesMax);
  relay.set(open_lane, {});
  EXPECT_EQ(far.receive(sent).size(), sent);
}

}  // namespace
