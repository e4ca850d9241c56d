// Tree: sparse clusters in virtual time (30 s, or minutes with 1,000 peers)
//
// Each peer is a gossip::Peer with real codecs and encryption. The arguments are cluster sizes.
#include <algorithm>
#include <cstdio>
#include <set>
#include <string>
#include <vector>

#include "tests/bench/stopwatch.h"
#include "tests/support/gossip/mesh.h"

namespace {

using namespace std::chrono_literals;

constexpr std::size_t kPayload = 10'000;

class TreeBenchmark : public test::Mesh {
 public:
  explicit TreeBenchmark(std::size_t nodes) : Mesh(nodes, 1) {}

  void run() {
    heading("");
    std::printf("%zu peers\n", size());
    report("seconds from the start until all have heard of all", until_quiet(), 60);
    report("links a peer, most", most_links(), 8);
    report("payload copies a peer and change", copies({}), 1.1);
    report("bytes a peer and second, idle", bytes_a_second(10s), 400);
    std::set<std::size_t> dead;
    while (dead.size() < size() * 3 / 10) dead.insert(1 + rng().below(size() - 1));
    for (const std::size_t node : dead) isolate(node);
    report("30 % die: seconds until a change is with all others", until_delivered_to_all(dead), 2);
    pass(20s);
    report("copies a peer, 20 s later", copies(dead), 1.1);
    heal();
    report("they are back: seconds until all are equal", until_equal(), 5);
    std::printf("  %-56s %8.1f\n", "CPU seconds, all of it",
                std::chrono::duration<double>(bench::thread_time()).count());
  }

 private:
  static void heading(const char* text) { bench::heading(text); }
  static void report(const char* what, double value, double limit) {
    std::printf("  %-56s %8.2f  at most %g: %s\n", what, value, limit,
                value <= limit ? "met" : "MISSED");
    std::fflush(stdout);
  }

  // Returns the bytes sent per peer and second over the next `time`.
  double bytes_a_second(std::chrono::seconds time) {
    const std::uint64_t before = bytes_sent();
    pass(time);
    return static_cast<double>(bytes_sent() - before) / static_cast<double>(size()) /
           static_cast<double>(time.count());
  }

  double until_quiet() {
    const crdt::Instant began = now();
    while (bytes_a_second(5s) > 400 && now() - began < 5min) continue;
    return std::chrono::duration<double>(now() - began).count();
  }

  double most_links() {
    std::ptrdiff_t most = 0;
    for (std::size_t node = 0; node < size(); node += 1 + size() / 50) {
      const auto all = status(node);
      most = std::max(most, std::count_if(all.begin(), all.end(),
                                          [](const auto& s) { return s.state == "linked"; }));
    }
    return static_cast<double>(most);
  }

  // Returns the copies of one change that are pushed per live peer. One copy contains the payload
  // twice: in the document and in a record.
  double copies(const std::set<std::size_t>& dead) {
    const std::uint64_t before = bytes_sent();
    write(0, "k", "p", std::string(kPayload, static_cast<char>('a' + ++writes_)));
    while (deliver_one()) {
    }
    return static_cast<double>(bytes_sent() - before) /
           static_cast<double>(2 * kPayload * (size() - dead.size() - 1));
  }

  double until_delivered_to_all(const std::set<std::size_t>& dead) {
    const crdt::Instant began = now();
    write(0, "k", "p", "after");
    const auto lacks = [&] {
      for (std::size_t node = 0; node < size(); ++node) {
        if (!dead.contains(node) && read(node, "k", "p") != "after") return true;
      }
      return false;
    };
    while (lacks() && now() - began < 60s) pass_a_moment();
    return std::chrono::duration<double>(now() - began).count();
  }

  double until_equal() {
    const crdt::Instant began = now();
    while (!equal() && now() - began < 60s) pass_a_moment();
    return std::chrono::duration<double>(now() - began).count();
  }

  void pass_a_moment() {
    while (deliver_one()) {
    }
    pass_time();
  }

  int writes_ = 0;
};

}  // namespace

int main(int argc, char** argv) {
  std::vector<std::size_t> sizes;
  for (int i = 1; i < argc; ++i) sizes.push_back(std::stoul(argv[i]));
  if (sizes.empty()) sizes = {33, 100, 200};
  for (const std::size_t nodes : sizes) TreeBenchmark(nodes).run();
  return 0;
}
