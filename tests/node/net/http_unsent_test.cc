// The memory of responses that clients have not read.
#include <gtest/gtest.h>

#include <deque>

#include "node/net/http_server.h"
#include "tests/node/net/io_loop.h"
#include "tests/node/net/raw_client.h"

namespace {

// The limit has room for two bodies, in addition to the largest.
class UnsentResponses : public testing::Test {
 protected:
  static constexpr std::size_t kBodyBytes = 2 << 20;

  void SetUp() override {
    const node::HttpServer::Options options{.address = "127.0.0.1:0",
                                            .unsent_bytes_max = kBodyBytes * 5 / 2};
    loop.on_loop([&] { server = node::HttpServer::listen(loop.io, options, loop).value(); });
  }
  void TearDown() override { loop.stop(); }

  // Adds a client that does not read its response yet.
  void respond(const std::string& body, bool streamed = false) {
    clients.emplace_back(server->address()).send("GET / HTTP/1.0\r\n\r\n");
    node::HttpReply reply{
        .exchange = loop.next<node::HttpRequest>().exchange, .body = body, .streamed = streamed};
    loop.on_loop([&] {
      server->reply(reply);
      if (streamed) server->part({reply.exchange, "", true});
    });
    bodies.push_back(body);
  }

  // Returns how many clients get their whole body. The latest one must.
  int count_complete() {
    int count = 0;
    for (std::size_t i = 0; i < clients.size(); ++i) {
      const bool is_complete = clients[i].read_to_end().ends_with("\r\n\r\n" + bodies[i]);
      EXPECT_TRUE(is_complete || i + 1 < clients.size());
      count += is_complete ? 1 : 0;
    }
    clients.clear();
    bodies.clear();
    return count;
  }

  tests::IoLoop loop;
  std::unique_ptr<node::HttpServer> server;
  std::deque<tests::RawClient> clients;
  std::vector<std::string> bodies;
};

TEST_F(UnsentResponses, ReadersOfOneBodyShareIt) {
  std::string body;
  while (body.size() < kBodyBytes) body += std::to_string(body.size());
  for (int i = 0; i < 10; ++i) respond(body);
  EXPECT_EQ(count_complete(), 10);
}

TEST_F(UnsentResponses, StalledReadersMakeRoomAndFinishedOnesFreeIt) {
  for (const std::string letters : {"abcdef", "ghi"}) {
    for (const char letter : letters) respond(std::string(kBodyBytes, letter));
    EXPECT_EQ(count_complete(), 3);
  }
}

TEST_F(UnsentResponses, StreamsCount) {
  for (int i = 0; i < 5; ++i) respond(std::string(kBodyBytes, 'a'), true);
  EXPECT_EQ(count_complete(), 2);
}

TEST_F(UnsentResponses, OneResponseMayExceedTheLimit) {
  respond(std::string(4 * kBodyBytes, 'a'));
  respond(std::string(kBodyBytes, 'b'));
  EXPECT_EQ(count_complete(), 2);
}

}  // namespace
