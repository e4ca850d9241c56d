#include "node/net/http_client.h"

#include <gtest/gtest.h>
#include <sys/wait.h>
#include <unistd.h>

#include <vector>

#include "tests/node/net/dropping_server.h"
#include "tests/support/loopback_server.h"

namespace {

using node::HttpClient;
using node::parse_url;
using tests::LoopbackServer;
using tests::read_some;
using tests::read_until;
using tests::write_all;

constexpr std::chrono::seconds kLong{30};  // Only a failing test reaches it.

// Reads one request, and responds with one write for each piece.
LoopbackServer answering(std::vector<std::string> pieces) {
  return LoopbackServer([pieces](int socket, int) {
    (void)read_until(socket, "\r\n\r\n");
    for (const std::string& piece : pieces) write_all(socket, piece);
  });
}

TEST(HttpClient, ReadsABodyOfTheAnnouncedLength) {
  const auto server = answering({"HTTP/1.1 200 OK\r\nContent-Type: text/plain\r\nContent-",  //
                                 "Length: 5\r\n\r\nhe", "llo"});
  HttpClient client("127.0.0.1", server.port(), kLong);
  const auto answer = client.call({});
  ASSERT_TRUE(answer) << answer.error().message;
  EXPECT_EQ(answer->status, 200);
  EXPECT_EQ(answer->header("content-type"), "text/plain");
  EXPECT_EQ(answer->body, "hello");
}

TEST(HttpClient, ReadsChunksHoweverTheyAreSplit) {
  const auto server = answering({"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n5",
                                 "\r\nhel", "lo\r\n6;x=y\r\n world\r\n0\r", "\n\r\n"});
  HttpClient client("127.0.0.1", server.port(), kLong);
  const auto answer = client.call({});
  ASSERT_TRUE(answer) << answer.error().message;
  EXPECT_EQ(answer->body, "hello world");
}

TEST(HttpClient, ReadsABodyWithoutALengthUntilTheConnectionCloses) {
  const auto server = answering({"HTTP/1.0 500 Oops\r\n\r\nbroken"});
  HttpClient client("127.0.0.1", server.port(), kLong);
  const auto answer = client.call({});
  ASSERT_TRUE(answer) << answer.error().message;
  EXPECT_EQ(answer->status, 500);
  EXPECT_EQ(answer->body, "broken");
}

TEST(HttpClient, SendsTheRequestAsGivenWithHostAndLength) {
  std::string seen_request;
  {
    LoopbackServer server([&seen_request](int socket, int) {
      seen_request = read_until(socket, "\r\n\r\n");
      seen_request += read_some(socket, 3);
      write_all(socket, "HTTP/1.1 204 No Content\r\n\r\n");
    });
    HttpClient client("127.0.0.1", server.port(), kLong);
    ASSERT_TRUE(client.call({"POST", "/x?y=1", {{"X-Two", "2"}}, "abc"}));
    EXPECT_NE(seen_request.find("Host: 127.0.0.1:" + std::to_string(server.port()) + "\r\n"),
              std::string::npos);
  }
  EXPECT_TRUE(seen_request.starts_with("POST /x?y=1 HTTP/1.1\r\n"));
  EXPECT_NE(seen_request.find("\r\nX-Two: 2\r\n"), std::string::npos);
  EXPECT_NE(seen_request.find("\r\nContent-Length: 3\r\n"), std::string::npos);
  EXPECT_TRUE(seen_request.ends_with("\r\n\r\nabc"));
}

TEST(HttpClient, KeepsTheConnectionForTheNextCall) {
  LoopbackServer server([](int socket, int number) {
    while (!read_until(socket, "\r\n\r\n").empty()) {
      write_all(socket, "HTTP/1.1 200 OK\r\nContent-Length: 1\r\n\r\n" + std::to_string(number));
    }
  });
  HttpClient client("127.0.0.1", server.port(), kLong);
  EXPECT_EQ(client.call({}).value().body, "1");
  EXPECT_EQ(client.call({}).value().body, "1");
}

TEST(HttpClient, ReconnectsAfterConnectionClose) {
  LoopbackServer server([](int socket, int number) {
    (void)read_until(socket, "\r\n\r\n");
    write_all(socket, "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: 1\r\n\r\n" +
                          std::to_string(number));
  });
  HttpClient client("127.0.0.1", server.port(), kLong);
  EXPECT_EQ(client.call({}).value().body, "1");
  EXPECT_EQ(client.call({}).value().body, "2");
}

TEST(HttpClient, ATimeoutNamesTheServer) {
  LoopbackServer server([](int socket, int) { (void)read_some(socket, 1 << 20); });
  HttpClient client("127.0.0.1", server.port(), std::chrono::milliseconds(20));
  const auto answer = client.call({});
  ASSERT_FALSE(answer);
  EXPECT_EQ(answer.error().message,
            "127.0.0.1:" + std::to_string(server.port()) + " did not answer in time");
}

TEST(HttpClient, ATruncatedResponseIsAnError) {
  for (const char* text :
       {"HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\nhe", "HTTP/1.1 200 OK\r\nCo",
        "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n5\r\nhe", ""}) {
    const auto server = answering({text});
    HttpClient client("127.0.0.1", server.port(), kLong);
    EXPECT_FALSE(client.call({})) << text;
  }
}

TEST(HttpClient, AMalformedResponseIsAnError) {
  for (const char* text : {"SSH-2.0-OpenSSH_9.2\r\n\r\n", "HTTP/1.1 2x0 OK\r\n\r\n",
                           "HTTP/1.1 200 OK\r\nContent-Length: -1\r\n\r\n",
                           "HTTP/1.1 200 OK\r\nContent-Length: 99999999999\r\n\r\n",
                           "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n"}) {
    const auto server = answering({text});
    HttpClient client("127.0.0.1", server.port(), kLong);
    EXPECT_FALSE(client.call({})) << text;
  }
}

TEST(HttpClient, GivesUpOnEndlessHeaders) {
  LoopbackServer server([](int socket, int) {
    write_all(socket,
              "HTTP/1.1 200 OK\r\nX: " + std::string(node::kResponseHeaderBytesMax * 2, 'x'));
    (void)read_some(socket, 1 << 20);
  });
  HttpClient client("127.0.0.1", server.port(), kLong);
  const auto answer = client.call({});
  ASSERT_FALSE(answer);
  EXPECT_NE(answer.error().message.find("headers are too long"), std::string::npos);
}

TEST(HttpClient, GivesUpOnAnEndlessBody) {
  LoopbackServer server([](int socket, int) {
    write_all(socket, "HTTP/1.1 200 OK\r\n\r\n");
    write_all(socket, std::string(HttpClient::kAnswerBytesMax + (1 << 20), 'x'));
  });
  HttpClient client("127.0.0.1", server.port(), kLong);
  const auto answer = client.call({});
  ASSERT_TRUE(!answer || answer->body.size() <= HttpClient::kAnswerBytesMax);
}

TEST(HttpClient, NeverResendsWhenAReusedConnectionDrops) {
  tests::DroppingServer server;
  HttpClient client("127.0.0.1", server.port(), kLong);
  EXPECT_TRUE(client.call({"GET", "/peers"}));
  EXPECT_FALSE(client.call({"POST", "/peers/invite", {}, "{}"}));
  EXPECT_TRUE(client.call({"GET", "/status"}));
  EXPECT_EQ(server.requests(),
            (std::vector<std::string>{"GET /peers", "POST /peers/invite", "GET /status"}));
}

TEST(HttpClient, StreamsABodyAboveTheSizeLimit) {
  const std::size_t size = HttpClient::kAnswerBytesMax + 1;
  const auto server = answering({"HTTP/1.1 200 OK\r\n\r\n", std::string(size, 'x')});
  std::size_t received = 0;
  const auto answer =
      HttpClient("127.0.0.1", server.port(), kLong).stream({}, [&](std::string_view part) {
        received += part.size();
        return true;
      });
  EXPECT_EQ(answer.value().body, "");
  EXPECT_EQ(received, size);
}

TEST(HttpClient, WorksInAForkedChild) {
  const auto server = answering({"HTTP/1.1 200 OK\r\nConnection: close\r\n\r\n"});
  ASSERT_TRUE(HttpClient("127.0.0.1", server.port(), kLong).call({}));
  HttpClient unused("127.0.0.1", server.port(), kLong);
  const pid_t child = ::fork();
  if (child == 0) ::_exit(unused.call({}) ? 0 : 1);
  int status = -1;
  ASSERT_EQ(::waitpid(child, &status, 0), child);
  EXPECT_EQ(status, 0);
}

TEST(ParseUrl, TakesHostPortAndTarget) {
  const auto url = parse_url("http://db-3.example:8080/slack/commands?x=1");
  ASSERT_TRUE(url);
  EXPECT_EQ(url->host, "db-3.example");
  EXPECT_EQ(url->port, 8080);
  EXPECT_EQ(url->target, "/slack/commands?x=1");
}

TEST(ParseUrl, FillsInPortAndTarget) {
  const auto url = parse_url("http://[::1]");
  ASSERT_TRUE(url);
  EXPECT_EQ(url->host, "::1");
  EXPECT_EQ(url->port, 80);
  EXPECT_EQ(url->target, "/");
}

TEST(ParseUrl, RefusesUnsupportedAndMalformedUrls) {
  for (const char* text : {"https://example.com", "example.com:80", "", "http://", "http://a:0",
                           "http://a:x", "http://a:99999", "http://:80"}) {
    EXPECT_FALSE(parse_url(text)) << text;
  }
}

}  // namespace
