// `muster keys rotate operator` on real peers.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>

#include "node/cli/cluster/operator_key.h"
#include "tests/cluster/cluster.h"
#include "tests/support/webhook_phone.h"

namespace tests {
namespace {

using testing::HasSubstr;

class OperatorRotation : public testing::Test {
 protected:
  // The folder "old" keeps the first keys.
  OperatorRotation() {
    std::filesystem::copy(path("operator"), path("old"));
    cluster[1].start().value();
  }

  [[nodiscard]] std::string path(const std::string& name) const { return cluster.folder() / name; }
  [[nodiscard]] std::string text_of(const std::string& name) const {
    return node::read_text_file(path(name)).value().text;
  }

  std::string operate(int peer, std::vector<std::string> words, int code = 0,
                      const std::string& keys = "operator") {
    words.insert(words.end(), {"--config", cluster[peer].config(), "--operator-key",
                               path(keys + "/operator.key")});
    return run_muster(words, code);
  }
  std::string rotate(int peer = 1, int code = 0, const std::string& keys = "operator") {
    return operate(peer, {"keys", "rotate", "operator"}, code, keys);
  }
  void add(int peer, int sponsor = 1, const std::string& keys = "operator") {
    const std::string text = operate(sponsor, {"invite"}, 0, keys);
    const std::size_t at = text.find("muster-join-");
    const auto joined = join_with_token(cluster, cluster[peer],
                                        text.substr(at, text.find_first_of(" \n", at) - at));
    ASSERT_EQ(joined.code, 0) << joined.output;
    cluster[peer].start().value();
    await(cluster, "the new peer", [&] { return readiness_of(cluster[peer]) == "ready\n"; });
  }
  void await_status(int peer, const std::string& field, int count = 1) {
    await(cluster, field,
          [&] { return count_of(cluster[peer].status_text().value(), field) == count; });
  }
  void await_task(int peer, const std::string& task) {
    await(cluster, task, [&] { return count_of(run_slack(cluster[peer], "list all"), task) > 0; });
  }
  [[nodiscard]] std::string findings(int peer) const {
    return run_cli(cluster, {"doctor", "--json", "--config", cluster[peer].config()}).output;
  }
  // Rotates on peer 1 while peer 2 is down, and then leaves peer 2 running without peer 1.
  void rotate_unseen() {
    cluster[2].kill();
    await(cluster, "the end of the link", [&] {
      return cluster[1].admin().ask("GET", "/status").value()["peers"][0]["state"] != "linked";
    });
    EXPECT_THAT(rotate(), HasSubstr("out of reach"));
    cluster[1].kill();
    cluster[2].start().value();
  }

