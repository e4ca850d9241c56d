#include "node/net/web_client.h"

#include <dlfcn.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <netdb.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <cstdlib>
#include <fstream>
#include <future>
#include <optional>

#include "node/net/aws_signature.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/sha256.h"
#include "tests/node/net/dropping_server.h"
#include "tests/node/net/silent_port.h"
#include "tests/node/net/tls_server.h"
#include "tests/support/process.h"

namespace {

std::atomic<bool> resolver_stalled = false;
std::atomic<int> stalled_lookups = 0;

}  // namespace

// Wraps the system resolver. "stalled.test" resolves to 127.0.0.1 once resolver_stalled is false.
extern "C" int getaddrinfo(const char* host, const char* service, const addrinfo* hints,
                           addrinfo** found) {
  if (host != nullptr && std::string_view(host) == "stalled.test") {
    ++stalled_lookups;
    resolver_stalled.wait(true);
    host = "127.0.0.1";
  }
  const auto next = reinterpret_cast<decltype(&getaddrinfo)>(::dlsym(RTLD_NEXT, "getaddrinfo"));
  return next(host, service, hints, found);
}

namespace {

using node::WebFailure;
using node::WebRequest;
using node::WebResult;
using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;
using testing::StartsWith;
using tests::LoopbackServer;

class ScopedVariable {
 public:
  ScopedVariable(const char* name, const std::string& value) : name_(name) {
    if (const char* previous = std::getenv(name)) previous_ = previous;
    ::setenv(name, value.c_str(), 1);
  }
  ~ScopedVariable() { previous_ ? ::setenv(name_, previous_->c_str(), 1) : ::unsetenv(name_); }

 private:
  const char* name_;
  std::optional<std::string> previous_;
};

class WebClientTest : public testing::Test {
 protected:
  static constexpr std::string_view kOk = "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok";

  static std::string address_of(const LoopbackServer& server) {
    return "127.0.0.1:" + std::to_string(server.port());
  }
  static std::string url_of(const LoopbackServer& server) { return "http://" + address_of(server); }

  static LoopbackServer responding(const std::string& response) {
    return LoopbackServer([response](int socket, int) {
      if (!tests::read_http_request(socket).empty()) tests::write_all(socket, response);
    });
  }

  node::WebClient& client() { return client_ ? *client_ : client_.emplace(io, options); }
  void disconnect() { client_.reset(); }

  WebResult fetch(WebRequest request) {
    std::optional<WebResult> result;
    client().send(std::move(request), [&](WebResult outcome) { result = std::move(outcome); });
    EXPECT_FALSE(result) << "the callback ran inside send()";
    io.restart();
    while (!result) io.run_one();
    return std::move(*result);
  }

  // The response body, or the failure message.
  std::string text(WebRequest request) {
    const WebResult result = fetch(std::move(request));
    return result ? result->body : result.error().message;
  }

  std::optional<WebFailure::Kind> failure(WebRequest request) {
    const WebResult result = fetch(std::move(request));
    return result ? std::nullopt : std::optional(result.error().kind);
  }

  boost::asio::io_context io{1};
  node::WebClient::Options options;
  std::atomic<int> echo_connections = 0;
  // Responds with the request as it was received.
  LoopbackServer echo{[this](int socket, int) {
    ++echo_connections;
    for (std::string request; !(request = tests::read_http_request(socket)).empty();) {
      const std::string size = std::to_string(request.size());
      tests::write_all(
          socket, request.insert(0, "HTTP/1.1 200 OK\r\nContent-Length: " + size + "\r\n\r\n"));
    }
  }};

 private:
  std::optional<node::WebClient> client_;
};

TEST_F(WebClientTest, LeavesAloneTheSocketThatGetsTheNumberOfAnAbandonedAttempt) {
  const tests::SilentPort silent;
  EXPECT_EQ(failure({.url = "http://127.0.0.1:" + std::to_string(silent.port()),
                     .timeout = std::chrono::milliseconds(100)}),
            WebFailure::Kind::kNotConnected);
  std::array<std::array<int, 2>, 4> pairs{};
  for (auto& ends : pairs) {
    ASSERT_EQ(::socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data()), 0);
    for (const int end : ends) tests::write_all(end, "x");
  }
  EXPECT_THAT(text({.url = url_of(echo)}), StartsWith("GET /"));
  for (const auto& ends : pairs) {
    char input = 0;
    for (const int end : ends) EXPECT_EQ(::recv(end, &input, 1, MSG_DONTWAIT), 1);
    for (const int end : ends) ::close(end);
  }
}

