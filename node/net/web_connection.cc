#include "node/net/web_connection.h"

#include <openssl/ssl.h>

#include <algorithm>
#include <array>
#include <boost/asio/buffer.hpp>
#include <boost/asio/connect.hpp>
#include <boost/asio/read_until.hpp>
#include <boost/asio/ssl/host_name_verification.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/http/error.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>
#include <charconv>
#include <optional>
#include <utility>

#include "crdt/base/check.h"
#include "node/net/host_port.h"
#include "node/net/tcp.h"

namespace node {

namespace asio = boost::asio;
namespace http = boost::beast::http;
using asio::ip::tcp;
using boost::system::error_code;

struct TlsTrust::Context {
  asio::ssl::context ssl{asio::ssl::context::tls_client};
};

TlsTrust::TlsTrust() : context(std::make_unique<Context>()) {}
TlsTrust::~TlsTrust() = default;

crdt::Result<std::shared_ptr<TlsTrust>> TlsTrust::open(const std::string& ca_file) {
  auto trust = std::make_shared<TlsTrust>();
  asio::ssl::context& ssl = trust->context->ssl;
  error_code error;
  if (ca_file.empty()) {
    ssl.set_default_verify_paths(error);
  } else {
    ssl.load_verify_file(ca_file, error);
  }
  if (error) return crdt::Error("cannot read whom to trust with TLS: " + error.message());
  ssl.set_verify_mode(asio::ssl::verify_peer);
  CHECK(SSL_CTX_set_min_proto_version(ssl.native_handle(), TLS1_2_VERSION) == 1);
  return trust;
}

namespace {

constexpr std::size_t kHeadBytesMax = 64 << 10;  // What servers commonly allow.

using Resolver = asio::ip::basic_resolver<tcp, TcpExecutor>;

std::chrono::seconds seconds_in(std::string_view text) {
  std::int64_t seconds = 0;
  std::from_chars(text.data(), text.data() + text.size(), seconds);
  return std::chrono::seconds(std::clamp<std::int64_t>(seconds, 0, 86'400));
}

}  // namespace

class WebConnection::Impl : public std::enable_shared_from_this<Impl> {
 public:
  Impl(asio::io_context& io, WebAddress address, std::shared_ptr<TlsTrust> trust)
      : address_(std::move(address)),
        trust_(std::move(trust)),
        resolver_(io.get_executor()),
        socket_(io.get_executor()) {}

  void send(std::string request, OnAnswer on_answer) {
    CHECK(!closed_ && !on_answer_);
    out_ = std::move(request);
    on_answer_ = std::move(on_answer);
    parser_.emplace();
    parser_->header_limit(kHeadBytesMax);
    parser_->body_limit(kAnswerBytesMax);
    parser_->eager(true);
    if (ready_) return write();
    next_ = {address_.host, address_.port};
    if (!address_.proxy.empty()) {
      auto proxy = parse_host_port(address_.proxy);
      CHECK(proxy);  // As whoever configured it was told.
      next_ = std::move(*proxy);
    }
    resolve();
  }

  void close() {
    closed_ = true;
    on_answer_ = nullptr;
    resolver_.cancel();
    error_code ignored;
    socket_.close(ignored);
  }

  [[nodiscard]] bool usable() const { return !closed_; }
  [[nodiscard]] bool idle() const { return !on_answer_; }

 private:
  void resolve() {
    resolver_.async_resolve(
        next_.host, std::to_string(next_.port),
        [self = shared_from_this()](error_code error, const auto& found) {
          // Small images have no /etc/hosts that says where this is (RFC 6761, section 6.3).
          if (error && error != asio::error::operation_aborted && self->next_.host == "localhost") {
            self->next_.host = "127.0.0.1";
            return self->resolve();
          }
          if (!self->failed(error, "finding its address")) self->connect(found);
        });
  }

  void connect(const tcp::resolver::results_type& found) {
    asio::async_connect(socket_, found,
                        [self = shared_from_this()](error_code error, const tcp::endpoint&) {
                          if (self->failed(error, "connecting")) return;
                          tune(self->socket_);
                          self->address_.proxy.empty() ? self->shake_hands() : self->ask_proxy();
                        });
  }

  void ask_proxy() {
    const std::string to = to_string(HostPort{address_.host, address_.port});
    asked_ = "CONNECT " + to + " HTTP/1.1\r\nHost: " + to + "\r\n\r\n";
    asio::async_write(socket_, asio::buffer(asked_),
                      [self = shared_from_this()](error_code error, std::size_t) {
                        if (!self->failed(error, "asking the proxy")) self->hear_proxy();
                      });
  }

  void hear_proxy() {
    asio::async_read_until(socket_, asio::dynamic_buffer(in_, kHeadBytesMax), "\r\n\r\n",
                           [self = shared_from_this()](error_code error, std::size_t) {
                             if (self->failed(error, "hearing the proxy")) return;
                             const std::string said = std::exchange(self->in_, {});
                             const std::string line = said.substr(0, said.find('\r'));
                             if (!line.starts_with("HTTP/1.") || line.find(" 200") != 8) {
                               return self->fail("the proxy says " + line);
                             }
                             self->shake_hands();
                           });
  }

  void shake_hands() {
    if (!address_.tls) return begin();
    tls_.emplace(socket_, trust_->context->ssl);
    error_code not_numeric;
    asio::ip::make_address(address_.host, not_numeric);
    if (not_numeric) {  // Names alone may be asked for.
      CHECK(SSL_set_tlsext_host_name(tls_->native_handle(), address_.host.c_str()) == 1);
    }
    tls_->set_verify_callback(asio::ssl::host_name_verification(address_.host));
    tls_->async_handshake(asio::ssl::stream_base::client,
                          [self = shared_from_this()](error_code error) {
                            if (!self->failed(error, "agreeing on TLS")) self->begin();
                          });
  }

  void begin() {
    ready_ = true;
    write();
    read();
  }

  void write() {
    const auto written = [self = shared_from_this()](error_code error, std::size_t) {
      self->failed(error, "sending");
    };
    if (tls_) return asio::async_write(*tls_, asio::buffer(out_), written);
    asio::async_write(socket_, asio::buffer(out_), written);
  }

  // At all times, so that an end that comes between two requests is known before the next.
  void read() {
    const auto came = [self = shared_from_this()](error_code error, std::size_t count) {
      if (self->closed_) return;
      if (error) return self->ended(error);
      self->in_.append(self->chunk_.data(), count);
      self->parse();
    };
    if (tls_) return tls_->async_read_some(asio::buffer(chunk_), came);
    socket_.async_read_some(asio::buffer(chunk_), came);
  }

  void parse() {
    if (!on_answer_) return close();  // Nothing was asked.
    while (!in_.empty() && !parser_->is_done()) {
      error_code error;
      const std::size_t taken = parser_->put(asio::buffer(in_), error);
      in_.erase(0, taken);
      if (error == http::error::need_more) break;
      if (error == http::error::body_limit) return fail("its answer is too long");
      if (error) return fail("it does not speak HTTP");
      if (taken == 0) break;
    }
    if (parser_->is_done()) finish(parser_->keep_alive() && in_.empty());
    if (!closed_) read();
  }

  void ended(const error_code& error) {
    if (!on_answer_) return close();
    error_code incomplete;
    if (parser_->got_some()) parser_->put_eof(incomplete);
    if (!parser_->is_done() || incomplete) return fail("it broke off: " + error.message());
    finish(false);
  }

  void finish(bool keep) {
    auto message = parser_->release();
    WebAnswer answer;
    answer.status = static_cast<int>(message.result_int());
    answer.retry_after = seconds_in(message[http::field::retry_after]);
    answer.body = std::move(message.body());
    const OnAnswer on_answer = std::exchange(on_answer_, nullptr);
    if (!keep) close();
    on_answer(std::move(answer));
  }

  // Whether there is no going on.
  bool failed(const error_code& error, std::string_view doing) {
    if (error && !closed_) fail(std::string(doing) + " failed: " + error.message());
    return closed_;
  }

  void fail(std::string why) {
    const OnAnswer on_answer = std::exchange(on_answer_, nullptr);
    close();
    if (on_answer) on_answer(crdt::Error(std::move(why)));
  }

  const WebAddress address_;
  const std::shared_ptr<TlsTrust> trust_;
  Resolver resolver_;
  TcpSocket socket_;
  std::optional<asio::ssl::stream<TcpSocket&>> tls_;
  std::optional<http::response_parser<http::string_body>> parser_;
  std::array<char, 16 << 10> chunk_{};  // A record of TLS.
  std::string in_;
  HostPort next_;      // Whom to connect to: the proxy, or who is asked.
  std::string asked_;  // Of the proxy.
  std::string out_;
  OnAnswer on_answer_;
  bool ready_ = false;
  bool closed_ = false;
};

WebConnection::WebConnection(asio::io_context& io, WebAddress address,
                             std::shared_ptr<TlsTrust> trust)
    : impl_(std::make_shared<Impl>(io, std::move(address), std::move(trust))) {}

WebConnection::~WebConnection() { impl_->close(); }

void WebConnection::send(std::string request, OnAnswer on_answer) {
  impl_->send(std::move(request), std::move(on_answer));
}

bool WebConnection::usable() const { return impl_->usable(); }
bool WebConnection::idle() const { return impl_->idle(); }
void WebConnection::close() { impl_->close(); }

}  // namespace node
