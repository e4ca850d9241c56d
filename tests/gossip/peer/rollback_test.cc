// Stores that are rolled back without notice. A cursor must never cover rows that a later epoch
// wrote under the same sequence numbers.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <optional>

#include "gossip/peer/peer.h"
#include "tests/support/case_count.h"
#include "tests/support/gossip/mesh.h"

namespace {

using test::Mesh;

void cut_all(Mesh& mesh) {
  for (std::size_t a = 0; a < mesh.size(); ++a) {
    for (std::size_t b = a + 1; b < mesh.size(); ++b) mesh.cut(a, b);
  }
}

// Links two peers until they settle, then cuts the link. Nothing is written meanwhile, so only
// cursor scans transfer data.
bool session(Mesh& mesh, std::size_t a, std::size_t b) {
  mesh.heal(a, b);
  const bool quiet = mesh.settle(120);
  mesh.cut(a, b);
  return quiet;
}

TEST(PeerRollback, RecoversLostWritesAndReplicatesNewOnes) {
  Mesh mesh(2, 11);
  ASSERT_TRUE(mesh.settle());
  mesh.write(0, "k", "before", "1");
  ASSERT_TRUE(mesh.settle());
  const node::MemoryStore backup = mesh.snapshot(0);
  mesh.write(0, "k", "lost", "2");
  ASSERT_TRUE(mesh.settle());
  mesh.cut(0, 1);
  mesh.roll_back(0, backup);
  mesh.write(0, "k", "since", "3");
  mesh.heal();
  ASSERT_TRUE(mesh.settle());
  EXPECT_TRUE(mesh.equal());
  EXPECT_EQ(mesh.read(0, "k", "lost"), "2");
  EXPECT_EQ(mesh.read(1, "k", "since"), "3");
}

// Two epochs can begin at the same row if the backup has none of the first epoch's rows. Ordering
// them by their random ids would let the lost epoch's cursor cover the new epoch's rows half of the
// time.
TEST(PeerRollback, ACursorOfALostEpochNeverCoversRowsOfTheNextEpoch) {
  for (std::uint64_t seed = 20; seed < 40; ++seed) {
    Mesh mesh(2, seed);
    const node::MemoryStore backup = mesh.snapshot(0);  // The epoch has begun but has no rows.
    ASSERT_TRUE(mesh.settle());
    for (int i = 0; i < 3; ++i) mesh.write(0, "lost" + std::to_string(i), "p", "v");
    ASSERT_TRUE(mesh.settle());
    mesh.cut(0, 1);
    mesh.roll_back(0, backup);
    for (int i = 0; i < 3; ++i) mesh.write(0, "since" + std::to_string(i), "p", "v");
    mesh.heal();
    ASSERT_TRUE(mesh.settle());
    ASSERT_EQ(mesh.read(1, "since1", "p"), "v") << "seed " << seed;
    ASSERT_TRUE(mesh.equal()) << "seed " << seed;
  }
}

// A cursor that is truncated for a scan must also be stored truncated under the new epoch.
TEST(PeerRollback, ATruncatedCursorIsNotStoredWithItsOldPosition) {
  Mesh mesh(2, 25);
  mesh.cut(0, 1);
  const node::MemoryStore backup = mesh.snapshot(0);
  for (int i = 0; i < 2; ++i) {
    mesh.write(1, "k", "p" + std::to_string(i), "v");
    ASSERT_TRUE(session(mesh, 0, 1));
  }
  mesh.roll_back(0, backup);
  ASSERT_TRUE(session(mesh, 0, 1));
  mesh.write(0, "k", "since", "v");
  ASSERT_TRUE(session(mesh, 0, 1));
  EXPECT_EQ(mesh.read(1, "k", "since"), "v");
  EXPECT_TRUE(mesh.equal());
}

// Only two peers are linked at a time, and nothing is pushed. After any restores, a round of
// sessions between the pairs must make all stores equal.
TEST(PeerRollback, CursorScansAloneConvergeAfterAnyRollbacks) {
  for (std::uint64_t seed = 1'000; seed < 1'000 + tests::case_count(20u, 200u); ++seed) {
    Mesh mesh(3, seed);
    cut_all(mesh);
    std::map<std::size_t, node::MemoryStore> backups;
    for (int step = 0; step < 40; ++step) {
      const std::uint64_t roll = mesh.rng().below(100);
      const std::size_t node = mesh.rng().below(3);
      if (roll < 45) {
        mesh.write(node, "k" + std::to_string(mesh.rng().below(3)),
                   "p" + std::to_string(mesh.rng().below(3)), std::to_string(step));
      } else if (roll < 70) {
        ASSERT_TRUE(session(mesh, node, (node + 1) % 3)) << "seed " << seed;
      } else if (roll < 80) {
        backups.insert_or_assign(node, mesh.snapshot(node));
      } else if (roll < 92) {
        if (backups.contains(node)) mesh.roll_back(node, backups.at(node));
      } else {
        mesh.restart(node);
      }
    }
    for (const auto& [a, b] : {std::pair{0, 1}, {1, 2}, {0, 2}, {0, 1}}) {
      ASSERT_TRUE(session(mesh, a, b)) << "seed " << seed;
    }
    ASSERT_TRUE(mesh.equal()) << "seed " << seed;
  }
}

TEST(PeerRollback, RandomSchedulesWithPushesAndRollbacksConverge) {
  for (std::uint64_t seed = 2'000; seed < 2'000 + tests::case_count(20u, 200u); ++seed) {
    Mesh mesh(3, seed);
    std::map<std::size_t, node::MemoryStore> backups;
    for (int step = 0; step < 120; ++step) {
      const std::uint64_t roll = mesh.rng().below(100);
      const std::size_t node = mesh.rng().below(3);
      if (roll < 30) {
        mesh.write(node, "k" + std::to_string(mesh.rng().below(3)), "p", std::to_string(step));
      } else if (roll < 75) {
        mesh.deliver_one();
      } else if (roll < 83) {
        mesh.pass_time();
      } else if (roll < 87) {
        mesh.cut(node, (node + 1) % 3);
      } else if (roll < 92) {
        mesh.heal();
      } else if (roll < 96) {
        backups.insert_or_assign(node, mesh.snapshot(node));
      } else if (backups.contains(node)) {
        mesh.roll_back(node, backups.at(node));
      }
    }
    mesh.heal();
    ASSERT_TRUE(mesh.settle(120)) << "seed " << seed;
    ASSERT_TRUE(mesh.equal()) << "seed " << seed;
    ASSERT_EQ(mesh.violations(), 0U) << "seed " << seed;
  }
}

}  // namespace
