// Personas: anonymous memory of each peer with many users and pictures
//
// Three peer processes run with the generated configuration and OAuth. While peer c is down, the
// others onboard the users of one workspace and store distinct pictures of about 90 kB. Then c
// catches up, some users connect, a restarts, and every picture is read back from a and c.
// The peers' rate limits allow 270 consents a minute, so by default only 300 users connect.
#include <algorithm>
#include <atomic>
#include <fstream>
#include <future>
#include <map>
#include <set>

#include "node/bench/load/system.h"
#include "node/demo/harness/persona_admin.h"
#include "slack/base/text/form.h"
#include "slack/workspace/persona/input/fields.h"
#include "tests/bench/arguments.h"
#include "tests/bench/stopwatch.h"
#include "tests/cluster/persona/driver.h"
#include "tests/cluster/persona/noisy_photo.h"

namespace {

constexpr std::size_t kUploaders = 8;
constexpr double kMemoryTargetMib = 100;
constexpr std::chrono::milliseconds kMemorySampleInterval{20};

// Returns the anonymous memory of child processes, such as picture converters, by parent.
std::map<pid_t, double> children_mib() {
  std::map<pid_t, double> sums;
  for (const auto& entry : std::filesystem::directory_iterator("/proc")) {
    if (!crdt::parse_integer<pid_t>(entry.path().filename().string())) continue;
    // Until a child has started its program, it shares and reports the peer's memory.
    std::string command;
    std::getline(std::ifstream(entry.path() / "cmdline"), command);
    if (command.find("--ready-fd") != std::string::npos) continue;
    std::string status;
    std::getline(std::ifstream(entry.path() / "status"), status, '\0');
    const auto mib = node::bench::rss_anon_mib_in(status);
    if (mib) sums[std::stoi(status.substr(status.find("\nPPid:") + 6))] += *mib;
  }
  return sums;
}

class MemoryRun {
 public:
  explicit MemoryRun(const bench::Sizes& sizes)
      : users_(sizes[0]),
        bytes_wanted_(sizes[1] * 1'000'000),
        connected_(std::min(users_, sizes[2])) {}

  void run() {
    tests::await_convergence(cluster_);
    cluster_.kill(2);
    phase("Onboarding", {0, 1}, [&] { onboard(); });
    std::printf("%zu users, %zu pictures, %zu bytes\n", users_, pictures_.load(), bytes_.load());
    cluster_.start(2);
    phase("Peer c catches up", {0, 1, 2}, [&] { catch_up(2); });
    phase(std::to_string(connected_) + " users connect", {0, 1, 2}, [&] { connect(); });
    cluster_.kill(0);
    cluster_.start(0);
    phase("Peer a restarts", {0, 1, 2}, [&] { catch_up(0); });
    phase("Reading back", {0, 1, 2}, [&] {
      read_back(0);
      read_back(2);
    });
  }

