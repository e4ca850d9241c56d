// What people type and paste into settings is read as they meant it, or refused with advice.
#include "slack/base/json/json_file.h"
#include "slack/base/json/yaml_writer.h"
#include "tests/node/replica/sign_in/company.h"

namespace tests::sign_in {
namespace {

TEST(TypedForms, APhoneNumberLosesOnlyTheZeroThatIsNotDialed) {
  Company team;
  for (const auto& [typed, dialed] : std::map<std::string, std::string>{
           {"+44 020 7946 0958", "+442079460958"},
           {"+49 0171 1234567", "+491711234567"},
           {"+353 087 1234567", "+353871234567"},
           {"+39 06 1234 5678", "+390612345678"},
           {"+420 601 123 456", "+420601123456"},
           {"\\u202a+1\\u00a0500\\u2011555\\u20110001\\u202c\\u200e", "+15005550001"}}) {
    const json body = json::parse(R"({"contacts": [{"sms": ")" + typed + "\"}]}");
    EXPECT_EQ(team.write("PUT", "/people/lou/contacts", body)["contacts"][0]["sms"], dialed);
  }
}

TEST(TypedForms, ARefusalSaysWhatToWrite) {
  Company team;
  for (
      const auto& [file, advice] : std::map<std::string, std::string>{
          {R"({"people": {"kim": {"contacts": [{"sms": "+1500555000"}]}}})", "10 digits"},
          {R"({"people": {"kim": {"contacts": [{"webhook": "No"}]}}})", "leave this contact out"},
          {R"({"people": {"kim": {"deactivated": true}}})", "such as \"2026-"},
          {R"({"heartbeats": {"bills": {"every": "1M"}}})", "write 1m or 30d"},
          {R"({"services": {"pay": {"policy": "pay", "close_after": "2 M"}}})", "2m or 60d"},
          {R"({"services": {"pay": {"policy": "pay", "hours": {"zone": "UTC", "days": ["mon"]}}}})",
           "from: expected a time of day"},
          {R"({"alerts": {"rules": [{"match": {"v": 1.10}}]}})", "put quotes"}}) {
    EXPECT_THAT(team.refusal_of(file), HasSubstr(advice));
  }
  team.apply(json::parse(R"({"heartbeats": {"bills": {"every": "30M"}}})"));
}

TEST(TypedForms, APreviewReadsDaysAndPeriodsAsApplyDoes) {
  Company team;
  const auto shifts = [&](const json& days) {
    json schedule = json::parse(R"({"layers": [{"start": "2026-01-05", "period": "1 day",
        "participants": ["lou"], "restrictions": [{"from": "09:00", "to": "17:00"}]}]})");
    schedule["layers"][0]["restrictions"][0]["days"] = days;
    team.apply({{"schedules", {{"days", schedule}}}});
    json list = team.write("POST", "/schedules/days/preview", schedule)["shifts"];
    return json(list.begin() + 1, list.end() - 1);
  };
  const json expected = shifts({"mon", "tue", "wed", "thu", "fri"});
  EXPECT_EQ(shifts("weekdays"), expected);
  EXPECT_EQ(shifts(json::array({"Mon\u2013Fri"})), expected);
  EXPECT_NE(shifts("weekends"), expected);
}

TEST(TypedForms, AQuotedKeyIsText) {
  const json labels{{"<<", "left"}};
  EXPECT_EQ(slack::parse_edited_file(slack::yaml_entry("match", labels)).value().at("match"),
            labels);
}

}  // namespace
}  // namespace tests::sign_in
