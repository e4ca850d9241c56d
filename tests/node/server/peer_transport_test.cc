#include "node/server/peer_transport.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <netdb.h>

#include <set>

#include "gossip/protocol/seed_dial.h"
#include "node/net/tcp.h"
#include "tests/node/net/io_loop.h"
#include "tests/node/net/raw_client.h"

namespace {

using gossip::LinkId;
using node::DialFailed;
using node::LinkBytes;
using node::LinkClosed;
using node::LinkOpened;
using node::LinkSend;
using node::PeerTransport;
using testing::HasSubstr;
using tests::IoLoop;
using tests::RawClient;

class PeerTransportTest : public testing::Test {
 protected:
  PeerTransportTest() {
    a = listen("127.0.0.1:0");
    b = listen("127.0.0.1:0");
  }
  void TearDown() override { loop.stop(); }

  std::unique_ptr<PeerTransport> listen(const std::string& address) {
    std::unique_ptr<PeerTransport> transport;
    loop.on_loop([&] {
      auto listening = PeerTransport::listen(loop.io, address, loop);
      ASSERT_TRUE(listening) << listening.error().message;
      transport = std::move(*listening);
    });
    return transport;
  }

  void dial(const std::string& address) {
    loop.on_loop([&] { a->dial(address); });
  }

  struct Pair {
    LinkId dialled, accepted;
  };
  Pair connect() {
    dial(b->address());
    auto first = loop.next<LinkOpened>(), second = loop.next<LinkOpened>();
    if (first.address.empty()) std::swap(first, second);
    EXPECT_EQ(first.address, b->address());
    EXPECT_EQ(second.address, "");
    return {first.link, second.link};
  }

  void send(PeerTransport& from, LinkId link, const std::string& bytes) {
    loop.on_loop([&] { from.send(LinkSend{link, bytes}); });
  }

  // Collects `size` bytes from one link, however they were split.
  std::string receive(LinkId link, std::size_t size) {
    std::string bytes;
    while (bytes.size() < size) {
      const auto event = loop.next<LinkBytes>();
      EXPECT_EQ(event.link, link);
      if (event.bytes.empty()) return bytes;  // next() has already failed the test.
      bytes += event.bytes;
    }
    return bytes;
  }

