// Whole runs must be deterministic, and must detect faulty stores.
#include "simulation/run/run.h"

#include <gtest/gtest.h>

#include "simulation/disk/forwarding_store.h"
#include "simulation/report/report.h"
#include "tests/simulation/check/forgetful_store.h"
#include "tests/support/case_count.h"

namespace {

using namespace simulation;

constexpr std::uint64_t kSeedsMax = 40;  // An injected bug must show within this many seeds.

Plan short_plan(std::uint64_t seed, const std::string& faults, Duration length = 2min) {
  Options options;
  options.seed = seed;
  options.length = length;
  options.faults = *parse_faults(faults);
  return draw_plan(draw_options(options, false));
}

// The failed commit makes b replace its journal. The power loss undoes that.
TEST(Run, ALyingDiskRestoresTheJournalThatItsOlderStoreNames) {
  const auto plan = parse_plan(
      "options seed=1 nodes=2 length_us=30000000 store=lmdb faults=lying-disk,disk-error\n"
      "0:04.000000 fault lying-disk for=0:20.000000 nodes=b amount=0 salt=0\n"
      "0:08.000000 fault disk-error for=0:01.000000 nodes=b amount=3 salt=0\n"
      "0:09.000000 command trigger=1 user=U1 channel=C1 to=a doubles= text=add job 1\n"
      "0:12.000000 command trigger=2 user=U1 channel=C1 to=a doubles= text=add job 2\n");
  EXPECT_EQ(check_of(run(plan.value(), {}).failure), std::nullopt);
}

TEST(Run, WaitsForADuplicateThatIsDeliveredAfterTheEndOfThePlan) {
  const auto plan = parse_plan(
      "options nodes=2 slack_calls=0 length_us=5000000\n"
      "0:02.000000 command user=U1 channel=C1 to=a doubles=b@1:45.000000 text=add job 1\n");
  EXPECT_EQ(check_of(run(plan.value(), {}).failure), std::nullopt);
}

TEST(Run, IsDeterministic) {
  for (std::uint64_t seed = 1; seed <= tests::case_count(1u, 3u); ++seed) {
    const Plan plan = short_plan(seed, "default");
    const Report once = run(plan, {});
    const Report twice = run(plan, {});
    ASSERT_FALSE(once.failure) << line_of(*once.failure, seed, "");
    EXPECT_EQ(once.digest, twice.digest);
    EXPECT_EQ(to_json(once), to_json(twice));
  }
}

TEST(Run, IsDeterministicOnLmdbAndFromItsPlanText) {
  for (std::uint64_t seed = 1; seed <= tests::case_count(1u, 3u); ++seed) {
    Plan plan = short_plan(seed, "default");
    plan.options.store = StoreKind::kLmdb;
    const auto read = parse_plan(to_text(plan));
    ASSERT_TRUE(read);
    const Report once = run(plan, {});
    ASSERT_FALSE(once.failure) << line_of(*once.failure, seed, "");
    EXPECT_EQ(to_json(once), to_json(run(*read, {})));
  }
}

TEST(Run, IsTheSameFromItsPlanText) {
  const Plan plan = short_plan(4, "default");
  const auto read = parse_plan(to_text(plan));
  ASSERT_TRUE(read);
  EXPECT_EQ(run(plan, {}).digest, run(*read, {}).digest);
}

TEST(Run, DiffersBetweenSeeds) {
  EXPECT_NE(run(short_plan(1, "none", 10s), {}).digest, run(short_plan(2, "none", 10s), {}).digest);
}

TEST(Run, WithoutFaultsAnswersEveryCommandAndIsEqualAtOnce) {
  const Report report = run(short_plan(5, "none"), {});
  ASSERT_FALSE(report.failure) << line_of(*report.failure, 5, "");
  EXPECT_EQ(report.unanswered, 0u);
  EXPECT_GT(report.acknowledged, 0u);
  EXPECT_LE(report.converged_after, 1s);
}

TEST(Run, DescribesTheRequestedStep) {
  const Plan plan = short_plan(1, "none", 5s);
  RunSettings settings;
  settings.keep_digests = true;
  settings.describe = 0;
  const Report report = run(plan, settings);
  EXPECT_EQ(report.description, "0:00.000000 node a starts, 0 bytes: ");
  EXPECT_EQ(report.digests.size(), report.steps);
  EXPECT_EQ(report.digests.back(), report.digest);
}

TEST(Run, ReportRoundTripsThroughJson) {
  const Report report = run(short_plan(1, "default", 20s), {});
  const auto read = parse_report(to_json(report));
  ASSERT_TRUE(read) << read.error().message;
  EXPECT_EQ(to_json(*read), to_json(report));
}

// Each peer hands its work to the next one, which must not begin with a burst every time.
TEST(Run, StaysWithinSlacksRateLimitsWhileMostCallsFail) {
  for (const std::uint64_t seed : {2, 3}) {
    Plan plan = short_plan(seed, "none", 3min);
    plan.faults.push_back({FaultKind::kSlackFailing, 20s, 150s, {0, 1, 2, 3, 4}, 600});
    const Report report = run(plan, {});
    EXPECT_FALSE(report.failure) << line_of(*report.failure, seed, "");
    EXPECT_GT(report.coverage.count(CoveragePoint::kCallFailed), 50u);
  }
}

// --- Faulty stores ---

TEST(Run, FindsAStoreThatDropsCommits) {
  RunSettings settings;
  settings.wrap = tests::ForgetfulStore::wrap();
  const Report report = run(short_plan(1, "none"), settings);
  ASSERT_TRUE(report.failure);
}

// A store that does not sync, so a power loss destroys its commits.
class UnsyncedStore final : public ForwardingStore {
 public:
  explicit UnsyncedStore(MemoryDisk& disk) : ForwardingStore(disk), disk_(disk) {}

  boost::system::result<void, node::CommitError> commit() override {
    disk_.set_lying(true);
    return disk_.commit();
  }

 private:
  MemoryDisk& disk_;
};

// Returns the first seed whose run fails with this store, or 0.
std::uint64_t first_failing(const std::string& faults, const WrapStore& wrap) {
  for (std::uint64_t seed = 1; seed <= kSeedsMax; ++seed) {
    RunSettings settings;
    settings.wrap = wrap;
    if (run(short_plan(seed, faults), settings).failure) return seed;
  }
  return 0;
}

TEST(Run, FindsAStoreThatDoesNotSync) {
  const auto unsynced = [](MemoryDisk& disk) { return std::make_unique<UnsyncedStore>(disk); };
  EXPECT_NE(first_failing("all-down", unsynced), 0u);
}

}  // namespace
