#include "node/socket/byte_stream.h"

#include <boost/asio/read_until.hpp>
#include <boost/asio/ssl.hpp>
#include <boost/asio/write.hpp>
#include <optional>
#include <utility>

#include "node/net/dial.h"
#include "node/net/host_port.h"
#include "node/net/web_request.h"
#include "slack/base/text/base64.h"

namespace node {

class ByteStream::Impl {
 public:
  using ErrorCode = boost::system::error_code;
  using Resolver = boost::asio::ip::basic_resolver<boost::asio::ip::tcp, TcpExecutor>;

  explicit Impl(TcpSocket connected)
      : socket(std::move(connected)), resolver_(socket.get_executor()) {}

  void dial(const SlackUrl& url, const Proxy& proxy, const TlsTrust& trust, const OnDialled& done) {
    url_ = url;
    trust_ = trust;
    proxied_ = proxy.is_used_for(url.host);
    if (!proxy.user.empty()) {
      login_ = "Proxy-Authorization: Basic " + slack::to_base64(proxy.user + ':' + proxy.password) +
               "\r\n";
    }
    const HostPort first =
        proxied_ ? parse_host_port(proxy.address).value() : HostPort{url.host, url.port};
    resolver_.async_resolve(first.host, std::to_string(first.port),
                            [this, done](ErrorCode error, const Resolver::results_type& found) {
                              if (!failed(error, done)) connect(found, done);
                            });
  }

  void close() {
    closed_ = true;
    resolver_.cancel();
    dialler_.cancel();
    ErrorCode ignored;
    socket.close(ignored);
  }

  TcpSocket socket;
  std::optional<boost::asio::ssl::stream<TcpSocket&>> tls;

 private:
  void connect(const Resolver::results_type& found, const OnDialled& done) {
    const Endpoints endpoints(found.begin(), found.end());
    dialler_.connect(socket.get_executor(), endpoints,
                     [this, done](ErrorCode error, TcpSocket connected) {
                       if (failed(error, done)) return;
                       socket = std::move(connected);
                       set_socket_options(socket);
                       proxied_ ? request_tunnel(done) : start_tls(done);
                     });
  }

  void request_tunnel(const OnDialled& done) {
    const std::string address = to_string(HostPort{url_.host, url_.port});
    text_ = "CONNECT " + address + " HTTP/1.1\r\nHost: " + address + "\r\n" + login_ + "\r\n";
    boost::asio::async_write(socket, boost::asio::buffer(text_),
                             [this, done](ErrorCode error, std::size_t) {
                               if (!failed(error, done)) await_tunnel(done);
                             });
  }

  // The client speaks first in both TLS and HTTP, so no data follows the proxy's response.
  void await_tunnel(const OnDialled& done) {
    text_.clear();
    boost::asio::async_read_until(
        socket, boost::asio::dynamic_buffer(text_, kResponseHeaderBytesMax), "\r\n\r\n",
        [this, done](ErrorCode error, std::size_t) {
          if (failed(error, done)) return;
          if (text_.starts_with("HTTP/1.1 2") || text_.starts_with("HTTP/1.0 2")) {
            return start_tls(done);
          }
          done("the proxy says " + text_.substr(0, std::min(text_.find('\r'), kStatusBytesMax)));
        });
  }

  void start_tls(const OnDialled& done) {
    if (!url_.tls) return done("");
    boost::asio::ssl::context context(boost::asio::ssl::context::tls_client);
    SSL_CTX_set_min_proto_version(context.native_handle(), TLS1_2_VERSION);
    context.set_verify_mode(boost::asio::ssl::verify_peer);
    if (!trust_.install(context.native_handle())) return done("no CA certificates are loaded");
    tls.emplace(socket, context);  // The stream holds its own reference to the context.
    if (!expect_host(tls->native_handle())) return done("invalid host name");
    tls->async_handshake(boost::asio::ssl::stream_base::client, [this, done](ErrorCode error) {
      if (!failed(error, done)) done("");
    });
  }

  bool expect_host(SSL* ssl) const {
    const char* host = url_.host.c_str();
    if (X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(ssl), host) == 1) return true;
    return SSL_set1_host(ssl, host) == 1 && SSL_set_tlsext_host_name(ssl, host) == 1;
  }

  // Ends the dial if the last step failed or the stream was closed.
  bool failed(ErrorCode error, const OnDialled& done) const {
    if (closed_) error = boost::asio::error::operation_aborted;
    if (error) done(error.message());
    return error.failed();
  }

  static constexpr std::size_t kStatusBytesMax = 100;  // Enough for the log.

  Resolver resolver_;
  Dialler dialler_;
  SlackUrl url_;
  TlsTrust trust_;
  std::string login_;  // A header line for the proxy, if it needs one.
  std::string text_;   // The CONNECT request, then its response.
  bool proxied_ = false;
  bool closed_ = false;
};

ByteStream::ByteStream(TcpSocket socket) : impl_(std::make_unique<Impl>(std::move(socket))) {}

ByteStream::~ByteStream() = default;

void ByteStream::dial(const SlackUrl& url, const Proxy& proxy, const TlsTrust& trust,
                      const OnDialled& done) {
  impl_->dial(url, proxy, trust, done);
}

void ByteStream::read_some(boost::asio::mutable_buffer buffer, OnTransfer done) {
  if (impl_->tls) return impl_->tls->async_read_some(buffer, std::move(done));
  impl_->socket.async_read_some(buffer, std::move(done));
}

void ByteStream::write_some(boost::asio::const_buffer buffer, OnTransfer done) {
  if (impl_->tls) return impl_->tls->async_write_some(buffer, std::move(done));
  impl_->socket.async_write_some(buffer, std::move(done));
}

void ByteStream::close() { impl_->close(); }

TcpSocket& ByteStream::socket() { return impl_->socket; }

}  // namespace node