TEST_F(WebClientTest, SendsAnyMethodWithItsOwnTokenOverOneConnection) {
  for (const std::string method : {"GET", "POST", "PUT", "PATCH", "DELETE"}) {
    EXPECT_THAT(text({.method = method, .url = url_of(echo) + "/a/../b", .bearer_token = method}),
                AllOf(StartsWith(method + " /a/../b HTTP/1.1\r\n"), Not(HasSubstr("Content-Type")),
                      HasSubstr("\r\nAuthorization: Bearer " + method + "\r\n")));
  }
  EXPECT_THAT(text({.url = url_of(echo)}), AllOf(StartsWith("GET"), Not(HasSubstr("Bearer"))));
  EXPECT_EQ(echo_connections, 1);
}

TEST_F(WebClientTest, HeadReturnsTheFinalHeadersWithoutABody) {
  const auto server = responding(
      "HTTP/1.1 103 Early Hints\r\nLink: x\r\n\r\n"
      "HTTP/1.1 200 OK\r\nContent-Length: 99999999\r\n\r\n");
  const WebResult result = fetch({.method = "HEAD", .url = url_of(server)});
  ASSERT_TRUE(result) << result.error().message;
  EXPECT_THAT(result->headers, ElementsAre(testing::Pair("content-length", "99999999")));
}

TEST_F(WebClientTest, SendsABinaryBodyLargerThanTheSocketBuffer) {
  const std::string body(6 << 20, '\0');
  EXPECT_TRUE(text({.method = "PUT", .url = url_of(echo), .body = body}).ends_with("\n" + body));
}

TEST_F(WebClientTest, SendsMultipartForms) {
  const std::string picture("PNG\0\r\n", 6);
  EXPECT_THAT(
      text({.method = "POST",
            .url = url_of(echo),
            .form = {{"crop", "512"}, {"image", picture, "a\".png", "image/png"}}}),
      AllOf(HasSubstr("\r\nContent-Type: multipart/form-data; boundary="),
            HasSubstr("name=\"crop\"\r\n\r\n512\r\n--"),
            HasSubstr("filename=\"a%22.png\"\r\nContent-Type: image/png\r\n\r\n" + picture)));
}

TEST_F(WebClientTest, ResendsNoMethodByDefault) {
  for (const std::string method : {"GET", "POST", "PUT", "DELETE"}) {
    tests::DroppingServer server;
    EXPECT_TRUE(fetch({.url = server.url()}));
    EXPECT_EQ(failure({.method = method, .url = server.url() + "/x"}),
              WebFailure::Kind::kBadResponse);
    EXPECT_THAT(server.requests(), ElementsAre("GET /", method + " /x"));
  }
}

// Also shows that DroppingServer does trigger libcurl's resend.
TEST_F(WebClientTest, ResendsARepeatableRequest) {
  tests::DroppingServer server;
  EXPECT_TRUE(fetch({.url = server.url()}));
  EXPECT_TRUE(fetch({.method = "POST", .url = server.url() + "/x", .repeatable = true}));
  EXPECT_THAT(server.requests(), ElementsAre("GET /", "POST /x", "POST /x"));
}

TEST_F(WebClientTest, ReplacesATlsConnectionThatClosedWhileIdle) {
  tests::TlsServer tls;
  const tests::TemporaryFolder folder;
  std::ofstream(folder.path() / "ca.pem") << tls.certificate();
  const ScopedVariable authorities("SSL_CERT_FILE", folder.path() / "ca.pem");
  options.trust = node::TlsTrust::load_when_needed("").value();
  std::promise<void> idle, closed;
  const LoopbackServer server([&](int socket, int number) {
    const auto connection = tls.accept(socket);
    if (connection == nullptr || connection->read_until("\r\n\r\n").empty()) return;
    connection->write(kOk);
    if (number > 1) return;
    idle.get_future().wait();
    connection->send_close_notify();
    ::shutdown(socket, SHUT_RDWR);
    closed.set_value();
  });
  const WebRequest request{.method = "POST", .url = "https://" + address_of(server)};
  const std::string first = text(request);
  idle.set_value();
  ASSERT_EQ(first, "ok");
  closed.get_future().wait();
  EXPECT_EQ(text(request), "ok");
}

