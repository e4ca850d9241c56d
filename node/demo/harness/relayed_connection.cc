#include "node/demo/harness/relayed_connection.h"

#include <boost/asio/write.hpp>
#include <utility>

namespace node::cli {

void reset_socket(boost::asio::ip::tcp::socket& socket) {
  boost::system::error_code ignored;
  socket.set_option(boost::asio::socket_base::linger(true, 0), ignored);
  socket.close(ignored);
}

RelayedConnection::RelayedConnection(Socket client, const LaneState& lane, RelayRandom& random)
    : client_(std::move(client)),
      target_(client_.get_executor()),
      random_(random),
      forward_(client_, target_, lane.forward),
      back_(target_, client_, lane.back) {}

void RelayedConnection::start(std::uint16_t to_port, std::function<void()> on_end) {
  on_end_ = std::move(on_end);
  const boost::asio::ip::tcp::endpoint address(boost::asio::ip::address_v4::loopback(), to_port);
  target_.async_connect(address, [self = shared_from_this()](boost::system::error_code error) {
    if (error) return self->end();
    boost::system::error_code ignored;
    self->client_.set_option(boost::asio::ip::tcp::no_delay(true), ignored);
    self->target_.set_option(boost::asio::ip::tcp::no_delay(true), ignored);
    self->read(self->forward_);
    self->read(self->back_);
  });
}

void RelayedConnection::end() {
  const auto self = shared_from_this();  // on_end_ may drop the last other owner.
  forward_.timer.cancel();
  back_.timer.cancel();
  reset_socket(client_);
  reset_socket(target_);
  if (on_end_) std::exchange(on_end_, nullptr)();
}

void RelayedConnection::resume() {
  for (Pump* pump : {&forward_, &back_}) {
    pump->timer.cancel();
    write(*pump);
  }
}

void RelayedConnection::read(Pump& pump) {
  if (pump.reading || pump.read_all || pump.waiting_bytes >= Relay::kWaitingBytesMax) return;
  pump.reading = true;
  pump.from.async_read_some(
      boost::asio::buffer(pump.buffer),
      [self = shared_from_this(), &pump](boost::system::error_code error, std::size_t count) {
        pump.reading = false;
        if (error && error != boost::asio::error::eof) return self->end();
        if (self->draws_reset(pump)) return self->end();
        pump.read_all = error.failed();
        self->queue(pump, std::string(pump.buffer.data(), count));
        self->read(pump);
      });
}

bool RelayedConnection::draws_reset(const Pump& pump) {
  if (static_cast<int>(random_.rng.below(1000)) >= pump.lane_faults.resets_per_mille) return false;
  ++random_.resets;
  return true;
}

void RelayedConnection::queue(Pump& pump, std::string bytes) {
  const auto jitter = static_cast<std::uint64_t>(pump.lane_faults.jitter.count());
  const auto drawn = static_cast<std::int64_t>(random_.rng.below(jitter + 1));
  const auto due =
      std::chrono::steady_clock::now() + pump.lane_faults.delay + std::chrono::milliseconds(drawn);
  pump.waiting_bytes += bytes.size();
  pump.waiting.push_back({due, std::move(bytes)});
  write(pump);
}

// Only the first chunk is considered, so a later one with less jitter cannot overtake it.
void RelayedConnection::write(Pump& pump) {
  if (pump.writing || pump.waiting.empty() || pump.lane_faults.held || !target_.is_open()) return;
  const Chunk& next = pump.waiting.front();
  if (std::chrono::steady_clock::now() < next.due) {
    pump.timer.expires_at(next.due);
    pump.timer.async_wait([self = shared_from_this(), &pump](boost::system::error_code error) {
      if (!error) self->write(pump);
    });
    return;
  }
  if (next.bytes.empty()) return pass_end(pump);
  pump.writing = true;
  boost::asio::async_write(
      pump.to, boost::asio::buffer(next.bytes),
      [self = shared_from_this(), &pump](boost::system::error_code error, std::size_t) {
        pump.writing = false;
        if (error) return self->end();
        pump.waiting_bytes -= pump.waiting.front().bytes.size();
        pump.waiting.pop_front();
        self->read(pump);
        self->write(pump);
      });
}

void RelayedConnection::pass_end(Pump& pump) {
  pump.waiting.clear();
  pump.ended = true;
  boost::system::error_code error;
  pump.to.shutdown(Socket::shutdown_send, error);
  if (error || (forward_.ended && back_.ended)) end();
}

}  // namespace node::cli
