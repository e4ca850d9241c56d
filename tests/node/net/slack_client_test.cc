#include "node/net/slack_client.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <mutex>

#include "slack/workspace/outbound/api_body.h"
#include "slack/workspace/outbound/web_api.h"
#include "tests/node/net/dropping_server.h"
#include "tests/node/net/io_loop.h"
#include "tests/node/net/tls_server.h"
#include "tests/support/loopback_server.h"
#include "tests/support/process.h"

namespace {

using node::ApiAnswer;
using node::SlackClient;
using testing::AllOf;
using testing::EndsWith;
using testing::HasSubstr;
using testing::StartsWith;
using tests::LoopbackServer;
using tests::TlsServer;

std::string answer_of(std::string_view body, std::string_view more_headers = "") {
  std::string text = "HTTP/1.1 200 OK\r\nContent-Length: " + std::to_string(body.size()) + "\r\n";
  return text.append(more_headers).append("\r\n").append(body);
}

std::size_t length_in(const std::string& head) {
  const std::string name = "Content-Length: ";
  return std::stoul(head.substr(head.find(name) + name.size()));
}

class SlackClientTest : public testing::Test {
 protected:
  void TearDown() override { loop.stop(); }

  void open(const std::string& url, const std::string& ca_file = "",
            std::chrono::milliseconds timeout = std::chrono::minutes(1),
            const std::string& proxy = "") {
    SlackClient::Options options;
    options.api.proxy = {proxy};
    options.api.url = url;
    options.api.token = bot_token;
    options.ca_file = ca_file;
    options.timeout = timeout;
    auto client =
        SlackClient::open(loop.io, options, [this](ApiAnswer answer, std::string_view why_lost) {
          loop.note({node::Level::kWarning, {}, std::string(why_lost)});
          EXPECT_TRUE(loop.submit(std::move(answer)));
        });
    ASSERT_TRUE(client) << client.error().message;
    slack_client = std::move(*client);
  }

  void call(std::uint64_t id, std::string_view method = "chat.postMessage",
            std::string body = R"({"channel":"C1"})") {
    loop.on_loop([&] { slack_client->call({{id}, "T1", method, std::move(body)}); });
  }

  ApiAnswer ask(std::uint64_t id, std::string_view method = "chat.postMessage") {
    call(id, method);
    return loop.next<ApiAnswer>();
  }

  std::string why_lost() {
    std::string text;
    loop.on_loop([&] { text = loop.notices.empty() ? "" : loop.notices.back().text; });
    return text;
  }

  static std::string local(const LoopbackServer& server) {
    return "http://127.0.0.1:" + std::to_string(server.port()) + "/api/";
  }

  std::string bot_token = "xoxb-1";
  tests::IoLoop loop;
  std::unique_ptr<SlackClient> slack_client;
};

// Answers and records every request on every connection.
class TlsSlack {
 public:
  explicit TlsSlack(const std::string& names = "DNS:localhost,IP:127.0.0.1")
      : tls_(names), server_([this](int socket, int number) { serve(socket, number); }) {
    std::ofstream(ca_file()) << tls_.certificate();
  }

  [[nodiscard]] std::string ca_file() const { return folder_.path().string() + "/ca.pem"; }
  [[nodiscard]] std::string url() const {
    return "https://localhost:" + std::to_string(server_.port()) + "/api/";
  }
  [[nodiscard]] std::vector<std::string> requests() {
    const std::scoped_lock lock(mutex_);
    return requests_;
  }
  [[nodiscard]] int connections() {
    const std::scoped_lock lock(mutex_);
    return connections_;
  }

 private:
  void serve(int socket, int number) {
    const auto connection = tls_.accept(socket);
    if (connection == nullptr) return;
    for (;;) {
      std::string request = connection->read_until("\r\n\r\n");
      if (!request.ends_with("\r\n\r\n")) return;
      request += connection->read(length_in(request));
      const std::scoped_lock lock(mutex_);
      requests_.push_back(std::move(request));
      connections_ = number;
      connection->write(answer_of(R"({"ok":true})"));
    }
  }

