#include "node/demo/harness/local_cluster.h"

#include <stdlib.h>

#include <cerrno>
#include <csignal>
#include <cstring>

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
    const bool has_letter = own.membership == kInvited && !own.numbers_names;
    const auto added =
        cluster.add(has_letter ? letter_of_peer(number) : configured_name_of(number));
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

crdt::Result<void> LocalCluster::merge_settings(const nlohmann::json& patch) {
  options_.settings.update(patch, /*merge_objects=*/true);
  for (const LocalPeer& peer : *this) {
    if (!std::filesystem::exists(peer.config())) continue;
    if (auto merged = peer.merge_settings(patch); !merged) return merged;
  }
  return {};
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
  std::vector<SeenPeer> seen;
  for (LocalPeer& peer : *this) {
    seen.push_back({peer.name()});
    if (!peer.running()) continue;
    const auto status = peer.status();
    if (!status) return status.error();
    seen.back().status = *status;
  }
  return require_settled(seen, [this](int a, int b) { return !(links_ && links_->is_cut(a, b)); });
}

crdt::Result<void> LocalCluster::settle(std::chrono::milliseconds timeout) const {
  // A poll costs a peer only microseconds, and a user is waiting.
  constexpr std::chrono::milliseconds kInterval{3};
  crdt::Result<void> last;
  if (poll_until([&] { return (last = settled()).has_value(); }, kInterval, timeout)) return {};
  return unsettled_after(timeout, last.error());
}

}  // namespace node::cli
