// A team hears ahead that a schedule runs out.
#include "tests/node/replica/away/rota.h"

namespace tests::paging {
namespace {

struct ScheduleEnd : RotaOfFour {
  // Like an imported schedule, it has only overrides.
  void cover_until(int days) {
    json file = rotation({});
    file["schedules"]["days"]["layers"] = json::array();
    file["schedules"]["days"]["overrides"] = {
        {{"user", "lou"}, {"start", day(0)}, {"end", day(days)}}};
    team.apply(file);
  }

  std::vector<std::string> warned_by(crdt::WallTime time) {
    if (time > team.now()) team.stop_until(time);
    std::vector<std::string> texts = told(2min);
    std::erase_if(texts, [](const std::string& text) { return !text.contains("runs out"); });
    return texts;
  }
};

TEST_F(ScheduleEnd, IsToldToTheTeamOnceFiveDaysAhead) {
  cover_until(90);
  EXPECT_THAT(warned_by(team.now()), IsEmpty());
  EXPECT_THAT(warned_by(time_of(85) - 5min), IsEmpty());
  team.wait(4min);
  EXPECT_THAT(warned_by(team.now()),
              UnorderedElementsAre(to("lou", "Payments"), to("mia", "Payments"),
                                   to("ned", "Payments"), to("oli", "Payments")));
  EXPECT_THAT(warned_by(time_of(85) + 2h), IsEmpty());
  EXPECT_THAT(warned_by(time_of(88)), IsEmpty());
}

TEST_F(ScheduleEnd, IsToldAtOnceIfItIsNearAndAgainIfItMoves) {
  cover_until(3);
  EXPECT_THAT(warned_by(team.now()), SizeIs(4));
  cover_until(20);
  EXPECT_THAT(warned_by(team.now()), IsEmpty());
  EXPECT_THAT(warned_by(time_of(17)), SizeIs(4));
}

TEST_F(ScheduleEnd, IsNotAGapThatRecurs) {
  json file = rotation({"lou"});
  file["schedules"]["days"]["layers"][0]["restrictions"] =
      json::parse(R"([{"days": ["mon"], "from": "09:00", "to": "17:00"}])");
  team.apply(file);
  EXPECT_THAT(warned_by(team.now()), IsEmpty());
  EXPECT_THAT(warned_by(time_of(4)), IsEmpty());
}

}  // namespace
}  // namespace tests::paging