TEST_F(WebClientTest, RefusesTlsBefore12) {
  tests::TlsServer tls;
  tls.offer_only_tls_1_1();
  options.trust = node::TlsTrust::load().value();
  const LoopbackServer server([&](int socket, int) { EXPECT_FALSE(tls.accept(socket)); });
  EXPECT_THAT(text({.url = "https://" + address_of(server)}), HasSubstr("protocol"));
}

TEST_F(WebClientTest, SignsOnlyTheHeadersThatItSends) {
  EXPECT_THAT(
      text({.url = url_of(echo),
            .aws = node::AwsScope{"eu-west-1", "s3"},
            .user = "KEY",
            .password = "secret"}),
      AllOf(HasSubstr("AWS4-HMAC-SHA256 Credential=KEY/"), HasSubstr("/eu-west-1/s3/"),
            testing::ContainsRegex("SignedHeaders=host;(x-amz-content-sha256;)?x-amz-date,"),
            Not(HasSubstr("secret"))));
}

// The example "GET Bucket (List Objects)" of S3's API reference, with its query out of order.
TEST(AwsSignature, AgreesWithTheReference) {
  const WebRequest request{.url = "https://examplebucket.s3.amazonaws.com/?prefix=J&max-keys=2",
                           .headers = {{"x-amz-content-sha256", slack::sha256_hex("")}},
                           .aws = node::AwsScope{"us-east-1", "s3"},
                           .user = "AKIAIOSFODNN7EXAMPLE",
                           .password = "wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY"};
  EXPECT_THAT(
      node::aws_signature_headers(request, *slack::parse_rfc3339("2013-05-24")).back().second,
      testing::EndsWith("34b48302e7b5fa45bde8084f4b7868a86f0a534bc59db6670ed5711ef69dc6f7"));
}

TEST_F(WebClientTest, ConnectsOnlyToApprovedAddresses) {
  std::string approved;
  options.may_connect = [&](const std::string& address) { return address == approved; };
  const WebRequest request{.url = "http://localhost:" + std::to_string(echo.port())};
  EXPECT_EQ(failure(request), WebFailure::Kind::kForbidden);
  EXPECT_EQ(echo_connections, 0);
  approved = "127.0.0.1";
  EXPECT_THAT(text(request), StartsWith("GET / "));
}

TEST_F(WebClientTest, ABoundedStreamTimesOutWhileDataArrives) {
  const LoopbackServer endless([](int socket, int) {
    if (tests::read_http_request(socket).empty()) return;
    tests::write_all(socket, "HTTP/1.1 200 OK\r\n\r\n");
    while (::send(socket, "x", 1, MSG_NOSIGNAL) == 1) continue;
  });
  EXPECT_EQ(failure({.url = url_of(endless),
                     .timeout = std::chrono::milliseconds(50),
                     .on_data = [](std::string_view) { return true; },
                     .bounded_stream = true}),
            WebFailure::Kind::kTimeout);
}

TEST_F(WebClientTest, RejectsInvalidRequestsWithoutConnectingOrQuotingThem) {
  const std::string url = url_of(echo);
  const std::string injected = "secret\r\nX-Injected: 1";
  const std::vector<WebRequest> requests = {
      {.method = "GET /secret", .url = url},
      {.url = url + "/" + injected},
      {.url = url + "/a secret"},
      {.url = "ftp://" + address_of(echo)},
      {.url = address_of(echo)},
      {.url = "http://user:secret@" + address_of(echo)},
      {.url = url, .headers = {{"X", injected}}},
      {.url = url, .headers = {{injected, "1"}}},
      {.url = url, .headers = {{"Content-Length", "1"}}},
      {.url = url, .bearer_token = injected},
      {.url = url, .body = "secret", .form = {{"a", "b"}}},
      {.url = url, .form = {{"a", "b", "c", injected}}},
  };
  for (const WebRequest& request : requests) {
    EXPECT_EQ(failure(request), WebFailure::Kind::kInvalid) << &request - requests.data();
    EXPECT_THAT(text(request), Not(HasSubstr("secret")));
  }
  EXPECT_EQ(echo_connections, 0);
}

TEST_F(WebClientTest, DoesNotFollowRedirects) {
  const auto server =
      responding("HTTP/1.1 307 Moved\r\nLocation: " + url_of(echo) + "\r\n\r\nmoved");
  EXPECT_EQ(text({.url = url_of(server)}), "moved");
  EXPECT_EQ(echo_connections, 0);
}

