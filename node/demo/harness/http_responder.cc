#include "node/demo/harness/http_responder.h"

#include <array>
#include <boost/asio/write.hpp>
#include <memory>

#include "node/net/http_head.h"
#include "node/net/http_parser.h"
#include "node/os/clock.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/english_date.h"

namespace node::cli {
namespace {

std::string response_text(HttpAnswer answer) {
  answer.headers.emplace_back("date", slack::http_date(read_clock().wall));
  answer.headers.emplace_back("content-length", std::to_string(answer.body.size()));
  std::string text = "HTTP/1.1 " + std::to_string(answer.status) + " ";
  text.append(reason_of(answer.status));
  for (const auto& [name, value] : answer.headers) {
    text.append("\r\n").append(name).append(": ").append(value);
  }
  return text + "\r\n\r\n" + answer.body;
}

// Returns the value of the only Host header in a request's head, or an empty string.
std::string sole_host_header(std::string_view request) {
  constexpr std::string_view kName = "\r\nhost:";
  const std::string head = slack::to_lower(request.substr(0, request.find("\r\n\r\n")));
  const std::size_t at = head.find(kName);
  if (at == std::string::npos || at != head.rfind(kName)) return {};
  const std::string_view value = std::string_view(head).substr(at + kName.size());
  return std::string(slack::trim(value.substr(0, value.find('\r'))));
}

}  // namespace

// Owned by its pending operation, so it closes when it starts no other.
class HttpResponder::Connection : public std::enable_shared_from_this<Connection> {
 public:
  Connection(TcpSocket socket, const HttpResponder& owner)
      : socket_(std::move(socket)), owner_(owner) {
    set_socket_options(socket_);
  }

  void read() {
    socket_.async_read_some(
        boost::asio::buffer(chunk_),
        [self = shared_from_this()](boost::system::error_code error, std::size_t count) {
          if (error) return;
          self->in_.append(self->chunk_.data(), count);
          self->parse();
        });
  }

  void close() {
    boost::system::error_code ignored;
    socket_.close(ignored);
  }

 private:
  std::optional<HttpAnswer> answer_request() {
    const std::string head = std::exchange(head_, {});
    if (owner_.checks_host_ && sole_host_header(head) != owner_.address_) {
      return HttpAnswer{421, {}, "Use the address " + owner_.address_ + "\n"};
    }
    return owner_.handler_(parser_.take());
  }

  void parse() {
    if (owner_.takeover_ && !parsing_) {
      const bool complete = in_.contains("\r\n\r\n");
      if (!complete && in_.size() < chunk_.size()) return read();
      if (in_.starts_with(owner_.takeover_prefix_))
        return owner_.takeover_(std::move(socket_), in_);
    }
    parsing_ = true;
    std::size_t taken = 0;
    const bool in_head = !parser_.head_done();
    const HttpParser::State state = parser_.put(in_, taken);
    if (in_head) head_.append(in_, 0, taken);
    in_.erase(0, taken);
    if (state == HttpParser::State::kRefused) return;
    if (state != HttpParser::State::kDone) return read();
    auto answer = answer_request();
    parser_.reset();
    if (!answer) return read();
    out_ = response_text(std::move(*answer));
    boost::asio::async_write(
        socket_, boost::asio::buffer(out_),
        [self = shared_from_this()](boost::system::error_code error, std::size_t) {
          if (!error) self->read();
        });
  }

  TcpSocket socket_;
  const HttpResponder& owner_;
  bool parsing_ = false;  // The parser has received the start of the first request.
  HttpParser parser_{kBodyBytesMax};
  std::array<char, 16 << 10> chunk_{};
  std::string in_;
  std::string head_;  // Of the current request. May include the start of its body.
  std::string out_;
};

crdt::Result<std::string> HttpResponder::listen(std::uint16_t port) {
  auto listening =
      listen_on(acceptor_.get_executor().context(), "127.0.0.1:" + std::to_string(port));
  if (!listening) return listening.error();
  acceptor_ = std::move(*listening);
  accept();
  address_ = node::to_string(acceptor_.local_endpoint());
  return address_;
}

// A socket that is bound but does not listen refuses connections.
crdt::Result<void> HttpResponder::suspend() {
  suspended_ = true;
  const auto endpoint = acceptor_.local_endpoint();
  boost::system::error_code error;
  acceptor_.close(error);
  for (const auto& weak : std::exchange(connections_, {})) {
    if (const auto connection = weak.lock()) connection->close();
  }
  if (!error) acceptor_.open(endpoint.protocol(), error);
  if (!error) acceptor_.set_option(TcpAcceptor::reuse_address(true), error);
  if (!error) acceptor_.bind(endpoint, error);
  if (error) return crdt::Error("cannot keep " + address_ + ": " + error.message());
  return {};
}

crdt::Result<void> HttpResponder::resume() {
  boost::system::error_code error;
  acceptor_.listen(TcpAcceptor::max_listen_connections, error);
  if (error) return crdt::Error("cannot listen on " + address_ + ": " + error.message());
  suspended_ = false;
  accept();
  return {};
}

void HttpResponder::accept() {
  acceptor_.async_accept([this](boost::system::error_code error, TcpSocket socket) {
    // A connection may have been accepted just before suspend().
    if (error == boost::asio::error::operation_aborted || suspended_) return;
    if (!error) {
      const auto connection = std::make_shared<Connection>(std::move(socket), *this);
      std::erase_if(connections_, [](const auto& weak) { return weak.expired(); });
      connections_.push_back(connection);
      connection->read();
    }
    accept();
  });
}

}  // namespace node::cli