  tests::TemporaryFolder folder_;
  TlsServer tls_;
  std::mutex mutex_;
  std::vector<std::string> requests_;
  int connections_ = 0;
  LoopbackServer server_;
};

TEST_F(SlackClientTest, PostsToAnIssuedUrlWithoutAToken) {
  TlsSlack slack;
  open(slack.url(), slack.ca_file());
  for (const std::string_view method : {slack::kRespond, slack::kUploadBytes}) {
    loop.on_loop([&] {
      slack_client->call({.method = method,
                          .body = R"({"text":"hi"})",
                          .token = "xoxb-2",
                          .url = slack.url() + "hook?ticket=1"});
    });
    EXPECT_EQ(loop.next<ApiAnswer>().status, 200);
    EXPECT_THAT(slack.requests().back(),
                AllOf(StartsWith("POST /api/hook?ticket=1 HTTP/1.1"), EndsWith(R"({"text":"hi"})"),
                      HasSubstr(std::string(slack::api_body(method, "{}").content_type)),
                      testing::Not(HasSubstr("xoxb"))));
  }
}

TEST_F(SlackClientTest, RefusesAnIssuedUrlOfAnotherOrigin) {
  TlsSlack slack;
  TlsSlack other;
  open(slack.url(), other.ca_file());
  loop.on_loop([&] {
    slack_client->call({.method = slack::kRespond, .body = "{}", .url = other.url() + "secret"});
  });
  const auto answer = loop.next<ApiAnswer>();
  EXPECT_TRUE(answer.unsent);
  EXPECT_EQ(answer.status, 0);
  EXPECT_THAT(why_lost(), AllOf(HasSubstr("response_url"), testing::Not(HasSubstr("secret"))));
  EXPECT_TRUE(other.requests().empty());
}

TEST_F(SlackClientTest, PostsJsonWithTheTokenOverOneKeptConnection) {
  TlsSlack slack;
  open(slack.url(), slack.ca_file());
  const ApiAnswer first = ask(7);
  EXPECT_EQ(first, (ApiAnswer{{7}, 200, {}, R"({"ok":true})"})) << why_lost();
  EXPECT_EQ(ask(8, "pins.add").call, node::ApiCallId{8});
  const auto requests = slack.requests();
  ASSERT_EQ(requests.size(), 2u);
  EXPECT_THAT(requests[0], AllOf(StartsWith("POST /api/chat.postMessage HTTP/1.1\r\n"),
                                 HasSubstr("\r\nAuthorization: Bearer xoxb-1\r\n"),
                                 HasSubstr("\r\nContent-Type: application/json; charset=utf-8\r\n"),
                                 EndsWith("\r\n\r\n{\"channel\":\"C1\"}")));
  EXPECT_EQ(slack.connections(), 1);
}

TEST_F(SlackClientTest, WithoutABotTokenSendsOnlyCallsThatHaveTheirOwn) {
  TlsSlack slack;
  bot_token.clear();
  open(slack.url(), slack.ca_file());
  EXPECT_EQ(ask(1), (ApiAnswer{{1}, 200, {}, R"({"ok":false,"error":"not_authed"})"}));
  loop.on_loop([&] { slack_client->call({{2}, "T1", "users.setPhoto", "", "xoxp-2", "\x89PNG"}); });
  EXPECT_EQ(loop.next<ApiAnswer>().status, 200);
  EXPECT_THAT(slack.requests(),
              testing::ElementsAre(
                  AllOf(HasSubstr("Bearer xoxp-2\r\n"), HasSubstr("multipart/form-data"),
                        HasSubstr("name=\"image\""), HasSubstr("image/png\r\n\r\n\x89PNG\r\n"))));
}

TEST_F(SlackClientTest, SendsNoBearerForOauthAndReadsTheDate) {
  const LoopbackServer server([](int socket, int) {
    const std::string request = tests::read_http_request(socket);
    tests::write_all(socket, answer_of(request, "Date: Sun, 09 Sep 2001 01:46:40 GMT\r\n"));
  });
  open(local(server));
  const ApiAnswer answer = ask(1, "oauth.v2.access");
  EXPECT_THAT(answer.body, AllOf(StartsWith("POST /api/oauth"), testing::Not(HasSubstr("xoxb"))));
  EXPECT_EQ(answer.date, crdt::WallTime(std::chrono::seconds(1'000'000'000)));
}

TEST_F(SlackClientTest, SendsNothingToAServerWithAnUntrustedCertificate) {
  TlsSlack slack;
  open(slack.url());
  EXPECT_EQ(ask(1), (ApiAnswer{{1}, 0, {}, "", true}));
  EXPECT_THAT(why_lost(), HasSubstr("certificate verify failed"));
  EXPECT_THAT(slack.requests(), testing::IsEmpty());
}

TEST_F(SlackClientTest, SendsNothingIfTheCertificateIsForAnotherHost) {
  TlsSlack slack("DNS:example.org");
  open(slack.url(), slack.ca_file());
  EXPECT_EQ(ask(1).status, 0);
  EXPECT_THAT(why_lost(), HasSubstr("certificate verify failed"));
  EXPECT_THAT(slack.requests(), testing::IsEmpty());
}

TEST_F(SlackClientTest, TunnelsThroughAProxy) {
  TlsServer tls("DNS:slack.test");
  tests::TemporaryFolder folder;
  const std::string ca_file = folder.path().string() + "/ca.pem";
  std::ofstream(ca_file) << tls.certificate();
  std::string asked, request;
  LoopbackServer proxy([&](int socket, int number) {
    asked = tests::read_until(socket, "\r\n\r\n");
    if (number > 1) return tests::write_all(socket, "HTTP/1.1 403 Forbidden\r\n\r\n");
    tests::write_all(socket, "HTTP/1.1 200 Connection established\r\nVia: 1\r\n\r\n");
    const auto connection = tls.accept(socket);
    if (connection == nullptr) return;
    request = connection->read_until("}");
    connection->write(answer_of("{}", "Connection: close\r\n"));
  });
  const std::string at = "127.0.0.1:" + std::to_string(proxy.port());
  open("https://slack.test/api/", ca_file, std::chrono::minutes(1), at);
  EXPECT_EQ(ask(1).status, 200) << why_lost();
  EXPECT_THAT(asked, StartsWith("CONNECT slack.test:443 HTTP/1.1\r\n"));
  EXPECT_THAT(request, HasSubstr("\r\nHost: slack.test\r\n"));
  EXPECT_EQ(ask(2).status, 0);
  EXPECT_EQ(why_lost(), "the proxy says HTTP/1.1 403 Forbidden");
}

TEST_F(SlackClientTest, ReportsRetryAfter) {
  LoopbackServer server([](int socket, int) {
    static_cast<void>(tests::read_until(socket, "}"));
    tests::write_all(socket,
                     "HTTP/1.1 429 Too Many Requests\r\nretry-after: 30\r\n"
                     "Transfer-Encoding: chunked\r\n\r\n3\r\n{\"o\r\n3\r\nk\":\r\n"
                     "6\r\nfalse}\r\n0\r\n\r\n");
    static_cast<void>(tests::read_until(socket, "\n"));
  });
  open(local(server));
  EXPECT_EQ(ask(1), (ApiAnswer{{1}, 429, std::chrono::seconds(30), R"({"ok":false})"}));
}

TEST_F(SlackClientTest, DoesNotRetryWhenTheConnectionBreaks) {
  std::atomic<int> requests = 0;
  LoopbackServer server([&](int socket, int) {
    if (tests::read_until(socket, "}").ends_with("}")) ++requests;
    tests::write_all(socket, "HTTP/1.1 200 OK\r\nContent-Length: 20\r\n\r\n{\"ok\":");
  });
  open(local(server));
  EXPECT_EQ(ask(1), (ApiAnswer{{1}, 0, {}, ""}));
  EXPECT_THAT(why_lost(), HasSubstr("was truncated"));
  EXPECT_EQ(requests, 1);
  EXPECT_EQ(ask(2).status, 0);  // Over a new connection.
  EXPECT_EQ(requests, 2);
}

TEST_F(SlackClientTest, NeverPostsAMessageTwiceWhenAReusedConnectionDrops) {
  tests::DroppingServer server;
  open(server.url() + "/api/");
  EXPECT_EQ(ask(1, "auth.test").status, 200);
  EXPECT_EQ(ask(2, "chat.postMessage").status, 0);
  EXPECT_THAT(why_lost(), HasSubstr("without an answer"));
  EXPECT_EQ(ask(3, "pins.add").status, 200);
  EXPECT_THAT(server.requests(),
              testing::ElementsAre("POST /api/auth.test", "POST /api/chat.postMessage",
                                   "POST /api/pins.add"));
}

TEST_F(SlackClientTest, TimesOutWithoutAResponse) {
  LoopbackServer server(
      [](int socket, int) { static_cast<void>(tests::read_some(socket, 1 << 20)); });
  open(local(server), "", std::chrono::milliseconds(50));
  EXPECT_EQ(ask(1).status, 0);
  EXPECT_EQ(why_lost(), "no answer in time");
}

TEST_F(SlackClientTest, ReportsARefusedConnection) {
  std::string url;
  {
    const LoopbackServer gone([](int, int) {});
    url = local(gone);
  }
  open(url);
  EXPECT_EQ(ask(1).status, 0);
  EXPECT_THAT(why_lost(), HasSubstr("refused"));
}

TEST_F(SlackClientTest, RefusesAnEndlessResponse) {
  LoopbackServer server([](int socket, int) {
    static_cast<void>(tests::read_until(socket, "}"));
    tests::write_all(socket, "HTTP/1.1 200 OK\r\nContent-Length: 99999999\r\n\r\n");
    static_cast<void>(tests::read_some(socket, 1));
  });
  open(local(server));
  EXPECT_EQ(ask(1).status, 0);
  EXPECT_THAT(why_lost(), HasSubstr("too long"));
}

TEST_F(SlackClientTest, ReportsCallsBeyondTheQueueLimitAsLost) {
  LoopbackServer server(
      [](int socket, int) { static_cast<void>(tests::read_some(socket, 1 << 20)); });
  open(local(server));
  constexpr std::uint64_t kMost = SlackClient::kConnectionsMax + SlackClient::kWaitingMax;
  loop.on_loop([&] {
    for (std::uint64_t id = 1; id <= kMost + 1; ++id)
      slack_client->call({{id}, "T1", "pins.add", "{}"});
    EXPECT_EQ(slack_client->under_way(), kMost);
  });
  EXPECT_EQ(loop.next<ApiAnswer>(), (ApiAnswer{{kMost + 1}, 0, {}, "", true}));
}

}  // namespace
