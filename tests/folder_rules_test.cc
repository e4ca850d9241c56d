// Which folders may include which. tidy_test.cc applies these rules to the repository.
#include "tests/support/folder_rules.h"

#include <gtest/gtest.h>

namespace tests {
namespace {

TEST(FolderRules, OrderSubfoldersAndKeepFeaturesApart) {
  EXPECT_TRUE(may_include("crdt/codec/a.cc", "crdt/base/b.h"));
  EXPECT_FALSE(may_include("crdt/base/a.cc", "crdt/codec/b.h"));
  EXPECT_TRUE(may_include("slack/features/poll/a.cc", "slack/runtime/feature/b.h"));
  EXPECT_TRUE(may_include("slack/features.cc", "slack/features/poll/a.h"));
  EXPECT_TRUE(may_include("slack/features/poll/a.cc", "slack/domain/incident/model/b.h"));
  EXPECT_FALSE(may_include("slack/features/poll/a.cc", "slack/features/paging/front/b.h"));
  EXPECT_FALSE(may_include("slack/workspace/poll/a.cc", "slack/workspace/chat/front/b.h"));
  EXPECT_FALSE(may_include("slack/domain/incident/b.h", "slack/features/poll/a.h"));
  EXPECT_FALSE(may_include("node/config/a.cc", "slack/features/poll/a.h"));
  EXPECT_FALSE(may_include("node/config/a.cc", "slack/workspace/poll/a.h"));
  EXPECT_TRUE(may_include("node/cli/app/a.cc", "slack/workspace/poll/a.h"));
}

TEST(FolderRules, KeepTheWireFormatsOfSlackOutOfThePager) {
  for (const char* path : {"slack/base/text/a.h", "slack/runtime/feature/a.h",
                           "slack/domain/oncall/a.cc", "slack/features/paging/work/a.cc"}) {
    EXPECT_FALSE(may_include(path, "slack/workspace/inbound/request.h")) << path;
    EXPECT_FALSE(may_include(path, "slack/features.h")) << path;
  }
  EXPECT_TRUE(may_include("slack/workspace/chat/a.cc", "slack/workspace/inbound/request.h"));
  EXPECT_TRUE(may_include("slack/workspace/chat/a.cc", "slack/domain/oncall/b.h"));
  EXPECT_FALSE(may_include("slack/workspace/view/a.cc", "slack/features/paging/b.h"));
}

}  // namespace
}  // namespace tests
