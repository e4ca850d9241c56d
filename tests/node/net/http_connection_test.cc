#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "node/net/http_server.h"
#include "tests/node/net/io_loop.h"
#include "tests/node/net/raw_client.h"

namespace {

using testing::HasSubstr;

class HttpConnectionTest : public testing::Test {
 protected:
  void SetUp() override {
    const node::HttpServer::Options options{.address = "127.0.0.1:0", .log_requests = true};
    loop.on_loop([&] { server = node::HttpServer::listen(loop.io, options, loop).value(); });
  }
  void TearDown() override { loop.stop(); }

  std::string get(const std::string& target, node::HttpReply reply = {}) {
    tests::RawClient client(server->address());
    client.send("GET " + target + " HTTP/1.1\r\n\r\n");
    reply.exchange = loop.next<node::HttpRequest>().exchange;
    loop.on_loop([&] { server->reply(reply); });
    return client.read_answer();
  }

  tests::IoLoop loop;
  std::unique_ptr<node::HttpServer> server;
};

TEST_F(HttpConnectionTest, SendsExtraHeadersExceptUnsafeOnes) {
  node::HttpReply reply{.status = 302};
  reply.headers = {{"Location", "/next"},
                   {"A", "1\r\nunsafe: 1"},
                   {"unsafe: 1", "2"},
                   {"Transfer-Encoding", "unsafe"}};
  EXPECT_THAT(get("/", reply),
              testing::AllOf(HasSubstr(" 302 Found\r\n"), HasSubstr("\r\nLocation: /next\r\n"),
                             testing::Not(HasSubstr("unsafe"))));
}

TEST_F(HttpConnectionTest, LogsNoQueryBecauseItCanHoldACodeOrAToken) {
  get("/slack/oauth/callback?code=secret");
  get("/mistyped?token=secret");
  get("/mistyped&token=secret");
  loop.stop();
  ASSERT_EQ(loop.notices.size(), 3U);
  EXPECT_EQ(loop.notices[0].text, "GET /slack/oauth/callback 200 0 bytes");
  EXPECT_EQ(loop.notices[1].text, "GET /mistyped 200 0 bytes");
  EXPECT_EQ(loop.notices[2].text, "GET /mistyped 200 0 bytes");
}

}  // namespace
