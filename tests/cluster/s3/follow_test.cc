// Three peer processes follow a users.json in MinIO, with the real picture converter.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "slack/workspace/persona/follow/reader.h"
#include "tests/cluster/persona/driver.h"
#include "tests/cluster/s3/minio.h"

namespace tests {
namespace {

using testing::HasSubstr;

void add_minio_settings(LocalCluster& cluster, const Minio& minio) {
  for (const int peer : kThreePeers) {
    cluster[peer].merge_settings(minio.settings(cluster[peer].folder())).value();
    cluster[peer].restart().value();
  }
}

class S3Follow : public testing::Test {
 protected:
  void SetUp() override {
    if (const std::string reason = Minio::install(); !reason.empty()) GTEST_SKIP() << reason;
  }

  std::string muster(std::vector<std::string> words) const {
    words.insert(words.begin(), muster_binary());
    words.insert(words.end(), {"--config", cluster[2].config()});
    Process process(words);
    process.end_input();
    static_cast<void>(process.finish());
    return process.output();
  }

  void await_report(const std::string& text) const {
    await(cluster, text, [&] {
      const auto report = cluster[2].admin().ask("GET", "/personas/follow");
      return report && report->dump().contains(text);
    });
  }

  std::unique_ptr<node::cli::DemoSlack> slack = node::cli::DemoSlack::open().value();
  LocalCluster cluster = start_with_oauth(*slack);
  PersonaDriver driver{cluster, *slack};
};

TEST_F(S3Follow, AppliesTheBucketsChangesAndReportsABrokenFile) {
  const Minio minio;
  await_convergence(cluster);
  EXPECT_THAT(muster({"config", "set", "incident/personas", "https://archive/users.json"}),
              HasSubstr("expected a URL such as s3://"));
  EXPECT_THAT(muster({"config", "set", "incident/personas", "s3://archive/users.json"}),
              testing::AllOf(HasSubstr("s3://archive"), testing::Not(HasSubstr("Warning"))));
  muster({"config", "set", "incident/personas",
          R"({"follow": "s3://archive/our team/", "every_seconds": 1})"});
  await_report("has no s3 section");
  add_minio_settings(cluster, minio);
  await_convergence(cluster);
  await_report("NoSuchKey");

  const std::string file =
      R"({"lastUpdatedAt": "1", "users": {"U1": {":palm_tree:": {"name": "U1 away", )"
      R"("picture": "été 1+1&2"}, ":plam_tree:": {"name": "Typo"}}}})";
  driver.add_user("U1");
  driver.connect(1, "U1");
  minio.put("our team/users.json", file);
  await_report("there is no picture");
  minio.put("our team/U1/été 1+1&2.png", driver.away_photo);
  driver.await_idle(1, "U1");
  driver.set_status(1, "U1", PersonaDriver::kAway);
  driver.await_away("U1");
  driver.away_photo = node::cli::sample_photo({10, 200, 90});
  minio.put("our team/U1/été 1+1&2.png", driver.away_photo);
  driver.await_away("U1");
  await_report(":plam_tree: is not an emoji");
  EXPECT_THAT(muster({"personas", "list"}), HasSubstr(":plam_tree: (does not exist)"));
  node::replace_file(cluster[2].file("typo.json"), R"({"U1": {"plam_tree": {"name": "N"}}})")
      .value();
  EXPECT_THAT(muster({"onboard", cluster[2].file("typo.json"), "--dry-run"}),
              HasSubstr("Warning: :plam_tree: is not an emoji"));

  minio.put("our team/users.json",
            std::string(slack::persona::FileReader::kFileBytesMax, ' ') + file);
  await_report("larger than 4 MB");
  minio.put("our team/users.json", file.substr(0, file.size() / 2));
  await_report("the file ends too early");
  EXPECT_THAT(muster({"doctor", "--json"}), HasSubstr("failing-persona-file"));
  EXPECT_THAT(cluster[2].admin().call("GET", "/metrics").value().body,
              HasSubstr("\nmuster_persona_file_failing 1\n"));
  EXPECT_EQ(driver.entry(2, "U1").at("pairs").size(), 2U);
  minio.put("our team/users.json", R"({"users": {}})");
  driver.await_own("U1");
  await_report(R"("state":"applied")");
}

}  // namespace
}  // namespace tests
