#include "node/socket/web_socket.h"

#include <boost/asio/post.hpp>
#include <boost/beast/core/buffers_range.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/websocket/stream.hpp>
#include <deque>
#include <utility>

#include "node/net/host_port.h"
#include "node/socket/byte_stream.h"

namespace node {
namespace {

namespace websocket = boost::beast::websocket;

// Presents a ByteStream to Beast. Handlers run on the stream's executor, ignoring their own.
class BeastLayer {
 public:
  using executor_type = TcpExecutor;

  explicit BeastLayer(TcpSocket socket) : state_(std::make_shared<State>(std::move(socket))) {}

  ByteStream& bytes() { return state_->bytes; }

  executor_type get_executor() { return bytes().socket().get_executor(); }
  TcpSocket& next_layer() { return bytes().socket(); }  // Beast closes it after a timeout.

  template <class Buffers, class Handler>
  void async_read_some(const Buffers& buffers, Handler&& handler) {
    boost::asio::mutable_buffer first;
    for (const boost::asio::mutable_buffer buffer : boost::beast::buffers_range_ref(buffers)) {
      if (first.size() == 0) first = buffer;
    }
    bytes().read_some(first, copyable(std::forward<Handler>(handler)));
  }

  // Joins the buffers, so that a frame's header and payload share a TLS record.
  template <class Buffers, class Handler>
  void async_write_some(const Buffers& buffers, Handler&& handler) {
    constexpr std::size_t kTlsRecordBytes = 16 << 10;
    std::string& out = state_->out;
    out.resize(std::min(boost::asio::buffer_size(buffers), kTlsRecordBytes));
    boost::asio::buffer_copy(boost::asio::buffer(out), buffers);
    bytes().write_some(boost::asio::buffer(out), copyable(std::forward<Handler>(handler)));
  }

  // The closing handshake has delimited the data, so TLS needs no close_notify.
  template <class Handler>
  friend void async_teardown(boost::beast::role_type, BeastLayer& layer, Handler&& handler) {
    layer.bytes().close();
    boost::asio::post(layer.get_executor(), [done = std::forward<Handler>(handler)]() mutable {
      done(boost::system::error_code());
    });
  }

 private:
  struct State {
    explicit State(TcpSocket socket) : bytes(std::move(socket)) {}

    ByteStream bytes;
    std::string out;  // The data of the write in progress.
  };

  // The callback shares the state, because Beast's pings can outlive the WebSocket.
  template <class Handler>
  ByteStream::OnTransfer copyable(Handler&& handler) {
    auto shared = std::make_shared<std::decay_t<Handler>>(std::forward<Handler>(handler));
    return [state = state_, shared](boost::system::error_code error, std::size_t count) {
      (*shared)(error, count);
    };
  }

  std::shared_ptr<State> state_;
};

class BeastWebSocket final : public WebSocket, public std::enable_shared_from_this<BeastWebSocket> {
 public:
  using ErrorCode = boost::system::error_code;

  BeastWebSocket(TcpSocket socket, const Options& options, Callbacks callbacks)
      : options_(options),
        callbacks_(std::move(callbacks)),
        stream_(std::move(socket)),
        close_timer_(stream_.get_executor()) {
    stream_.read_message_max(options.message_bytes_max);
    stream_.auto_fragment(false);
    stream_.set_option(websocket::stream_base::timeout{websocket::stream_base::none(),
                                                       options.idle_timeout, true});
  }

  void start_client(const SlackUrl& url, const Proxy& proxy, const TlsTrust& trust) {
    stream_.next_layer().bytes().dial(
        url, proxy, trust, [self = shared_from_this(), url](const std::string& error) {
          if (!error.empty()) return self->finish(error);
          std::string host = to_string(HostPort{url.host, url.port});
          if (url.tls && url.port == 443) host.resize(host.rfind(':'));
          self->stream_.async_handshake(host, url.target,
                                        [self](ErrorCode failure) { self->on_open(failure); });
        });
  }

  void start_server(const std::string& received) {
    stream_.async_accept(boost::asio::buffer(received),
                         [self = shared_from_this()](ErrorCode error) { self->on_open(error); });
  }

  void send(std::string message) override {
    if (closing_) return;
    queued_bytes_ += message.size();
    if (queued_bytes_ > options_.queued_bytes_max) return abort("the server stopped reading");
    queue_.push_back(std::move(message));
    write_next();
  }

  void close() override {
    if (closing_) return;
    if (!open_) return abort("cancelled");
    closing_ = true;
    close_timer_.expires_after(options_.close_timeout);
    close_timer_.async_wait([self = shared_from_this()](ErrorCode error) {
      if (!error) self->finish("the closing handshake timed out");
    });
    write_next();
  }

 private:
  void on_open(ErrorCode error) {
    if (error) return finish(error.message());
    open_ = true;
    read_next();
    write_next();
  }

  void read_next() {
    stream_.async_read(in_, [self = shared_from_this()](ErrorCode error, std::size_t size) {
      if (error) return self->finish(error.message());
      if (self->finished_) return;
      std::string message(static_cast<const char*>(self->in_.data().data()), size);
      self->in_.clear();
      self->callbacks_.on_message(std::move(message));
      self->read_next();
    });
  }

  void write_next() {
    if (!open_ || writing_ || finished_ || (queue_.empty() && !closing_)) return;
    writing_ = true;
    if (queue_.empty()) {
      return stream_.async_close(
          websocket::close_code::normal,
          [self = shared_from_this()](ErrorCode) { self->finish("closed"); });
    }
    stream_.async_write(boost::asio::buffer(queue_.front()),
                        [self = shared_from_this()](ErrorCode error, std::size_t) {
                          if (error) return self->finish(error.message());
                          self->writing_ = false;
                          self->queued_bytes_ -= self->queue_.front().size();
                          self->queue_.pop_front();
                          self->write_next();
                        });
  }

  void abort(const char* reason) {
    closing_ = true;
    boost::asio::post(stream_.get_executor(),
                      [self = shared_from_this(), reason] { self->finish(reason); });
  }

  void finish(const std::string& reason) {
    if (std::exchange(finished_, true)) return;
    closing_ = true;
    close_timer_.cancel();
    stream_.next_layer().bytes().close();
    std::exchange(callbacks_, {}).on_closed(reason);
  }

  const Options options_;
  Callbacks callbacks_;
  websocket::stream<BeastLayer, false> stream_;  // Without compression.
  Timer close_timer_;
  boost::beast::flat_buffer in_;
  std::deque<std::string> queue_;  // The first message may be in progress.
  std::size_t queued_bytes_ = 0;
  bool open_ = false;  // The handshake has completed.
  bool writing_ = false;
  bool closing_ = false;
  bool finished_ = false;
};

}  // namespace

std::shared_ptr<WebSocket> WebSocket::dial(boost::asio::io_context& io, const SlackUrl& url,
                                           const Proxy& proxy, const TlsTrust& trust,
                                           const Options& options, Callbacks callbacks) {
  auto socket =
      std::make_shared<BeastWebSocket>(TcpSocket(io.get_executor()), options, std::move(callbacks));
  socket->start_client(url, proxy, trust);
  return socket;
}

std::shared_ptr<WebSocket> WebSocket::accept(TcpSocket socket, const std::string& received,
                                             const Options& options, Callbacks callbacks) {
  auto server = std::make_shared<BeastWebSocket>(std::move(socket), options, std::move(callbacks));
  server->start_server(received);
  return server;
}

}  // namespace node
