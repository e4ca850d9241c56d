#include "node/cli/common/command.h"

#include <gtest/gtest.h>

namespace {

// Escape sequences could clear the terminal or inject input.
TEST(Command, APeersResponseCannotControlTheTerminal) {
  testing::internal::CaptureStderr();
  EXPECT_EQ(node::cli::failed(crdt::Error("it says \x1b[2J"), node::cli::kUnusable), 2);
  EXPECT_EQ(testing::internal::GetCapturedStderr(), "muster: it says \\x1b[2J\n");
}

}  // namespace
