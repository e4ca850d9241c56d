// Drops root's privileges to those of the owner of a peer's files.
//
// The service account that owns the files may be compromised. Its symlinks, file names and shared
// memory must not give it access to anything that it could not reach itself, and new files must
// belong to it. A command therefore:
//
// 1. Opens the files on its command line (node/os/named_file.h, node/os/new_file.h).
// 2. Drops root's privileges permanently with drop_privileges_for().
// 3. Only then accesses the peer's files.
//
// The owner of a path is the owner of its first component that does not belong to root. The
// functions throw if a system call fails. They change no privileges unless the process runs as
// root.
#pragma once

#include <sys/types.h>

#include <string>

#include "crdt/base/result.h"

namespace node {

// Permanently switches to the owner of `path`. Keeps only a few harmless environment variables,
// because a configuration can name any variable and have its value sent out. Also stops the new
// user from reading this process's memory and from injecting input into its terminal.
void become_owner_of(const std::string& path);

// Throws if all components of `path` belong to root but other users can write to one of them. They
// could then control what root reads.
void check_not_writable_by_others(const std::string& path);

// Does both of the above. Call it before accessing a peer's files.
void drop_privileges_for(const std::string& path);

// Returns the user that become_owner_of() would switch to, in the syntax of `sudo -u`. Returns ""
// if it would not switch.
[[nodiscard]] std::string non_root_owner_of(const std::string& path);

// Creates a missing directory (mode 0700) with the privileges of the owner of its path.
[[nodiscard]] crdt::Result<void> make_dir(const std::string& dir);

// Calls make_dir(), then drop_privileges_for(). The owner is certain only once the directory
// exists.
[[nodiscard]] crdt::Result<void> make_dir_and_drop_privileges(const std::string& dir);

// Has the privileges of the owner of `path` until it is destroyed. REQUIRES that the process shares
// no memory with that user, who could use it to regain root's privileges.
class ScopedOwnerPrivileges {
 public:
  explicit ScopedOwnerPrivileges(const std::string& path);
  ~ScopedOwnerPrivileges();
  ScopedOwnerPrivileges(const ScopedOwnerPrivileges&) = delete;
  ScopedOwnerPrivileges& operator=(const ScopedOwnerPrivileges&) = delete;

 private:
  gid_t group_;
  bool switched_;
};

}  // namespace node
