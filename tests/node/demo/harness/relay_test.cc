#include "node/demo/harness/relay.h"

#include <gtest/gtest.h>
#include <sys/socket.h>
#include <unistd.h>

#include <string>
#include <vector>

#include "tests/support/loopback_server.h"

namespace {

using node::cli::Relay;
using tests::connect_loopback;
using tests::LoopbackServer;
using tests::read_some;
using tests::write_all;

// Echoes bytes until the other side closes, then sends "bye".
void echo(int socket, int) {
  for (;;) {
    const std::string received = read_some(socket, 1);
    if (received.size() != 1) break;
    write_all(socket, received);
  }
  write_all(socket, "bye");
}

TEST(Relay, ForwardsBytesBothWaysAndACleanClose) {
  LoopbackServer server(echo);
  Relay relay;
  const auto lane = relay.open(server.port());
  ASSERT_TRUE(lane);
  const int socket = connect_loopback(*lane);
  ASSERT_GE(socket, 0);
  write_all(socket, "hello");
  EXPECT_EQ(read_some(socket, 5), "hello");
  ::shutdown(socket, SHUT_WR);
  EXPECT_EQ(read_some(socket, 100), "bye");
  ::close(socket);
}

TEST(Relay, CarriesMoreThanItsBuffersHold) {
  LoopbackServer server([](int socket, int) { write_all(socket, read_some(socket, 1'000'000)); });
  Relay relay;
  const auto lane = relay.open(server.port());
  ASSERT_TRUE(lane);
  const int socket = connect_loopback(*lane);
  std::string much(1'000'000, 'x');
  for (std::size_t i = 0; i < much.size(); i += 977) much[i] = static_cast<char>(i);
  std::thread writer([&] { write_all(socket, much); });
  EXPECT_EQ(read_some(socket, much.size()), much);
  writer.join();
  ::close(socket);
}

TEST(Relay, ACutOfOneLaneLeavesTheOthersAlone) {
  LoopbackServer server(echo);
  Relay relay;
  const auto one = relay.open(server.port());
  const auto two = relay.open(server.port());
  ASSERT_TRUE(one && two);
  const int socket = connect_loopback(*two);
  relay.set(*one, {.cut = true});
  write_all(socket, "z");
  EXPECT_EQ(read_some(socket, 1), "z");
  ::close(socket);
}

TEST(Relay, EndsWhileConnectionsArrive) {
  LoopbackServer server([](int, int) {});
  for (int round = 0; round < 20; ++round) {
    std::vector<int> sockets;
    {
      Relay relay;
      const auto lane = relay.open(server.port());
      ASSERT_TRUE(lane);
      relay.divert(*lane, {{::getpid(), *lane}});  // Makes accepting slower than connecting.
      for (int count = 0; count < 10; ++count) sockets.push_back(connect_loopback(*lane));
    }
    for (const int socket : sockets) {
      const std::string ending = read_some(socket, 1);
      EXPECT_TRUE(ending.empty() || ending == "RST") << ending;
      ::close(socket);
    }
  }
}

TEST(Relay, ALaneCanBeRedirected) {
  LoopbackServer old_place([](int socket, int) { write_all(socket, "old"); });
  LoopbackServer new_place([](int socket, int) { write_all(socket, "new"); });
  Relay relay;
  const auto lane = relay.open(old_place.port());
  ASSERT_TRUE(lane);
  relay.retarget(*lane, new_place.port());
  const int socket = connect_loopback(*lane);
  EXPECT_EQ(read_some(socket, 3), "new");
  ::close(socket);
}

TEST(Relay, ClosesTheConnectionIfTheTargetIsNotListening) {
  std::uint16_t nobody = 0;
  {
    const LoopbackServer gone([](int, int) {});
    nobody = gone.port();
  }
  Relay relay;
  const auto lane = relay.open(nobody);
  ASSERT_TRUE(lane);
  const int socket = connect_loopback(*lane);
  EXPECT_NE(read_some(socket, 1).size(), 1u);
  ::close(socket);
}

}  // namespace
