// `muster apply`, `models` and `replay` against real peers.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "node/os/text_file.h"
#include "tests/cluster/cluster.h"
#include "tests/support/places.h"

namespace tests::model_commands {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

struct ModelCommands : testing::Test {
  std::string muster(int peer, std::vector<std::string> words, int expected = 0) {
    words.insert(words.end(), {"--config", cluster[peer].config()});
    return run_muster(words, expected);
  }

  std::string apply(const std::string& text, std::vector<std::string> flags = {},
                    int expected = 0) {
    const std::string path = folder.path() / "muster.json";
    EXPECT_TRUE(node::replace_file(path, text));
    flags.insert(flags.begin(), {"apply", path, "--wait", "all", "--timeout", "60s"});
    return muster(1, flags, expected);
  }

  TemporaryFolder folder;
  LocalCluster cluster = start_listed();
  const std::string added = R"("added": {"events": ["task.added"], "aggregate": "count"})";
};

TEST_F(ModelCommands, ApplyShowAndReplayOnEveryPeerIncludingAnEmptyOne) {
  send_to(cluster[1], {.text = "add one\nadd two"});
  send_to(cluster[2], {.text = "role =sum(a1) me"});
  const std::string file = "\xEF\xBB\xBF{\"models\": {\r\n" + added + R"(,
      "roles": {"events": "incident.role_changed", "group_by": "value", "aggregate": "count"}},
      "settings": {"channel_prefix": "x-"}})";
  EXPECT_THAT(apply(file, {"--dry-run"}),
              AllOf(HasSubstr(R"(+ models.added: {"aggregate":"count")"),
                    HasSubstr("Dry run: 3 changes not applied")));
  EXPECT_THAT(muster(1, {"models", "list"}), Not(HasSubstr("added")));
  EXPECT_THAT(apply(file, {"--message", "commit 1a2b"}), HasSubstr("Applied 3 changes"));
  EXPECT_THAT(apply(file), HasSubstr("No changes"));
  EXPECT_THAT(
      muster(2, {"config", "get", "incident/applied"}),
      AllOf(HasSubstr("\"by\":\"operator ("), HasSubstr("commit 1a2b"), HasSubstr("muster.json")));

  cluster[3].kill();
  std::filesystem::remove_all(cluster[3].store());
  ASSERT_TRUE(cluster[3].start());
  ASSERT_EQ(settle(cluster), "");
  EXPECT_THAT(muster(2, {"replay", "added"}), HasSubstr("On this peer it is live"));
  for (const int peer : {1, 2, 3}) {
    EXPECT_EQ(muster(peer, {"models", "show", "added", "--complete"}), "  count\n  2\n");
  }
  EXPECT_THAT(muster(3, {"models", "show", "added", "--json", "--complete"}),
              HasSubstr(R"("rows":[{"count":2}])"));
  EXPECT_THAT(muster(3, {"models", "show", "roles", "--csv", "--complete"}),
              HasSubstr("\r\n\"'=sum(a1"));
  EXPECT_THAT(muster(3, {"models", "show", "adde"}, 1), HasSubstr("stats, added, roles"));
}

TEST_F(ModelCommands, ApplyChangesOnlyWhatAValidFileNames) {
  apply("{\"models\": {" + added + "}}");
  const std::string other = R"("other": {"events": "*", "aggregate": "count"})";
  EXPECT_THAT(apply("{\"models\": {" + other + R"(}, "settings": {"reminders": {"x": 1}}})", {}, 2),
              HasSubstr("$.settings.reminders.x: unknown key"));
  EXPECT_THAT(apply(R"({"models": {"m": {"events": ["*", "x"], "aggregate": "count"}}})", {}, 2),
              AllOf(HasSubstr("$.models.m.events[1]: unknown"), HasSubstr("nothing was applied")));
  EXPECT_THAT(apply("{\"models\": {" + other + ", " + other + "}}", {}, 2),
              HasSubstr("$.models.other: the key appears twice"));
  EXPECT_THAT(apply("{\"models\": {\n" + other + ",\n}}", {}, 2), HasSubstr("line 3, column 1"));
  EXPECT_THAT(apply(R"({"version": 2})", {}, 2), HasSubstr("$.version"));
  EXPECT_THAT(apply(R"({"models": {"m": {"events": "*", "filter": {"severity": ["SEV1", "SEV9"]},
                                         "aggregate": "count"}}})",
                    {"--dry-run"}),
              AllOf(HasSubstr("\"sev9\" is not a configured"), Not(HasSubstr("\"sev1\" is"))));
  std::string many = added;
  for (int i = 0; i < 32; ++i) many += ",\"m" + std::to_string(i) + other.substr(6);
  EXPECT_THAT(apply("{\"models\": {" + many + "}}", {}, 2), HasSubstr("the limit is 32"));
  EXPECT_THAT(muster(2, {"models", "list", "--csv"}), Not(HasSubstr("other")));

  EXPECT_THAT(apply("{\"models\": {" + other + "}}"), HasSubstr("models.added is not in the file"));
  EXPECT_THAT(
      apply(R"({"models": {"other": {"events": "task.*", "aggregate": "count"}}})", {"--prune"}),
      AllOf(HasSubstr("- models.other.events: \"*\"\n+ models.other.events: \"task.*\"\n"),
            HasSubstr("- models.added: {")));
  EXPECT_THAT(muster(2, {"models", "list"}), AllOf(HasSubstr("other"), Not(HasSubstr("added"))));
}

}  // namespace
}  // namespace tests::model_commands
