// Taking back a deleted policy, as docs/guides/backup.md describes.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>

#include "tests/cluster/cluster.h"

namespace {

using testing::HasSubstr;
using tests::run_muster;

TEST(ConfigDumpOfABackup, BringsBackOnePolicyAndKeepsLaterChanges) {
  const tests::LocalCluster cluster = tests::start_listed();
  const auto on_peer = [&](std::vector<std::string> words) {
    words.insert(words.end(), {"--config", cluster[1].config()});
    return run_muster(std::move(words));
  };
  const std::string file = cluster[1].file("settings.json");
  const std::string backup = cluster[1].file("monday.backup");
  const std::string taken = cluster[1].file("web.yaml");
  node::replace_file(file, R"({"version": 1, "people": {"U1": {"contacts": [{"ntfy": "ann"}]}},
      "policies": {"web": {"steps": [{"notify": [{"person": "U1"}]}]},
                   "db": {"steps": [{"notify": [{"person": "U1"}]}]}}})")
      .value();
  on_peer({"apply", file, "--yes"});
  on_peer({"backup", "--to", backup});
  EXPECT_THAT(run_muster({"config", "dump", "--backup", backup}),
              testing::EndsWith(on_peer({"config", "dump"})));
  on_peer({"config", "delete", "incident/policies/db"});
  const std::string wanted = on_peer({"config", "dump"});
  on_peer({"config", "delete", "incident/policies/web"});
  ASSERT_NE(on_peer({"config", "dump"}), wanted);

  run_muster({"config", "dump", "--backup", backup, "--only", "Policies/Web", "--to", taken});
  on_peer({"apply", taken, "--yes"});
  EXPECT_EQ(on_peer({"config", "dump"}), wanted);

  const auto refusal = [&](const std::string& part) {
    return run_muster({"config", "dump", "--backup", backup, "--only", part}, 1);
  };
  EXPECT_THAT(refusal("policies/api"), HasSubstr("no policies/api"));
  EXPECT_THAT(refusal("web"), HasSubstr("expected a section"));
  EXPECT_THAT(refusal("alerts/rules"), HasSubstr("as a whole"));
  std::filesystem::resize_file(backup, std::filesystem::file_size(backup) - 1);
  EXPECT_THAT(refusal("policies/web"), HasSubstr("monday.backup"));
}

}  // namespace
