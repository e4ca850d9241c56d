// Commands that root runs in the folder of a service account, which may be hostile.
#include "node/os/privileges.h"

#include <fcntl.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <pwd.h>
#include <sched.h>
#include <sys/ioctl.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <functional>
#include <string>

#include "crdt/base/check.h"
#include "node/os/new_file.h"
#include "node/os/text_file.h"
#include "tests/cluster/cluster.h"
#include "tests/node/disk/store.h"
#include "tests/support/places.h"
#include "tests/support/process.h"

namespace {

using testing::AllOf;
using testing::HasSubstr;
namespace fs = std::filesystem;

constexpr uid_t kService = 4321;
constexpr gid_t kGroup = 5432;
constexpr int kUnsupported = 2;  // A child's exit code if the machine cannot run the test.

// Runs `body` in a child process, because dropped privileges cannot be regained. Waits for the
// child and all its descendants, and returns its exit status.
int in_child(const std::function<bool()>& body) {
  std::array<int, 2> ends{};
  CHECK(::pipe(ends.data()) == 0);
  const pid_t child = ::fork();
  if (child == 0) ::_exit(body() ? 0 : 1);
  ::close(ends[1]);
  char nothing = 0;
  CHECK(::read(ends[0], &nothing, 1) == 0);
  ::close(ends[0]);
  int status = 0;
  ::waitpid(child, &status, 0);
  return status;
}

struct stat info_of(const std::string& path) {
  struct stat info{};
  EXPECT_EQ(::lstat(path.c_str(), &info), 0) << path;
  return info;
}

class RootPrivileges : public testing::Test {
 protected:
  void SetUp() override {
    if (::geteuid() != 0) GTEST_SKIP() << "only root has rights to give up";
    fs::permissions(scratch.path(), fs::perms(0755));
    fs::create_directory(service);
    give(service);
  }

  static void give(const std::string& path) {
    ASSERT_EQ(::lchown(path.c_str(), kService, kGroup), 0) << path;
  }

  // Creates a store that the service owns, as after its first run.
  std::string make_store() const {
    const std::string dir = service + "/store";
    fs::remove_all(dir);
    {
      const tests::DiskStore store(dir);
    }
    for (const auto& entry : fs::recursive_directory_iterator(service)) give(entry.path());
    return dir;
  }

  // Creates a file of root's that the service must not be able to use.
  std::string root_only_file() const {
    const std::string path = scratch.path() / "precious";
    EXPECT_TRUE(node::write_new_file(path, "of root alone\n"));
    return path;
  }

  void link(const std::string& to, const std::string& from) const {
    fs::remove(from);
    fs::create_symlink(to, from);
    give(from);
  }

