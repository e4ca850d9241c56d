// One incident from declaration to postmortem, on three peer processes, through a partition, a
// killed peer and a Slack outage. The postmortem is the example in the manual. To regenerate that
// page, run the test with MUSTER_REWRITE=1.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdlib>
#include <regex>

#include "node/os/text_file.h"
#include "slack/base/markup/reply_phrases.h"
#include "tests/cluster/incident/responders.h"
#include "tests/support/places.h"

namespace tests {
namespace {

using testing::HasSubstr;
using testing::Not;

constexpr const char* kAmara = "UAMARA";
constexpr const char* kBen = "UBEN";
constexpr const char* kChen = "UCHEN";
constexpr const char* kDana = "UDANA";
constexpr const char* kAnnouncements = "CINCIDENTS";

constexpr const char* kExampleFooter = R"(
---

Everything above the line is the output of `/ir export` for the incident in
`tests/cluster/incident/story_test.cc`. The test runs in seconds, so the durations are short.
)";

std::string without_times(std::string text) {
  text = std::regex_replace(text, std::regex(R"(\w{3} \d+ \w{3} \d{4} \d\d:\d\d:\d\d)"), "TIME");
  text = std::regex_replace(text, std::regex(R"(\b\d+ (s|min)\b)"), "DURATION");
  return std::regex_replace(text, std::regex(R"(/p\d{16})"), "/MESSAGE");
}

class IncidentStory : public testing::Test {
 protected:
  void set_up_workspace() {
    team.add_user(kAmara, "Amara Okafor");
    team.add_user(kBen, "Ben Lindqvist");
    team.add_user(kChen, "Chen Wei");
    team.add_user(kDana, "Dana Morales");
    team.configure("incident/settings",
                   R"({"announcements": "CINCIDENTS", "permissions": {"resolve": "lead"}})");
    team.configure("incident/playbooks/customer-impact", R"({"severities": ["1"], "tasks": [
        {"text": "Update the status page", "assignees": ["UDANA"]},
        {"text": "Brief the support team", "assignees": ["UDANA"]}]})");
  }

  void declare_and_investigate() {
    team.type(1, kAmara, "/ir declare Checkout requests fail with 502 sev 2");
    team.type(2, kAmara, "/ir lead");
    team.type(3, kAmara, "/ir role comms <@UDANA|dana>");
    team.type(
        1, kAmara,
        "/ir Check the <https://grafana.example.com/d/checkout|checkout dashboard> <@UBEN|ben>");
    team.await_board("<https://grafana.example.com/d/checkout|checkout dashboard>");
    board_ts = team.boards().at(0).ts;

    team.pin(kAmara, team.say(kBen, "The errors began right after deploy 4127."));
    team.await("the pinned message",
               [&] { return team.ask(1, kAmara, "/ir timeline").contains("errors began"); });
    team.settle();
    wait_for_next_second();
    team.say(kChen, "<@UMUSTER> add Roll back <https://ci.example.com/deploys/4127|deploy 4127>");
    team.await_board("Roll back");
    team.settle();
    team.press(2, kChen, "take 2");
    team.type(3, kAmara, "/ir sev 1");
    team.type(2, kBen, "/ir done 1");
    team.type(1, kAmara,
              "/ir status identified Deploy 4127 exhausts the database connection pool.");
    team.await_notice("exhausts the database connection pool");
    team.await_board("Brief the support team");
  }

  // Both sides can reach Slack. Chen's status is the later one, so Ben's loses.
  void collide_across_a_partition() {
    team.cluster().links().isolate(3);
    team.settle();
    team.type(3, kBen, "/ir 2 !red");
    team.type(3, kBen, "/ir add Alert on connection pool saturation <@UBEN|ben>");
    wait_for_next_second();
    team.type(1, kChen, "/ir 2 !green");
    team.cluster().links().rejoin(3);
    team.settle();

    team.await("the DM about the collision", [&] { return !collision_messages(kBen).empty(); });
    EXPECT_THAT(collision_messages(kBen).at(0).blocks,
                HasSubstr("you set !red; <@UCHEN> set !green without seeing that. Kept: !green."));
    team.await_board("#2 has 2 values");
    team.press(2, kBen, "Keep", slack::fake::Directory::direct_channel(kBen));
    team.await("a board without the conflict",
               [&] { return containing(team.boards(), "has 2 values").empty(); });
    team.settle();
  }

  // The peer that posts to Slack is killed between two changes that it could not post.
  void work_through_an_outage() {
    const int killed = team.notifying_peer();
    const int survivor = killed % 3 + 1;
    const std::size_t notices_before = team.notices().size();
    team.set_slack_down(true);
    team.type(killed, kBen, "/ir done 2");
    team.type(killed, kChen, "/ir note 2 All pods run the previous build again.");
    team.cluster()[killed].kill();
    team.type(survivor, kDana, "/ir done 3 4");
    team.type(survivor % 3 + 1, kAmara, "/ir status monitoring The error rate is back to normal.");
    EXPECT_EQ(team.notices().size(), notices_before);
    EXPECT_THAT(team.boards().at(0).blocks, HasSubstr("Roll back"));

    team.set_slack_down(false);
    team.await_board("The error rate is back to normal.");
    EXPECT_EQ(team.boards().at(0).text, "*1 unfinished task* of 5");
    team.await_notice("The error rate is back to normal.");
    ASSERT_EQ(team.notices().size(), notices_before + 1);
    EXPECT_THAT(team.notices().back().blocks,
                testing::ContainsRegex("<@UBEN> finished #2.*<@UDANA> finished #3.*finished #4.*"
                                       "<@UAMARA> moved the incident to monitoring"));
    team.cluster()[killed].start().value();
    team.settle();
    restarted = killed;
  }

  void resolve() {
    EXPECT_THAT(team.ask(restarted, kBen, "/ir resolve"),
                HasSubstr(slack::phrase::kNothingChanged));
    team.type(restarted, kAmara, "/ir resolve: Checkout works again after the rollback.");
    team.await_notice("resolved the incident with 1 follow-up");
    team.await_board("*1 follow-up*");
    team.await("the final summary", [&] {
      return !containing(team.posted(kAnnouncements), "1 open follow-up").empty();
    });
  }

  std::string export_postmortem() {
    team.press(restarted, kAmara, "Export the postmortem");
    std::vector<slack::fake::SharedFile> files;
    team.await("the postmortem", [&] {
      for (const auto& message : team.direct_messages(kAmara)) {
        files.insert(files.end(), message.files.begin(), message.files.end());
      }
      return !files.empty();
    });
    EXPECT_EQ(files.at(0).name, "postmortem-inc-checkout.md");
    return files.at(0).bytes;
  }

  void expect_every_message_once() {
    std::vector<std::string> boards;
    for (const auto& board : team.boards()) boards.push_back(board.ts + ' ' + board.blocks);
    ASSERT_THAT(boards, testing::SizeIs(1));
    EXPECT_EQ(team.boards()[0].ts, board_ts);
    EXPECT_THAT(team.boards()[0].blocks, Not(HasSubstr("This side of a split")));
    EXPECT_EQ(containing(team.posted(kAnnouncements), "<#").size(), 1U);
    EXPECT_EQ(containing(team.posted(kAnnouncements), "The severity is now").size(), 1U);
    for (const char* change :
         {"declared the incident", "took the lead role", "the comms role", "from SEV2 to SEV1",
          "ran the customer-impact playbook", "finished #1", "to identified", "finished #2",
          "finished #3", "finished #4", "to monitoring", "resolved the incident"}) {
      EXPECT_EQ(containing(team.notices(), change).size(), 1U) << change;
    }
    EXPECT_EQ(collision_messages(kBen).size(), 1U);
    EXPECT_EQ(collision_messages(kChen).size(), 0U);
    EXPECT_EQ(containing(team.direct_messages(kBen), "assigned you task #1").size(), 1U);
    for (const char* duty : {"the comms role", "assigned you task #3", "assigned you task #4"}) {
      EXPECT_EQ(containing(team.direct_messages(kDana), duty).size(), 1U) << duty;
    }
  }

  [[nodiscard]] Responders::Messages collision_messages(const std::string& user) const {
    return containing(team.direct_messages(user), "Use mine");
  }

  Responders team{"inc-checkout"};
  std::string board_ts;
  int restarted = 0;
};

TEST_F(IncidentStory, SurvivesAPartitionAKilledPeerAndASlackOutage) {
  set_up_workspace();
  declare_and_investigate();
  collide_across_a_partition();
  ASSERT_NO_FATAL_FAILURE(work_through_an_outage());
  resolve();
  const std::string page = export_postmortem() + kExampleFooter;
  expect_every_message_once();

  const std::string path = source_dir() + "/docs/start/example-postmortem.md";
  if (std::getenv("MUSTER_REWRITE") != nullptr) node::replace_file(path, page).value();
  EXPECT_EQ(without_times(page), without_times(node::read_text_file(path).value().text));
}

}  // namespace
}  // namespace tests
