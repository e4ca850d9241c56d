#include "node/net/dial.h"

#include <algorithm>
#include <deque>
#include <utility>

#include "crdt/base/check.h"
#include "node/net/host_port.h"

namespace node {
namespace {

// A network usually drops a whole family, of which a name can have many addresses.
Endpoints alternate_families(const Endpoints& endpoints) {
  Endpoints preferred;
  Endpoints others;
  for (const auto& endpoint : endpoints)
    (endpoint.protocol() == endpoints.front().protocol() ? preferred : others).push_back(endpoint);
  Endpoints all;
  for (std::size_t i = 0; i < std::max(preferred.size(), others.size()); ++i) {
    if (i < preferred.size()) all.push_back(preferred[i]);
    if (i < others.size()) all.push_back(others[i]);
  }
  return all;
}

}  // namespace

// Its handlers own it.
class Dialler::Attempts : public std::enable_shared_from_this<Attempts> {
 public:
  using ErrorCode = boost::system::error_code;

  Attempts(const TcpExecutor& executor, Endpoints endpoints, OnConnected done)
      : endpoints_(std::move(endpoints)), timer_(executor), done_(std::move(done)) {}

  void start_next() {
    if (stopped_ || sockets_.size() == endpoints_.size()) return;
    const auto& endpoint = endpoints_[sockets_.size()];
    TcpSocket& socket = sockets_.emplace_back(timer_.get_executor());
    socket.async_connect(endpoint, [self = shared_from_this(), &socket](ErrorCode error) {
      self->on_result(socket, error);
    });
    timer_.expires_after(kAttemptDelay);
    timer_.async_wait([self = shared_from_this()](ErrorCode error) {
      if (!error) self->start_next();
    });
  }

  void stop() {
    stopped_ = true;
    timer_.cancel();
    ErrorCode ignored;
    for (TcpSocket& socket : sockets_) socket.close(ignored);
  }

 private:
  void on_result(TcpSocket& socket, ErrorCode error) {
    if (!done_) return;
    if (stopped_) {
      error = boost::asio::error::operation_aborted;
    } else if (error && ++failures_ < endpoints_.size()) {
      return start_next();
    }
    TcpSocket result = std::move(socket);
    stop();
    std::exchange(done_, nullptr)(error, std::move(result));
  }

  Endpoints endpoints_;
  std::deque<TcpSocket> sockets_;  // One for each attempt that has started.
  Timer timer_;
  OnConnected done_;  // Empty once it has been called.
  std::size_t failures_ = 0;
  bool stopped_ = false;
};

void Dialler::connect(const TcpExecutor& executor, const Endpoints& endpoints, OnConnected done) {
  CHECK(!endpoints.empty());
  const auto attempts =
      std::make_shared<Attempts>(executor, alternate_families(endpoints), std::move(done));
  attempts_ = attempts;
  attempts->start_next();
}

void Dialler::cancel() {
  if (const auto attempts = attempts_.lock()) attempts->stop();
}

crdt::Result<Endpoints> resolve_address(const std::string& address) {
  const auto parsed = parse_host_port(address);
  if (!parsed) return parsed.error();
  boost::asio::io_context io;
  boost::system::error_code error;
  const auto found =
      boost::asio::ip::tcp::resolver(io).resolve(parsed->host, std::to_string(parsed->port), error);
  if (error) return crdt::Error("cannot resolve the host name: " + error.message());
  return Endpoints(found.begin(), found.end());
}

crdt::Result<TcpSocket> dial_within(boost::asio::io_context& io, const std::string& address,
                                    std::chrono::milliseconds timeout) {
  const auto endpoints = resolve_address(address);
  if (!endpoints) return endpoints.error();
  boost::system::error_code result;
  TcpSocket connected(io.get_executor());
  Dialler dialler;
  dialler.connect(io.get_executor(), *endpoints, [&](auto error, TcpSocket socket) {
    result = error;
    connected = std::move(socket);
  });
  io.run_for(timeout);
  dialler.cancel();
  io.run();
  if (result == boost::asio::error::operation_aborted) result = boost::asio::error::timed_out;
  if (result) return crdt::Error(result.message());
  return connected;
}

}  // namespace node
