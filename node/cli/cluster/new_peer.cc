#include "node/cli/cluster/new_peer.h"

#include <algorithm>
#include <csignal>
#include <filesystem>
#include <optional>
#include <utility>

#include "gossip/crypto/node_signature.h"
#include "gossip/roster/entry.h"
#include "node/cli/cluster/operator_key.h"
#include "node/os/entropy.h"
#include "node/os/new_file.h"
#include "node/os/privileges.h"

namespace node::cli {
namespace {

class DeferredSignals {
 public:
  DeferredSignals() {
    sigset_t stops;
    sigemptyset(&stops);
    for (const int number : {SIGINT, SIGTERM, SIGHUP}) sigaddset(&stops, number);
    ::pthread_sigmask(SIG_BLOCK, &stops, &previous_);
  }
  ~DeferredSignals() { ::pthread_sigmask(SIG_SETMASK, &previous_, nullptr); }
  DeferredSignals(const DeferredSignals&) = delete;
  DeferredSignals& operator=(const DeferredSignals&) = delete;

 private:
  sigset_t previous_{};
};

bool lies_in(const std::string& inner, const std::string& outer) {
  const auto real = [](const std::string& path) {
    std::error_code unknown;
    auto place = std::filesystem::absolute(path).lexically_normal();
    if (!place.has_filename()) place = place.parent_path();  // It ended with a slash.
    return std::filesystem::weakly_canonical(place, unknown);
  };
  const std::filesystem::path folder = real(outer);
  const std::filesystem::path place = real(inner);
  return std::mismatch(folder.begin(), folder.end(), place.begin(), place.end()).first ==
         folder.end();
}

crdt::Result<void> complete_new_peer(NewPeer& peer) {
  if (const auto good = check_names(peer.name, peer.cluster, peer.listen_addresses); !good)
    return good;
  if (peer.suffix.empty()) peer.suffix = default_suffix(peer.name);
  if (peer.suffix.size() != 1 || peer.suffix[0] < 'a' || peer.suffix[0] > 'z') {
    return crdt::Error(
        "--letter (or --suffix) must be one letter, a to z, that no other peer uses");
  }
  if (!peer.operator_dir.empty() && lies_in(peer.operator_dir, peer.dir)) {
    return crdt::Error(peer.operator_dir + " is inside the peer's directory, where a compromised " +
                       "peer could read the operator keys; choose another --operator-dir");
  }
  if (const auto usable = complete_address(peer.address, peer.listen_addresses.peers); !usable)
    return usable;
  if (path_exists(peer.dir + "/identity.key")) {
    return crdt::Error(peer.dir + "/identity.key already exists; choose another --dir");
  }
  return refuse_existing(peer.dir);
}

crdt::Result<OperatorKey> founding_key(const NewPeer& peer) {
  const std::string file = peer.operator_dir + "/operator.key";
  if (peer.reuse_operator_key && path_exists(file)) return read_operator_key(file);
  const auto keys = make_operator_keys(peer.operator_dir);
  if (!keys) return keys.error();
  return OperatorKey{keys->primary, {verify_key_of(keys->primary), verify_key_of(keys->recovery)}};
}

// The first member of a new cluster, signed by its operator.
crdt::Record founder(const NodeFiles& files, const gossip::SigningSeed& operator_seed) {
  const gossip::Member member{public_key_of(files.identity),
                              verify_key_of(files.identity),
                              files.name,
                              files.address,
                              files.suffix,
                              gossip::RosterState::kActive,
                              1};
  return to_record(files.cluster, sign_as_operator(files.cluster, member, operator_seed));
}

void found_cluster(const OperatorKey& key, NodeFiles& files) {
  crdt::Rng rng(seed_from_system());
  rng.fill(files.cluster_secret.bytes);
  files.membership = Membership{key.operators, {founder(files, key.seed)}};
}

}  // namespace

crdt::Result<NodeFiles> create_peer(NewPeer& peer) {
  const DeferredSignals deferred;
  check_not_writable_by_others(peer.dir);  // Every check comes before the first key is written.
  {
    const ScopedOwnerPrivileges rights(peer.dir);
    if (const auto good = complete_new_peer(peer); !good) return good.error();
    if (const auto made = make_dir(peer.dir); !made) {
      return crdt::Error(made.error().message + "; use sudo, or choose another --dir");
    }
    if (const auto writable = require_writable(peer.dir); !writable) return writable.error();
  }
  std::optional<OperatorKey> key;
  if (!peer.operator_dir.empty()) {
    auto found = founding_key(peer);
    if (!found) return found.error();
    key = std::move(*found);
  }
  if (const auto entered = make_dir_and_drop_privileges(peer.dir); !entered) return entered.error();
  NodeFiles files;
  files.dir = peer.dir;
  files.name = peer.name;
  files.cluster = peer.cluster;
  files.address = peer.address;
  files.suffix = peer.suffix[0];
  files.listen_addresses = peer.listen_addresses;
  files.site = peer.site;
  files.socket_mode = peer.socket_mode;
  files.cluster_has_slack = peer.cluster_has_slack;
  files.slack_settings = peer.slack_settings;
  const auto identity = load_or_create_identity(peer.dir);
  if (!identity) return identity.error();
  files.identity = *identity;
  if (key) found_cluster(*key, files);
  if (const auto made = write_files(files); !made) {
    // None of these existed before, and they would block another attempt.
    std::error_code ignored;
    for (const char* name : {"/identity.key", "/cluster-secret", "/membership"}) {
      std::filesystem::remove(peer.dir + name, ignored);
    }
    return made.error();
  }
  return files;
}

std::string describe_new_cluster(const NewPeer& peer) {
  return "Created the cluster " + peer.cluster + " and its first peer, " + peer.name + ", in " +
         peer.dir + ".\nOther peers will connect to " + peer.address + ".\nThe keys in " +
         peer.operator_dir + " add and remove peers. Keep operator.key where\n" +
         "no peer can read it, and move recovery.key offline.\n";
}

}  // namespace node::cli
