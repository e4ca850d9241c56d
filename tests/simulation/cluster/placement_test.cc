#include "simulation/cluster/placement.h"

#include <gtest/gtest.h>

namespace {

using simulation::MachineRole;
using simulation::Placement;

TEST(Placement, RoutesToTheNextServingNode) {
  Placement placement(4);
  EXPECT_EQ(placement.route(2), 2u);
  placement.install(0);
  placement.set_role(2, MachineRole::kDraining);
  placement.set_role(3, MachineRole::kRemoved);
  EXPECT_EQ(placement.route(1), 0u);
  EXPECT_EQ(placement.members(), 2u);
}

TEST(Placement, ANewNodeGetsTheMachinesOriginalAddress) {
  Placement placement(2);
  placement.move(1);
  placement.move(1);
  EXPECT_EQ(placement.address_of(1), "b2");
  placement.install(1);
  EXPECT_EQ(placement.address_of(1), "b");
}

}  // namespace
