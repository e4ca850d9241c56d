// `muster migrate` against the fakes on loopback.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>

#include "node/os/text_file.h"
#include "slack/base/json/json_file.h"
#include "tests/node/migrate/fake_api.h"
#include "tests/support/places.h"
#include "tests/support/process.h"

namespace tests::migrate {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

struct MigrateCommand : testing::Test {
  void start(Kind kind) {
    api =
        std::make_unique<FakeApi>(random_plan(kind, 1, "Europe/Berlin", Civil(2027, 3, 21, 0, 0)));
    url = api->listen();
    ASSERT_TRUE(
        node::replace_file(folder.path() / "key", std::string("\xEF\xBB\xBF") + kApiKey + "\r\n"));
  }

  std::string run(int expected, const std::string& word = "") {
    Process process({muster_binary(), "migrate",
                     word.empty() ? std::string(api->product.word) : word, "--url", url,
                     "--token-file", folder.path() / "key", "--to", file, "--from", "2027-03-21",
                     "--days", "10"});
    EXPECT_EQ(process.finish(), expected) << process.output();
    EXPECT_THAT(process.output(), Not(HasSubstr(kApiKey)));
    return process.output();
  }

  [[nodiscard]] std::string text() const { return node::read_text_file(file).value().text; }
  [[nodiscard]] auto count_files() const {
    return std::distance(std::filesystem::directory_iterator(folder.path()), {});
  }

  TemporaryFolder folder;
  std::string file = folder.path() / "muster.yaml";
  std::unique_ptr<FakeApi> api;
  std::string url;
};

TEST_F(MigrateCommand, FollowsPagesWaitsOutALimitAndWritesTheSameFileAgain) {
  for (const Kind kind : {Kind::kLayers, Kind::kOpsgenie, Kind::kWeb}) {
    start(kind);
    for (int i = 0; i < 200; ++i)
      api->add_user('P' + std::to_string(i), 'p' + std::to_string(i) + "@example.com");
    api->limited_request = 2;
    EXPECT_THAT(run(0), AllOf(HasSubstr("rate limit"), HasSubstr("people: 206"),
                              HasSubstr("1 of 1 schedules")));
    const std::string first = text();
    EXPECT_EQ(slack::parse_edited_file(first).value()["people"].size(), 206U);
    EXPECT_FALSE(node::read_text_file(file).value().world_readable);
    url += std::string(api->product.version) + '/';
    run(0);
    EXPECT_EQ(text(), first);
  }
}

TEST_F(MigrateCommand, WritesNoFileIfTheKeyExpiresAtAnyPoint) {
  for (const Kind kind : {Kind::kShiftBased, Kind::kOpsgenie, Kind::kCalendar}) {
    start(kind);
    ASSERT_TRUE(api->migrate("2027-03-21", 10));
    const int needed = api->requests;
    for (api->key_expires_after = 0; api->key_expires_after < needed; ++api->key_expires_after) {
      api->requests = 0;
      EXPECT_FALSE(api->migrate("2027-03-21", 1)) << api->key_expires_after;
    }
    api->requests = 0;
    api->key_expires_after = needed - 1;
    EXPECT_THAT(run(1), AllOf(HasSubstr("key has expired"), HasSubstr("No file was written")));
    EXPECT_EQ(count_files(), 1);
  }
}

TEST_F(MigrateCommand, ExitsWithOneForADifferenceAndKeepsAnEditedFile) {
  start(Kind::kOpsgenie);
  api->lists["/v2/schedules"][0]["rotations"] = json::array();
  EXPECT_THAT(run(1), HasSubstr("Muster has nobody"));
  const std::string edited = text() + "# Mine\n";
  ASSERT_TRUE(node::replace_file(file, edited));
  EXPECT_THAT(run(2), HasSubstr("was edited"));
  EXPECT_EQ(text(), edited);
}

TEST_F(MigrateCommand, NamesOrdinaryMistakes) {
  start(Kind::kLayers);
  EXPECT_THAT(run(1, "opsgenie"), HasSubstr("--token-file"));
  EXPECT_THAT(run(2, "victorops"), HasSubstr("pagerduty"));
  url += "/schedules";
  EXPECT_THAT(run(1, "PagerDuty"), HasSubstr("cannot read"));
  file = folder.path() / "missing" / "muster.yaml";
  EXPECT_THAT(run(2), HasSubstr("cannot create a file"));
  EXPECT_EQ(count_files(), 1);
}

}  // namespace
}  // namespace tests::migrate
