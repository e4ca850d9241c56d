// What `apply` and `doctor` say about a setup that works, but can leave an alert unheard.
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

std::string warnings_of_file(Shop& team, const char* file) {
  return team.apply(json::parse(file))["warnings"].dump();
}

TEST(SetupNotes, NameAPolicyWithOnlyRooms) {
  Shop team;
  EXPECT_EQ(team.doctor("room-only-policy"), "");
  EXPECT_THAT(warnings_of_file(
                  team, R"({"policies": {"chat": {"steps": [{"notify": [{"room": "ops"}]}]}}})"),
              HasSubstr("The policy chat notifies only rooms"));
  EXPECT_EQ(team.warning("room-only-policy"), "");
}

TEST(SetupNotes, NameAPolicyThatTakesNoQuietPagesIfItGetsAny) {
  Shop team(R"({"people": {"dee": {"contacts": [{"sms": "+15555550123"}]}},
      "policies": {"texts": {"steps": [{"notify": [{"person": "dee"}]}]}},
      "services": {"db": {"policy": "texts", "urgent": ["SEV1", "SEV2", "SEV3", "SEV4"]}}})");
  EXPECT_EQ(team.doctor("no-quiet-contact"), "");
  EXPECT_THAT(warnings_of_file(team, R"({"services": {"db": {"policy": "texts"}}})"),
              HasSubstr("only urgent pages: texts"));
  EXPECT_EQ(team.warning("no-quiet-contact"), "");
}

TEST(SetupNotes, ApplyWarnsWhenEitherSideMakesCloseAfterTooShort) {
  Shop team;
  EXPECT_THAT(warnings_of_file(
                  team, R"({"services": {"db": {"policy": "managers", "close_after": "30s"}}})"),
              HasSubstr("db.close_after: 30s is shorter than the policy managers"));
  EXPECT_THAT(warnings_of_file(
                  team, R"({"services": {"db": {"policy": "managers", "close_after": "10m"}}})"),
              Not(HasSubstr("close_after")));
  EXPECT_THAT(warnings_of_file(team, R"({"policies": {"managers": {"repeat": 2,
      "steps": [{"notify": [{"person": "U3"}], "wait": "5m"}]}}})"),
              HasSubstr("which takes 15m"));
}

TEST(SetupNotes, DoctorAsksForAFallbackWithoutFailing) {
  EXPECT_EQ(Pager(json{{"alerts", nullptr}}).doctor("no-fallback"), "");
  Shop team;
  EXPECT_THAT(team.doctor("no-fallback"), HasSubstr("safeguards.fallback"));
  EXPECT_EQ(team.warning("no-fallback"), "");
  team.apply({{"safeguards", {{"fallback", "managers"}}}});
  EXPECT_EQ(team.doctor("no-fallback"), "");
  EXPECT_EQ(team.read("/directory")["fallback"], "managers");
}

}  // namespace
}  // namespace tests::paging
