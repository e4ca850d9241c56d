#include "node/picture/worker.h"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <unistd.h>

#include <thread>

namespace {

// Exits with the number of the first forbidden operation that succeeds, or 0.
[[noreturn]] void try_forbidden_operations() {
  node::confine_picture_worker();
  if (::open("/dev/null", O_RDONLY) >= 0) ::_exit(1);
  if (::socket(AF_INET, SOCK_STREAM, 0) >= 0) ::_exit(2);
  if (::fork() >= 0) ::_exit(3);
  const void* memory = ::mmap(nullptr, 1 << 30, PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  ::_exit(memory != MAP_FAILED ? 4 : 0);
}

[[noreturn]] void try_to_open_a_file_in_a_thread() {
  node::confine_picture_worker();
  int code = 1;
  std::thread([&] { code = ::open("/dev/null", O_RDONLY) >= 0 ? 2 : 0; }).join();
  ::_exit(code);
}

TEST(PictureWorkerDeathTest, CanStartAThreadThatIsConfinedToo) {
#ifdef MUSTER_SANITIZE
  GTEST_SKIP() << "a sanitized worker is not confined";
#endif
  EXPECT_EXIT(try_to_open_a_file_in_a_thread(), testing::ExitedWithCode(0), "");
}

TEST(PictureWorkerDeathTest, HasNoFilesSocketsProcessesOrUnlimitedMemory) {
#ifdef MUSTER_SANITIZE
  GTEST_SKIP() << "a sanitized worker is not confined";
#endif
  EXPECT_EXIT(try_forbidden_operations(), testing::ExitedWithCode(0), "");
}

}  // namespace
