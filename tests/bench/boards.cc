// Boards: time to a new cluster's first board, and to a board update after a peer is killed
//
// Three peer processes with the generated configuration call the fake Slack over HTTP. An optional
// argument names another muster binary to measure.
#include <sodium.h>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <stdexcept>
#include <string>
#include <thread>

#include "node/demo/prompt/slack.h"
#include "tests/bench/stopwatch.h"
#include "tests/support/deployment.h"

namespace {

using Clock = std::chrono::steady_clock;
using node::cli::DemoSlack;
using tests::Deployment;

constexpr const char* kChannel = "C0BENCH";
constexpr double kFirstBoardTargetSeconds = 3;
constexpr double kFailoverTargetSeconds = 5;
constexpr std::chrono::milliseconds kResolution{5};
// Lets the previous round's calls finish, so that each kill hits an idle cluster.
constexpr std::chrono::seconds kRest{3};

// Adds a task through `peer` and returns the seconds from `start` until a pinned board shows it.
double seconds_until_shown(const Deployment& cluster, const DemoSlack& slack, std::size_t peer,
                           const std::string& task, Clock::time_point start) {
  const auto shown = [&] {
    return std::ranges::any_of(slack.messages(kChannel), [&](const auto& message) {
      return message.pinned && message.blocks.find(task) != std::string::npos;
    });
  };
  if (!cluster.command(peer, kChannel, "add " + task) || !tests::poll_until(shown, kResolution)) {
    throw std::runtime_error("no board shows " + task + "\n" + cluster.logs());
  }
  return std::chrono::duration<double>(Clock::now() - start).count();
}

void measure(const std::string& binary) {
  const auto slack = DemoSlack::open().value();
  bench::heading("Boards, three peers");
  const auto created = Clock::now();
  Deployment cluster(
      {.api_url = slack->url(), .bot_token = node::cli::kDemoToken, .binary = binary});
  bench::row("first board", seconds_until_shown(cluster, *slack, 0, "first-task", created), "s",
             kFirstBoardTargetSeconds, "from muster init, including two joins and the pin");

  for (const std::size_t peer : Deployment::kPeers) {
    if (!tests::poll_until([&] { return cluster.converged(); })) {
      throw std::runtime_error("the peers did not converge\n" + cluster.logs());
    }
    std::this_thread::sleep_for(kRest);
    const std::string number = std::to_string(peer + 1);
    const auto killed = Clock::now();
    cluster.kill(peer);
    bench::row("update after killing peer " + number,
               seconds_until_shown(cluster, *slack, peer + 1, "failover-" + number, killed), "s",
               kFailoverTargetSeconds, "from SIGKILL, command sent to a survivor at once");
    cluster.start(peer);
  }
  if (slack->messages(kChannel).size() != 1) throw std::runtime_error("more than one board");
}

}  // namespace

int main(int argc, char** argv) {
  try {
    if (sodium_init() < 0) throw std::runtime_error("cannot initialize libsodium");
    measure(argc > 1 ? argv[1] : tests::muster_binary());
    return 0;
  } catch (const std::exception& error) {
    std::fprintf(stderr, "bench boards: %s\n", error.what());
    return 1;
  }
}
