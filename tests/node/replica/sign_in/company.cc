#include "tests/node/replica/sign_in/company.h"

namespace tests::sign_in {

Company::Company()
    : SignInTeam(json::parse(R"({
  "people": {"mia": {"name": "Mia Roy", "email": "mia@example.com"},
             "lou": {"name": "Lou Kim", "email": "lou@example.com", "zone": "Asia/Tokyo"},
             "max": {"email": "max@example.com"}, "oda": {"operator": true},
             "cy": {"slack": "U3", "contacts": [{"ntfy": "cy"}]}},
  "teams": {"pay": {"members": ["lou"], "managers": ["Mia@Example.com"]},
            "web": {"members": ["cy"], "managers": ["max"]}},
  "schedules": {
    "pay": {"team": "pay", "layers": [
      {"start": "2026-01-05", "period": {"months": 100}, "participants": ["LOU", "mia"]}]},
    "web": {"team": "web", "layers": [
      {"start": "2026-01-05", "period": {"weeks": 1}, "participants": ["cy"]}]}},
  "policies": {
    "pay": {"team": "pay", "steps": [{"notify": [{"schedule": "pay"}]},
                                     {"notify": [{"person": "mia"}]}]},
    "web": {"team": "web", "steps": [{"notify": [{"schedule": "web"}]}]}},
  "services": {"pay": {"team": "pay", "policy": "pay"}, "web": {"team": "web", "policy": "web"}}
})")) {}

std::string Company::refusal_of(const std::string& file) {
  const api::Answer answer = call("POST", "//apply", json::parse(file));
  EXPECT_EQ(answer.status, 400) << file;
  return answer.body.value("error", "");
}

api::Via Company::as(const std::string& person) {
  std::string& cookie = cookies_[person];
  if (cookie.empty()) cookie = person == "guest" ? sign_in_from_slack("U4") : by_operator(person);
  EXPECT_NE(cookie, "") << person;
  return {cookie};
}

}  // namespace tests::sign_in