  IoLoop loop;
  std::unique_ptr<PeerTransport> a;
  std::unique_ptr<PeerTransport> b;
};

TEST_F(PeerTransportTest, CarriesBytesBothWaysInOrder) {
  const Pair link = connect();
  std::string expected;
  for (int i = 0; i < 100; ++i) {
    const std::string frame = "frame " + std::to_string(i) + ";";
    send(*a, link.dialled, frame);
    expected += frame;
  }
  EXPECT_EQ(receive(link.accepted, expected.size()), expected);
  send(*b, link.accepted, "answer");
  EXPECT_EQ(receive(link.dialled, 6), "answer");
}

TEST_F(PeerTransportTest, CarriesMoreThanTheSocketsBuffersHold) {
  const Pair link = connect();
  std::string large(7 << 20, '\0');
  for (std::size_t i = 0; i < large.size(); ++i) large[i] = static_cast<char>(i * 31 >> 8);
  send(*a, link.dialled, large.substr(0, 5 << 20));
  send(*a, link.dialled, large.substr(5 << 20));
  EXPECT_TRUE(receive(link.accepted, large.size()) == large);
}

TEST_F(PeerTransportTest, ReportsARemoteClose) {
  const Pair link = connect();
  loop.on_loop([&] { a->close(link.dialled); });
  const auto closed = loop.next<LinkClosed>();
  EXPECT_EQ(closed.link, link.accepted);
  EXPECT_THAT(closed.reason, HasSubstr("the peer closed the connection"));
  EXPECT_EQ(loop.waiting(), 0U);  // The side that requested the close gets no event.
  send(*a, link.dialled, "into the void");
}

TEST_F(PeerTransportTest, SendsQueuedBytesBeforeClosing) {
  const Pair link = connect();
  const std::string words(4 << 20, 'w');
  loop.on_loop([&] {
    a->send(LinkSend{link.dialled, words});
    a->close(link.dialled);
  });
  EXPECT_TRUE(receive(link.accepted, words.size()) == words);
  EXPECT_EQ(loop.next<LinkClosed>().link, link.accepted);
}

TEST_F(PeerTransportTest, ClosesALinkWhosePeerDoesNotRead) {
  RawClient silent(a->address());
  const LinkId link = loop.next<LinkOpened>().link;
  loop.on_loop([&] {
    const std::string megabyte(1 << 20, 'x');
    // More than the kernel and the backlog take. Sends to the closed link are ignored.
    for (int i = 0; i < 64; ++i) a->send(LinkSend{link, megabyte});
  });
  EXPECT_THAT(loop.next<LinkClosed>().reason, HasSubstr("does not read"));
}

TEST_F(PeerTransportTest, ReportsWhyADialFailed) {
  std::string nobody;
  {
    boost::asio::io_context io;
    auto acceptor = node::listen_on(io, "127.0.0.1:0");
    nobody = node::to_string(acceptor->local_endpoint());
  }
  for (const std::string& address : {nobody, std::string("no address"), std::string("[::1]:0")}) {
    dial(address);
    const auto failed = loop.next<DialFailed>();
    EXPECT_EQ(failed.address, address);
    EXPECT_NE(failed.reason, "");
  }
}

TEST_F(PeerTransportTest, ASeedDialReportsTheAddressThatItReached) {
  const std::string seed = gossip::seed_dial(b->address());
  dial(seed);
  auto first = loop.next<LinkOpened>(), second = loop.next<LinkOpened>();
  if (first.address.empty()) std::swap(first, second);
  EXPECT_EQ(first.address, seed);
  EXPECT_EQ(first.from, b->address());
}

TEST_F(PeerTransportTest, SeedsBeyondTheConcurrencyLimitWaitAndRepeatsAreSkipped) {
  const std::string port = b->address().substr(b->address().rfind(':'));
  std::set<std::string> seeds;
  for (std::size_t i = 0; i < 2 * PeerTransport::kSeedDialsMax; ++i) {
    seeds.insert(gossip::seed_dial("127.0.0." + std::to_string(i + 2) + port));  // Not b's host.
  }
  loop.on_loop([&] {
    for (const std::string& seed : seeds) a->dial(seed);
    for (const std::string& seed : seeds) a->dial(seed);
  });
  std::set<std::string> failed;
  for (std::size_t i = 0; i < seeds.size(); ++i) failed.insert(loop.next<DialFailed>().address);
  EXPECT_EQ(failed, seeds);
  static_cast<void>(connect());  // Fails if a repeat produced another event.
}

TEST_F(PeerTransportTest, DialsHostNames) {
  addrinfo* found = nullptr;
  if (::getaddrinfo("localhost", nullptr, nullptr, &found) != 0) {
    GTEST_SKIP() << "this machine knows no name: it has no /etc/hosts with localhost";
  }
  ::freeaddrinfo(found);
  const std::string port = b->address().substr(b->address().rfind(':'));
  dial("localhost" + port);
  EXPECT_NE(loop.next<LinkOpened>().link, loop.next<LinkOpened>().link);
}

TEST_F(PeerTransportTest, DropsAllLinksAndDialsWithoutEvents) {
  const Pair link = connect();
  boost::asio::io_context io;
  auto unanswered = node::listen_on(io, "127.0.0.1:0");  // The kernel connects; nobody accepts.
  loop.on_loop([&] {
    a->dial(node::to_string(unanswered->local_endpoint()));
    a->drop_links();
  });
  // b sees the close. Any event of a's would have come first.
  EXPECT_EQ(loop.next<LinkClosed>().link, link.accepted);
}

// Otherwise anyone who can reach the port could stop the node from dialling its peers.
TEST_F(PeerTransportTest, InboundConnectionsDoNotCountAgainstDials) {
  std::vector<std::unique_ptr<RawClient>> clients;
  for (std::size_t i = 0; i < PeerTransport::kAcceptedMax; ++i) {
    clients.push_back(std::make_unique<RawClient>(a->address()));
    loop.next<LinkOpened>();
  }
  RawClient late(a->address());
  EXPECT_EQ(late.read_to_end(), "");
  loop.on_loop([&] { a->dial(b->address()); });
  loop.next<LinkOpened>();
  loop.next<LinkOpened>();
  loop.on_loop([&] { b->drop_links(); });
  loop.next<LinkClosed>();
  clients.pop_back();
  loop.next<LinkClosed>();
  RawClient again(a->address());
  loop.next<LinkOpened>();
}

TEST_F(PeerTransportTest, WithoutAnAddressItOnlyDials) {
  const auto quiet = listen("");
  EXPECT_EQ(quiet->address(), "");
  loop.on_loop([&] { quiet->dial(b->address()); });
  loop.next<LinkOpened>();
  loop.next<LinkOpened>();
  loop.stop();
}

}  // namespace
