#include "node/demo/harness/demo_cluster.h"

#include <csignal>
#include <nlohmann/json.hpp>

#include "crdt/base/check.h"
#include "node/demo/harness/loopback_port.h"
#include "node/demo/harness/serve_process.h"
#include "node/os/clock.h"
#include "node/os/entropy.h"
#include "node/os/text_file.h"

namespace node::cli {
namespace {

// A poll costs a peer only microseconds, and a user is waiting.
constexpr std::chrono::milliseconds kSettlePollEvery{3};

std::pair<int, int> ordered(std::pair<int, int> pair) {
  return pair.first < pair.second ? pair : std::pair(pair.second, pair.first);
}

// Returns the file's contents. Creates the file with `fresh` if it is missing.
crdt::Result<TextFile> read_or_write(const std::filesystem::path& file, const std::string& fresh) {
  if (!std::filesystem::exists(file)) {
    if (auto written = write_new_file(file, fresh + "\n"); !written) return written.error();
  }
  auto contents = read_text_file(file);
  if (contents) contents->text = std::string(without_padding(contents->text));
  return contents;
}

crdt::Result<gossip::PrivateKey> load_or_create_identity(const std::filesystem::path& file) {
  crdt::Rng rng(seed_from_system());
  const auto text = read_or_write(file, gossip::exposed_hex(gossip::draw_private_key(rng)));
  if (!text) return text.error();
  return gossip::private_key_from_hex(text->text);
}

}  // namespace

crdt::Result<std::unique_ptr<DemoCluster>> DemoCluster::create(const Options& options) {
  std::unique_ptr<DemoCluster> cluster(new DemoCluster(options));
  if (auto done = cluster->lay_out(); !done) return done.error();
  return cluster;
}

DemoCluster::Peer& DemoCluster::at(int peer) {
  CHECK(peer >= 1 && peer <= size());
  return peers_[static_cast<std::size_t>(peer - 1)];
}

const DemoCluster::Peer& DemoCluster::at(int peer) const {
  CHECK(peer >= 1 && peer <= size());
  return peers_[static_cast<std::size_t>(peer - 1)];
}

std::filesystem::path DemoCluster::folder_of(int peer) const { return at(peer).folder; }

pid_t DemoCluster::pid_of(int peer) const {
  CHECK(at(peer).process);
  return at(peer).process->pid();
}

crdt::Result<void> DemoCluster::lay_out() {
  std::error_code error;
  std::filesystem::create_directories(options_.folder, error);
  if (error)
    return crdt::Error("cannot create " + options_.folder.string() + ": " + error.message());
  options_.folder = std::filesystem::canonical(options_.folder);
  const crdt::Rng::Seed fresh = seed_from_system();
  const auto secret =
      read_or_write(options_.folder / "signing-secret",
                    crdt::to_hex({reinterpret_cast<const char*>(fresh.data()), fresh.size() / 2}));
  if (!secret) return secret.error();
  signing_secret_ = secret->text;
  if (!options_.bot_token.empty()) {
    const auto token = read_or_write(options_.folder / "bot-token", options_.bot_token);
    if (!token) return token.error();
  }
  for (int number = 1; number <= options_.peers; ++number) {
    Peer peer;
    peer.name = "peer-" + std::to_string(number);
    peer.folder = options_.folder / peer.name;
    std::filesystem::create_directories(peer.folder, error);
    if (error) return crdt::Error("cannot create " + peer.folder.string() + ": " + error.message());
    const auto identity = load_or_create_identity(peer.folder / "identity.key");
    if (!identity) return identity.error();
    peer.key = gossip::public_key_of(*identity);
    peers_.push_back(std::move(peer));
  }
  for (int number = 1; number <= size(); ++number) {
    if (auto taken = take_ports(number); !taken) return taken.error();
  }
  for (Peer& from : peers_) {
    for (Peer& to : peers_) {
      if (&from == &to) {
        from.lanes.push_back(0);
        continue;
      }
      const auto lane = relay_.open(to.peers_port);
      if (!lane) return lane.error();
      from.lanes.push_back(*lane);
    }
  }
  return {};
}

// Assigns new ports to a stopped peer, and points the other peers' lanes at it.
crdt::Result<void> DemoCluster::take_ports(int number) {
  const auto ports = free_loopback_ports(4);
  if (!ports) return ports.error();
  Peer& peer = at(number);
  peer.slack_port = (*ports)[0];
  peer.admin_port = (*ports)[1];
  peer.peers_port = (*ports)[2];
  peer.status_port = (*ports)[3];
  for (const Peer& from : peers_) {
    if (&from == &peer || from.lanes.empty()) continue;
    relay_.retarget(from.lanes[static_cast<std::size_t>(number - 1)], peer.peers_port);
  }
  return {};
}

crdt::Result<void> DemoCluster::write_config(int number) const {
  const Peer& peer = at(number);
  nlohmann::json others = nlohmann::json::array();
  for (std::size_t i = 0; i < peers_.size(); ++i) {
    if (&peers_[i] == &peer) continue;
    others.push_back(
        {{"name", peers_[i].name},
         {"address", loopback_address(options_.relayed ? peer.lanes[i] : peers_[i].peers_port)},
         {"public_key", gossip::to_hex(peers_[i].key)}});
  }
  nlohmann::json slack = {{"listen", loopback_address(peer.slack_port)},
                          {"signing_secret_file", (options_.folder / "signing-secret").string()}};
  if (!options_.slack_api_url.empty()) {
    slack["api_url"] = options_.slack_api_url;
    slack["bot_token_file"] = (options_.folder / "bot-token").string();
  }
  nlohmann::json config = {
      {"name", peer.name},
      {"letter", std::string(1, static_cast<char>('a' + number - 1))},
      {"data_dir", (peer.folder / "store").string()},
      {"identity_file", (peer.folder / "identity.key").string()},
      {"drain_ms", options_.drain.count()},
      {"slack", std::move(slack)},
      {"admin", {{"listen", loopback_address(peer.admin_port)}}},
      {"peers",
       {{"listen", loopback_address(peer.peers_port)}, {"cluster", "demo"}, {"list", others}}},
      {"log", {{"level", "info"}, {"file", (peer.folder / "log").string()}}},
  };
  if (options_.serves_status_page) config["status"]["listen"] = loopback_address(peer.status_port);
  config.merge_patch(settings_);
  std::error_code ignored;
  std::filesystem::remove(peer.folder / "config.json", ignored);
  return write_new_file(peer.folder / "config.json", config.dump(2) + "\n");
}

crdt::Result<void> DemoCluster::enable_oauth(nlohmann::json settings) {
  const std::filesystem::path file = options_.folder / "cluster-secret";
  // A cluster secret has the format of a private key.
  if (const auto secret = load_or_create_identity(file); !secret) return secret.error();
  settings_ = std::move(settings);
  settings_["peers"]["cluster_secret_file"] = file.string();
  return {};
}

crdt::Result<void> DemoCluster::start(int number) {
  Peer& peer = at(number);
  if (running(number)) return crdt::Error("peer " + std::to_string(number) + " runs already");
  peer.slack.reset();
  peer.admin.reset();
  for (const std::uint16_t port :
       {peer.slack_port, peer.admin_port, peer.peers_port, peer.status_port}) {
    if (is_free_on_loopback(port) || (port == peer.status_port && !options_.serves_status_page))
      continue;
    if (auto taken = take_ports(number); !taken) return taken.error();
    break;
  }
  if (auto written = write_config(number); !written) return written.error();
  auto process = start_serving(options_.binary, peer.folder / "config.json", peer.folder / "output",
                               kReadyWithin);
  if (!process) {
    return crdt::Error("peer " + std::to_string(number) + ": " + process.error().message);
  }
  peer.process = std::move(*process);
  peer.slack.emplace("127.0.0.1", peer.slack_port, kAnswerWithin);
  AdminOptions admin;
  admin.data = (peer.folder / "store").string();
  auto client = AdminClient::open(admin, kAnswerWithin);
  if (!client) return client.error();
  peer.admin.emplace(std::move(*client));
  return {};
}

bool DemoCluster::stop(int peer) { return !running(peer) || at(peer).process->stop(kStopWithin); }

void DemoCluster::stop_all() {
  for (Peer& peer : peers_) {
    if (peer.process) peer.process->signal(SIGTERM);  // Lets all peers stop in parallel.
  }
  for (int number = 1; number <= size(); ++number) stop(number);
}

void DemoCluster::kill(int peer) {
  if (running(peer)) at(peer).process->kill();
}

bool DemoCluster::running(int peer) { return at(peer).process && at(peer).process->running(); }

void DemoCluster::cut(std::pair<int, int> pair) {
  CHECK(options_.relayed);  // Only relayed links can be cut.
  const auto [a, b] = ordered(pair);
  cuts_.insert({a, b});
  relay_.set(at(a).lanes[static_cast<std::size_t>(b - 1)], {.cut = true});
  relay_.set(at(b).lanes[static_cast<std::size_t>(a - 1)], {.cut = true});
}

void DemoCluster::heal(std::pair<int, int> pair) {
  const auto [a, b] = ordered(pair);
  cuts_.erase({a, b});
  relay_.set(at(a).lanes[static_cast<std::size_t>(b - 1)], {});
  relay_.set(at(b).lanes[static_cast<std::size_t>(a - 1)], {});
}

bool DemoCluster::is_cut(int a, int b) const { return cuts_.contains(ordered({a, b})); }

crdt::Result<HttpAnswer> DemoCluster::send(int peer, const HttpCall& call) {
  if (!running(peer)) return crdt::Error("peer " + std::to_string(peer) + " is down");
  return at(peer).slack->call(call);
}

crdt::Result<std::string> DemoCluster::status_text(int peer) {
  if (!running(peer)) return crdt::Error("peer " + std::to_string(peer) + " is down");
  auto answer = at(peer).admin->call("GET", "/status");
  if (!answer) return answer.error();
  if (answer->status != 200) {
    return crdt::Error("peer " + std::to_string(peer) + ": " + refusal_in(*answer).message);
  }
  return std::move(answer->body);
}

crdt::Result<PeerStatus> DemoCluster::status(int peer) {
  const auto text = status_text(peer);
  if (!text) return text.error();
  return parse_peer_status(*text);
}

std::vector<std::vector<int>> DemoCluster::groups() {
  std::vector<std::vector<int>> groups;
  std::set<int> left;
  for (int peer = 1; peer <= size(); ++peer) {
    if (running(peer)) left.insert(peer);
  }
  while (!left.empty()) {
    std::vector<int> group = {*left.begin()};
    left.erase(left.begin());
    for (std::size_t i = 0; i < group.size(); ++i) {  // A breadth-first search: `group` grows.
      std::erase_if(left, [&](int other) {
        if (is_cut(group[i], other)) return false;
        group.push_back(other);
        return true;
      });
    }
    groups.push_back(std::move(group));
  }
  return groups;
}

// Returns an Error that says why the cluster has not settled yet.
crdt::Result<void> DemoCluster::settled_now() {
  for (const std::vector<int>& group : groups()) {
    std::string first_hash;
    for (const int peer : group) {
      const auto seen = status(peer);
      if (!seen) return seen.error();
      for (const LinkStatus& link : seen->peers) {
        for (int other = 1; other <= size(); ++other) {
          if (at(other).name != link.name) continue;
          const bool should = running(other) && !is_cut(peer, other);
          if (should == (link.state == "linked")) continue;
          return crdt::Error(name_of(peer) + " sees its link to " + name_of(other) + " as " +
                             link.state);
        }
      }
      if (first_hash.empty()) first_hash = seen->state_hash;
      if (first_hash != seen->state_hash) {
        return crdt::Error(name_of(group[0]) + " and " + name_of(peer) + " differ");
      }
    }
  }
  return {};
}

crdt::Result<void> DemoCluster::settle(const Pause& pause, std::chrono::milliseconds timeout) {
  const auto deadline = read_clock().steady + timeout;
  for (;;) {
    auto settled = settled_now();
    if (settled) return {};
    if (read_clock().steady >= deadline) {
      return crdt::Error("the peers did not converge within " +
                         std::to_string(timeout.count() / 1000) + " s: " + settled.error().message);
    }
    if (!pause(kSettlePollEvery)) return crdt::Error("interrupted");
  }
}

}  // namespace node::cli
