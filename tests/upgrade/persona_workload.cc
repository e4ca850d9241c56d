// Connects one user after each peer's upgrade, while the released peers replicate the data. Events
// about a user without pairs reach all peers throughout.
#include <gtest/gtest.h>

#include "node/os/clock.h"
#include "tests/cluster/persona/driver.h"
#include "tests/upgrade/workload.h"

namespace tests {
namespace {

class PersonaWorkload final : public UpgradeWorkload {
 public:
  PersonaWorkload(const LocalCluster& cluster, node::cli::DemoSlack& slack)
      : cluster_(cluster), slack_(slack), driver_(cluster, slack) {
    driver_.add_user(kBystander);
  }

  void step() override {
    slack_.with([](auto& api) {
      api.users().set_status(node::read_clock().wall, kBystander, PersonaDriver::kAway);
    });
  }

  // The status goes to an upgraded peer. The events that Muster's own profile writes cause may
  // reach any peer.
  void check_stage(int upgraded) override {
    if (upgraded == 0) return;
    const std::string user = user_of(upgraded);
    driver_.enroll(upgraded, user);
    driver_.await_idle(1, user);
    driver_.set_status(1, user, PersonaDriver::kAway);
    driver_.await_away(user);
    await_convergence(cluster_);
  }

  void check_final() override {
    for (const int peer : kThreePeers) {
      driver_.await_away(user_of(peer));
      driver_.set_status(peer % cluster_.size() + 1, user_of(peer), "");
      driver_.await_own(user_of(peer));
      EXPECT_TRUE(driver_.entry(peer, kBystander).empty());
    }
  }

 private:
  static constexpr const char* kBystander = "UBYSTANDER";

  static std::string user_of(int peer) { return "UPEER" + std::to_string(peer); }

  const LocalCluster& cluster_;
  node::cli::DemoSlack& slack_;
  PersonaDriver driver_;
};

}  // namespace

std::unique_ptr<UpgradeWorkload> persona_workload(const LocalCluster& cluster,
                                                  node::cli::DemoSlack& slack) {
  return std::make_unique<PersonaWorkload>(cluster, slack);
}

}  // namespace tests
