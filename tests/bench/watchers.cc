// Watches: time from a config change to 1,000 watchers on another peer
//
// Three peer processes run with the generated configuration. Every watcher has its own connection
// to the second peer. Keys are set on the first, one change at a time. A sample runs from just
// before the PUT request until one watcher has parsed the change, so it includes both peers' disk
// syncs. The watchers share one thread, whose queueing is included too.
#include <atomic>
#include <boost/asio/write.hpp>
#include <deque>
#include <thread>

#include "node/bench/load/latency.h"
#include "node/cli/common/descriptor_limit.h"
#include "node/cli/common/sse_parser.h"
#include "node/config/local_access.h"
#include "node/net/tcp.h"
#include "tests/bench/arguments.h"
#include "tests/bench/stopwatch.h"
#include "tests/support/deployment.h"

namespace {

using WatchClock = std::chrono::steady_clock;

constexpr double kWatchTargetMs = 100;
// Lets the peers finish the work of one change, so that each is measured alone.
constexpr std::chrono::milliseconds kWatchChangePause{50};

struct WatchResults {
  std::atomic<WatchClock::time_point> changed_at;
  std::atomic<std::size_t> synced = 0;
  std::atomic<std::size_t> delivered = 0;
  node::bench::Latencies latencies;  // Only the watchers' thread adds to it.
};

class BenchWatcher {
 public:
  // HTTP/1.0 gets a body without chunks. The parser ignores the header lines as unknown fields.
  BenchWatcher(boost::asio::io_context& io, std::uint16_t port, const std::string& token,
               WatchResults& results)
      : socket_(io.get_executor()), results_(results) {
    socket_.connect({boost::asio::ip::address_v4::loopback(), port});
    const std::string request =
        "GET /watch?prefix=bench/ HTTP/1.0\r\nAuthorization: Bearer " + token + "\r\n\r\n";
    boost::asio::write(socket_, boost::asio::buffer(request));
    read();
  }

 private:
  void read() {
    socket_.async_read_some(boost::asio::buffer(buffer_), [this](auto error, std::size_t size) {
      if (error) return;
      const auto events = parser_.parse({buffer_.data(), size}).value();
      for (const node::cli::SseEvent& event : events) count(event.name);
      read();
    });
  }

  void count(const std::string& event) {
    if (event == "synced") ++results_.synced;
    if (event != "set") return;
    results_.latencies.add(std::chrono::ceil<std::chrono::microseconds>(
        WatchClock::now() - results_.changed_at.load()));
    ++results_.delivered;
  }

  node::TcpSocket socket_;
  WatchResults& results_;
  std::array<char, 4096> buffer_{};
  node::cli::SseParser parser_;
};

void require_soon(const char* what, const std::function<bool()>& condition) {
  if (tests::poll_until(condition, std::chrono::milliseconds(5))) return;
  throw std::runtime_error(std::string("timed out waiting for ") + what);
}

void measure_watchers(const bench::Sizes& sizes) {
  const std::size_t count = sizes[0];
  const std::size_t changes = sizes[1];
  node::cli::raise_descriptor_limit();
  const auto slack = node::cli::DemoSlack::open().value();
  const tests::Deployment cluster({.api_url = slack->url(), .bot_token = node::cli::kDemoToken});
  require_soon("the peers to link", [&] { return cluster.converged(); });
  const std::string store = cluster.dir(1) + "/store";
  const std::uint16_t port = node::read_admin_address(store).value().port;
  const std::string token = node::read_token(node::reader_token_file(store)).value();

  boost::asio::io_context io(1);
  WatchResults results;
  std::deque<BenchWatcher> watchers;
  for (std::size_t i = 0; i < count; ++i) watchers.emplace_back(io, port, token, results);
  std::jthread reader([&io](const std::stop_token& stop) {
    const std::stop_callback on_stop(stop, [&io] { io.stop(); });
    io.run();
  });
  require_soon("every watcher to start", [&] { return results.synced == count; });

  node::cli::AdminClient writer = cluster.admin_client(0);
  for (std::size_t i = 1; i <= changes; ++i) {
    std::this_thread::sleep_for(kWatchChangePause);
    results.changed_at = WatchClock::now();
    writer.ask("PUT", "/config/bench/" + std::to_string(i % 10), {{"value", i}}).value();
    require_soon("every watcher to get a change", [&] { return results.delivered == i * count; });
  }
  cluster.admin_client(1).ask("GET", "/status").value();  // Streams must leave room for this.
  reader = {};

  const auto summary = results.latencies.summary();
  std::printf("config change to %zu watchers on another peer: %zu changes\n", count, changes);
  bench::row("p50", summary.p50_ms, "ms", 0, "");
  bench::row("p99", summary.p99_ms, "ms", kWatchTargetMs, "");
  bench::row("maximum", summary.max_ms, "ms", 0, "");
}

}  // namespace

int main(int argc, char** argv) {
  return bench::run_with_sizes(argc, argv, "watchers [WATCHERS [CHANGES]]", {1'000, 300},
                               measure_watchers);
}
