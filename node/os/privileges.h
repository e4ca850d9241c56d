// Rights: what root does for a peer, it does with the rights of whoever owns that peer's files.
// The service that owns them may be hostile: no link, no name and no memory that it shares leads to
// what it could not reach itself, and what is made there is the service's.
//
// Shape    a command opens what its line names (node/os/named_file.h, node/os/new_file.h), then
//          gives root's rights up for good (enter), and only then looks at the peer. The owner is
//          the first on the way to a path who is not root.
// Errors   throws where the system refuses.
// Others than root keep the rights they have: then nothing here does anything.
#pragma once

#include <sys/types.h>

#include <string>

#include "crdt/base/result.h"

namespace node {

// For good. Of the environment stays what holds no secret: a configuration may name a variable, and
// have its text sent away. What root knew stays in memory, and nobody else may look there. Nor may
// they type into its terminal.
void become_owner_of(const std::string& path);

// Throws where all on the way is root's, and yet others may change or exchange some of it: they
// would tell root what to read there.
void check_not_writable_by_others(const std::string& path);

// Both, before a look at a peer's files.
void drop_privileges_for(const std::string& path);

// Whom that would make of root, as sudo -u takes it; empty where nothing would change.
[[nodiscard]] std::string non_root_owner_of(const std::string& path);

// Makes a folder (mode 0700) where it is missing, with the rights of whoever owns its place.
[[nodiscard]] crdt::Result<void> make_dir(const std::string& dir);

// The same, and enters it: whose it is can be told for sure once it is there.
[[nodiscard]] crdt::Result<void> make_dir_and_drop_privileges(const std::string& dir);

// The rights of whoever owns `path`, for as long as this lives. REQUIRES that no memory is shared
// with them: it could bring root's back.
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
