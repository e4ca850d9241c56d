// Boards under peer failures and Slack errors. All times are virtual.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>
#include <string>

#include "slack/workspace/chat/board/feature.h"
#include "slack/workspace/chat/feature.h"
#include "tests/node/replica/workspace.h"

namespace tests::board_faults {
namespace {

using namespace std::chrono_literals;
using nlohmann::json;
using testing::HasSubstr;
using testing::SizeIs;

const json kNoBacklog = {{"kept", true}, {"waiting", 0}};

json backlog(Workspace& work, std::size_t node) {
  return json::parse(work.cluster.ask(node, ReplicaCluster::get("/status")).body)["boards"];
}

void add(Workspace& work, const std::string& text, const std::string& channel = "C1",
         std::size_t node = 0) {
  work.cluster.type(node, "add " + text, "U1", channel);
  work.cluster.pass(4s);
}

// Returns the blocks of the channel's only message.
std::string shown(Workspace& work, const std::string& channel = "C1") {
  const auto& messages = work.slack.messages(channel);
  return messages.size() == 1 ? messages[0].blocks : std::to_string(messages.size()) + " messages";
}

TEST(BoardFaults, UpdatesContinueWhicheverPeerFails) {
  for (std::size_t failed = 0; failed < 3; ++failed) {
    Workspace work(3);
    add(work, "alpha");
    work.cluster.crash(failed);
    add(work, "bravo", "C1", (failed + 1) % 3);
    EXPECT_THAT(shown(work), HasSubstr("bravo")) << failed;
  }
}

TEST(BoardFaults, AnUpdateOfADeadOwnerThatArrivesLateIsCorrected) {
  Workspace work(3);
  add(work, "alpha");
  const std::string stale = shown(work);
  work.answered_max = 0;
  add(work, "bravo");
  const std::size_t owner = work.last_caller;
  work.cluster.crash(owner);
  work.answered_max = 1'000;
  add(work, "charlie", "C1", (owner + 1) % 3);
  ASSERT_THAT(shown(work), HasSubstr("charlie"));
  work.cluster.pass(15s);
  work.apply_late_update(stale);
  work.cluster.pass(15s);
  EXPECT_THAT(shown(work), HasSubstr("charlie"));
}

TEST(BoardFaults, APeerWithoutATokenIsNeverTheOwner) {
  for (std::size_t able = 0; able < 3; ++able) {
    Workspace work(3, 1,
                   [&](std::size_t node, auto& config) { config.slack_calls = node == able; });
    add(work, "alpha");
    EXPECT_THAT(shown(work), HasSubstr("alpha")) << able;
  }
}

// Fails the calls that `affected` selects.
template <class Affected>
void fail_calls(Workspace& work, const node::ApiAnswer& failure, Affected affected) {
  work.intercept = [=](std::size_t from, const node::ApiCall& call) {
    node::ApiAnswer answer = failure;
    answer.call = call.call;
    return affected(from, call) ? std::optional(answer) : std::nullopt;
  };
}

TEST(BoardFaults, OwnershipMovesToTheOnlyPeerThatCanUseSlack) {
  const node::ApiAnswer revoked{.status = 200, .body = R"({"ok":false,"error":"token_revoked"})"};
  for (const node::ApiAnswer& failure : {revoked, node::ApiAnswer{.status = 503}}) {
    for (std::size_t healthy = 0; healthy < 3; ++healthy) {
      Workspace work(3);
      add(work, "alpha");
      bool all_fail = false;
      fail_calls(work, failure, [&](auto from, auto&) { return all_fail || from != healthy; });
      add(work, "bravo");
      work.cluster.pass(12s);
      EXPECT_THAT(shown(work), HasSubstr("bravo")) << healthy;
      all_fail = true;
      add(work, "charlie");
      work.cluster.pass(3min);
      all_fail = false;
      work.cluster.pass(2min);
      EXPECT_THAT(shown(work), HasSubstr("charlie")) << healthy;
    }
  }
}

TEST(BoardFaults, APostThatWasNotSentIsRepeatedWithoutASearch) {
  Workspace work(1);
  int calls = 0;
  fail_calls(work, {.unsent = true}, [&](auto, auto&) { return ++calls == 1; });
  add(work, "alpha");
  EXPECT_THAT(shown(work), HasSubstr("alpha"));
  EXPECT_EQ(work.count("conversations.history"), 0U);
}

TEST(BoardFaults, AServerErrorInOneChannelIsReportedAndDelaysNoOther) {
  Workspace work(1);
  add(work, "alpha");
  add(work, "alpha", "C2");
  fail_calls(work, {.status = 500},
             [](auto, auto& call) { return json::parse(call.body)["channel"] == "C1"; });
  add(work, "bravo");
  work.cluster.pass(1min);
  add(work, "charlie", "C2");
  EXPECT_THAT(shown(work, "C2"), HasSubstr("charlie"));
  EXPECT_EQ(backlog(work, 0)["refused"], json({{"T1/C1", "HTTP 500"}}));
}

TEST(BoardFaults, APinThatCannotFindAnExistingBoardPostsNoOther) {
  Workspace work(1);
  work.slack.refuse("pins.add", "message_not_found");
  add(work, "alpha");
  work.cluster.pass(1min);
  EXPECT_THAT(work.board(), SizeIs(1));
}

TEST(BoardFaults, ADirectMessageHasNoBoard) {
  Workspace work(1);
  add(work, "alpha", "D1");
  EXPECT_THAT(work.called, SizeIs(0));
  EXPECT_EQ(backlog(work, 0), kNoBacklog);
}

TEST(BoardFaults, AMissingScopeStopsOneMethodAndIsReportedByEveryPeerUntilGranted) {
  Workspace work(3);
  work.slack.refuse("pins.add", "missing_scope");
  add(work, "alpha");
  add(work, "bravo", "C2");
  add(work, "charlie");
  EXPECT_THAT(shown(work), HasSubstr("charlie"));
  EXPECT_THAT(shown(work, "C2"), HasSubstr("bravo"));
  for (std::size_t node = 0; node < 3; ++node) {
    EXPECT_EQ(backlog(work, node)["missing_scopes"], json::array({"pins:write"}));
  }
  work.slack.refuse("pins.add", "");
  work.cluster.pass(30s);
  EXPECT_TRUE(work.board().at(0).pinned && work.slack.messages("C2").at(0).pinned);
  for (std::size_t node = 0; node < 3; ++node) EXPECT_EQ(backlog(work, node), kNoBacklog);
}

TEST(BoardFaults, AnErrorInOneChannelIsRetriedWithBackoffAndDelaysNoOther) {
  for (const char* error :
       {"no_permission", "update_failed", "team_added_to_org", "external_channel_migrating",
        "not_in_channel", "internal_error", "team_access_not_granted", "an_error_of_the_future"}) {
    SCOPED_TRACE(error);
    Workspace work(1);
    add(work, "alpha", "C2");
    add(work, "alpha");
    work.refused_channel = "C1";
    work.refusal = error;
    add(work, "bravo");
    work.cluster.pass(3min);
    EXPECT_LE(work.count("chat.update"), 8U);
    add(work, "charlie", "C2");
    EXPECT_THAT(shown(work, "C2"), HasSubstr("charlie"));
    work.refusal.clear();
    work.cluster.pass(65s);
    EXPECT_THAT(shown(work), HasSubstr("bravo"));
    EXPECT_EQ(backlog(work, 0), kNoBacklog);
  }
}

TEST(BoardFaults, WorkRefusedForABadTokenSurvivesARestart) {
  Workspace work(1);
  add(work, "alpha");
  work.refusal = "token_revoked";
  add(work, "bravo");
  for (int i = 0; i < 5; ++i) add(work, "charlie", "C2");
  EXPECT_EQ(backlog(work, 0)["refused"], json({{"T1", "token_revoked"}}));
  work.cluster.crash(0);
  work.refusal.clear();
  work.cluster.start(0);
  work.cluster.pass(5s);
  EXPECT_THAT(shown(work), HasSubstr("bravo"));
  EXPECT_THAT(shown(work, "C2"), HasSubstr("charlie"));
  EXPECT_EQ(backlog(work, 0), kNoBacklog);
}

TEST(BoardFaults, ABoardThatCannotBeEditedIsReplaced) {
  Workspace work(2);
  add(work, "alpha");
  work.slack.refuse("chat.update", "edit_window_closed");
  add(work, "bravo");
  work.cluster.pass(5s);
  EXPECT_THAT(shown(work), HasSubstr("bravo"));
  EXPECT_TRUE(work.board().at(0).pinned);
  EXPECT_EQ(backlog(work, 0), kNoBacklog);
}

TEST(BoardFaults, AReplacedBoardThatCannotBeDeletedIsUnpinned) {
  for (const char* error : {"cant_delete_message", "no_permission"}) {
    Workspace work(1);
    add(work, "alpha");
    work.slack.refuse("chat.update", "edit_window_closed");
    work.slack.refuse("chat.delete", error);
    add(work, "bravo");
    work.cluster.pass(5s);
    ASSERT_THAT(work.board(), SizeIs(2));
    EXPECT_FALSE(work.board()[0].pinned) << error;
    EXPECT_TRUE(work.board()[1].pinned) << error;
  }
}

TEST(BoardFaults, MoreChannelsThanThePeerTracksAllGetBoardsWhilePinsFail) {
  Workspace work(1, 1, [](std::size_t, node::ReplicaConfig& config) {
    config.make_features = [] {
      slack::Features features;
      features.push_back(slack::chat::make_feature());
      features.push_back(slack::chat::make_board_feature(4));
      return features;
    };
  });
  work.slack.refuse("pins.add", "missing_scope");
  for (int i = 0; i < 12; ++i) work.cluster.type(0, "add alpha", "U1", "C" + std::to_string(i));
  EXPECT_EQ(backlog(work, 0)["waiting"], 4);
  work.cluster.pass(1min);
  for (int i = 0; i < 12; ++i)
    EXPECT_THAT(shown(work, "C" + std::to_string(i)), HasSubstr("alpha"));
}

TEST(BoardFaults, ABusyChannelDoesNotStarveOthers) {
  Workspace work(1);
  for (int i = 0; i < 10; ++i) add(work, "alpha", "C" + std::to_string(i));
  for (int i = 1; i < 10; ++i) work.cluster.type(0, "add bravo", "U1", "C" + std::to_string(i));
  for (int i = 0; i < 60; ++i) {
    work.cluster.type(0, "1: bravo " + std::to_string(i), "U1", "C0");
    work.cluster.pass(250ms);
  }
  for (int i = 0; i < 10; ++i)
    EXPECT_THAT(shown(work, "C" + std::to_string(i)), HasSubstr("bravo"));
}

}  // namespace
}  // namespace tests::board_faults
