// One connection through a Relay. Each direction reads into a queue and writes from it when the
// lane's faults allow. Use it only on the relay's thread.
#pragma once

#include <array>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <string>

#include "crdt/base/rng.h"
#include "node/demo/harness/relay.h"

namespace node::cli {

// Shared by all connections of a relay.
struct RelayRandom {
  crdt::Rng rng;
  std::uint64_t resets = 0;
};

// Closes with RST instead of FIN.
void reset_socket(boost::asio::ip::tcp::socket& socket);

class RelayedConnection : public std::enable_shared_from_this<RelayedConnection> {
 public:
  using Socket = boost::asio::ip::tcp::socket;

  // `lane` and `random` must outlive the relay's thread.
  RelayedConnection(Socket client, const LaneState& lane, RelayRandom& random);

  // Connects to the target. Calls `on_end` once, when the connection has ended.
  void start(std::uint16_t to_port, std::function<void()> on_end);

  void end();  // Resets both sides.

  // Call after the lane's state has changed. Writes the queued bytes that are due.
  void resume();

 private:
  // Holds several frames, so that a reset can split one.
  static constexpr std::size_t kReadBytes = 16 << 10;

  struct Chunk {
    std::chrono::steady_clock::time_point due;
    std::string bytes;  // Empty at the end of the stream.
  };

  // One direction of the connection.
  struct Pump {
    Pump(Socket& source, Socket& target, const LaneFaults& faults)
        : from(source), to(target), lane_faults(faults), timer(source.get_executor()) {}

    Socket& from;
    Socket& to;
    const LaneFaults& lane_faults;
    boost::asio::steady_timer timer;
    std::array<char, kReadBytes> buffer{};
    std::deque<Chunk> waiting;
    std::size_t waiting_bytes = 0;
    bool reading = false;
    bool writing = false;
    bool read_all = false;  // The source has closed its stream.
    bool ended = false;     // The end of the stream has been passed to the target.
  };

  void read(Pump& pump);
  [[nodiscard]] bool draws_reset(const Pump& pump);
  void queue(Pump& pump, std::string bytes);
  void write(Pump& pump);
  void pass_end(Pump& pump);

  Socket client_;
  Socket target_;
  RelayRandom& random_;
  Pump forward_;
  Pump back_;
  std::function<void()> on_end_;
};

}  // namespace node::cli
