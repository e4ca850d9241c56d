// What the HTML report says about people, partitions and boards, for scenarios and for plans.
#include "simulation/report/scenario_page.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "simulation/report/diagram_page.h"
#include "simulation/report/people_data.h"
#include "simulation/run/diagram_recorder.h"
#include "slack/fake/workspace.h"

namespace {

using namespace simulation;
using nlohmann::json;
using testing::HasSubstr;

json data_in_report(const std::string& page) {
  const std::size_t begin = page.find('{', page.find("id=\"run\">"));
  return json::parse(page.substr(begin, page.find("</script>", begin) - begin));
}

std::vector<std::string> difference_lines(const json& partition) {
  std::vector<std::string> lines;
  for (const json& row : partition.at("differences")) {
    lines.push_back(row.value("subject", "").append(": ").append(row.value("states", "")));
  }
  return lines;
}

class ScenarioPage : public testing::Test {
 protected:
  static Options three_peers() {
    Options options;
    options.nodes = 3;
    return options;
  }

  ScenarioPage() {
    trace.set_diagram(&diagram);
    pass(account.begin);
    type(0, "add roll back");
  }

  void pass(Duration time) {
    recorder.poll(scheduler.now());
    const Time until = scheduler.now() + time;
    while (scheduler.step(until)) recorder.poll(scheduler.now());
  }

  // Takes one second.
  void type(NodeIndex peer, const std::string& text) {
    const auto sent = signer.sign({"U1", "C1", text, ++triggers}, kRunBegins + scheduler.now());
    node::HttpRequest request;
    request.body = sent.body;
    request.method = "POST";
    request.target = sent.path();
    request.content_type = sent.content_type();
    request.signatures = {sent.signature};
    request.timestamps = {sent.timestamp};
    cluster.machine(peer).process().request(std::move(request), [](const auto&) {});
    pass(1s);
  }

  void isolate_third() {
    for (const NodeIndex other : {0U, 1U}) {
      cluster.network().block(other, 2);
      cluster.network().block(2, other);
    }
    pass(0s);
  }

  void heal(Duration wait = 10s) {
    cluster.network().unblock_all();
    pass(wait);
  }

  json finish() {
    recorder.finish(account.end = scheduler.now());
    return data_in_report(page_of(diagram, account));
  }

