#include "node/server/post_client.h"

#include <gtest/gtest.h>

#include "tests/support/loopback_server.h"

namespace {

// Posts to a server that sends `response`.
slack::HttpResult post_and_get(const std::string& response, slack::HttpCall call = {.body = "{}"},
                               std::string* received = nullptr) {
  const tests::LoopbackServer server([&](int socket, int) {
    const std::string request = tests::read_until(socket, "{}");
    if (received != nullptr) *received = request;
    tests::write_all(socket, response);
  });
  boost::asio::io_context io(1);
  slack::HttpResult result;
  node::PostClient client(io, {}, {}, 1, [&](const node::PostAnswer& answer) {
    result = answer.result;
    io.stop();
  });
  call.url = "http://127.0.0.1:" + std::to_string(server.port()) + "/path";
  client.call({{1}, call});
  io.run();
  return result;
}

TEST(PostClient, ReportsTheStatusFollowsNoRedirectAndBoundsTheResponse) {
  EXPECT_EQ(post_and_get("HTTP/1.1 429 No\r\nRetry-After: 7\r\nContent-Length: 2\r\n\r\nno"),
            (slack::HttpResult{.status = 429,
                               .retry_after = std::chrono::seconds(7),
                               .body = "no",
                               .headers = {{"retry-after", "7"}, {"content-length", "2"}}}));
  EXPECT_EQ(post_and_get("HTTP/1.1 307 Go\r\nLocation: /b\r\nContent-Length: 0\r\n\r\n").status,
            307);
  EXPECT_EQ(post_and_get("HTTP/1.1 200 OK\r\nContent-Length: 1048577\r\n\r\n").error,
            node::kResponseTooLong);
}

TEST(PostClient, SendsTheGivenMethodAndTypeAndKeepsToTheGivenLimit) {
  const std::string response = "HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\nid=7";
  slack::HttpCall call{.body = "{}", .method = "PUT", .content_type = "text/plain"};
  std::string received;
  EXPECT_EQ(post_and_get(response, call, &received).body, "id=7");
  EXPECT_TRUE(received.starts_with("PUT /path ")) << received;
  EXPECT_NE(received.find("Content-Type: text/plain\r\n"), std::string::npos) << received;
  call.response_bytes_max = 3;
  EXPECT_EQ(post_and_get(response, call).error, node::kResponseTooLong);
}

TEST(RetryAfter, IsSecondsOrADateAndAtMostADay) {
  const crdt::WallTime now(std::chrono::seconds(1'000'000'000));  // 2001-09-09T01:46:40Z
  const auto seconds_of = [&](const char* text) {
    return node::retry_after_of({503, {{"retry-after", text}}, ""}, now).count();
  };
  const auto reset_of = [&](int status, const std::string& left) {
    const node::HttpHeaders headers{{"x-ratelimit-remaining", left},
                                    {"x-ratelimit-reset", "1000000090"}};
    return node::retry_after_of({status, headers, ""}, now).count();
  };
  EXPECT_EQ(reset_of(403, "0"), 90);
  EXPECT_EQ(reset_of(403, "1"), 0);
  EXPECT_EQ(reset_of(200, "0"), 0);
  EXPECT_EQ(seconds_of("Sun, 09 Sep 2001 01:48:40 GMT"), 120);
  EXPECT_EQ(seconds_of("999999"), 86'400);
  for (const char* text : {"", "soon", "-5", "Sat, 08 Sep 2001 00:00:00 GMT"}) {
    EXPECT_EQ(seconds_of(text), 0) << text;
  }
}

}  // namespace
