#include "node/cli/demo/slack.h"

#include <array>
#include <boost/asio/post.hpp>
#include <boost/asio/write.hpp>
#include <future>
#include <set>
#include <thread>
#include <utility>

#include "node/net/http_head.h"
#include "node/net/http_parser.h"
#include "node/net/tcp.h"
#include "node/os/clock.h"

namespace node::cli {
namespace {

using boost::system::error_code;
namespace asio = boost::asio;

constexpr std::string_view kFolder = "/api/";

std::string text_of(const slack::fake::WebReply& reply) {
  std::string text = "HTTP/1.1 " + std::to_string(reply.status) + " ";
  text.append(reason_of(reply.status)).append("\r\nContent-Type: application/json; charset=utf-8");
  if (reply.retry_after.count() > 0) {
    text += "\r\nRetry-After: " + std::to_string(reply.retry_after.count());
  }
  return text + "\r\nContent-Length: " + std::to_string(reply.body.size()) + "\r\n\r\n" +
         reply.body;
}

// One peer's connection: a request, its answer, the next request. It lives in its handlers.
class Caller : public std::enable_shared_from_this<Caller> {
 public:
  Caller(TcpSocket socket, slack::fake::SlackWebApi& api)
      : socket_(std::move(socket)), api_(api), parser_(DemoSlack::kBodyBytesMax) {}

  void read() {
    socket_.async_read_some(asio::buffer(chunk_),
                            [self = shared_from_this()](error_code error, std::size_t count) {
                              if (error) return;
                              self->in_.append(self->chunk_.data(), count);
                              self->take();
                            });
  }

  void close() {
    error_code ignored;
    socket_.close(ignored);
  }

 private:
  void take() {
    std::size_t taken = 0;
    const HttpParser::State state = parser_.put(in_, taken);
    in_.erase(0, taken);
    if (state == HttpParser::State::kRefused) return close();
    if (state != HttpParser::State::kDone) return read();
    HttpRequest request = parser_.take();
    parser_.reset();
    std::string_view method = request.target;
    if (method.starts_with(kFolder)) method.remove_prefix(kFolder.size());
    out_ = text_of(api_.call(read_clock().wall, {std::string(method), request.authorization,
                                                 request.content_type, request.body}));
    asio::async_write(socket_, asio::buffer(out_),
                      [self = shared_from_this()](error_code error, std::size_t) {
                        if (!error) self->read();
                      });
  }

  TcpSocket socket_;
  slack::fake::SlackWebApi& api_;
  HttpParser parser_;
  std::array<char, 16 << 10> chunk_{};
  std::string in_;
  std::string out_;
};

}  // namespace

class DemoSlack::Impl {
 public:
  Impl() : acceptor_(io_.get_executor()) {}

  ~Impl() {
    io_.stop();
    if (thread_.joinable()) thread_.join();
  }

  [[nodiscard]] crdt::Result<void> open() {
    auto listening = listen_on(io_, "127.0.0.1:0");
    if (!listening) return listening.error();
    acceptor_ = std::move(*listening);
    address_ = to_string(acceptor_.local_endpoint());
    accept();
    thread_ = std::thread([this] { io_.run(); });
    return {};
  }

  [[nodiscard]] const std::string& address() const { return address_; }

  [[nodiscard]] std::vector<slack::fake::ChannelMessage> messages(const std::string& channel) {
    std::promise<std::vector<slack::fake::ChannelMessage>> seen;
    asio::post(io_, [&] { seen.set_value(api_.messages(channel)); });
    return seen.get_future().get();
  }

 private:
  void accept() {
    acceptor_.async_accept([this](error_code error, TcpSocket socket) {
      if (error == asio::error::operation_aborted) return;
      if (!error) std::make_shared<Caller>(std::move(socket), api_)->read();
      accept();
    });
  }

  slack::fake::SlackWebApi api_{kDemoToken};
  asio::io_context io_{1};
  TcpAcceptor acceptor_;
  std::string address_;
  std::thread thread_;
};

crdt::Result<std::unique_ptr<DemoSlack>> DemoSlack::open() {
  auto impl = std::make_unique<Impl>();
  if (const auto opened = impl->open(); !opened) return opened.error();
  return std::unique_ptr<DemoSlack>(new DemoSlack(std::move(impl)));
}

DemoSlack::DemoSlack(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
DemoSlack::~DemoSlack() = default;

std::string DemoSlack::url() const { return "http://" + impl_->address() + std::string(kFolder); }

std::vector<slack::fake::ChannelMessage> DemoSlack::messages(const std::string& channel) const {
  return impl_->messages(channel);
}

}  // namespace node::cli
