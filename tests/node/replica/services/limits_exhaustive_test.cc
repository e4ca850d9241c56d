// Alerts keep working past the limits of stored documents. Reaching a limit takes hundreds of
// alerts, which is too slow under the sanitizers.
#include "slack/domain/alert/record.h"
#include "tests/node/replica/alerts/events.h"
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

TEST(AlertLimits, AlertsThatNeverEndDoNotFillTheDocumentOfPages) {
  Shop team(
      R"({"policies": {"checkout": {"steps": [{"notify": [{"person": "U1"}], "wait": "1s"}]}}})");
  team.trigger("Answered");
  const std::string link = team.last("ntfy").link();
  team.open("POST", link);
  for (std::size_t i = 0; i < slack::alerts::PageLimits().per_document; ++i)
    team.trigger("Stale" + std::to_string(i), "warning");
  team.wait(20s);
  EXPECT_THAT(team.open("GET", link).body, Not(HasSubstr("Answered")));
  EXPECT_EQ(team.listed("Answered")["attention"], "acknowledged");
  EXPECT_THAT(team.attentions(), Contains("muted").Times(slack::alerts::PageLimits().per_document));
  static_cast<void>(team.news());
  team.trigger("New");
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
}

TEST(AlertLimits, AKeyEndsAfterMoreFlapsThanATimelineLists) {
  Pager team;
  team.split_off(0);
  const auto report = [&](const std::string& status) {
    const json body{
        {"title", "Disk"}, {"key", "Disk"}, {"severity", "critical"}, {"status", status}};
    team.post_alerts(body.dump(), 0, "generic");
  };
  for (std::size_t i = 0; i < 505; ++i) {
    report("firing");
    report("resolved");
  }
  report("firing");
  team.wait(2s);
  EXPECT_THAT(team.attentions(), ElementsAre("escalating"));
  EXPECT_EQ(alerts::resolve_key(team, "Disk"), "updated");
  team.wait(70s);
  EXPECT_THAT(team.received(), Not(Contains("ntfy bob")));
}

}  // namespace
}  // namespace tests::paging
