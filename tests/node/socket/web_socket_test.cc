#include "node/socket/web_socket.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <openssl/evp.h>
#include <openssl/sha.h>

#include <array>
#include <fstream>
#include <future>
#include <optional>

#include "tests/node/net/run_until.h"
#include "tests/node/net/tls_server.h"
#include "tests/support/loopback_server.h"
#include "tests/support/process.h"

namespace {

// The server's handshake and the text message "hi", written from RFC 6455 without Beast.
std::string upgrade_and_greet(const std::string& request) {
  const std::string name = "Sec-WebSocket-Key: ";
  const std::string key =
      request.substr(request.find(name) + name.size(), 24) + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
  std::array<unsigned char, SHA_DIGEST_LENGTH> digest{};
  SHA1(reinterpret_cast<const unsigned char*>(key.data()), key.size(), digest.data());
  std::array<char, 29> accept{};
  EVP_EncodeBlock(reinterpret_cast<unsigned char*>(accept.data()), digest.data(), digest.size());
  return "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
         "Sec-WebSocket-Accept: " +
         std::string(accept.data()) + "\r\n\r\n\x81\x02hi";
}

class WebSocketTest : public testing::Test {
 protected:
  void dial(std::uint16_t port, const tests::TlsServer& trusted, const node::Proxy& proxy = {}) {
    const std::string ca_file = folder.path() / "ca.pem";
    std::ofstream(ca_file) << trusted.certificate();
    closed.reset();
    socket = node::WebSocket::dial(io, {true, "localhost", port, "/link/?ticket=secret"}, proxy,
                                   node::TlsTrust::load(ca_file).value(), options,
                                   {[this](std::string text) { received = std::move(text); },
                                    [this](const std::string& reason) { closed = reason; }});
  }

  // Completes the handshake, then reads without ever answering.
  void greet(int accepted) {
    const auto connection = tls.accept(accepted);
    if (connection == nullptr) return;
    connection->write(upgrade_and_greet(connection->read_until("\r\n\r\n")));
    first_frame_byte.set_value(connection->read(1));
    static_cast<void>(connection->read(1 << 20));
  }

  bool greeted() {
    return tests::run_loop_until(io, [&] { return received == "hi"; });
  }
  std::string close_reason() {
    return tests::run_loop_until(io, [&] { return closed.has_value(); }) ? *closed : "still open";
  }

  tests::TemporaryFolder folder;
  tests::TlsServer tls;
  std::promise<std::string> first_frame_byte;
  tests::LoopbackServer server{[this](int accepted, int) { greet(accepted); }};
  boost::asio::io_context io{1};
  node::WebSocket::Options options{.close_timeout = std::chrono::milliseconds(10)};
  std::shared_ptr<node::WebSocket> socket;
  std::string received;
  std::optional<std::string> closed;
};

TEST_F(WebSocketTest, SpeaksTlsAndGivesUpOnAnUnansweredClose) {
  dial(server.port(), tls);
  ASSERT_TRUE(greeted());
  socket->send("text");
  socket->close();
  EXPECT_THAT(close_reason(), testing::HasSubstr("timed out"));
  EXPECT_EQ(first_frame_byte.get_future().get(), "\x81");
}

TEST_F(WebSocketTest, RefusesAnUntrustedCertificateAndOneForAnotherHost) {
  dial(server.port(), tests::TlsServer());
  EXPECT_THAT(close_reason(), testing::HasSubstr("certificate verify failed"));

  tests::TlsServer other("DNS:other.test");
  tests::LoopbackServer misnamed([&](int accepted, int) { EXPECT_FALSE(other.accept(accepted)); });
  dial(misnamed.port(), other);
  EXPECT_THAT(close_reason(), testing::HasSubstr("certificate verify failed"));
}

TEST_F(WebSocketTest, TunnelsThroughAProxy) {
  tests::LoopbackServer proxy([&](int accepted, int number) {
    EXPECT_THAT(tests::read_until(accepted, "\r\n\r\n"),
                testing::AllOf(
                    testing::StartsWith("CONNECT localhost:" + std::to_string(server.port()) + " "),
                    testing::HasSubstr("Proxy-Authorization: Basic YW5uOnB3\r\n")));
    if (number == 1) return tests::write_all(accepted, "HTTP/1.1 403 Forbidden\r\n\r\n");
    tests::write_all(accepted, "HTTP/1.1 200 OK\r\n\r\n");
    greet(accepted);
  });
  node::Proxy address{"127.0.0.1:" + std::to_string(proxy.port()), "ann", "pw"};
  dial(server.port(), tls, address);
  EXPECT_EQ(close_reason(), "the proxy says HTTP/1.1 403 Forbidden");
  dial(server.port(), tls, address);
  EXPECT_TRUE(greeted());
  address.direct = {"corp.test"};
  EXPECT_FALSE(address.is_used_for("chat.corp.test"));
  EXPECT_TRUE(address.is_used_for("notcorp.test"));
}

TEST_F(WebSocketTest, PingsAndThenClosesASilentConnection) {
  options.idle_timeout = std::chrono::milliseconds(200);
  dial(server.port(), tls);
  EXPECT_THAT(close_reason(), testing::HasSubstr("timeout"));
  EXPECT_EQ(first_frame_byte.get_future().get(), "\x89");
}

TEST_F(WebSocketTest, LimitsUnsentData) {
  options.queued_bytes_max = 10;
  dial(server.port(), tls);
  ASSERT_TRUE(greeted());
  socket->send("123456");
  socket->send("123456");
  EXPECT_EQ(close_reason(), "the server stopped reading");
}

}  // namespace