 private:
  static std::string user_id(std::size_t number) {
    return "U" + std::to_string(1'000'000'000 + number);
  }

  // Samples the `running` peers until `work` ends.
  void phase(const std::string& name, const std::vector<std::size_t>& running,
             const std::function<void()>& work) {
    const auto start = std::chrono::steady_clock::now();
    std::array<double, tests::Deployment::kPeers.size()> peak{};
    double converters = 0;
    auto done = std::async(std::launch::async, work);
    for (bool last = false; !last;) {
      last = done.wait_for(kMemorySampleInterval) == std::future_status::ready;
      auto children = children_mib();
      for (const std::size_t peer : running) {
        peak[peer] = std::max(peak[peer], node::bench::rss_anon_mib(cluster_.pid(peer)).value());
        converters = std::max(converters, children[cluster_.pid(peer)]);
      }
    }
    done.get();
    const std::chrono::duration<double> time = std::chrono::steady_clock::now() - start;
    std::printf("%s, %.1f s\n", name.c_str(), time.count());
    for (const std::size_t peer : running) {
      const std::string label = std::string("peer ") + static_cast<char>('a' + peer);
      bench::row(label + ", peak", peak[peer], "MiB", kMemoryTargetMib, "");
      bench::row(label + ", final", node::bench::rss_anon_mib(cluster_.pid(peer)).value(), "MiB",
                 kMemoryTargetMib, "");
    }
    bench::row("a peer's converters, peak", converters, "MiB", 0, "separate processes");
  }

  void onboard() {
    driver_.own_photo.clear();
    std::array<std::future<void>, kUploaders> uploaders;
    for (std::size_t i = 0; i < kUploaders; ++i) {
      uploaders[i] = std::async(std::launch::async, [this, i] { onboard_through(i % 2); });
    }
    for (auto& uploader : uploaders) uploader.get();
  }

  // Gives each user a pair without a picture, and an even share of the pictures.
  void onboard_through(std::size_t peer) {
    auto admin = cluster_.admin_client(peer);
    for (std::size_t i = next_user_++; i < users_; i = next_user_++) {
      std::vector<node::cli::SamplePair> pairs = {{":pizza:", "At lunch"}};
      while (bytes_ * users_ < bytes_wanted_ * (i + 1)) {
        pairs.push_back(
            {"away" + std::to_string(pairs.size()), "Away", tests::noisy_photo(pictures_++)});
        bytes_ += pairs.back().picture.size();
      }
      driver_.add_user(user_id(i));
      node::cli::PersonaAdmin(admin, "T1", user_id(i)).onboard(pairs).value();
    }
  }

  void connect() {
    // Real users would consent over days. The peers' own rate limits still apply.
    slack_->with([](auto& api) { api.setup().rate_limits = false; });
    for (std::size_t i = 0; i < connected_; ++i) driver_.connect(i % 3, user_id(i));
  }

  // Waits as long as the peer's store grows.
  void catch_up(std::size_t peer) const {
    nlohmann::json before;
    while (!tests::poll_until([&] { return cluster_.converged(); })) {
      const auto status = cluster_.admin_client(peer).ask("GET", "/status").value();
      const nlohmann::json now = {status.at("documents"), status.at("records")};
      if (now == before) throw std::runtime_error("the peers did not converge\n" + cluster_.logs());
      before = now;
    }
  }

  void read_back(std::size_t peer) const {
    auto admin = cluster_.admin_client(peer);
    std::set<std::string> pictures;
    std::size_t active = 0;
    std::string next;
    do {
      const auto page = admin.ask("GET", "/personas?" + slack::form_encode("after", next)).value();
      for (const auto& user : page.at("users")) {
        if (user.at("state") == "active") ++active;
        for (const auto& pair : user.at("pairs")) pictures.insert(pair.value("picture", ""));
      }
      next = page.at("next");
    } while (!next.empty());
    pictures.erase("");
    std::size_t bytes = 0;
    for (const std::string& picture : pictures) {
      const std::string hash = picture.substr(slack::persona::kStoredScheme.size());
      bytes += admin.call("GET", "/personas/picture?hash=" + hash).value().body.size();
    }
    if (active == connected_ && bytes == bytes_) return;
    throw std::runtime_error("a peer has " + std::to_string(active) + " connected users and " +
                             std::to_string(bytes) + " bytes of pictures");
  }

  const std::size_t users_;
  const std::size_t bytes_wanted_;
  const std::size_t connected_;
  std::atomic<std::size_t> next_user_ = 0;
  std::atomic<std::size_t> pictures_ = 0;
  std::atomic<std::size_t> bytes_ = 0;
  std::unique_ptr<node::cli::DemoSlack> slack_ = node::cli::DemoSlack::open().value();
  tests::Deployment cluster_{tests::persona_options(*slack_)};
  tests::PersonaDriver driver_{cluster_, *slack_};
};

}  // namespace

int main(int argc, char** argv) {
  return bench::run_with_sizes(argc, argv, "persona_memory [USERS [MEGABYTES [CONNECTED]]]",
                               {10'000, 1'000, 300},
                               [](const bench::Sizes& sizes) { MemoryRun(sizes).run(); });
}