TEST_F(WebClientTest, IgnoresProxyVariables) {
  const ScopedVariable http("http_proxy", url_of(echo)), all("ALL_PROXY", url_of(echo));
  const auto server = responding(std::string(kOk));
  EXPECT_EQ(text({.url = url_of(server)}), "ok");
  EXPECT_EQ(echo_connections, 0);
}

TEST_F(WebClientTest, NoProxyVariableDoesNotBypassTheConfiguredProxy) {
  const ScopedVariable bypass("no_proxy", "*");
  std::promise<std::string> connect;
  const LoopbackServer proxy([&](int socket, int) {
    connect.set_value(tests::read_http_request(socket));
    tests::write_all(socket, "HTTP/1.1 200 OK\r\n\r\n");
    if (!tests::read_http_request(socket).empty()) tests::write_all(socket, kOk);
  });
  options.proxy = {address_of(proxy)};
  ASSERT_EQ(text({.url = url_of(echo), .bearer_token = "secret"}), "ok");
  EXPECT_THAT(connect.get_future().get(),
              AllOf(StartsWith("CONNECT " + address_of(echo)), Not(HasSubstr("secret"))));
}

TEST_F(WebClientTest, LimitsTheBodyAndTheHeaders) {
  const auto server = responding("HTTP/1.1 200 OK\r\n\r\n12345");
  EXPECT_EQ(text({.url = url_of(server), .response_bytes_max = 5}), "12345");
  const WebResult too_long = fetch({.url = url_of(server), .response_bytes_max = 4});
  ASSERT_FALSE(too_long);
  EXPECT_TRUE(too_long.error().too_long());

  std::string head = "HTTP/1.1 200 OK\r\n";
  while (head.size() <= node::kResponseHeaderBytesMax) head += "X-Padding: 0123456789\r\n";
  const auto verbose = responding(head + "\r\n");
  EXPECT_THAT(text({.url = url_of(verbose)}), HasSubstr("headers are too long"));
}

TEST_F(WebClientTest, StreamsOnlySuccessfulResponsesAndCanCancel) {
  const auto cancel = [](std::string_view) { return false; };
  EXPECT_EQ(failure({.url = url_of(echo), .on_data = cancel}), WebFailure::Kind::kCancelled);
  const auto server = responding("HTTP/1.1 403 Forbidden\r\n\r\ndenied");
  EXPECT_EQ(text({.url = url_of(server), .on_data = cancel}), "denied");
}

TEST_F(WebClientTest, StartsQueuedRequestsInOrder) {
  options.active_max = 1;
  std::vector<int> order;
  for (const int i : {1, 2, 3}) {
    client().send({.url = url_of(echo)}, [&, i](const WebResult&) { order.push_back(i); });
  }
  EXPECT_TRUE(fetch({.url = url_of(echo)}));
  EXPECT_THAT(order, ElementsAre(1, 2, 3));
  EXPECT_EQ(client().pending(), 0U);
}

TEST_F(WebClientTest, ARequestThatTimesOutInTheQueueIsNotSent) {
  options.active_max = 1;
  const LoopbackServer silent([](int socket, int) { (void)tests::read_some(socket, 1 << 20); });
  client().send({.url = url_of(silent)}, [](const WebResult&) {});
  EXPECT_EQ(failure({.url = url_of(echo), .timeout = std::chrono::milliseconds(20)}),
            WebFailure::Kind::kNotConnected);
  EXPECT_EQ(echo_connections, 0);
  disconnect();
}

// Deadlocks if the loop waits for the resolver.
TEST_F(WebClientTest, AStalledResolverBlocksNeitherTimeoutsNorOtherRequests) {
  const auto server = responding(std::string(kOk));
  const std::string url = "http://stalled.test:" + std::to_string(server.port());
  resolver_stalled = true;
  for (stalled_lookups = 0; stalled_lookups == 0;) {
    ASSERT_EQ(failure({.url = url, .timeout = std::chrono::milliseconds(50)}),
              WebFailure::Kind::kNotConnected);
  }
  EXPECT_TRUE(fetch({.url = url_of(echo)}));
  resolver_stalled = false;
  resolver_stalled.notify_all();
  EXPECT_EQ(text({.url = url}), "ok");
}

}  // namespace
