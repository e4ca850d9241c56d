#include "node/server/post_client.h"

#include <gtest/gtest.h>

#include "tests/support/loopback_server.h"

namespace {

// Posts to a server that sends `response`.
slack::WebPostResult post_and_get(const std::string& response) {
  const tests::LoopbackServer server([&](int socket, int) {
    static_cast<void>(tests::read_until(socket, "{}"));
    tests::write_all(socket, response);
  });
  boost::asio::io_context io(1);
  slack::WebPostResult result;
  node::PostClient client(io, {}, 1, [&](const node::PostAnswer& answer) {
    result = answer.result;
    io.stop();
  });
  client.call({{1}, {"http://127.0.0.1:" + std::to_string(server.port()) + "/path", {}, "{}"}});
  io.run();
  return result;
}

TEST(PostClient, ReportsTheStatusFollowsNoRedirectAndBoundsTheResponse) {
  EXPECT_EQ(post_and_get("HTTP/1.1 429 No\r\nRetry-After: 7\r\nContent-Length: 2\r\n\r\nno"),
            (slack::WebPostResult{429, std::chrono::seconds(7)}));
  EXPECT_EQ(post_and_get("HTTP/1.1 307 Go\r\nLocation: /b\r\nContent-Length: 0\r\n\r\n").status,
            307);
  EXPECT_EQ(post_and_get("HTTP/1.1 200 OK\r\nContent-Length: 1048577\r\n\r\n").error,
            node::kResponseTooLong);
}

TEST(RetryAfter, IsSecondsOrADateAndAtMostADay) {
  const auto seconds_of = [](const char* text) {
    const crdt::WallTime now(std::chrono::seconds(1'000'000'000));  // 2001-09-09T01:46:40Z
    return node::retry_after_of({503, {{"retry-after", text}}, ""}, now).count();
  };
  EXPECT_EQ(seconds_of("Sun, 09 Sep 2001 01:48:40 GMT"), 120);
  EXPECT_EQ(seconds_of("999999"), 86'400);
  for (const char* text : {"", "soon", "-5", "Sat, 08 Sep 2001 00:00:00 GMT"}) {
    EXPECT_EQ(seconds_of(text), 0) << text;
  }
}

}  // namespace
