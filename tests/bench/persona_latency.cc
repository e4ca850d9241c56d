// Personas: time from a status change to the users.profile.set call
//
// Three peer processes with the generated configuration and OAuth serve several workspaces of the
// fake Slack, which enforces rate limits and answers without delay. Users set and clear a status
// whose pair has a name and a picture. Events go to random peers on a fixed schedule. Every change
// counts, including each user's first.
#include <atomic>
#include <deque>
#include <map>
#include <thread>

#include "node/bench/load/latency.h"
#include "node/os/clock.h"
#include "tests/bench/arguments.h"
#include "tests/bench/stopwatch.h"
#include "tests/cluster/persona/driver.h"
#include "tests/cluster/persona/noisy_photo.h"

namespace {

using tests::PersonaDriver;

constexpr std::size_t kUsersPerWorkspace = 5;
// 15 changes a minute in each workspace. Slack allows 20 calls of users.setPhoto.
constexpr std::chrono::microseconds kChangeInterval = std::chrono::seconds(4);
constexpr double kNameTargetMs = 250;

// Matches calls to status changes by the expected name. Runs on the fake Slack's thread.
struct NameTimer {
  using Time = std::chrono::steady_clock;

  void observe(const node::HttpRequest& request) {
    if (request.target != "/api/users.profile.set") return;
    const std::string name = nlohmann::json::parse(request.body).at("profile").at("display_name");
    const auto change = due.extract(name);
    ++calls;
    if (change.empty()) return;
    latencies.add(std::chrono::ceil<std::chrono::microseconds>(Time::now() - change.mapped()));
    ++matched;
  }

  std::multimap<std::string, Time::time_point> due;
  node::bench::Latencies latencies;
  std::size_t calls = 0;
  std::atomic<std::size_t> matched = 0;
};

void measure_name_latency(const bench::Sizes& sizes) {
  const std::size_t changes = sizes[0];
  std::vector<std::string> teams(sizes[1]);
  for (std::size_t i = 0; i < teams.size(); ++i) teams[i] = "T" + std::to_string(i + 1);
  NameTimer timer;
  const auto slack = node::cli::DemoSlack::open(teams).value();
  const tests::Deployment cluster(
      tests::persona_options(*slack, {{"slack", {{"workspaces", teams}}}}));
  tests::await_convergence(cluster);

  std::deque<PersonaDriver> users;
  for (std::size_t i = 0; i < teams.size() * kUsersPerWorkspace; ++i) {
    PersonaDriver& driver = users.emplace_back(cluster, *slack, i % teams.size());
    const std::size_t peer = i % tests::Deployment::kPeers.size();
    if (i < teams.size()) driver.install(peer);
    driver.own_photo = tests::noisy_photo(2 * i);
    driver.away_photo = tests::noisy_photo(2 * i + 1);
    driver.enroll(peer, "U" + std::to_string(i));
  }
  tests::await_convergence(cluster);

  slack->filter_requests([&](const node::HttpRequest& request) {
    timer.observe(request);
    return true;
  });
  auto due = NameTimer::Time::now();
  for (std::size_t i = 0; i < changes; ++i) {
    const std::string user = "U" + std::to_string(i % users.size());
    const bool away = i / users.size() % 2 == 0;
    const auto change = [&](auto& api) {
      timer.due.emplace(away ? PersonaDriver::away_name(user) : PersonaDriver::own_name(user), due);
      api.users().set_status(node::read_clock().wall, user, away ? PersonaDriver::kAway : "");
    };
    due += kChangeInterval / teams.size();
    std::this_thread::sleep_until(due);
    slack->with(change, i % teams.size());
  }
  tests::await(cluster, "a call for every change", [&] { return timer.matched == changes; });
  for (std::size_t i = 0; i < users.size(); ++i) {
    const std::string user = "U" + std::to_string(i);
    slack->profile(user).emoji.empty() ? users[i].await_own(user) : users[i].await_away(user);
  }
  slack->filter_requests(nullptr);

  const auto summary = timer.latencies.summary();
  std::printf("user_change to users.profile.set: %zu changes, %zu calls, %zu workspaces\n", changes,
              timer.calls, teams.size());
  bench::row("p50", summary.p50_ms, "ms", 0, "");
  bench::row("p99", summary.p99_ms, "ms", kNameTargetMs, "");
  bench::row("maximum", summary.max_ms, "ms", 0, "");
}

}  // namespace

int main(int argc, char** argv) {
  return bench::run_with_sizes(argc, argv, "persona_latency [CHANGES [WORKSPACES]]", {600, 20},
                               measure_name_latency);
}
