#include "node/demo/harness/local_cluster.h"

#include <stdlib.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <map>

#include "crdt/base/check.h"
#include "node/demo/harness/membership.h"

namespace node::cli {

crdt::Result<LocalCluster> LocalCluster::create(Options options) {
  LocalCluster cluster(std::move(options));
  Options& own = cluster.options_;
  if (auto prepared = cluster.prepare_folder(); !prepared) return prepared.error();
  const auto secret =
      load_or_create_secret(own.folder / "signing-secret", /*digits=*/32, own.signing_secret);
  if (!secret) return secret.error();
  own.signing_secret = *secret;
  if (own.relayed) cluster.links_ = std::make_unique<PeerLinks>(own.seed);
  for (int number = 1; number <= own.peers; ++number) {
    const auto added = cluster.add(own.membership == kInvited ? letter_of_peer(number)
                                                              : "peer-" + std::to_string(number));
    if (!added) return added.error();
  }
  crdt::Result<void> written;
  if (own.membership == kListed) written = write_listed_peers(cluster);
  if (own.membership == kInvited) written = init_first_peer(cluster);
  if (!written) return written.error();
  return cluster;
}

LocalCluster::~LocalCluster() {
  if (!peers_) return;  // Moved from.
  peers_.reset();
  std::error_code ignored;
  if (deletes_folder_) std::filesystem::remove_all(folder(), ignored);
}

crdt::Result<void> LocalCluster::prepare_folder() {
  std::error_code error;
  if (!folder().empty()) {
    std::filesystem::create_directories(folder(), error);
    if (error) return crdt::Error("cannot create " + folder().string() + ": " + error.message());
    return {};
  }
  const auto base = std::filesystem::temp_directory_path(error);
  if (error) {
    return crdt::Error("cannot find a directory for temporary files: " + error.message() +
                       "; set TMPDIR or use --dir");
  }
  std::string path = base / "muster-demo-XXXXXX";
  if (::mkdtemp(path.data()) == nullptr) {
    return crdt::Error("cannot create a directory in " + base.string() + ": " +
                       std::strerror(errno) + "; choose another with --dir");
  }
  options_.folder = path;
  deletes_folder_ = true;
  return {};
}

LocalPeer& LocalCluster::operator[](int number) const {
  CHECK(number >= 1 && number <= size());
  return begin()[number - 1];
}

std::vector<std::uint16_t> LocalCluster::slack_ports() const {
  std::vector<std::uint16_t> ports;
  for (const LocalPeer& peer : *this) ports.push_back(peer.slack_port());
  return ports;
}

std::vector<pid_t> LocalCluster::processes() const {
  std::vector<pid_t> pids;
  for (const LocalPeer& peer : *this) pids.push_back(peer.pid());
  return pids;
}

PeerLinks& LocalCluster::links() const {
  CHECK(options_.relayed);
  return *links_;
}

crdt::Result<int> LocalCluster::add(const std::string& name) {
  const int number = size() + 1;
  LocalPeer& peer =
      peers_->emplace_back(number, std::filesystem::canonical(folder()) / name, options_.timeouts);
  peer.binary = options_.binary;
  peer.links = links_.get();
  auto taken = peer.take_free_ports(options_.serves_status_page);
  if (taken && links_) taken = links_->add(peer.peers_port());
  if (taken) return number;
  peers_->pop_back();
  return taken.error();
}

crdt::Result<void> LocalCluster::start_all() const {
  for (LocalPeer& peer : *this) {
    if (options_.membership == kInvited && !std::filesystem::exists(peer.config())) {
      if (auto joined = invite_and_join(*this, peer); !joined) return joined;
    }
    if (auto started = peer.start(); !started) return started;
  }
  return {};
}

void LocalCluster::stop_all() const {
  for (LocalPeer& peer : *this) peer.signal(SIGTERM);  // Lets all peers stop in parallel.
  for (LocalPeer& peer : *this) peer.stop();
}

crdt::Result<void> LocalCluster::settled() const {
  std::map<int, std::string> hashes;
  for (LocalPeer& peer : *this) {
    if (!peer.running()) continue;
    const auto seen = peer.status();
    if (!seen) return seen.error();
    const int from = peer.number();
    for (LocalPeer& other : *this) {
      const int to = other.number();
      const auto link = std::ranges::find(seen->peers, other.name(), &LinkStatus::name);
      const std::string state = link == seen->peers.end() ? "unknown" : link->state;
      const bool reaches = to != from && other.running() && !(links_ && links_->is_cut(from, to));
      if (reaches != (state == "linked")) {
        return crdt::Error(name_of(from) + " sees its link to " + name_of(to) + " as " + state);
      }
      if (reaches && to < from && hashes[to] != seen->state_hash) {
        return crdt::Error(name_of(to) + " and " + name_of(from) + " differ");
      }
    }
    hashes[from] = seen->state_hash;
  }
  return {};
}

crdt::Result<void> LocalCluster::settle(const Pause& pause,
                                        std::chrono::milliseconds timeout) const {
  // A poll costs a peer only microseconds, and a user is waiting.
  constexpr std::chrono::milliseconds kInterval{3};
  const auto deadline = std::chrono::steady_clock::now() + timeout;
  crdt::Result<void> last;
  if (poll_until([&] { return (last = settled()).has_value(); }, kInterval, timeout, pause))
    return {};
  if (std::chrono::steady_clock::now() < deadline) return crdt::Error("interrupted");
  return crdt::Error("the peers did not converge within " + std::to_string(timeout.count() / 1000) +
                     " s: " + last.error().message);
}

}  // namespace node::cli
