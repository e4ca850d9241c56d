#include "node/process/child_process.h"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <poll.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <string>

namespace node {
namespace {

constexpr int kLongMs = 10000;  // Only a failing test waits that long.

bool ends(int reading_fd) {
  pollfd entry{reading_fd, POLLIN, 0};
  return ::poll(&entry, 1, kLongMs) == 1 && (entry.revents & POLLHUP) != 0;
}

// Otherwise the demo's relay could not close a connection that was open when a peer started.
TEST(ChildProcess, InheritsNoDescriptorByDefault) {
  std::array<int, 2> pipe{};
  ASSERT_EQ(::pipe(pipe.data()), 0);
  auto child = ChildProcess::start({"/bin/sleep", "100"}, "/dev/null");
  ASSERT_TRUE(child);
  ::close(pipe[1]);
  EXPECT_TRUE(ends(pipe[0]));
  EXPECT_TRUE(child->running());
  ::close(pipe[0]);
}

TEST(ChildProcess, KeepsTheOneDescriptorItIsGiven) {
  std::array<int, 2> pipe{};
  ASSERT_EQ(::pipe2(pipe.data(), O_CLOEXEC), 0);
  const std::string say = "echo hello >&" + std::to_string(pipe[1]);
  auto child = ChildProcess::start({"/bin/sh", "-c", say}, "/dev/null", pipe[1]);
  ASSERT_TRUE(child);
  ::close(pipe[1]);
  std::array<char, 16> text{};
  EXPECT_EQ(::read(pipe[0], text.data(), text.size()), 6);
  EXPECT_TRUE(ends(pipe[0]));
  ::close(pipe[0]);
}

TEST(ChildProcess, ReportsHowItEnded) {
  auto exits = ChildProcess::start({"/bin/sh", "-c", "exit 3"}, "/dev/null").value();
  exits.wait();
  EXPECT_EQ(exits.exit_code(), 3);
  EXPECT_EQ(exits.ending(), "exit code 3");

  auto sleeps = ChildProcess::start({"/bin/sleep", "100"}, "/dev/null").value();
  EXPECT_FALSE(sleeps.wait(std::chrono::milliseconds(1)));
  EXPECT_EQ(sleeps.ending(), "");
  sleeps.kill();
  EXPECT_EQ(sleeps.exit_code(), -SIGKILL);
  EXPECT_EQ(sleeps.ending(), "signal 9");
}

TEST(ChildProcess, SpawnPassesOnlyTheGivenEnvironment) {
  std::array<int, 2> pipe{};
  ASSERT_EQ(::pipe(pipe.data()), 0);
  auto child = ChildProcess::spawn("/usr/bin/env", {"env"}, {.output = pipe[1]},
                                   std::vector<std::string>{"A=1"});
  ASSERT_TRUE(child);
  ::close(pipe[1]);
  child->wait();
  std::array<char, 16> text{};
  EXPECT_EQ(::read(pipe[0], text.data(), text.size() - 1), 4);
  EXPECT_STREQ(text.data(), "A=1\n");
  ::close(pipe[0]);
}

TEST(ChildProcess, SpawnFailsForAMissingProgram) {
  const auto child = ChildProcess::spawn("/dev/null/program", {"program"}, {});
  ASSERT_FALSE(child);
  EXPECT_EQ(child.error().message, "Not a directory");
}

}  // namespace
}  // namespace node