  LocalCluster cluster = found_cluster(3);
};

TEST_F(OperatorRotation, KeepsTheMembersAndEndsTheOldKeysAndTokens) {
  add(2);
  const std::string token = new_join_token(cluster).value();
  EXPECT_THAT(rotate(), HasSubstr("Ended 1 unused join token"));
  EXPECT_THAT(operate(1, {"peers", "drain", "b"}, 1, "old"), HasSubstr("was replaced"));
  EXPECT_THAT(operate(1, {"invite"}, 1, "old"), HasSubstr("was replaced"));
  EXPECT_THAT(rotate(1, 1, "old"), HasSubstr("already replaced"));
  EXPECT_THAT(join_with_token(cluster, cluster[3], token).output, HasSubstr("was replaced"));
  ASSERT_TRUE(cluster[1].restart());
  add(3, 2);
  await_convergence(cluster);
  run_muster({"peers", "remove", "a", "--config", cluster[3].config(), "--operator-key",
              path("operator/recovery.key")});
  EXPECT_THAT(run_muster({"audit", "--config", cluster[3].config()}), HasSubstr("key.rotate"));
}

TEST_F(OperatorRotation, NeedsBothKeysButNotEveryMember) {
  add(2);
  for (const char* other : {"missing.key", "old/operator.key"}) {
    EXPECT_THAT(operate(1, {"keys", "rotate", "operator", "--recovery-key", path(other)}, 2),
                HasSubstr("needs both keys"));
  }
  cluster[2].kill();
  ASSERT_TRUE(cluster[1].restart());
  EXPECT_EQ(text_of("operator/operator.key"), text_of("old/operator.key"));
  operate(1, {"keys", "rotate", "operator", "--wait", "all", "--timeout", "50ms"}, 3);
  operate(1, {"invite"});
}

TEST_F(OperatorRotation, APeerThatWasDownMeetsOnlyAPeerOfALaterKey) {
  add(2);
  cluster[2].kill();
  for (int i = 0; i < 5; ++i) rotate();
  add(3);
  run_slack(cluster[3], "add disk full");
  cluster[1].kill();
  cluster[2].start().value();
  ASSERT_TRUE(cluster[3].restart());  // It then dials at once.
  await_task(2, "disk full");
  await(cluster, "the keys",
        [&] { return roster_on(cluster[2])["operators"] == roster_on(cluster[3])["operators"]; });
}

TEST_F(OperatorRotation, APeerThatWasAdmittedConcurrentlyPagesAloneUntilItIsApproved) {
  WebhookPhone phone;
  run_muster(
      {"providers", "set", "webhook", "url=" + phone.url(), "--config", cluster[1].config()});
  const auto setup = nlohmann::json::parse(R"({
      "people": {"ann": {"contacts": [{"webhook": true}]}},
      "policies": {"shop": {"steps": [{"notify": [{"person": "ann"}], "wait": "1h"}]}},
      "alerts": {"rules": [{"page": "shop"}]}})");
  cluster[1].admin().ask("POST", "/apply", setup).value();
  add(2);
  rotate_unseen();
  add(3, 2, "old");
  cluster[1].start().value();
  for (const int peer : {1, 2}) await_status(peer, "unapproved");
  await(cluster, "closed links", [&] { return links_on(cluster[3]) == 0; });
  EXPECT_THAT(findings(1), HasSubstr("unapproved-peer"));
  EXPECT_THAT(run_slack(cluster[3], "add while alone"), HasSubstr("while alone"));
  cluster[3].admin().ask("POST", "/api/v1/alerts/generic", {{"title", "Shop is down"}}).value();
  EXPECT_FALSE(phone.await("P-ann", "Shop is down").empty());
  EXPECT_THAT(operate(1, {"peers", "drain", "c"}, 1), HasSubstr("muster peers approve"));
  operate(1, {"peers", "approve", "c"});
  await_task(1, "while alone");
  await_status(3, "unapproved", 0);
}

TEST_F(OperatorRotation, AConcurrentRemovalIsReportedUntilAnOperatorDecides) {
  for (const int peer : {2, 3}) add(peer);
  await_convergence(cluster);
  cluster[3].kill();
  rotate_unseen();
  for (const char* name : {"a", "c"}) operate(2, {"peers", "remove", name, "--force"}, 0, "old");
  cluster[1].start().value();
  for (const int peer : {1, 2}) await_status(peer, "void_removals");
  EXPECT_THAT(findings(2), HasSubstr("void-removal"));
  operate(2, {"peers", "approve", "a"});
  operate(2, {"peers", "remove", "c", "--force"});
  for (const int peer : {1, 2}) await_status(peer, "void_removals", 0);
  cluster[3].start().value();
  await(cluster, "the removal", [&] { return readiness_of(cluster[3]) == "removed\n"; });
}

TEST_F(OperatorRotation, ConcurrentRotationsAreReportedAndSettledByAnother) {
  add(2);
  rotate_unseen();
  operate(2, {"keys", "rotate", "operator", "--assume-upgraded"}, 0, "old");
  cluster[1].start().value();
  await_convergence(cluster, {1, 2});
  EXPECT_THAT(findings(1), HasSubstr("operator-keys-split"));
  rotate();
  await_status(2, "operator_keys_split", 0);
  EXPECT_THAT(operate(2, {"invite"}, 1, "old"), HasSubstr("replaced"));
}

TEST_F(OperatorRotation, FinishesAnInterruptedCommandWithTheSameKeys) {
  run_muster({"backup", "--config", cluster[1].config(), "--to", path("backup")});
  rotate();
  const auto keys = roster_on(cluster[1])["operators"];
  const auto resume = [&](const std::vector<std::string>& still_staged) {
    for (const std::string& name : still_staged) {
      const std::string file = path("operator/" + name);
      std::filesystem::rename(file, file + ".next");
      std::filesystem::copy(path("old/" + name), file);
    }
    rotate();
    EXPECT_EQ(roster_on(cluster[1])["operators"], keys);
    operate(1, {"invite"});
  };
  resume({"operator.key", "recovery.key"});  // The reply was lost.
  resume({"operator.key"});                  // The command died between the two renames.
  cluster[1].kill();
  std::filesystem::remove_all(cluster[1].store());
  run_muster({"restore", path("backup"), "--accept", "--config", cluster[1].config()});
  cluster[1].start().value();
  resume({"operator.key", "recovery.key"});  // The request was lost.
}

TEST_F(OperatorRotation, EarlierAndLaterBackupsAndExportsWorkWithTheNewKeys) {
  const auto on_first = [&](std::vector<std::string> words) {
    words.insert(words.end(), {"--config", cluster[1].config()});
    run_muster(words);
  };
  const auto restore = [&](const std::string& file) {
    cluster[1].kill();
    std::filesystem::remove_all(cluster[1].store());
    on_first({"restore", path(file), "--accept"});
    cluster[1].start().value();
  };
  on_first({"backup", "--to", path("earlier")});
  for (int i = 0; i < 2; ++i) rotate();
  operate(1, {"invite"});
  on_first({"backup", "--to", path("later")});
  on_first({"export", "--to", path("export")});
  restore("later");
  operate(1, {"invite"}, 1, "old");
  restore("earlier");
  on_first({"import", path("export")});
  operate(1, {"invite"}, 1, "old");
  restore("earlier");
  add(2);
  operate(2, {"invite"}, 1, "old");
}

TEST_F(OperatorRotation, ExplainsAnEditedMembershipFile) {
  rotate();
  const auto drop_key = [&](const std::string& file) {
    std::string text = text_of("a/membership");
    const auto hex_of = [&](const std::string& folder) {
      return to_hex(verify_key_of(node::cli::read_operator_key(path(folder + file)).value().seed));
    };
    text.replace(text.find(hex_of("old/")), hex_of("old/").size(), hex_of("operator/"));
    cluster[1].kill();
    node::replace_file(path("a/membership"), text).value();
  };
  drop_key("recovery.key");
  cluster[1].start().value();
  EXPECT_THAT(findings(1), HasSubstr("membership-changed"));
  drop_key("operator.key");
  cluster[1].start().value();
  EXPECT_THAT(findings(1), HasSubstr("membership-changed"));
}

}  // namespace
}  // namespace tests