  Diagram diagram;
  Scheduler scheduler;
  Trace trace;
  Coverage coverage;
  Cluster cluster{three_peers(), scheduler, trace, coverage};
  DiagramRecorder recorder{diagram, cluster};
  slack::fake::SlackWorkspace signer{kSigningSecret};
  std::uint64_t triggers = 0;
  ScenarioAccount account{"split.txt", {}, "", 5s, {}, {{"U2", "bob"}}};
};

TEST_F(ScenarioPage, NamesTheDifferencesAndTimesEachPartitionFromItsOwnHealing) {
  isolate_third();
  type(0, "done 1");
  heal();
  isolate_third();
  type(2, "add call the vendor <@U2>");
  heal(30s);
  const json data = finish();
  ASSERT_EQ(data["partitions"].size(), 2u);
  const json& first = data["partitions"][0];
  EXPECT_EQ(first["sides"], "1 2 | 3");
  EXPECT_EQ(first["began"], 1'000'000);
  EXPECT_EQ(first["ended"], 2'000'000);
  EXPECT_EQ(first["records"], 2);  // A command stores a timeline record and an activity.
  EXPECT_THAT(difference_lines(first),
              testing::ElementsAre("#1 roll back: done on peers 1 and 2, open on 3"));
  EXPECT_THAT(
      difference_lines(data["partitions"][1]),
      testing::ElementsAre(HasSubstr("vendor: missing on peers 1 and 2, open (@bob) on 3")));
  for (const DiagramPartition& partition : diagram.partitions) {
    ASSERT_TRUE(partition.converged);
    EXPECT_GE(*partition.converged - partition.ended, Network::kResend);
    EXPECT_LT(*partition.converged - partition.ended, 1s);
    EXPECT_TRUE(partition.obstacles.empty());
    EXPECT_FALSE(partition.lost_data);
  }
  ASSERT_EQ(data["boards"].size(), 1u);
  EXPECT_THAT(data["boards"][0].value("text", ""), HasSubstr("call the vendor"));
}

TEST_F(ScenarioPage, NamesAFaultThatDelaysConvergence) {
  isolate_third();
  type(0, "done 1");
  cluster.machine(2).process().crash(CrashKind::kProcess);
  heal();
  cluster.machine(2).process().start();
  pass(10s);
  const json partition = finish()["partitions"].at(0);
  EXPECT_GT(partition["converged"], 12'000'000);
  EXPECT_EQ(partition["obstacles"], json::array({"peer 3 was down"}));
}

TEST_F(ScenarioPage, ShowsAOneWayCutThatNeverHeals) {
  cluster.network().block(2, 0);
  cluster.network().block(2, 1);
  type(2, "sev 1");
  const json partition = finish()["partitions"].at(0);
  EXPECT_EQ(partition["sides"], "3 cannot send to 1 and 2");
  EXPECT_EQ(partition["ending"], "never");
  EXPECT_TRUE(partition["converged"].is_null());
  EXPECT_THAT(difference_lines(partition),
              testing::Contains("The severity: not set on peers 1 and 2, SEV1 on 3"));
}

TEST_F(ScenarioPage, SaysThatARemovedPeerTookDataWithIt) {
  isolate_third();
  type(2, "done 1");
  cluster.placement().set_role(2, MachineRole::kRemoved);
  pass(5s);
  const json partitions = finish()["partitions"];
  ASSERT_EQ(partitions.size(), 1u);
  EXPECT_EQ(partitions[0]["ending"], "removal");
  EXPECT_EQ(partitions[0]["lost_data"], true);
}

TEST_F(ScenarioPage, BoundsPartitionsDifferencesAndBoards) {
  for (std::size_t i = 1; i < Diagram::kPartitionsMax; ++i) {
    isolate_third();
    heal(1ms);
  }
  isolate_third();
  for (std::size_t i = 0; i <= PeerDifferences::kNamedMax; ++i) {
    type(2, "add check host" + std::to_string(i));
  }
  heal();
  isolate_third();
  diagram.boards.resize(Diagram::kBoardsMax);
  const json data = finish();
  EXPECT_EQ(data["partitions_left_out"], 1);
  EXPECT_EQ(data["partitions"].back()["left_out"], 1);
  EXPECT_GE(data["boards_left_out"], 1);
}

TEST_F(ScenarioPage, GroupsStepsByPersonAndKeepsBothEndsOfALongList) {
  account.steps = {{5s, 1, "", {}, "kill 2", ""},
                   {6s, 1, "bob", {}, "", std::string(2 * kSeenBytesMax, 'x')}};
  for (std::size_t i = 0; i <= kSeenEntriesMax; ++i) {
    account.steps.push_back({6s, 2, "ann", 2, "/ir </script>", std::to_string(i)});
  }
  const json people = finish()["people"];
  ASSERT_EQ(people.size(), 2u);
  EXPECT_EQ(people[0]["left_out"], 1);
  EXPECT_EQ(people[0]["entries"].front(), json::parse(R"({"at": 1000000, "person": "ann",
      "context": "line 2 · peer 3", "typed": "/ir </script>", "shown": "0"})"));
  EXPECT_EQ(people[0]["entries"].back()["shown"], std::to_string(kSeenEntriesMax));
  EXPECT_EQ(people[1]["entries"][0].value("shown", "").size(), kSeenBytesMax + 4);
}

TEST(PlanPage, PairsRepliesWithCommandsAndNamesAlertsWithoutChangingTheRun) {
  // The reply to U1 is held for the other peers, while U2's command arrives.
  const Plan plan = parse_plan(R"(options nodes=3 pages=1 incidents=1 length_us=30000000
0:05.000000 fault partition for=0:20.000000 nodes=a
0:05.100000 command user=U1 channel=C1 to=a text=add disk full
0:05.101000 command user=U2 channel=C2 to=a text=list
0:07.000000 paging fire name=p1 to=a
0:08.000000 incident user=UI1 channel=CI1 to=b text=/ir add call the vendor
)")
                        .value();
  Diagram diagram;
  RunSettings drawn;
  drawn.diagram = &diagram;
  const Report report = run(plan, drawn);
  EXPECT_EQ(report.digest, run(plan, {}).digest);
  const json data = data_in_report(page_of(diagram, plan, report));
  std::map<std::string, std::string> replies;
  for (const json& person : data["people"]) {
    for (const json& entry : person["entries"]) replies[entry["typed"]] = entry["shown"];
  }
  EXPECT_THAT(replies["/ir add disk full"], HasSubstr("disk full"));
  EXPECT_THAT(replies["/ir list"], HasSubstr("No tasks"));
  EXPECT_THAT(replies["/ir add call the vendor"], HasSubstr("call the vendor"));
  const auto lines = difference_lines(data["partitions"].at(0));
  EXPECT_THAT(lines, testing::Contains(HasSubstr(": firing on node a, missing on b and c")));
  EXPECT_THAT(lines, testing::Contains(HasSubstr(": unanswered (paged ")));
}

TEST(PlanPage, KeepsTheNewestCommands) {
  Diagram diagram;
  for (std::uint64_t i = 0; i <= Diagram::kCommandsMax; ++i) diagram.on_command({1s, i, ""}, {});
  diagram.on_reply({1s, 0, ""}, {});
  EXPECT_EQ(diagram.commands_left_out(), 1u);
  EXPECT_FALSE(diagram.commands().contains({1s, 0, ""}));
}

}  // namespace
