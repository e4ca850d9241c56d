#include "node/demo/harness/relay.h"

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <future>
#include <map>
#include <set>
#include <thread>
#include <utility>

#include "crdt/base/check.h"
#include "node/demo/harness/relayed_connection.h"
#include "node/demo/harness/socket_owner.h"

namespace node::cli {
namespace {

using boost::asio::ip::tcp;
using boost::system::error_code;

struct Lane {
  tcp::acceptor acceptor;
  std::uint16_t to_port = 0;
  LaneState state{};
  std::set<std::shared_ptr<RelayedConnection>> connections{};
  std::map<pid_t, std::uint16_t> diversions{};
};

}  // namespace

class Relay::Impl {
 public:
  explicit Impl(const crdt::Rng::Seed& seed)
      : random_{crdt::Rng(seed)},
        work_(context_.get_executor()),
        thread_([this] { context_.run(); }) {}

  // Does not wait for the loop to run out of work: a connection that was just accepted adds more.
  ~Impl() {
    context_.stop();
    thread_.join();
    for (auto& [number, lane] : lanes_) end_all(lane);
  }

  // Runs `action` on the relay's thread and waits for it.
  template <class Action>
  std::invoke_result_t<Action> on_thread(Action action) {
    std::packaged_task<std::invoke_result_t<Action>()> task(std::move(action));
    auto done = task.get_future();
    boost::asio::post(context_, [task = std::move(task)] mutable { task(); });
    return done.get();
  }

  crdt::Result<std::uint16_t> open(std::uint16_t to_port) {
    tcp::acceptor acceptor(context_);
    error_code error;
    acceptor.open(tcp::v4(), error);
    if (!error) acceptor.bind({boost::asio::ip::address_v4::loopback(), 0}, error);
    if (!error) acceptor.set_option(tcp::acceptor::reuse_address(true), error);  // For rebinding.
    if (!error) acceptor.listen(boost::asio::socket_base::max_listen_connections, error);
    if (error) return crdt::Error("cannot open a loopback port: " + error.message());
    const std::uint16_t number = acceptor.local_endpoint().port();
    lanes_.emplace(number, Lane{std::move(acceptor), to_port});
    accept(number);
    return number;
  }

  Lane& lane(std::uint16_t number) {
    const auto found = lanes_.find(number);
    CHECK(found != lanes_.end());
    return found->second;
  }

  void set(std::uint16_t number, const LaneState& state) {
    Lane& at = lane(number);
    const bool was_refusing = std::exchange(at.state, state).refusing;
    if (state.refusing && !was_refusing) stop_listening(at.acceptor);
    if (!state.refusing && was_refusing) {
      at.acceptor.listen();
      accept(number);
    }
    if (state.cut || state.refusing) return end_all(at);
    for (const auto& one : std::set(at.connections)) one->resume();
  }

  [[nodiscard]] std::uint64_t resets() const { return random_.resets; }

 private:
  static void end_all(Lane& lane) {
    for (const auto& one : std::set(lane.connections)) one->end();  // end() erases it.
  }

  // The port stays bound, so that the kernel gives it to no other socket.
  static void stop_listening(tcp::acceptor& acceptor) {
    const tcp::endpoint address = acceptor.local_endpoint();
    acceptor.close();
    acceptor.open(address.protocol());
    acceptor.set_option(tcp::acceptor::reuse_address(true));
    acceptor.bind(address);
  }

  void accept(std::uint16_t number) {
    lane(number).acceptor.async_accept([this, number](error_code error, tcp::socket socket) {
      if (error == boost::asio::error::operation_aborted) return;
      if (lane(number).state.refusing) return;
      if (!error) choose_lane(number, std::move(socket));
      accept(number);
    });
  }

  void choose_lane(std::uint16_t number, tcp::socket socket) {
    const auto& diversions = lane(number).diversions;
    if (diversions.empty()) return carry(number, std::move(socket));
    error_code error;
    const auto caller = socket_between(socket.remote_endpoint(error).port(), number);
    if (!caller) return reset_socket(socket);
    for (const auto& [process, other] : diversions) {
      if (process == kOtherProcesses) {
        number = other;
      } else if (has_open_socket(process, *caller)) {
        return carry(other, std::move(socket));
      }
    }
    carry(number, std::move(socket));
  }

  void carry(std::uint16_t number, tcp::socket socket) {
    Lane& at = lane(number);
    if (at.state.cut) return reset_socket(socket);
    const auto connection =
        std::make_shared<RelayedConnection>(std::move(socket), at.state, random_);
    at.connections.insert(connection);
    connection->start(at.to_port, [this, number, one = connection.get()] {
      std::erase_if(lane(number).connections, [one](const auto& it) { return it.get() == one; });
    });
  }

  RelayRandom random_;
  boost::asio::io_context context_;
  boost::asio::executor_work_guard<boost::asio::io_context::executor_type> work_;
  std::map<std::uint16_t, Lane> lanes_;
  std::thread thread_;  // Last, because it uses the other members.
};

Relay::Relay(const crdt::Rng::Seed& seed) : impl_(std::make_unique<Impl>(seed)) {}
Relay::~Relay() = default;

crdt::Result<std::uint16_t> Relay::open(std::uint16_t to_port) {
  return impl_->on_thread([&] { return impl_->open(to_port); });
}

void Relay::retarget(std::uint16_t lane, std::uint16_t to_port) {
  impl_->on_thread([&] { impl_->lane(lane).to_port = to_port; });
}

void Relay::divert(std::uint16_t lane, const std::map<pid_t, std::uint16_t>& lanes) {
  impl_->on_thread([&] { impl_->lane(lane).diversions = lanes; });
}

void Relay::set(std::uint16_t lane, const LaneState& state) {
  impl_->on_thread([&] { impl_->set(lane, state); });
}

std::uint64_t Relay::resets_drawn() const {
  return impl_->on_thread([&] { return impl_->resets(); });
}

}  // namespace node::cli
