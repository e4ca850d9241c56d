#include "node/os/privileges.h"
#include <grp.h>
#include <pwd.h>
#include <seccomp.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>
#include <cerrno>
#include <cstdint>
#include <cstring>
#include <filesystem>
#include <memory>
#include <string_view>
#include <system_error>
#include <utility>
#include "crdt/base/check.h"
#include "node/os/create_dir.h"

namespace node {
namespace {

// Stops a process that has dropped its privileges from injecting input into its terminal. Root's
// shell would run that input after the process exits.
//
// A seccomp(2) filter makes TIOCSTI (ioctl_tty(2)) and TIOCLINUX (ioctl_console(2)) fail with EPERM
// in this process and its children. Programs that they execute cannot gain privileges. Ordinary
// reads and writes still work. Throws if the kernel rejects the filter.
void forbid_terminal_injection() {
  const std::unique_ptr<void, decltype(&::seccomp_release)> rules(::seccomp_init(SCMP_ACT_ALLOW),
                                                                  &::seccomp_release);
  int error = rules != nullptr ? 0 : -ENOMEM;
  for (const std::uint64_t request : {TIOCSTI, TIOCLINUX}) {
    if (error != 0) break;
    // The kernel uses only the low 32 bits of the request.
    const scmp_arg_cmp types{1, SCMP_CMP_MASKED_EQ, 0xffff'ffff, request};
    error =
        ::seccomp_rule_add_array(rules.get(), SCMP_ACT_ERRNO(EPERM), SCMP_SYS(ioctl), 1, &types);
  }
  if (error == 0) error = ::seccomp_load(rules.get());
  if (error == 0) return;
  throw std::system_error(-error, std::generic_category(),
                          "cannot protect root's terminal from the owner of this directory; "
                          "run this command as that user");
}

struct Owner {
  uid_t user = 0;
  gid_t group = 0;
  std::string writable_path;  // A component that root owns but others can write to, if any.
};

constexpr int kLinksMax = 40;  // The kernel's limit on nested symlinks.
constexpr uid_t kNobody = 65534;

// In a user namespace, root's files can appear to belong to the user "nobody".
uid_t apparent_root_uid() {
  struct stat info{};
  return ::stat("/", &info) == 0 && info.st_uid == kNobody ? kNobody : 0;
}

// Whether users other than root can change this file, or replace the entries of this directory.
bool is_writable_by_others(const std::string& path, const struct stat& info) {
  const bool folder = S_ISDIR(info.st_mode);
  if (!folder && !S_ISREG(info.st_mode)) return false;
  if (folder && (info.st_mode & S_ISVTX) != 0) return false;
  if ((info.st_mode & S_IWOTH) != 0) return true;
  // With an access control list, the group bits are the mask for all users that it names.
  const bool listed = ::lgetxattr(path.c_str(), "system.posix_acl_access", nullptr, 0) > 0;
  return (info.st_mode & S_IWGRP) != 0 && (info.st_gid != 0 || listed);
}

// Returns the owner of the first component that is not root's. That user can replace any later
// component at any time, so later owners do not count.
Owner first_owner(const std::filesystem::path& path, std::string writable_path = {},
                  int links = 0) {
  const uid_t root = apparent_root_uid();
  std::filesystem::path walked;
  for (auto part = path.begin(); part != path.end(); ++part) {
    const std::filesystem::path folder = walked;
    walked /= *part;
    struct stat info{};
    if (::lstat(walked.c_str(), &info) != 0) {
      if (errno == ENOENT) break;  // The rest of the path will be created.
      throw std::system_error(errno, std::generic_category(),
                              "cannot determine the owner of " + walked.string());
    }
    if (info.st_uid != 0 && info.st_uid != root) return {info.st_uid, info.st_gid, {}};
    if (is_writable_by_others(walked, info)) writable_path = walked;
    if (!S_ISLNK(info.st_mode) || links == kLinksMax) continue;
    std::filesystem::path target = folder / std::filesystem::read_symlink(walked);
    for (++part; part != path.end(); ++part) target /= *part;
    return first_owner(target, std::move(writable_path), links + 1);
  }
  return {0, 0, std::move(writable_path)};
}

// Returns the user that root should switch to. Returns user 0, for no switch, if not run as root.
Owner owner_for_root(const std::string& path) {
  std::error_code ignored;
  return ::geteuid() == 0 ? first_owner(std::filesystem::absolute(path, ignored)) : Owner{};
}

// Sets the effective ids. Uses the account's groups, because the directory's group may be root.
void assume_identity(const Owner& owner) {
  const passwd* account = ::getpwuid(owner.user);
  const gid_t group = account != nullptr ? account->pw_gid : owner.group;
  // A user without an account gets the directory's group, unless that is root.
  if (account == nullptr && group == 0) {
    throw std::runtime_error("user " + std::to_string(owner.user) +
                             " owns these files, but has no account, and their group is root; " +
                             "change the directory's group, or run this command as that user");
  }
  const int grouped =
      account != nullptr ? ::initgroups(account->pw_name, group) : ::setgroups(1, &group);
  if (grouped == 0 && ::setegid(group) == 0 && ::seteuid(owner.user) == 0) return;
  throw std::system_error(errno, std::generic_category(),
                          "cannot switch to user " + std::to_string(owner.user) +
                              ", who owns these files; run this command as that user");
}

bool holds_no_secret(std::string_view variable) {
  if (variable.starts_with("LC_")) return true;
  for (const std::string_view name :
       {"LANG=", "LOGNAME=", "PATH=", "SUDO_USER=", "TERM=", "TZ=", "USER="}) {
    if (variable.starts_with(name)) return true;
  }
  return false;
}

void clear_secret_variables() {
  char** kept = environ;
  for (char** variable = environ; variable != nullptr && *variable != nullptr; ++variable) {
    if (holds_no_secret(*variable)) *kept++ = *variable;
  }
  if (kept != nullptr) *kept = nullptr;
}

void throw_if_writable(const Owner& owner) {
  if (owner.user != 0 || owner.writable_path.empty()) return;
  throw std::runtime_error(owner.writable_path +
                           " belongs to root but is writable by other users; " +
                           "give it to the peer's user, or remove their write permission");
}

void become(const Owner& owner) {
  const uid_t user = owner.user;
  if (user == 0) return;
  assume_identity(owner);
  const gid_t group = ::getegid();
  // This comes first, so that the user can never attach to this process or read its memory.
  CHECK(::prctl(PR_SET_DUMPABLE, 0) == 0);
  CHECK(::setresgid(group, group, group) == 0 && ::setresuid(user, user, user) == 0);
  forbid_terminal_injection();
  clear_secret_variables();
}

}  // namespace

void become_owner_of(const std::string& path) { become(owner_for_root(path)); }

void check_not_writable_by_others(const std::string& path) {
  throw_if_writable(owner_for_root(path));
}

void drop_privileges_for(const std::string& path) {
  const Owner owner = owner_for_root(path);
  throw_if_writable(owner);
  become(owner);
}

crdt::Result<void> make_dir(const std::string& dir) {
  const ScopedOwnerPrivileges privileges(dir);
  const int error = create_dir(dir);
  if (error == 0) return {};
  return crdt::Error("cannot create " + dir + ": " + std::strerror(error));
}

crdt::Result<void> make_dir_and_drop_privileges(const std::string& dir) {
  const auto made = make_dir(dir);
  drop_privileges_for(dir);
  return made;
}

std::string non_root_owner_of(const std::string& path) {
  const uid_t user = owner_for_root(path).user;
  if (user == 0) return "";
  const passwd* account = ::getpwuid(user);
  return account != nullptr ? account->pw_name : "'#" + std::to_string(user) + "'";
}

ScopedOwnerPrivileges::ScopedOwnerPrivileges(const std::string& path)
    : group_(::getegid()), switched_(false) {
  const Owner owner = owner_for_root(path);
  if (owner.user == 0) return;
  assume_identity(owner);
  switched_ = true;
}

ScopedOwnerPrivileges::~ScopedOwnerPrivileges() {
  if (!switched_) return;
  CHECK(::seteuid(0) == 0 && ::setegid(group_) == 0 && ::setgroups(0, nullptr) == 0);
}

}  // namespace node
