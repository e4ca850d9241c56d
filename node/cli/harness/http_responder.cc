#include "node/cli/harness/http_responder.h"

#include <array>
#include <boost/asio/write.hpp>
#include <memory>

#include "node/net/http_head.h"
#include "node/net/http_parser.h"
#include "node/os/clock.h"

namespace node::cli {
namespace {

std::string response_text(HttpAnswer answer) {
  answer.headers.emplace_back("date", http_date(read_clock().wall));
  answer.headers.emplace_back("content-length", std::to_string(answer.body.size()));
  std::string text = "HTTP/1.1 " + std::to_string(answer.status) + " ";
  text.append(reason_of(answer.status));
  for (const auto& [name, value] : answer.headers) {
    text.append("\r\n").append(name).append(": ").append(value);
  }
  return text + "\r\n\r\n" + answer.body;
}

}  // namespace

// Owned by its pending operation, so it closes when it starts no other.
class HttpResponder::Connection : public std::enable_shared_from_this<Connection> {
 public:
  Connection(TcpSocket socket, const HttpResponder& owner)
      : socket_(std::move(socket)), owner_(owner) {
    tune(socket_);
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

 private:
  void parse() {
    if (owner_.takeover_ && !parsing_) {
      const bool complete = in_.find("\r\n\r\n") != std::string::npos;
      if (!complete && in_.size() < chunk_.size()) return read();
      if (in_.starts_with(owner_.takeover_prefix_))
        return owner_.takeover_(std::move(socket_), in_);
    }
    parsing_ = true;
    std::size_t taken = 0;
    const HttpParser::State state = parser_.put(in_, taken);
    in_.erase(0, taken);
    if (state == HttpParser::State::kRefused) return;
    if (state != HttpParser::State::kDone) return read();
    auto answer = owner_.handler_(parser_.take());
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
  std::string out_;
};

crdt::Result<std::string> HttpResponder::listen() {
  auto listening = listen_on(acceptor_.get_executor().context(), "127.0.0.1:0");
  if (!listening) return listening.error();
  acceptor_ = std::move(*listening);
  accept();
  return {boost::system::in_place_value, node::to_string(acceptor_.local_endpoint())};
}

void HttpResponder::accept() {
  acceptor_.async_accept([this](boost::system::error_code error, TcpSocket socket) {
    if (error == boost::asio::error::operation_aborted) return;
    if (!error) std::make_shared<Connection>(std::move(socket), *this)->read();
    accept();
  });
}

}  // namespace node::cli
