// The spellings that releases have stored, and their kinds.
#include "slack/base/ids/person_id.h"

#include <gtest/gtest.h>

#include <tuple>

namespace slack {
namespace {

TEST(PersonId, TheSpellingDeterminesTheKindAndTheName) {
  using Kind = PersonId::Kind;
  const std::string service = PersonId::of_pagerduty_service("shop");
  const std::string token = PersonId::of_token("deploy");
  const std::string too_long(33, 'U');
  const std::tuple<std::string_view, Kind, std::string_view> cases[] = {
      {"U012AB3CD", Kind::kSlackUser, "U012AB3CD"},
      {"W1", Kind::kSlackUser, "W1"},
      {"S012AB3CD", Kind::kSlackGroup, "S012AB3CD"},
      {"@deploy", Kind::kToken, "deploy"},
      {token, Kind::kToken, "deploy"},
      {"@pagerduty/shop", Kind::kPagerDutyService, "shop"},
      {service, Kind::kPagerDutyService, "shop"},
      {"", Kind::kInvalid, ""},
      {"payments", Kind::kInvalid, "payments"},
      {"C012AB3CD", Kind::kInvalid, "C012AB3CD"},
      {"U1/contacts", Kind::kInvalid, "U1/contacts"},
      {too_long, Kind::kInvalid, too_long}};
  for (const auto& [spelling, kind, name] : cases) {
    const PersonId id(spelling);
    EXPECT_EQ(id.kind(), kind) << spelling;
    EXPECT_EQ(id.name(), name);
    EXPECT_EQ(id.is_person(), kind == Kind::kSlackUser) << spelling;
  }
}

}  // namespace
}  // namespace slack
