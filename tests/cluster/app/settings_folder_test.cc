// A folder of settings, for `muster check` and for `muster apply`.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "node/os/text_file.h"
#include "tests/cluster/cluster.h"

namespace tests::settings_folder {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

struct SettingsFolder : testing::Test {
  SettingsFolder() {
    write("pay/people.yaml", "version: 1\npeople:\n  ann: {email: ann@example.com}\n");
    write("pay/on-call.YML", "policies:\n  pay:\n    steps:\n      - notify: [{person: ann}]\n");
    write("search.json", R"({"version": 1, "people": {"bob": {"email": "bob@example.com"}}})");
    write("README.md", "Not a setting");
    write(".github/workflows/ci.yaml", "on: push");
  }

  void write(const std::string& name, const std::string& text) {
    const std::filesystem::path file = folder.path() / name;
    create_directories(file.parent_path());
    ASSERT_TRUE(node::replace_file(file, text));
  }

  std::string check(int expected, const std::vector<std::string>& more = {}) {
    std::vector<std::string> words{"check", folder.path()};
    words.append_range(more);
    return run_muster(words, expected);
  }

  TemporaryFolder folder;
};

TEST_F(SettingsFolder, CheckReadsEveryFileAndSaysWhatItCannotCheck) {
  EXPECT_THAT(check(0, {"--prune"}),
              AllOf(HasSubstr("no error in 3 files"), HasSubstr("Not checked"),
                    Not(HasSubstr("cannot send"))));
  write("web.yaml", "teams:\n  web:\n    members: [anne, Cy Lee]\n  app: {renamed_from: mobile}\n");
  EXPECT_THAT(check(0), AllOf(HasSubstr("web.yaml: line 3: $.teams.web.members[0]: "),
                              HasSubstr("did you mean ann"), HasSubstr("Cy Lee"),
                              HasSubstr("line 4: $.teams.app.renamed_from")));
  EXPECT_THAT(check(2, {"--prune"}), HasSubstr("web.yaml: line 3: $.teams.web.members[0]: "));
}

TEST_F(SettingsFolder, CheckWarnsOfAnEntryThatPruningWouldLeaveMissing) {
  write("web.yaml", "schedules: {}\npolicies: {web: {steps: [{notify: [{schedule: nope}]}]}}");
  EXPECT_THAT(check(0), HasSubstr("The cluster must have these names"));
  EXPECT_THAT(check(0, {"--prune"}),
              AllOf(HasSubstr("Warning: The policy web names the schedule nope"),
                    Not(HasSubstr("must have"))));
}

TEST_F(SettingsFolder, AnErrorNamesTheFileAndTheLine) {
  const std::vector<std::pair<std::string, std::string>> errors{
      {"", "bad.yaml: the file is empty"},
      {"# Nothing yet\n---\n", "bad.yaml: the file is empty"},
      {"people:\n", "bad.yaml: line 1: $.people: expected an object"},
      {"\npeeple: {}\n", "bad.yaml: line 2: $.peeple"},
      {"version: 2\n", "bad.yaml: line 1: $.version"},
      {"people:\r\n  cy:\r\n    zone: Mars/Olympus\r\n", "bad.yaml: line 3: $.people.cy.zone"},
      {"people:\n  cy: {}\n  ann: null\n",
       "people.yaml: line 3: $.people.ann: this is also defined in "},
      {"people:\n  cy: {}\n  ann: null\n", "bad.yaml: line 3"},
      {"{\"policies\": {\"a\": {\"steps\": [\n{\"notify\": [{\"person\": \"ann\"}]},\n7\n]}}}",
       "bad.yaml: line 3: $.policies.a.steps[1]"},
      {"{\"people\": {},\n\"people\": {}}", "bad.yaml: line 2: $.people: the key appears twice"},
      {"people:\n\tcy: {}\n", "bad.yaml: line 2, column 1"}};
  for (const auto& [text, error] : errors) {
    write("bad.yaml", text);
    EXPECT_THAT(check(2), HasSubstr(error));
  }
  write("bad.yaml", "safeguards: {fallback: pay}");
  write("worse.yaml", "safeguards: {ack_timeout: 1h}");
  EXPECT_THAT(check(2), HasSubstr("worse.yaml: line 1: $.safeguards: this is also defined in "));
}

TEST_F(SettingsFolder, NothingThatCannotBeReadIsSkipped) {
  std::filesystem::create_directory_symlink(folder.path() / "moved", folder.path() / "team");
  EXPECT_THAT(check(2), HasSubstr("team: No such file"));
  write(".elsewhere/web.yaml", "people: {cy: {}}");
  std::filesystem::create_directory_symlink(".elsewhere", folder.path() / "moved");
  remove(folder.path() / "team");
  EXPECT_THAT(check(0), HasSubstr("4 files"));
  const TemporaryFolder empty;
  EXPECT_THAT(run_muster({"check", empty.path()}, 2),
              HasSubstr("has no .yaml, .yml or .json file"));
}

TEST_F(SettingsFolder, IsAppliedAndPrunedAsOneThroughTheFirstAddressThatWorks) {
  LocalCluster cluster = start_listed();
  const std::string token = folder.path() / ".token";
  run_muster({"admins", "grant", "ci", "--role", "operator", "--to", token, "--wait", "all",
              "--timeout", "60s", "--config", cluster[1].config()});
  const std::string dead = cluster[1].admin().address();
  cluster[1].kill();
  const auto apply = [&](int expected) {
    return run_muster({"apply", folder.path(), "--prune", "--yes", "--token-file", token,
                       "--address", dead, "--address", cluster[2].admin().address()},
                      expected);
  };
  EXPECT_THAT(apply(0), AllOf(HasSubstr("; trying "), HasSubstr("Applied 3 changes")));
  remove(folder.path() / "search.json");
  write("web.yaml", "people: {cy: {}}\nteams:\n  web: {members: [nobody]}");
  EXPECT_THAT(apply(2), AllOf(HasSubstr("web.yaml: line 3: "), HasSubstr("nothing was applied")));
  remove(folder.path() / "web.yaml");
  EXPECT_THAT(apply(0), AllOf(HasSubstr("- people.bob"), HasSubstr("Applied 1 change.")));
}

}  // namespace
}  // namespace tests::settings_folder
