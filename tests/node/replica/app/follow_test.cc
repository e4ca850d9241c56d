// Following a users.json in a bucket: what is applied, what is kept, and what is reported.
#include <gmock/gmock.h>

#include "slack/workspace/persona/follow/reader.h"
#include "slack/workspace/persona/follow/report.h"
#include "tests/node/replica/app/world.h"

namespace tests::app {
namespace {

using namespace std::chrono_literals;
using nlohmann::json;
using slack::fake::sample_picture;
using testing::HasSubstr;

struct PersonaFollow : testing::Test, World {
  PersonaFollow() {
    slack.users().add({"U1", "Ann", kOwnPhoto});
    slack.users().add({"U2", "Bo"});
    consent("U1");
    bucket.objects["U1/beach.png"] = kBeachPhoto;
    configure({{"follow", "s3://personas"}, {"every_seconds", 2}});
    publish();
  }

  void configure(const json& value) {
    const auto reply = post("/apply", json{{"personas", value}}.dump());
    EXPECT_EQ(reply.status, 200) << reply.body;
  }

  void publish() {
    bucket.objects["users.json"] = json{{"users", users}}.dump();
    run();
  }

  json pairs(const std::string& user = "U1") { return listed(user)["pairs"]; }
  json report(std::size_t peer = 0) { return get("/personas/follow", peer); }

  // What doctor reports on any peer.
  std::string findings() {
    std::string text;
    for (const slack::Finding& finding : slack::persona::check_followed_file(report()))
      text += finding.code + ": " + finding.message + '\n';
    EXPECT_EQ(report(1), report());
    EXPECT_EQ(report(2), report());
    return text;
  }

  int logged(const std::string& text) {
    int count = 0;
    for (std::size_t peer = 0; peer < cluster.size(); ++peer) {
      for (const std::string& line : cluster.notices(peer)) count += !line.contains(text) ? 0 : 1;
    }
    return count;
  }

  void save(const std::string& emoji, const std::string& name) {
    slack.views().close("U1");
    type("/persona edit " + emoji);
    EXPECT_THAT(send(slack.client().submit(now(), "U1", {{"name", name}}).value()).body,
                HasSubstr("Saved"));
    run();
  }

