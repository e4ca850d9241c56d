// One upgraded peer follows a users.json while the others run the release.
#include <gtest/gtest.h>

#include "tests/cluster/persona/driver.h"
#include "tests/cluster/s3/minio.h"
#include "tests/upgrade/fixture.h"

namespace tests {
namespace {

TEST_F(Upgrade, OneUpgradedPeerFollowsAFileForTheReleasedOnes) {
  if (released_has_paging()) GTEST_SKIP() << "this release follows files itself";
  if (const std::string reason = Minio::install(); !reason.empty()) GTEST_SKIP() << reason;
  const Minio minio;
  await_convergence(cluster);
  ASSERT_TRUE(cluster[1].stop());
  cluster[1].merge_settings(minio.settings(cluster[1].folder())).value();
  start_upgraded(1);
  await_convergence(cluster);
  const nlohmann::json source = {{"follow", "s3://archive"}, {"every_seconds", 1}};
  cluster[2].admin().ask("PUT", "/config/incident/personas", {{"value", source}}).value();

  PersonaDriver driver(cluster, *slack);
  driver.add_user("U1");
  const int reader = released_has_only_tasks() ? 1 : 2;
  const auto await_pairs = [&](int peer, const std::string& text) {
    await(cluster, text, [&] { return driver.entry(peer, "U1").dump().find(text) != text.npos; });
  };
  minio.put("U1/a.png", driver.away_photo);
  minio.put("users.json", R"({"U1": {"tea": {"picture": "a"}, "plam_tree": {"name": "Typo"}}})");
  await_pairs(reader, "muster:");
  await_pairs(1, "is not an emoji");
  await_convergence(cluster);

  cluster[reader].admin().ask("POST", "/personas/remove?team=T1&user=U1&emoji=tea").value();
  minio.put("users.json", R"({"U1": {"tea": {"picture": "a"}, "fire": {"name": "Busy"}}})");
  await_pairs(reader, "Busy");
  await_convergence(cluster);
  EXPECT_EQ(driver.entry(1, "U1").at("pairs").size(), 1U) << driver.entry(1, "U1");
}

}  // namespace
}  // namespace tests
