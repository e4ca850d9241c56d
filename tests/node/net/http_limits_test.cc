// Changing the limits of a running HttpServer.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "node/net/http_server.h"
#include "tests/node/net/io_loop.h"
#include "tests/node/net/raw_client.h"

namespace {

TEST(HttpLimits, ApplyToOpenAndNewConnections) {
  tests::IoLoop loop;
  std::unique_ptr<node::HttpServer> server;
  loop.on_loop([&] {
    server = node::HttpServer::listen(loop.io, {.address = "127.0.0.1:0"}, loop).value();
  });
  tests::RawClient client(server->address());
  client.send("GET /a HTTP/1.1\r\nHost: x\r\n\r\n");
  node::HttpReply reply{loop.next<node::HttpRequest>().exchange};
  loop.on_loop([&] { server->reply(reply); });
  EXPECT_THAT(client.read_answer(), testing::StartsWith("HTTP/1.1 200 "));

  loop.on_loop([&] { server->set_limits(1000, 1); });
  EXPECT_THAT(tests::RawClient(server->address()).read_answer(),
              testing::StartsWith("HTTP/1.1 503 "));
  client.send("POST /a HTTP/1.1\r\nHost: x\r\nContent-Length: 1001\r\n\r\n");
  EXPECT_THAT(client.read_answer(), testing::StartsWith("HTTP/1.1 413 "));
  loop.stop();
}

}  // namespace
