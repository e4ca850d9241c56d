#include "node/cli/cluster/join_folder.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

#include "node/os/text_file.h"
#include "tests/support/process.h"

namespace {

using node::cli::JoinFolder;
using testing::HasSubstr;
namespace fs = std::filesystem;

class JoinFolderTest : public testing::Test {
 protected:
  [[nodiscard]] std::string dir() const { return (scratch.path() / "node").string(); }
  [[nodiscard]] bool has(const std::string& name) const { return fs::exists(dir() + "/" + name); }
  [[nodiscard]] node::cli::NodeFiles files(const gossip::PrivateKey& key) const {
    node::cli::NodeFiles files;
    files.dir = dir();
    files.name = "b";
    files.cluster = "test";
    files.address = "b:7100";
    files.identity = key;
    files.membership.emplace();
    files.signing_secret = "the cluster's";
    return files;
  }
  void leave_half_written() {
    JoinFolder folder(dir());
    node_key = folder.open().value();
    folder.keep();
    for (const char* name : {"/cluster-secret", "/membership"}) {
      std::ofstream(dir() + name) << "half";
    }
  }

  tests::TemporaryFolder scratch;
  gossip::PrivateKey node_key;
};

TEST_F(JoinFolderTest, AJoinThatReachedNoPeerLeavesNoFiles) {
  {
    EXPECT_TRUE(JoinFolder(dir()).open().has_value());
  }
  EXPECT_FALSE(fs::exists(dir()));
  fs::create_directories(dir());
  std::ofstream(dir() + "/signing-secret") << "mine\n";
  {
    EXPECT_TRUE(JoinFolder(dir()).open().has_value());
  }
  EXPECT_TRUE(has("signing-secret"));
  EXPECT_FALSE(has("identity.key"));
  std::ofstream(dir() + "/identity.key") << gossip::exposed_hex(node_key) << "\n";
  {
    EXPECT_TRUE(JoinFolder(dir()).open().has_value());
  }
  EXPECT_TRUE(has("identity.key"));
  EXPECT_FALSE(has("joining"));
}

TEST_F(JoinFolderTest, AnInterruptedJoinResumesWithTheSameKey) {
  leave_half_written();
  JoinFolder again(dir());
  const auto key = again.open();
  ASSERT_TRUE(key.has_value()) << key.error().message;
  EXPECT_EQ(*key, node_key);
  again.keep();
  ASSERT_TRUE(again.finish(files(*key)).has_value());
  EXPECT_TRUE(has("config.json"));
  EXPECT_FALSE(has("joining"));
  EXPECT_THAT(node::read_text_file(dir() + "/membership")->text, testing::Not(HasSubstr("half")));
}

TEST_F(JoinFolderTest, ARefusalKeepsTheKeyOfAnAttemptThatMayHaveSucceeded) {
  leave_half_written();
  {
    EXPECT_TRUE(JoinFolder(dir()).open().has_value());
  }
  EXPECT_TRUE(has("identity.key"));
}

TEST_F(JoinFolderTest, TheFolderOfAnotherNodeIsRefusedAndUnchanged) {
  fs::create_directories(dir());
  std::ofstream(dir() + "/config.json") << "{}";
  {
    JoinFolder folder(dir());
    EXPECT_THAT(folder.open().error().message, HasSubstr("config.json already exists"));
  }
  EXPECT_TRUE(has("config.json"));
  EXPECT_FALSE(has("identity.key"));
}

TEST_F(JoinFolderTest, KeepsAnExistingSecret) {
  fs::create_directories(dir());
  std::ofstream(dir() + "/signing-secret") << "mine\n";
  JoinFolder folder(dir());
  const auto key = folder.open();
  ASSERT_TRUE(key.has_value());
  ASSERT_TRUE(folder.finish(files(*key)).has_value());
  folder.keep();
  EXPECT_EQ(node::read_text_file(dir() + "/signing-secret")->text, "mine\n");
}

}  // namespace
