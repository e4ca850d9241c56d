// Absences and notices of duties while peers are out of touch.
#include "tests/node/replica/away/rota.h"

namespace tests::paging {
namespace {

using SplitDuties = RotaOfFour;

TEST_F(SplitDuties, AChangeOnEitherSideIsToldOnce) {
  for (const std::size_t peer : {0U, 2U}) {
    team.split_off(2);
    const int first = 7 + 2 * static_cast<int>(peer);
    team.write("POST", "/schedules/days/overrides",
               {{"person", "oli"}, {"start", day(first)}, {"end", day(first + 1)}}, {.peer = peer});
    EXPECT_THAT(told(), UnorderedElementsAre(to("mia", "Oli has it."), to("oli", "now on call")));
    team.cluster.heal();
    EXPECT_THAT(told(2min), IsEmpty());
  }
}

TEST_F(SplitDuties, WhoeverLosesToTheOtherSideIsToldAfterHealing) {
  team.split_off(2);
  team.apply(rotation({"lou", "oli", "ned", "mia"}));
  EXPECT_THAT(told(), Contains(to("oli", "now on call")));
  team.write("POST", "/schedules/days/overrides",
             {{"person", "lou"}, {"start", day(7)}, {"end", day(14)}}, {.peer = 2});
  EXPECT_THAT(told(), Not(Contains(to("oli", "no longer on call"))));
  team.cluster.heal();
  EXPECT_THAT(told(2min), Contains(to("oli", "Lou has it.")).Times(1));
  EXPECT_THAT(told(2min), IsEmpty());
}

TEST_F(SplitDuties, AbsencesFromBothSidesHold) {
  team.split_off(2);
  away("lou", 0, 3);
  team.write("POST", "/people/lou/away", {{"start", day(5)}, {"end", day(6)}}, {.peer = 2});
  team.cluster.heal();
  team.wait(30s);
  EXPECT_THAT(team.read("/people/lou/duties", {.peer = 1})["away"], SizeIs(2));
  team.trigger("Disk", "error", 2);
  team.wait(5s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy mia"));
}

}  // namespace
}  // namespace tests::paging