  json users = {{"U1", {{":palm_tree:", {{"name", "Ann (away)"}, {"picture", "beach"}}}}},
                {"U2", {{":fire:", {{"name", "Busy"}}}}}};
};

TEST_F(PersonaFollow, AppliesChangesOfTheFileAndOfAPictureUnderTheSameName) {
  EXPECT_EQ(status(":palm_tree:"), kAwayProfile);
  EXPECT_EQ(listed("U2")["state"], "pending");
  EXPECT_EQ(slack.direct_messages("U2").size(), 1U);
  const std::size_t before = downloads;
  users["U1"][":palm_tree:"]["name"] = "Gone";
  publish();
  EXPECT_EQ(profile(), Profile("Gone", kBeachPhoto));
  EXPECT_EQ(downloads, before);
  bucket.objects["U1/beach.png"] = sample_picture("new");
  run(8s);
  EXPECT_EQ(profile(), Profile("Gone", sample_picture("new")));
  EXPECT_EQ(findings(), "");
  EXPECT_EQ(report()["pairs"], 2);
}

TEST_F(PersonaFollow, OnePeerPollsWithoutTransfersOrWritesAndAnotherTakesOver) {
  std::set<std::size_t> readers;
  read_bucket = [&](std::size_t peer, const slack::HttpCall& call) {
    readers.insert(peer);
    EXPECT_TRUE(call.read->list_after || bucket.read(call).status == 304);
    return bucket.read(call);
  };
  const json state = get("/status")["state_hash"];
  run(20s);
  EXPECT_EQ(get("/status")["state_hash"], state);
  ASSERT_EQ(readers.size(), 1U);
  read_bucket = {};
  cluster.crash(*readers.begin());
  users["U2"][":fire:"]["name"] = "Later";
  publish();
  run(20s);
  EXPECT_EQ(
      get("/personas?user=U2", (*readers.begin() + 1) % 3)["users"][0]["pairs"][":fire:"]["name"],
      "Later");
  EXPECT_EQ(downloads, 1U);
}

TEST_F(PersonaFollow, ABrokenFileChangesNothingAndIsReportedOnce) {
  const json before = get("/personas");
  const std::string good = bucket.objects["users.json"];
  for (const auto& [text, error] : std::map<std::string, std::string>{
           {"", "the file is empty"},
           {"{}", "lists no users"},
           {good.substr(0, good.size() - 2), "the file ends too early"},
           {R"({"U1": {"x": {"name": "New"}}, "U2": {"x": {"nmae": "B"}}})", "unknown field"},
           {R"({"team": "T9", "users": {}})", "T9 may not use this cluster"}}) {
    bucket.objects["users.json"] = text;
    run();
    EXPECT_THAT(findings(), testing::ContainsRegex("^failing-persona-file: .*" + error));
    EXPECT_EQ(logged(error), 1) << error;
  }
  bucket.objects.erase("users.json");
  run();
  EXPECT_THAT(findings(), HasSubstr("NoSuchKey"));
  EXPECT_THAT(cluster.ask(1, ReplicaCluster::get("/metrics")).body,
              HasSubstr("\nmuster_persona_file_failing 1\n"));
  EXPECT_EQ(get("/personas"), before);
  publish();
  EXPECT_EQ(findings(), "");
}

TEST_F(PersonaFollow, OnlyTheKeyUsersLetsAFileRemoveEveryPair) {
  const json before = get("/personas");
  for (const char* text : {"# users of acme\n{}", R"({"lastUpdatedAt": "users"})"}) {
    bucket.objects["users.json"] = text;
    run();
    EXPECT_THAT(findings(), HasSubstr("lists no users")) << text;
    EXPECT_EQ(get("/personas"), before) << text;
  }
  bucket.objects["users.json"] = R"({" \u0055sers": {}})";
  run();
  EXPECT_EQ(findings(), "");
  EXPECT_EQ(report()["pairs"], 0);
}

TEST_F(PersonaFollow, TheSettingCanBeOnlyAUrl) {
  bucket.objects["other.json"] = R"({"U2": {":fire:": {"name": "Other"}}})";
  configure("s3://personas/other.json");
  run(70s);
  EXPECT_EQ(pairs("U2")[":fire:"]["name"], "Other");
  EXPECT_THAT(post("/apply", R"({"personas": "https://personas"})").body,
              HasSubstr("$.personas: expected a URL such as s3://"));
  EXPECT_THAT(post("/apply", R"({"alerts": "s3://personas"})").body,
              HasSubstr("$.alerts: expected an object, or null to delete it"));
}

TEST_F(PersonaFollow, RemovesOnlyWhatTheFileAdded) {
  status(":palm_tree:");
  save(":coffee:", "Mine");
  users = json::object();
  publish();
  run();
  EXPECT_EQ(profile(), kOwnProfile);
  EXPECT_EQ(listed()["state"], "active");
  EXPECT_EQ(pairs().size(), 1U);
  EXPECT_EQ(pairs()[":coffee:"]["name"], "Mine");
  EXPECT_TRUE(listed("U2").is_null());
  users["U2"][":zzz:"]["name"] = "Back";
  publish();
  EXPECT_EQ(pairs("U2").size(), 1U);
  EXPECT_EQ(pairs("U2")[":zzz:"]["name"], "Back");
}

TEST_F(PersonaFollow, KeepsAUsersEditUntilTheFileChangesThatPair) {
  save(":palm_tree:", "Mine");
  users["U1"][":zzz:"]["name"] = "Asleep";
  publish();
  EXPECT_EQ(pairs()[":palm_tree:"]["name"], "Mine");
  type("/persona remove :zzz:");
  users["U1"][":palm_tree:"]["name"] = "Newer";
  publish();
  EXPECT_EQ(pairs()[":palm_tree:"]["name"], "Newer");
  EXPECT_FALSE(pairs().contains(":zzz:"));
  save(":palm_tree:", "Mine again");
  users.erase("U1");
  publish();
  EXPECT_EQ(pairs()[":palm_tree:"]["name"], "Mine again");
}

TEST_F(PersonaFollow, LeavesAUserWhoDisconnectedAloneUntilTheyConsentAgain) {
  type("/persona disconnect");
  run(10s);
  users["U1"][":palm_tree:"]["name"] = "Newer";
  publish();
  EXPECT_TRUE(listed().is_null());
  EXPECT_EQ(stores_with("Ann (away)") + stores_with("Newer"), 0);
  consent("U1");
  run();
  EXPECT_EQ(status(":palm_tree:"), Profile("Newer", kBeachPhoto));
}

TEST_F(PersonaFollow, ReportsAMissingOrInvalidPictureAndKeepsTheOldOne) {
  status(":palm_tree:");
  users["U1"][":palm_tree:"] = {{"name", "Gone"}, {"picture", "next.png"}};
  publish();
  EXPECT_EQ(profile(), Profile("Gone", kBeachPhoto));
  EXPECT_THAT(findings(), HasSubstr("user U1, emoji :palm_tree:: there is no picture"));
  bucket.objects["next.png"] = "text";
  run();
  for (int i = 0; i < 10; ++i, run(1s)) EXPECT_THAT(findings(), HasSubstr("not a picture"));
  EXPECT_THAT(cluster.ask(2, ReplicaCluster::get("/metrics")).body,
              HasSubstr("\nmuster_persona_file_problems 1\n"));
  bucket.may_list = false;
  run();
  EXPECT_THAT(findings(), HasSubstr("cannot list the bucket personas"));
  EXPECT_EQ(profile(), Profile("Gone", kBeachPhoto));
  bucket.may_list = true;
  bucket.objects["next.png"] = sample_picture("next");
  downloads_fail = true;
  run(10s);
  downloads_fail = false;
  run(20s);
  EXPECT_EQ(profile(), Profile("Gone", sample_picture("next")));
  EXPECT_EQ(findings(), "");
}

TEST_F(PersonaFollow, ConvergesAfterTheSidesOfAPartitionAppliedDifferentFiles) {
  cluster.cut(0, 1);
  cluster.cut(0, 2);
  run(20s);
  slack::fake::Bucket other = bucket;
  other.objects["users.json"] = R"({"U1": {"palm_tree": {"name": "Old"}, "x": {"name": "X"}}})";
  read_bucket = [&](std::size_t peer, const slack::HttpCall& call) {
    return (peer == 0 ? other : bucket).read(call);
  };
  bucket.objects["U1/beach.png"] = sample_picture("new");
  run(10s);
  EXPECT_EQ(pairs()[":palm_tree:"]["name"], "Old");
  read_bucket = {};
  cluster.heal();
  run(30s);
  EXPECT_EQ(status(":palm_tree:"), Profile("Ann (away)", sample_picture("new")));
  EXPECT_EQ(pairs().size(), 1U);
  EXPECT_EQ(pairs("U2")[":fire:"]["name"], "Busy");
  EXPECT_EQ(findings(), "");
}

TEST_F(PersonaFollow, GivesUpOnEndlessListingsAndSamplesItsProblems) {
  for (int i = 0; i < 50; ++i)
    users["U2"]["e" + std::to_string(i)]["picture"] = std::string(900, 'p');
  publish();
  EXPECT_EQ(report()["problems"]["count"], 50);
  EXPECT_THAT(findings(), HasSubstr("(and 49 more)"));
  read_bucket = [&](std::size_t, const slack::HttpCall& call) {
    return call.read->list_after ? slack::HttpResult{.status = 200, .truncated = true}
                                 : bucket.read(call);
  };
  run(3s);
  EXPECT_THAT(findings(), HasSubstr(std::to_string(slack::persona::FileReader::kPagesMax)));
}

TEST_F(PersonaFollow, NotesAnEmojiThatDoesNotExistAndStopsWithoutRemovingPairs) {
  users["U1"][":plam_tree:"]["name"] = "Typo";
  publish();
  run();
  EXPECT_THAT(findings(), testing::StartsWith("unknown-emoji: In s3://personas/users.json, :plam"));
  EXPECT_TRUE(slack.direct_messages("U1").empty());
  configure(json::object());
  users = json::object();
  publish();
  EXPECT_EQ(report()["state"], "off");
  EXPECT_EQ(findings(), "");
  EXPECT_EQ(pairs().size(), 2U);
}

}  // namespace
}  // namespace tests::app