  tests::TemporaryFolder scratch;
  const std::string service = scratch.path() / "service";
};

TEST_F(RootPrivileges, FilesThatRootCreatesInAServiceFolderBelongToTheService) {
  const std::string operators = scratch.path() / "operator/";
  tests::run_muster({"init", "--name", "a", "--cluster", "c", "--dir", service + "/not/yet/there/",
                     "--operator-dir", operators});
  std::size_t files = 0;
  for (const auto& entry : fs::recursive_directory_iterator(service)) {
    const struct stat info = info_of(entry.path());
    EXPECT_EQ(info.st_uid, kService) << entry.path();
    EXPECT_EQ(info.st_gid, kGroup) << entry.path();
    files += entry.is_regular_file() ? 1 : 0;
  }
  EXPECT_EQ(files, 4U);
  for (const char* name : {"", "operator.key", "recovery.key"}) {
    const struct stat info = info_of(operators + name);
    EXPECT_EQ(info.st_uid, 0U) << name;
    EXPECT_EQ(info.st_gid, ::getegid()) << name;
    EXPECT_EQ(info.st_mode & 0077U, 0U) << name;
  }
}

TEST_F(RootPrivileges, AServiceSymlinkCannotRedirectRootsWrites) {
  const std::string victim = root_only_file();
  const std::string lines = scratch.path() / "lines";
  tests::run_muster({"export", "--data", make_store(), "--to", lines});
  for (const bool hard : {false, true}) {
    const auto plant = [&](const std::string& name) {
      std::string store = make_store();
      const std::string path = fs::path(store) / name;
      fs::remove(path);
      if (hard) fs::create_hard_link(victim, path);
      if (!hard) link(victim, path);
      return store;
    };
    tests::run_muster({"export", "--data", plant("lock.mdb")}, 1);
    tests::run_muster({"doctor", "--data", plant("lock.mdb")}, 1);
    tests::run_muster({"import", lines, "--data", plant("lock")}, 1);
    EXPECT_EQ(node::read_text_file(victim)->text, "of root alone\n") << hard;
  }
}

// The service could control the process through shared memory, such as LMDB's lock file.
TEST_F(RootPrivileges, DroppedPrivilegesCannotBeRegained) {
  const int ended = in_child([&] {
    ::setenv("BOT_TOKEN", "of root alone", 1);
    ::setenv("LC_ALL", "C.UTF-8", 1);
    node::become_owner_of(service + "/store");
    std::array<uid_t, 3> users{};
    std::array<gid_t, 3> groups{};
    gid_t other = 0;
    return ::getresuid(&users[0], &users[1], &users[2]) == 0 &&
           users == std::array{kService, kService, kService} &&
           ::getresgid(&groups[0], &groups[1], &groups[2]) == 0 &&
           groups == std::array{kGroup, kGroup, kGroup} && ::getgroups(1, &other) == 1 &&
           other == kGroup && ::seteuid(0) != 0 && ::prctl(PR_GET_DUMPABLE) == 0 &&
           ::getenv("BOT_TOKEN") == nullptr && ::getenv("LC_ALL") == std::string("C.UTF-8");
  });
  EXPECT_EQ(ended, 0);
}

// Root's shell would run the injected line after the command exits.
TEST_F(RootPrivileges, AnUnprivilegedProcessCannotTypeIntoRootsTerminal) {
  const int ended = in_child([&] {
    // The first terminal that a new session opens becomes its controlling terminal.
    const int terminal = ::posix_openpt(O_RDWR);
    if (terminal < 0 || ::grantpt(terminal) != 0 || ::unlockpt(terminal) != 0 || ::setsid() < 0) {
      return false;
    }
    const int shell = ::open(::ptsname(terminal), O_RDWR);
    const auto type = [&] { return ::ioctl(shell, TIOCSTI, "x") == 0; };
    if (!type()) ::_exit(kUnsupported);  // This kernel disables TIOCSTI.
    node::become_owner_of(service);
    return !type() && errno == EPERM && ::isatty(shell) == 1;
  });
  if (WEXITSTATUS(ended) == kUnsupported) GTEST_SKIP() << "this kernel lets nobody type for others";
  EXPECT_EQ(ended, 0);
}

TEST_F(RootPrivileges, DroppingPrivilegesLeavesTheRootGroupEvenIfItOwnsTheFolder) {
  const passwd* account = ::getpwnam("daemon");
  ASSERT_NE(account, nullptr);
  ASSERT_EQ(::chown(service.c_str(), account->pw_uid, 0), 0);
  const gid_t group = account->pw_gid;
  EXPECT_EQ(in_child([&] {
              node::become_owner_of(service);
              return ::getegid() == group && ::setegid(0) != 0;
            }),
            0);
}

TEST_F(RootPrivileges, AnOutputFileIsCreatedAsTheOwnerOfItsFolder) {
  const std::string store = make_store();
  const std::string own = scratch.path() / "own";
  const std::string alices = scratch.path() / "alice";
  fs::create_directory(own);
  fs::permissions(own, fs::perms(0700));
  fs::create_directory(alices);
  ASSERT_EQ(::chown(alices.c_str(), kService + 1, kGroup + 1), 0);
  for (const auto& [folder, user] : {std::pair(own, uid_t{0}), std::pair(alices, kService + 1)}) {
    for (const char* command : {"backup", "export"}) {
      const std::string file = folder + "/" + command;
      tests::run_muster({command, "--data", store, "--to", file});
      EXPECT_EQ(info_of(file).st_uid, user) << file;
      EXPECT_THAT(tests::run_muster({command, "--data", store, "--to", file}, 2),
                  HasSubstr("already exists"));
    }
  }
  const std::string restored = service + "/restored";
  tests::run_muster({"restore", own + "/backup", "--data", restored});
  EXPECT_EQ(info_of(restored + "/data.mdb").st_uid, kService);
  tests::run_muster({"import", own + "/export", "--data", restored});
}

// Neither owner can access the other's folder, and the disk is small.
TEST_F(RootPrivileges, ABackupKeepsTheDiskReserveWhateverTheTargetFoldersOwner) {
  const int ended = in_child([&] {
    const std::string disk = scratch.path();
    if (::unshare(CLONE_NEWNS) != 0 ||
        ::mount("none", "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0 ||
        ::mount("none", disk.c_str(), "tmpfs", 0, "size=64m,mode=755") != 0) {
      ::_exit(kUnsupported);
    }
    fs::create_directory(service);
    const std::string store = make_store();
    fs::create_directory(disk + "/own");
    fs::permissions(disk + "/own", fs::perms(0700));
    const std::string said =
        tests::run_muster({"backup", "--data", store, "--to", disk + "/own/backup"}, 1);
    return said.contains("is free on the peer's disk") && fs::is_empty(disk + "/own");
  });
  if (WEXITSTATUS(ended) == kUnsupported) GTEST_SKIP() << "needs a disk of its own";
  EXPECT_EQ(ended, 0);
}

TEST_F(RootPrivileges, AnUnfinishedFileIsRemovedEvenAfterPrivilegesAreDropped) {
  const std::string path = scratch.path() / "file";
  const auto write = [&](const std::function<bool(node::NewFile&)>& end) {
    return in_child([&] {
      node::NewFile file;
      if (!file.open(path)) return false;
      node::become_owner_of(service);
      return file.write("half") && end(file);
    });
  };
  EXPECT_EQ(write([](node::NewFile&) { return true; }), 0);
  EXPECT_TRUE(fs::is_empty(service) && !fs::exists(path) && !fs::exists(path + ".unfinished"));
  EXPECT_TRUE(WIFSIGNALED(write([](node::NewFile&) { return ::raise(SIGINT) != 0; })));
  EXPECT_FALSE(fs::exists(path) || fs::exists(path + ".unfinished"));
  EXPECT_EQ(write([](node::NewFile& file) { return file.finish().has_value(); }), 0);
  EXPECT_EQ(node::read_text_file(path)->text, "half");
  EXPECT_FALSE(fs::exists(path + ".unfinished"));
}

TEST_F(RootPrivileges, RootRefusesItsOwnFolderIfAServiceCanWriteToIt) {
  const std::string shared = scratch.path() / "shared";
  fs::create_directories(shared + "/store");
  ASSERT_EQ(::chown(shared.c_str(), 0, kGroup), 0);
  fs::permissions(shared, fs::perms(0770));
  for (const char* below : {"", "/store", "/not/yet/there"}) {
    EXPECT_THAT(tests::run_muster({"status", "--data", shared + below}, 1),
                HasSubstr("belongs to root but is writable by other users"))
        << below;
  }
}

TEST_F(RootPrivileges, RootRefusesItsOwnConfigurationIfAServiceCanWriteToIt) {
  const std::string config = root_only_file();
  ASSERT_EQ(::chown(config.c_str(), 0, kGroup), 0);
  ASSERT_EQ(::chmod(config.c_str(), 0660), 0);
  EXPECT_THAT(tests::run_muster({"doctor", "--config", config}, 1),
              HasSubstr("belongs to root but is writable by other users"));
}

// A trusted group collects the backups of all services there.
TEST_F(RootPrivileges, RootCanBackUpToItsOwnGroupWritableFolder) {
  const std::string gathered = scratch.path() / "gathered";
  fs::create_directory(gathered);
  ASSERT_EQ(::chown(gathered.c_str(), 0, kGroup), 0);
  fs::permissions(gathered, fs::perms(0770));
  tests::run_muster({"backup", "--data", make_store(), "--to", gathered + "/backup"});
  EXPECT_EQ(info_of(gathered + "/backup").st_uid, 0U);
}

TEST_F(RootPrivileges, AServiceSymlinkCannotMakeRootSendItsSecrets) {
  const std::string store = make_store();
  link(root_only_file(), store + "/operator.token");
  ASSERT_TRUE(node::write_new_file(store + "/admin.address", "127.0.0.1:1\n"));
  give(store + "/admin.address");
  EXPECT_THAT(tests::run_muster({"status", "--data", store}, 2),
              AllOf(HasSubstr("operator.token"), HasSubstr("Permission denied")));
}

// The service could swap it for a symlink while root uses it.
TEST_F(RootPrivileges, ARootOwnedFolderInsideAServiceFolderCountsAsTheServices) {
  fs::create_directory(service + "/lost+found");
  EXPECT_THAT(tests::run_muster(
                  {"init", "--name", "a", "--cluster", "c", "--dir", service + "/lost+found/a"}, 2),
              HasSubstr("Permission denied"));
}

TEST_F(RootPrivileges, ARootOwnedSymlinkIsFollowedToTheTargetsOwner) {
  fs::create_symlink(service, scratch.path() / "link");
  tests::run_muster(
      {"init", "--name", "a", "--cluster", "c", "--dir", (scratch.path() / "link/a").string()});
  EXPECT_EQ(info_of(service + "/a/config.json").st_uid, kService);
}

// Root can read the secret, so a check with root's privileges would find nothing.
TEST_F(RootPrivileges, TheDoctorFindsASecretThatTheServiceCannotRead) {
  const std::string dir = service + "/a";
  tests::run_muster({"init", "--name", "a", "--cluster", "c", "--dir", dir});
  ASSERT_TRUE(node::write_new_file(dir + "/signing-secret", "secret\n"));
  EXPECT_THAT(tests::run_muster({"doctor", "--config", dir + "/config.json"}, 1),
              AllOf(HasSubstr("signing-secret"), HasSubstr("Permission denied for user 4321")));
}

TEST_F(RootPrivileges, AServiceCannotRedirectRootToAnotherPeersStore) {
  tests::run_muster({"init", "--name", "a", "--cluster", "c", "--dir", service + "/a"});
  const fs::path other = scratch.path() / "other";
  fs::create_directory(other);
  fs::permissions(other, fs::perms(0700));
  ASSERT_TRUE(node::write_new_file(other / "operator.token", "of another peer\n"));
  ASSERT_TRUE(node::write_new_file(other / "admin.address", "127.0.0.1:1\n"));
  link(other, service + "/a/store");
  EXPECT_THAT(tests::run_muster({"status", "--config", service + "/a/config.json"}, 2),
              HasSubstr("Permission denied"));
}

TEST_F(RootPrivileges, RootRefusesToServeAnotherUsersFolderAndNamesTheOwner) {
  const std::string config = service + "/a/config.json";
  tests::run_muster({"init", "--name", "a", "--cluster", "c", "--dir", service + "/a"});
  EXPECT_THAT(tests::run_muster({"serve", "--config", config}, 2),
              HasSubstr("sudo -u '#4321' muster serve --config " + config + "\n"));
}

TEST_F(RootPrivileges, AnEmptyPathNamesNoPeer) {
  EXPECT_THAT(tests::run_muster({"export", "--data", ""}, 2), HasSubstr("is empty"));
}

}  // namespace
