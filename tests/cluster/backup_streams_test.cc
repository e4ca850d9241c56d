// backup, restore, export and import with pipes, terminals and little address space.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/node/disk/store.h"
#include "tests/support/places.h"
#include "tests/support/process.h"

namespace {

using testing::HasSubstr;
using testing::Not;

struct BackupStreams : testing::Test {
  BackupStreams() { tests::DiskStore(path("a")).write("channel/T/C", "text", "disk full"); }

  [[nodiscard]] std::string path(const char* name) const { return folder.path() / name; }

  // Runs a script in the folder, with the program as $0.
  std::string shell(const std::string& script, int expected = 0) const {
    tests::Process process({"/bin/bash", "-e", "-o", "pipefail", "-c", "cd \"$1\"; " + script,
                            tests::muster_binary(), folder.path()});
    process.end_input();
    EXPECT_EQ(process.finish(), expected) << process.output();
    return process.output();
  }

  [[nodiscard]] std::string text_in(const char* dir) const {
    return tests::DiskStore(path(dir), 9).read("channel/T/C", "text");
  }

  tests::TemporaryFolder folder;
};

TEST_F(BackupStreams, ADashMeansStandardInputOrOutput) {
  EXPECT_THAT(shell("$0 backup --data a --to - | $0 restore - --data b"),
              HasSubstr("to standard output"));
  EXPECT_EQ(text_in("b"), "disk full");
  {
    const tests::DiskStore empty(path("c"), 8);
  }
  shell("$0 export --data a --to - | $0 import - --data c");
  EXPECT_EQ(text_in("c"), "disk full");
  EXPECT_THAT(shell("$0 backup --data a --to - >/dev/full", 1), HasSubstr("No space left"));
  EXPECT_THAT(shell("$0 import - --data c", 1), HasSubstr("standard input: it is empty"));
}

TEST_F(BackupStreams, ABackupIsNeitherWrittenToNorReadFromATerminal) {
  for (const auto& [command, dash] : {std::pair("backup", "--to=-"), std::pair("restore", "-")}) {
    tests::Process process({tests::muster_binary(), command, dash, "--data", path("a")},
                           tests::Process::Input::kTerminal);
    EXPECT_EQ(process.finish(), 2);
    EXPECT_THAT(process.output(), HasSubstr("terminal"));
  }
}

TEST_F(BackupStreams, ExportWarnsWhileThePeerIsCatchingUp) {
  EXPECT_THAT(shell("$0 export --data a >/dev/null"), Not(HasSubstr("warning")));
  shell("$0 backup --data a --to file; $0 restore file --data b");
  EXPECT_THAT(shell("$0 export --data b >/dev/null"),
              HasSubstr("warning: this peer is still catching up"));
}

// The data file records the 64 GiB map size that it was created with.
TEST_F(BackupStreams, EveryReaderWorksInLessAddressSpaceThanTheStoreOnceHad) {
#ifdef MUSTER_SANITIZE
  GTEST_SKIP() << "sanitizers need terabytes of address space";
#endif
  shell(
      "$0 init --name a --cluster test --dir peer --listen 127.0.0.1:0 --slack-listen 127.0.0.1:0 "
      "--admin-listen 127.0.0.1:0; mv a peer/store");
  shell(
      "ulimit -v 3900000; export MUSTER_CONFIG=peer/config.json; $0 backup --to file; "
      "$0 export --to lines; $0 import lines; $0 restore file --data b; rm -r peer/store; "
      "$0 import lines");
  EXPECT_EQ(text_in("b"), "disk full");
  EXPECT_EQ(text_in("peer/store"), "disk full");
  EXPECT_THAT(shell("ulimit -v 3900000; $0 doctor --config peer/config.json || true"),
              testing::AllOf(HasSubstr("signing-secret"), Not(HasSubstr("bad-store"))));
}

}  // namespace
