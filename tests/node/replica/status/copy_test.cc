#include <set>

#include "tests/node/replica/status/publishers.h"

namespace tests::status {
namespace {

class StatusCopy : public testing::Test {
 protected:
  StatusCopy() {
    team.bucket.page_size = 10;
    team.bucket.objects["site/logo.png"] = "not Muster's";
    team.read_bucket = [this](std::size_t peer, const slack::HttpCall& call) {
      if (refused.contains(peer)) return slack::HttpResult{.status = 403, .error = "AccessDenied"};
      if (call.write) writers.push_back(peer);
      return team.bucket.answer(call);
    };
    team.declare_page({{"s3", "s3://personas/site"}});
    team.run();
  }

  // The paths whose objects differ from the peer's files.
  std::vector<std::string> differences(std::size_t peer = 0) {
    std::vector<std::string> paths;
    for (const auto& [path, content] : team.files(peer)) {
      if (team.bucket.objects["site/" + path] != content) paths.push_back(path);
    }
    return paths;
  }

  Publishers team;
  std::set<std::size_t> refused;
  std::vector<std::size_t> writers;
};

TEST_F(StatusCopy, OnePeerUploadsOnlyWhatHasChanged) {
  for (int i = 0; i < 60; ++i) team.publish({{"status", "resolved"}});
  team.run(10s);
  EXPECT_THAT(differences(), IsEmpty());
  writers.clear();
  team.run(130s);
  EXPECT_THAT(writers, IsEmpty());
  team.publish();
  team.run(30s);
  EXPECT_THAT(differences(), IsEmpty());
  EXPECT_THAT(writers, AllOf(SizeIs(15), testing::Each(writers.at(0))));
  EXPECT_EQ(team.bucket.objects.at("site/logo.png"), "not Muster's");
}

TEST_F(StatusCopy, DoesNotOverwriteAnotherSite) {
  team.bucket.objects["www/index.html"] = "Welcome";
  writers.clear();
  team.declare_page({{"s3", "s3://personas/www"}});
  team.run(30s);
  EXPECT_THAT(writers, IsEmpty());
  EXPECT_THAT(team.doctor("status-copy-failing"), HasSubstr("another site's index.html"));
  team.bucket.objects.erase("site/copy.json");
  team.declare_page({{"s3", "s3://personas/site"}, {"title", "Renamed"}});
  team.run(30s);
  EXPECT_THAT(differences(), IsEmpty());
}

TEST_F(StatusCopy, ShowsATimeThatAdvances) {
  EXPECT_THAT(team.bucket.objects.at("site/index.html"), HasSubstr("14:13 UTC</time></p>"));
  team.run(7min);
  EXPECT_THAT(team.bucket.objects.at("site/index.html"), HasSubstr("14:20 UTC</time></p>"));
}

TEST_F(StatusCopy, AnotherPeerWritesIfTheOwnerCannot) {
  const std::size_t owner = writers.at(0);
  refused = {owner};
  team.publish();
  team.run(8s);
  EXPECT_THAT(differences(), IsEmpty());
  EXPECT_THAT(team.doctor("status-copy-failing", owner), HasSubstr("AccessDenied"));
  EXPECT_THAT(team.metrics(owner), HasSubstr("muster_status_copy_failing 1"));
  refused.clear();
  team.run(60s);
  EXPECT_EQ(team.doctor("status-copy-failing", owner), "");
}

TEST_F(StatusCopy, APeerThatIsCutOffDoesNotHideALaterUpdate) {
  team.split_off(2);
  team.publish({{"body", "Earlier."}}, {.peer = 2});
  team.run();
  EXPECT_THAT(differences(2), IsEmpty());
  team.publish({{"body", "Later."}});
  for (int i = 0; i < 50; ++i) {
    team.run(15s);
    ASSERT_THAT(team.bucket.objects.at("site/index.html"), HasSubstr("Later.")) << i;
  }
  EXPECT_THAT(team.doctor("status-copy-failing", 2), HasSubstr("later update"));
  team.cluster.heal();
  team.run(30s);
  EXPECT_THAT(differences(), IsEmpty());
  EXPECT_THAT(team.bucket.objects.at("site/index.html"),
              AllOf(HasSubstr("Earlier."), HasSubstr("Later.")));
}

TEST_F(StatusCopy, RepairsALateUploadAndADeletion) {
  const std::string old = team.bucket.objects.at("site/index.html");
  team.publish();
  team.run();
  team.bucket.objects["site/index.html"] = old;
  team.bucket.objects.erase("site/style.css");
  team.run(62s);
  EXPECT_THAT(differences(), IsEmpty());
  team.bucket.objects["site/copy.json"] = R"({"files": [7], "as_of": "x"})";
  team.publish();
  team.run();
  EXPECT_THAT(differences(), IsEmpty());
}

TEST_F(StatusCopy, ForgetsAWithdrawnIncident) {
  const std::string incident = team.publish({{"title", "hunter2"}, {"at", "2024-03-01T10:00Z"}});
  team.run();
  team.write("DELETE", incident, {});
  team.run();
  for (const auto& [key, content] : team.bucket.objects)
    EXPECT_THAT(content, Not(HasSubstr("hunter2"))) << key;
}

}  // namespace
}  // namespace tests::status
