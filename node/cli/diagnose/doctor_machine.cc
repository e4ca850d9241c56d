#include "node/cli/diagnose/doctor_machine.h"

#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>

#include "crdt/repository/repository.h"
#include "node/cli/diagnose/doctor_probe.h"
#include "node/config/local_access.h"
#include "node/config/secret_record.h"
#include "node/disk/store_reader.h"
#include "node/findings/fields.h"
#include "node/findings/secrets.h"
#include "node/findings/storage.h"
#include "node/os/system_facts.h"
#include "node/state/token_check.h"

namespace node::cli {
namespace {

// A warning has the form "cause; remedy".
void report_config_warnings(const Config& config, DoctorReport& report) {
  for (const std::string& warning : config.warnings) {
    report.add_problem("exposed-secret",
                       "A secret is exposed: " + warning.substr(0, warning.find("; ")),
                       "Restrict the file to its owner with `chmod 600`");
  }
}

void examine_permissions(const std::string& data_dir, DoctorReport& report) {
  report.checked.emplace_back("secrets' permissions");
  for (const std::string& file :
       {operator_token_file(data_dir), reader_token_file(data_dir), data_dir + "/data.mdb"}) {
    struct stat info{};
    if (::stat(file.c_str(), &info) != 0 || (info.st_mode & (S_IROTH | S_IWOTH)) == 0) continue;
    report.add_problem("exposed-secret", "Every user of this machine can access " + file,
                       "Run `chmod 600 " + file + "`");
  }
}

// A peer that finds its store corrupt at startup renames the file and resyncs.
void examine_replaced_stores(const std::string& data_dir, DoctorReport& report) {
  std::error_code unknown;
  fields::Names files;
  for (const auto& entry : std::filesystem::directory_iterator(data_dir, unknown)) {
    const std::string name = entry.path().filename();
    if (name.starts_with("data.mdb.damaged-")) files.push_back(name);
  }
  if (files.empty()) return;
  report.add_problem(
      "store-put-aside",
      "A corrupt store was put aside in " + data_dir + " as " + fields::comma_list(files) +
          ", and the peer resynced from the others. Any unreplicated changes in it are lost",
      "Check the disk (dmesg, smartctl -a). If other peers were unreachable at the time, ask users "
      "to check their latest tasks. Then delete the old files");
}

void examine_stored_tokens(StoreReader& store, const Config& config, DoctorReport& report) {
  crdt::Repository repository;
  repository.use(store.begin());
  const TokenCounts tokens =
      repository.open() ? check_tokens(repository, config.replica.gossip) : TokenCounts{};
  if (store.end()) report.add(check_token_counts(tokens.readable, tokens.undecryptable));
}

// `unlocked` is false if another process has the store open.
void examine_stopped_data_dir(const std::optional<Config>& config, const std::string& data_dir,
                              bool unlocked, DoctorReport& report) {
  std::error_code unknown;
  if (!std::filesystem::exists(data_dir + "/data.mdb", unknown)) {
    report.add_problem("no-store", "There is no store in " + data_dir,
                       "If the peer has never run, its first start creates one. Otherwise, check "
                       "that the disk is mounted before you start it, or restore a backup");
  } else if (unlocked) {
    examine_store(config, data_dir, report);
  }
  if (::access(data_dir.c_str(), W_OK) != 0 && errno != ENOENT) {
    const std::string error = std::strerror(errno);
    report.add_problem("unwritable-folder", "The peer cannot write to " + data_dir + ": " + error,
                       "Check the directory's owner and its mount options (findmnt -T)");
  }
  const DiskSpace disk = disk_space_of(data_dir);
  report.add(
      check_disk(disk.free_bytes, disk.bytes, config ? config->disk_reserve_bytes : 0, data_dir));
}

void examine_ports(const Config& config, DoctorReport& report) {
  report.checked.emplace_back("ports");
  for (const std::string& address :
       {config.slack_listen, config.admin_listen, config.peers_listen, config.status_listen}) {
    const std::string error = address.empty() ? "" : why_no_listener(address);
    if (error.empty()) continue;
    report.add_problem("port-taken", "A listen address is unavailable: " + error,
                       "Find the process that uses it (ss -ltnp) and stop it, or configure another "
                       "address");
  }
}

void examine_descriptor_limit(const Config& config, DoctorReport& report) {
  report.checked.emplace_back("descriptors");
  rlimit limit{};
  if (::getrlimit(RLIMIT_NOFILE, &limit) != 0) return;
  // `muster serve` raises its soft limit to the hard limit.
  report.add(check_descriptors(0, limit.rlim_max, config.connections_max));
}

}  // namespace

void examine_files(const std::optional<Config>& config, const std::string& data_dir,
                   DoctorReport& report) {
  if (config) report_config_warnings(*config, report);
  if (data_dir.empty()) return;
  examine_permissions(data_dir, report);
  report.checked.emplace_back("disk");
  report.add(check_filesystem(filesystem_type_of(data_dir), data_dir));
  examine_replaced_stores(data_dir, report);
  if (!config || !config->replica.gossip.cluster_secret) return;
  report.checked.emplace_back("cluster secret");
  if (!cluster_secret_changed(data_dir, config->replica.gossip)) return;
  report.add_problem(
      "changed-cluster-secret",
      "The secret in peers.cluster_secret_file is not the one that this peer last started with. "
      "Under a wrong secret, invitations fail and stored OAuth tokens cannot be decrypted",
      "Restore the original file from another peer or from your own copy. If the new secret is the "
      "right one, start or restart the peer");
}

void examine_store(const std::optional<Config>& config, const std::string& data_dir,
                   DoctorReport& report) {
  const auto store = StoreReader::open(data_dir);
  if (!store) {
    return report.add_problem(
        "bad-store", "The store cannot be read: " + store.error().message,
        "If it is corrupt, restart the peer so that it resyncs from the others. A cluster of one "
        "peer needs `muster restore`. If permission is denied, give the directory to the peer's "
        "user (chown -R), and run `muster doctor` as that user or with sudo");
  }
  if (!config) return;
  const auto own = check_peer_of_store((*store)->snapshot().marker(), data_dir,
                                       config->replica.gossip.cluster, config->replica.name);
  if (!own) {
    return report.add_problem("other-store",
                              "The store does not match the configuration: " + own.error().message,
                              "Revert the change to name, peers.cluster or data_dir");
  }
  // A running peer reports on its tokens in its status.
  if (!report.running) examine_stored_tokens(**store, *config, report);
}

void examine_stopped_peer(const std::optional<Config>& config, const std::string& data_dir,
                          const std::string& error, DoctorReport& report) {
  const std::string holder = data_dir.empty() ? "" : holder_of_store(data_dir);
  const std::string cause = error.substr(0, error.find("; "));  // Without the client's advice.
  if (holder.empty()) {
    report.add_problem("not-running", "The peer is not running: " + cause,
                       "Start it with `systemctl start muster` or `muster serve`. If it exited by "
                       "itself, its log says why");
  } else {
    report.add_problem(
        "locked-store",
        "The store in " + data_dir + " is locked by " + holder +
            ", which does not respond as this peer: " + cause,
        "Identify the process (ps -p PID). If it is a hung peer, stop it. If it is another peer, "
        "give each peer its own data_dir");
  }
  if (!data_dir.empty()) {
    report.checked.emplace_back("store");
    examine_stopped_data_dir(config, data_dir, holder.empty(), report);
  }
  if (!config) return;
  if (holder.empty()) examine_ports(*config, report);
  examine_descriptor_limit(*config, report);
}

}  // namespace node::cli
