// Checks that the power-loss shim leaves only file contents that a real power cut could leave.
#include <dlfcn.h>
#include <fcntl.h>
#include <gtest/gtest.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cstdlib>
#include <fstream>
#include <functional>
#include <iterator>

#include "tests/support/places.h"
#include "tests/support/process.h"

namespace {

// The shim's functions, which replace those of the C library in LMDB.
struct Calls {
  template <class F>
  static F* named(void* library, const char* name) {
    return reinterpret_cast<F*>(::dlsym(library, name));
  }

  explicit Calls(void* library)
      : open(named<int(const char*, int, ...)>(library, "open")),
        write(named<ssize_t(int, const void*, std::size_t)>(library, "write")),
        pwrite(named<ssize_t(int, const void*, std::size_t, off_t)>(library, "pwrite")),
        writev(named<ssize_t(int, const iovec*, int)>(library, "writev")),
        fdatasync(named<int(int)>(library, "fdatasync")),
        close(named<int(int)>(library, "close")) {}

  int (*open)(const char*, int, ...);
  ssize_t (*write)(int, const void*, std::size_t);
  ssize_t (*pwrite)(int, const void*, std::size_t, off_t);
  ssize_t (*writev)(int, const iovec*, int);
  int (*fdatasync)(int);
  int (*close)(int);
};

constexpr int kWrong = 1;  // The exit code of a child whose check failed.

class PowerLossShim : public testing::Test {
 protected:
  void SetUp() override {
    if (tests::power_loss_shim().empty()) {
      GTEST_SKIP() << "a sanitizer's runtime lets nothing be preloaded before it";
    }
  }

  // Runs `body` in a child process on a disk of this kind, then cuts the power.
  void run_until_power_loss(const char* kind,
                            const std::function<void(const Calls&, int file)>& body) {
    const pid_t child = ::fork();
    if (child == 0) {
      ::setenv("MUSTER_POWER_LOSS", kind, 1);
      const Calls calls(::dlopen(tests::power_loss_shim().c_str(), RTLD_NOW | RTLD_LOCAL));
      body(calls, calls.open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600));
      ::kill(::getpid(), SIGKILL);
    }
    int status = 0;
    ASSERT_EQ(::waitpid(child, &status, 0), child);
    ASSERT_TRUE(WIFSIGNALED(status)) << "the process saw what it should not have";
  }

  // Returns the file's contents on disk.
  [[nodiscard]] std::string left() const {
    std::ifstream file(path, std::ios::binary);
    return {std::istreambuf_iterator<char>(file), {}};
  }

  tests::TemporaryFolder folder;
  std::string path = (folder.path() / "data.mdb").string();
};

void expect(bool as_expected) {
  if (!as_expected) ::_exit(kWrong);
}

TEST_F(PowerLossShim, KeepsSyncedWritesAndLosesUnsyncedOnes) {
  run_until_power_loss("cut:0", [](const Calls& calls, int file) {
    calls.pwrite(file, "first", 5, 0);
    calls.fdatasync(file);
    calls.pwrite(file, "FIRST and more", 14, 0);
  });
  EXPECT_EQ(left(), "first");
  run_until_power_loss("cut:0", [](const Calls& calls, int file) {
    iovec parts[] = {{const_cast<char*>(" or"), 3}, {const_cast<char*>(" last"), 5}};
    ::lseek(file, 5, SEEK_SET);
    calls.writev(file, parts, 2);
    calls.write(file, "!", 1);
    calls.fdatasync(file);
    calls.write(file, "?", 1);
  });
  EXPECT_EQ(left(), "first or last!");
}

TEST_F(PowerLossShim, ADsyncWriteIsDurableAtOnceAndSyncsNoOtherWrite) {
  run_until_power_loss("cut:0", [this](const Calls& calls, int file) {
    const int durable = calls.open(path.c_str(), O_WRONLY | O_DSYNC | O_CLOEXEC);
    calls.pwrite(file, "....", 4, 4);
    calls.pwrite(durable, "meta", 4, 0);
  });
  EXPECT_EQ(left(), "meta");
}

TEST_F(PowerLossShim, ReadsAndMappingsSeeUnsyncedWritesEvenAfterAReopen) {
  run_until_power_loss("cut:0", [this](const Calls& calls, int file) {
    const auto* map =
        static_cast<const char*>(::mmap(nullptr, 1 << 20, PROT_READ, MAP_SHARED, file, 0));
    calls.pwrite(file, "seen", 4, 8192);
    expect(std::string_view(map + 8192, 4) == "seen");
    calls.close(file);
    char bytes[4] = {};
    const int again = calls.open(path.c_str(), O_RDONLY | O_CLOEXEC);
    expect(::pread(again, bytes, 4, 8192) == 4 && std::string_view(bytes, 4) == "seen");
  });
  EXPECT_EQ(left(), "");
}

TEST_F(PowerLossShim, TearsWritesOnlyAtSectorBoundaries) {
  constexpr std::size_t kSector = 512, kSectors = 64;
  run_until_power_loss("cut:2", [](const Calls& calls, int file) {
    const std::string old(kSectors * kSector, 'o');
    calls.pwrite(file, old.data(), old.size(), 0);
    calls.fdatasync(file);
    const std::string fresh(kSectors * kSector, 'n');
    calls.pwrite(file, fresh.data(), fresh.size(), 0);
  });
  const std::string torn = left();
  ASSERT_EQ(torn.size(), kSectors * kSector);
  std::size_t landed = 0;
  for (std::size_t at = 0; at < torn.size(); at += kSector) {
    const std::string sector = torn.substr(at, kSector);
    EXPECT_EQ(sector, std::string(kSector, sector[0]));
    if (sector[0] == 'n') ++landed;
  }
  // Fails by chance once in 2^63 runs.
  EXPECT_GT(landed, 0U);
  EXPECT_LT(landed, kSectors);
}

TEST_F(PowerLossShim, AFaultyDiskDropsOrDelaysSyncs) {
  const auto body = [](const Calls& calls, int file) {
    calls.pwrite(file, "acknowledged", 12, 0);
    calls.fdatasync(file);
  };
  run_until_power_loss("swallow", body);
  EXPECT_EQ(left(), "");
  run_until_power_loss("late:60000", body);
  EXPECT_EQ(left(), "");
  run_until_power_loss("late:1", [&](const Calls& calls, int file) {
    body(calls, file);
    for (int i = 0; i < 60'000 && left().empty(); ++i) ::usleep(1000);
  });
  EXPECT_EQ(left(), "acknowledged");
}

TEST_F(PowerLossShim, LeavesOtherFilesAndReusedDescriptorsAlone) {
  const std::string other = (folder.path() / "log").string();
  run_until_power_loss("cut:0", [&](const Calls& calls, int file) {
    calls.close(file);
    const int reused = calls.open(other.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    expect(reused == file);
    calls.write(reused, "line", 4);
  });
  path = other;
  EXPECT_EQ(left(), "line");
}

}  // namespace
