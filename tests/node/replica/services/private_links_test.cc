// A link in a message shows only what its holder may see now.
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

constexpr const char* kPrivateRoute = R"({
    "people": {"kim": {"contacts": [{"ntfy": "kim"}]}},
    "policies": {"managers": {"steps": [{"notify": [{"person": "kim"}]}]}},
    "rooms": {"ops": {"discord": "https://rooms.test/discord/ops"}},
    "services": {"shop": {"rooms": ["ops"],
                          "routes": [{"match": {"kind": "hr"}, "policy": "managers"}]}},
    "alerts": {"rules": [{"match": {"kind": "hr"}, "private": true, "lead": "U2"}]}})";

json fire_privately(Shop& team) {
  json answer = team.write("POST", "/alerts/generic", json::parse(R"({"key": "Disk",
      "title": "Payroll", "description": "Salaries leaked", "severity": "critical",
      "labels": {"kind": "hr"}})"),
                           {team.token});
  team.wait(5s);
  return answer;
}

TEST(PrivateLinks, AnEarlierPageDoesNotShowAPrivateFiring) {
  Shop team(kPrivateRoute);
  team.trigger("Disk");
  const std::vector<std::string> links{team.last("discord").link(), team.last("ntfy").link()};
  team.recover("Disk");
  fire_privately(team);
  for (const std::string& link : links)
    EXPECT_THAT(team.open("GET", link).body, AllOf(HasSubstr("Disk"), Not(HasSubstr("Salaries"))));
  EXPECT_THAT(team.open("GET", team.last("ntfy").link()).body, HasSubstr("Salaries"));
}

TEST(PrivateLinks, TheTitleIsHiddenOnceThePagedPersonHasLostAccess) {
  Shop team(kPrivateRoute);
  const std::string incident = "/incidents/" + fire_privately(team).value("incident", "");
  const std::string link = team.last("ntfy").link();
  EXPECT_THAT(team.open("POST", link).body, HasSubstr("Payroll"));
  team.write("PATCH", incident, {{"phase", "resolved"}});
  team.wait(1s);
  EXPECT_THAT(team.open("GET", link).body, Not(HasSubstr("Payroll")));
}

TEST(PrivateLinks, AnErrorSuggestsAHandleAndNoAddress) {
  Shop team(R"({"people": {"sue": {"email": "susan@example.com"}}})");
  EXPECT_THAT(team.call("GET", "/people/susan@example.org/contacts").reply.body,
              HasSubstr("did you mean sue?"));
}

}  // namespace
}  // namespace tests::paging
