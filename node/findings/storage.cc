#include "node/findings/storage.h"

#include <algorithm>
#include <array>
#include <utility>

#include "node/core/display_text.h"
#include "node/findings/fields.h"

namespace node {
namespace {

// A busy day writes less than this: a channel with 24 tasks takes about 100 KB.
constexpr std::uint64_t kDiskFreeMin = std::uint64_t{1} << 30;
// For the store, the log, the listeners, links to 128 peers, and retries.
constexpr std::uint64_t kDescriptorsOverhead = 256;
constexpr std::uint64_t kDescriptorsLeftMin = 64;
// A backup is overdue after two intervals and this much time for the upload.
constexpr std::uint64_t kBackupGraceSeconds = 300;

// Types in the mount table, without the prefix "fuse.".
constexpr auto kNetworkFilesystems = std::to_array<std::string_view>(
    {"9p",     "afs",       "beegfs", "blobfuse",  "blobfuse2", "ceph",  "ceph-fuse",
     "cifs",   "gcsfuse",   "gfs2",   "glusterfs", "goofys",    "gpfs",  "juicefs",
     "lustre", "mfs",       "nfs",    "nfs4",      "ocfs2",     "pvfs2", "rclone",
     "s3fs",   "seaweedfs", "smb3",   "smbfs",     "sshfs",     "vboxsf"});

void add_corruption(const nlohmann::json& status, Findings& findings) {
  const std::uint64_t found = fields::count_at(status, "corruption_found");
  const std::uint64_t unreadable = fields::count_at(status, "unreadable");
  const std::uint64_t lost = fields::count_at(status, "corruption_lost");
  if (found == 0 && unreadable == 0 && lost == 0) return;
  std::string what = "The disk or memory of this machine corrupts data. Since the peer started, " +
                     plural(found, "stored value") + " failed a checksum (repaired: " +
                     std::to_string(fields::count_at(status, "corruption_repaired")) +
                     ", unrecoverable: " + std::to_string(lost) + ")";
  if (unreadable > 0) what += ". Awaiting repair: " + plural(unreadable, "document");
  findings.push_back(
      with_self_alert(slack::SelfAlert::kForEachPeer,
                      {"damaged-values", std::move(what),
                       "Check the hardware (dmesg, smartctl -a, a memory test). Keep the peer "
                       "linked, so that other peers repair its data. Its log names the values"}));
}

void add_store_state(const nlohmann::json& status, Findings& findings) {
  if (fields::true_at(status, "read_only")) {
    findings.push_back({"read-only",
                        "This peer refuses changes and has closed its links, because its disk is "
                        "full or its store cannot be written",
                        "Free space on the disk of data_dir. If there is enough, look for the "
                        "error in the peer's log. The peer resumes automatically"});
  }
  if (fields::count_at(status, "rollbacks_found") > 0) {
    findings.push_back(with_self_alert(
        slack::SelfAlert::kForEachPeer,
        {"rolled-back",
         "Other peers have seen changes from this store that it no longer had. The store was "
         "rolled back, or a copy of it has run elsewhere",
         "After a deliberate restore, no action is needed: the other peers resend the changes. "
         "Otherwise, look for a VM snapshot rollback or a copied data_dir. A restart clears this "
         "finding"}));
  }
}

void add_backup_state(const nlohmann::json& status, Findings& findings) {
  const nlohmann::json& backup = fields::child(status, "backup");
  const std::uint64_t interval = fields::count_at(backup, "interval_seconds");
  if (interval == 0) return;
  const std::uint64_t last = fields::count_at(backup, "last_success");
  const std::uint64_t age = last == 0 ? fields::count_at(status, "uptime_seconds")
                                      : std::max(fields::count_at(status, "time"), last) - last;
  const std::string newest = last == 0
                                 ? "No successful backup is known"
                                 : "The newest backup is " + fields::seconds_text(age) + " old";
  if (const std::string error = fields::text_at(backup, "error"); !error.empty()) {
    findings.push_back(
        {"failing-backup", "The last scheduled backup failed: " + error + ". " + newest,
         "Check the s3 settings, the bucket's permissions, the network and free "
         "disk space. Muster retries automatically. Until then, run `muster backup`"});
  } else if (age > 2 * interval + kBackupGraceSeconds) {
    findings.push_back(
        {"overdue-backup",
         newest + ", although one is scheduled every " + fields::seconds_text(interval),
         "Search the peer's log for a stalled backup, and check the connection to S3. Until this "
         "is "
         "fixed, run `muster backup`"});
  }
}

void add_export_state(const nlohmann::json& system, Findings& findings) {
  const std::string error = fields::text_at(system, "export_error");
  if (error.empty()) return;
  findings.push_back({"failed-export", "The export of metrics and logs failed: " + error,
                      "Check the s3 settings, the bucket's permissions and the network. Muster "
                      "retries automatically and keeps up to spool.max_bytes on disk meanwhile"});
}

}  // namespace

Findings check_disk(std::uint64_t free_bytes, std::uint64_t bytes, std::uint64_t reserve_bytes,
                    const std::string& folder) {
  if (bytes == 0) return {};
  const std::string space = "The disk of " + folder + " has only " + size_text(free_bytes) + " (" +
                            std::to_string(100 * free_bytes / bytes) + "%) free. ";
  const std::string limit = "store.disk_reserve_bytes (" + size_text(reserve_bytes) + ")";
  if (free_bytes < reserve_bytes) {
    return {with_self_alert(
        slack::SelfAlert::kForEachPeer,
        {"full-disk", space + "That is below " + limit + ", so the peer refuses changes",
         "Free space or lower store.disk_reserve_bytes. The peer resumes automatically"})};
  }
  if (free_bytes - reserve_bytes < kDiskFreeMin || free_bytes < bytes / 20) {
    return {with_self_alert(
        slack::SelfAlert::kForEachPeer,
        {"nearly-full-disk", space + "Below " + limit + ", the peer will refuse changes",
         "Free space, or stop the peer and move data_dir to a larger disk"})};
  }
  return {};
}

Findings check_filesystem(std::string_view type, const std::string& folder) {
  constexpr std::string_view kFusePrefix = "fuse.";
  const std::string_view name = type.substr(type.starts_with(kFusePrefix) ? kFusePrefix.size() : 0);
  if (!std::ranges::contains(kNetworkFilesystems, name)) return {};
  return {{"network-filesystem",
           "The store in " + folder + " is on a network filesystem (" + std::string(type) +
               "). Locks, memory mapping and fsync are unreliable there, which can corrupt the "
               "store or lose acknowledged changes",
           "Stop the peer and move data_dir to a local disk or a block volume"}};
}

Findings check_descriptors(std::uint64_t used, std::uint64_t allowed,
                           std::uint64_t connections_max) {
  if (allowed == 0) return {};
  const bool scarce = allowed < used + kDescriptorsLeftMin;
  if (!scarce && allowed >= connections_max + kDescriptorsOverhead) return {};
  return {{"few-descriptors",
           "The peer may open only " + std::to_string(allowed) + " files and sockets" +
               (used > 0 ? " and has " + std::to_string(used) + " open" : "") +
               ", while limits.connections is " + std::to_string(connections_max),
           "Raise the limit above " + std::to_string(connections_max + kDescriptorsOverhead) +
               " (LimitNOFILE= in the systemd unit, or ulimit -Hn), or lower limits.connections"}};
}

Findings check_storage(const nlohmann::json& status) {
  const nlohmann::json& system = fields::child(status, "system");
  Findings findings = check_disk(fields::count_at(system, "disk_free_bytes"),
                                 fields::count_at(system, "disk_bytes"),
                                 fields::count_at(system, "disk_reserve_bytes"), "data_dir");
  add_store_state(status, findings);
  add_corruption(status, findings);
  add_backup_state(status, findings);
  add_export_state(system, findings);
  return findings;
}

}  // namespace node
