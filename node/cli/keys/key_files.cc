#include "node/cli/keys/key_files.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <utility>

#include "node/config/files.h"
#include "node/os/privileges.h"
#include "node/os/sync_folder.h"
#include "node/os/text_file.h"

namespace node::cli {
namespace {

std::string staged_path(const std::string& path) { return path + ".next"; }

std::filesystem::path key_folder(const std::string& path) {
  return std::filesystem::absolute(path).parent_path();
}

// Returns `path` itself if that fails. Reading it then gives the better message.
std::string resolved_key_path(const std::string& path) {
  const ScopedOwnerPrivileges rights(path);
  std::error_code error;
  const auto resolved = std::filesystem::canonical(path, error);
  return error ? path : resolved.string();
}

crdt::Result<KeyPair> read_key_pair(const std::string& primary, const std::string& recovery) {
  auto first = read_operator_key(primary);
  if (!first) return crdt::Error(first.error().message + "; name the key with --operator-key");
  auto second = read_operator_key(recovery);
  if (!second) {
    return crdt::Error(second.error().message +
                       "; a rotation needs both keys, so name the other with --recovery-key");
  }
  return KeyPair{std::move(*first), std::move(*second)};
}

bool belong_together(const KeyPair& keys) {
  return keys.primary.operators ==
         std::set{verify_key_of(keys.primary.seed), verify_key_of(keys.recovery.seed)};
}

crdt::Result<void> sync_key_folder(const std::string& path) {
  const int error = sync_folder(key_folder(path));
  if (error == 0) return {};
  return crdt::Error("cannot write " + path + ": " + std::strerror(error));
}

crdt::Result<void> stage_key(const std::string& path, const OperatorKey& key) {
  const ScopedOwnerPrivileges rights(path);
  const auto written = replace_file(staged_path(path), exposed_line(key));
  return written ? sync_key_folder(path) : written;
}

crdt::Result<void> install_key(const std::string& path) {
  const ScopedOwnerPrivileges rights(path);
  if (std::rename(staged_path(path).c_str(), path.c_str()) == 0) return sync_key_folder(path);
  return crdt::Error("cannot replace " + path + ": " + std::strerror(errno));
}

}  // namespace

KeyFiles::KeyFiles(const std::string& primary, const std::string& recovery)
    : primary_(primary.empty() ? default_operator_key() : primary),
      recovery_(recovery.empty()
                    ? std::filesystem::path(primary_).replace_filename("recovery.key").string()
                    : recovery) {}

KeyFiles::~KeyFiles() {
  if (lock_ >= 0) ::close(lock_);
}

crdt::Result<void> KeyFiles::open() {
  if (primary_.empty() || primary_ == "-" || recovery_ == "-") {
    return crdt::Error("--operator-key and --recovery-key must name files, which get the new keys");
  }
  primary_ = resolved_key_path(primary_);
  recovery_ = resolved_key_path(recovery_);
  lock_ = ::open(key_folder(primary_).c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (lock_ >= 0 && ::flock(lock_, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK) {
    return crdt::Error("another command is replacing " + primary_);
  }
  auto present = read_key_pair(primary_, recovery_);
  if (!present) return present.error();
  present_ = std::move(*present);
  if (!is_missing_file(staged_path(primary_))) {
    const std::string other = staged_path(recovery_);
    auto staged = read_key_pair(staged_path(primary_), is_missing_file(other) ? recovery_ : other);
    if (!staged) return staged.error();
    if (!belong_together(*staged)) {
      return crdt::Error(staged_path(primary_) + " is from an unfinished rotation with another " +
                         "--recovery-key; repeat that command");
    }
    staged_ = std::move(*staged);
  }
  if (belong_together(present_) || half_installed()) return {};
  return crdt::Error("a rotation needs both keys, but " + recovery_ + " is not the other key of " +
                     primary_);
}

bool KeyFiles::half_installed() const {
  return staged_ && staged_->recovery.operators == present_.recovery.operators;
}

crdt::Result<void> KeyFiles::stage(const KeyPair& keys) const {
  const auto first = stage_key(recovery_, keys.recovery);
  return first ? stage_key(primary_, keys.primary) : first;
}

crdt::Result<void> KeyFiles::install() const {
  const auto first = half_installed() ? crdt::Result<void>() : install_key(recovery_);
  return first ? install_key(primary_) : first;
}

}  // namespace node::cli
