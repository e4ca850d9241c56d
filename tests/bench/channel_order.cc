// Channel order: which of 31 waiting incidents gets its channel first after a Slack outage
//
// Three peer processes with the generated configuration call the fake Slack over HTTP. While it is
// down, 30 SEV3 incidents are declared, and then one SEV1. An optional argument names another
// muster binary to measure.
#include <sodium.h>

#include <chrono>
#include <cstdio>
#include <stdexcept>
#include <string>
#include <thread>

#include "node/demo/prompt/slack.h"
#include "tests/bench/stopwatch.h"
#include "tests/cluster/cluster.h"

namespace {

using Clock = std::chrono::steady_clock;
using node::cli::DemoSlack;

constexpr int kWaiting = 30;
constexpr std::chrono::seconds kOutage{20};
constexpr std::chrono::minutes kPatience{10};

// Returns the position of the SEV1's channel among those created, or 0 until it has a message.
int position_of_sev1(DemoSlack& slack) {
  int position = 0;
  slack.with([&](DemoSlack::Workspace& api) {
    for (const std::string& id : api.channels()) {
      if (!api.directory().at(id).name.contains("-checkout-")) continue;
      position = std::stoi(id.substr(std::string("CNEW").size()));
    }
  });
  return position;
}

void measure(const std::string& binary) {
  const auto slack = DemoSlack::open().value();
  slack->with([](auto& api) { api.users().add({node::cli::SlashCommand{}.user_id}); });
  const tests::LocalCluster cluster =
      tests::start_invited({.binary = binary, .slack_api_url = slack->url()});
  tests::await_convergence(cluster);
  const auto declare = [&](const std::string& text) {
    if (!tests::send_balanced(cluster, 1, "C0BENCH", "declare --new " + text)) {
      throw std::runtime_error(tests::logs_of(cluster));
    }
  };
  slack->set_down(true).value();
  for (int i = 0; i < kWaiting; ++i) declare("Minor " + std::to_string(i) + " sev 3");
  std::this_thread::sleep_for(kOutage);
  declare("Checkout sev 1");
  std::this_thread::sleep_for(std::chrono::seconds(1));
  slack->set_down(false).value();
  const auto back = Clock::now();
  while (position_of_sev1(*slack) == 0) {
    if (Clock::now() > back + kPatience)
      throw std::runtime_error("no channel\n" + tests::logs_of(cluster));
    std::this_thread::sleep_for(std::chrono::milliseconds(100));
  }
  bench::heading("Channels after a Slack outage, three peers");
  std::printf("  the SEV1 got channel %d of %d, %.1f s after Slack came back\n",
              position_of_sev1(*slack), kWaiting + 1,
              std::chrono::duration<double>(Clock::now() - back).count());
}

}  // namespace

int main(int argc, char** argv) {
  try {
    if (sodium_init() < 0) throw std::runtime_error("cannot initialize libsodium");
    measure(argc > 1 ? argv[1] : tests::muster_binary());
    return 0;
  } catch (const std::exception& error) {
    std::fprintf(stderr, "bench channel_order: %s\n", error.what());
    return 1;
  }
}
