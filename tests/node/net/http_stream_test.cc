// Flow control of streamed responses.
#include <gtest/gtest.h>

#include "node/net/http_server.h"
#include "tests/node/net/io_loop.h"
#include "tests/node/net/raw_client.h"

namespace {

class HttpStreamTest : public testing::Test {
 protected:
  static constexpr std::size_t kAboveSocketBuffers = 16 << 20;

  void TearDown() override { loop.stop(); }

  // Uses HTTP/1.0, so that the body is not chunked.
  void open(node::HttpServer::Options options) {
    options.address = "127.0.0.1:0";
    loop.on_loop([&] { server = node::HttpServer::listen(loop.io, options, loop).value(); });
    client.emplace(server->address());
    client->send("GET / HTTP/1.0\r\nlast-event-id: 1-2-3\r\n\r\n");
    const auto request = loop.next<node::HttpRequest>();
    EXPECT_EQ(request.last_event_id, "1-2-3");
    exchange = request.exchange;
    node::HttpReply reply{.exchange = exchange, .streamed = true};
    loop.on_loop([&] { server->reply(reply); });
    client->read_until("\r\n\r\n");
  }

  void send(const node::StreamPart& part) {
    loop.on_loop([&] { server->part(part); });
  }

  tests::IoLoop loop;
  std::unique_ptr<node::HttpServer> server;
  std::optional<tests::RawClient> client;
  node::ExchangeId exchange;
};

TEST_F(HttpStreamTest, ReportsOnlyWhenTheSocketHasTakenEverything) {
  open({});
  send({exchange, "unreported"});
  const std::string large(kAboveSocketBuffers, 'x');
  send({exchange, large, false, true});
  EXPECT_EQ(loop.waiting(), 0U);
  EXPECT_TRUE(client->read_bytes(10 + large.size()) == "unreported" + large);
  EXPECT_EQ(loop.next<node::StreamDrained>().exchange, exchange);
}

TEST_F(HttpStreamTest, AStopEndsALongPollAtOnce) {
  node::HttpServer::Options options;
  options.address = "127.0.0.1:0";
  options.listener = node::Listener::kAdmin;
  loop.on_loop([&] { server = node::HttpServer::listen(loop.io, options, loop).value(); });
  client.emplace(server->address());
  client->send("GET /api/v1/changes?version=1 HTTP/1.1\r\nHost: a\r\n\r\n");
  exchange = loop.next<node::HttpRequest>().exchange;
  loop.on_loop([&] { server->stop([] {}); });
  EXPECT_TRUE(client->read_to_end().starts_with("HTTP/1.1 503"));
  EXPECT_EQ(loop.next<node::HttpGone>().exchange, exchange);
}

TEST_F(HttpStreamTest, APartCanFollowOneThatIsStillBeingWritten) {
  open({});
  const std::string first(kAboveSocketBuffers, 'a');
  const std::string second(kAboveSocketBuffers, 'b');
  send({exchange, first});
  send({exchange, second, true});
  EXPECT_TRUE(client->read_to_end() == first + second);
}

TEST_F(HttpStreamTest, DisconnectsAReaderThatMakesNoProgress) {
  open({.write_timeout = std::chrono::milliseconds(10),
        .sweep_every = std::chrono::milliseconds(5)});
  send({exchange, std::string(kAboveSocketBuffers, 'x'), false, true});
  EXPECT_EQ(loop.next<node::HttpGone>().exchange, exchange);
}

TEST_F(HttpStreamTest, StoppingDoesNotWaitForAReader) {
  open({});
  send({exchange, std::string(kAboveSocketBuffers, 'x'), false, true});
  std::promise<void> done;
  loop.on_loop([&] { server->stop([&] { done.set_value(); }); });
  done.get_future().wait();
  EXPECT_LT(client->read_to_end().size(), kAboveSocketBuffers);
}

}  // namespace
