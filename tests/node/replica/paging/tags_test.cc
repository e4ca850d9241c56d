// Monitors repeat a tag's name. Every value counts.
#include "tests/node/replica/paging/pager.h"

namespace tests::paging {
namespace {

// Returns the pages that one event causes under a rule that pages for `match`.
std::vector<std::string> pages_for_event(const char* match, const char* source, const char* body) {
  const json rule{{"match", json::parse(match)}, {"page", "checkout"}};
  Pager team(json{{"alerts", {{"rules", json::array({rule})}}}});
  EXPECT_LT(team.post_alerts(body, 0, source).status, 300);
  team.wait(1s);
  return team.received();
}

TEST(RepeatedTags, ARuleMatchesAnyValueInEveryNotation) {
  const std::pair<const char*, const char*> events[] = {
      {"zabbix", R"({"event_name": "Disk is full", "event_id": "1", "event_value": "1",
                     "event_tags": [{"tag": "scope", "value": "availability"},
                                    {"tag": "scope", "value": "capacity"}]})"},
      {"generic", R"({"title": "Disk is full", "labels": "scope:availability, scope:capacity"})"},
      {"generic",
       R"({"title": "Disk is full", "labels": ["scope:availability", "Scope:capacity"]})"},
      {"generic",
       R"({"title": "Disk is full", "labels": {"scope": ["availability", "capacity"]}})"},
      {"opsgenie", R"({"message": "Disk is full", "details": {"scope": "availability"},
                       "tags": ["scope:capacity"]})"}};
  for (const auto& [source, body] : events) {
    SCOPED_TRACE(body);
    EXPECT_THAT(pages_for_event(R"({"scope": "capacity"})", source, body), ElementsAre("ntfy ann"));
    EXPECT_THAT(pages_for_event(R"({"scope": ["notice", ""]})", source, body), IsEmpty());
  }
}

TEST(RepeatedTags, TheHighestSeverityCounts) {
  Pager team;
  team.post_alerts(R"({"title": "Down", "labels": "severity:info, severity:critical"})", 0,
                   "generic");
  team.wait(1s);
  EXPECT_EQ(team.only().severity, "1");
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann"));
}

TEST(RepeatedTags, ASenderCannotAddASecondSource) {
  EXPECT_THAT(pages_for_event(R"({"integration": "zabbix"})", "generic",
                              R"({"title": "Down", "labels": "Integration:zabbix"})"),
              IsEmpty());
}

}  // namespace
}  // namespace tests::paging
