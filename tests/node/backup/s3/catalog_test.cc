#include "node/backup/s3/catalog.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>

#include "crdt/base/rng.h"
#include "tests/support/case_count.h"
#include "tests/support/seed.h"

namespace {

TEST(BackupCatalog, ANameCarriesItsTimeAndMaker) {
  EXPECT_EQ(node::backup_name(crdt::WallTime(std::chrono::seconds(1'795'217'053)), "5c1e9a07"),
            "20261120T232413Z-5c1e9a07.backup");
  crdt::Rng rng(tests::seed_of(1));
  for (std::uint64_t i = 0; i < tests::kLawCases; ++i) {
    const crdt::WallTime time(std::chrono::seconds(rng.below(7'000'000'000)));
    const auto backup =
        node::parse_stored_backup({"x/backups/prod/a/" + node::backup_name(time, "manual"), 9})
            .value_or(node::StoredBackup{});
    ASSERT_EQ(backup.time, time);
    ASSERT_EQ(backup.maker, "manual");
    ASSERT_EQ(backup.cluster, "prod");
  }
}

TEST(BackupCatalog, OtherObjectsAreNotBackups) {
  for (const char* key :
       {"", "a/", "monday.backup", "20261120T232413Z-.backup", "20261120T232413Z-x.backup.gz",
        "20261320T232413Z-x.backup", "20261120T252413Z-x.backup", "20261120 232413Z-x.backup",
        "20261120T232413Z-x.backup/y"}) {
    EXPECT_FALSE(node::parse_stored_backup({key, 9})) << key;
  }
  EXPECT_FALSE(node::parse_stored_backup({"20261120T232413Z-x.backup", 0}));
  EXPECT_TRUE(node::parse_stored_backup({"20261120T232413Z-x.backup", 9}));
}

TEST(BackupCatalog, ParsesLocations) {
  const node::S3Object configured{"archive", "muster/backups/prod/"};
  const auto parse = [&](const char* text) { return node::parse_s3_location(text, configured); };
  EXPECT_EQ(parse("s3://").value(), configured);
  EXPECT_EQ(parse("S3://other").value(), (node::S3Object{"other", ""}));
  EXPECT_EQ(parse("s3://other/").value(), (node::S3Object{"other", ""}));
  EXPECT_EQ(parse("s3://other/a b/").value(), (node::S3Object{"other", "a b/"}));
  for (const char* text : {"s3:///", "s3://x", "s3://a@b/c", "https://other/key"}) {
    EXPECT_FALSE(parse(text)) << text;
  }
  EXPECT_THAT(node::parse_s3_location("s3://", {}).error().message,
              testing::HasSubstr("s3.bucket"));
}

}  // namespace
