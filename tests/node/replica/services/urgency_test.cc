// An alert that is not urgent, or that ends soon, wakes nobody.
#include "crdt/base/rng.h"
#include "slack/base/text/calendar.h"
#include "slack/domain/oncall/service.h"
#include "tests/node/replica/services/shop.h"
#include "tests/support/seed.h"

namespace tests::paging {
namespace {

void open_between(Shop& team, crdt::WallTime from, crdt::WallTime to) {
  const auto clock = [](crdt::WallTime time) { return slack::timestamp_text(time).substr(11, 5); };
  const json hours{{"zone", "UTC"}, {"from", clock(from)}, {"to", clock(to)}};
  team.apply({{"services", {{"shop", {{"policy", "checkout"}, {"hours", hours}}}}}});
}

TEST(Urgency, AQuietAlertTellsOnePersonQuietlyOnceADay) {
  Shop team(R"({"safeguards": {"fallback": "managers", "repeat_after": "2m"},
      "people": {"U1": {"contacts": [{"pushover": "ann"}, {"voice": "+15005550001"},
                                     {"ntfy": "ann", "urgent_only": true},
                                     {"sms": "+15005550001", "urgent_only": false}]}}})");
  team.trigger("Disk", "warning");
  team.wait(6min);
  EXPECT_THAT(team.news(), UnorderedElementsAre("pushover ann", "sms +15005550001"));
  EXPECT_EQ(team.last("pushover").fields["priority"], "0");
  const json alert = team.listed("Disk");
  EXPECT_EQ(alert["urgent"], false);
  EXPECT_EQ(alert["attention"], "muted");
  team.stop_until(team.now() + 24h);
  team.wait(40s);
  EXPECT_THAT(team.news(), SizeIs(2));
}

TEST(Urgency, AQuietAlertThatReachesNobodyGoesOn) {
  Shop team(R"({"people": {"U1": {"contacts": [{"slack": true, "urgent_only": true}]}}})");
  team.trigger("Disk", "warning");
  team.wait(65s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy bob"));
}

TEST(Urgency, ADirectMessageDoesNotDropThePushOfAReassignedQuietAlert) {
  Shop team(R"({"people": {"U3": {"contacts": [{"ntfy": "cy", "after": "90s"}]}}})");
  team.trigger("Disk", "warning");
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  team.say("Disk", "reassign managers");
  team.wait(100s);
  EXPECT_THAT(team.news(), Contains("ntfy cy"));
}

TEST(Urgency, AQuietAlertWaitsForTheHoursAndAnUrgentOneDoesNot) {
  Shop team;
  const auto opening = std::chrono::floor<std::chrono::minutes>(team.now() + 4min);
  open_between(team, opening, opening + 1h);
  team.trigger("Waits", "warning");
  team.trigger("Recovers", "warning");
  team.trigger("Rises", "warning");
  EXPECT_THAT(team.news(), IsEmpty());
  EXPECT_EQ(team.listed("Waits")["attention"], "muted");
  EXPECT_EQ(team.listed("Waits")["attention_until"], slack::timestamp_text(opening));
  team.recover("Recovers");
  for (const auto& [key, severity] : {std::pair("Rises", "error"), {"Unrated", ""}}) {
    team.trigger(key, severity);
    EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
    EXPECT_EQ(team.last("ntfy").fields["priority"], 5);
    team.recover(key);
  }
  team.wait(4min);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  EXPECT_THAT(team.last("ntfy").fields.value("title", ""), HasSubstr("Waits"));
}

TEST(Urgency, AnAlertThatBecomesUrgentPagesAtOnce) {
  Shop team;
  team.trigger("Answered", "warning");
  team.open("POST", team.last("ntfy").link());
  team.trigger("Unrated", "warning");
  team.say("Unrated", "ack");
  team.trigger("Edited", "warning");
  static_cast<void>(team.news());
  const auto expect_ring = [&](const std::string& title) {
    EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
    EXPECT_EQ(team.last("ntfy").fields["priority"], 5);
    EXPECT_THAT(team.last("ntfy").fields.value("title", ""), HasSubstr(title));
  };
  team.trigger("Answered", "critical");
  expect_ring("Answered");
  team.trigger("Unrated", "");
  expect_ring("Unrated");
  team.apply(json::parse(
      R"({"services": {"shop": {"policy": "checkout", "urgent": ["critical", "SEV2", "sev3"]}}})"));
  team.wait(1s);
  expect_ring("Edited");
}

TEST(Urgency, APolicysDelayHidesABlipButNotAFlappingAlert) {
  Shop team(R"({"policies": {"checkout": {"delay": "30s"}}})");
  team.trigger("Blip");
  team.wait(20s);
  team.recover("Blip");
  team.wait(1min);
  team.trigger("Blip");
  team.wait(25s);
  EXPECT_THAT(team.news(), IsEmpty());
  team.wait(5s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  team.recover("Blip");
  for (int i = 0; i < 4; ++i) {
    team.trigger("Flap");
    team.wait(5s);
    team.recover("Flap");
    team.wait(4s);
  }
  EXPECT_THAT(team.news(), Contains("ntfy ann"));
  for (int i = 0; i < 2; ++i) {
    team.trigger("Slow");
    team.wait(22s);
    team.recover("Slow");
    team.wait(10s);
  }
  EXPECT_THAT(team.news(), Contains("ntfy ann"));
}

TEST(Urgency, HoursAgreeWithAMinuteByMinuteSearch) {
  crdt::Rng rng(seed_of(1));
  const slack::ZoneLookup utc = [](const std::string&, crdt::WallTime) {
    return std::optional(0s);
  };
  for (int i = 0; i < 200; ++i) {
    const auto minutes = [&](std::uint64_t count) {
      return std::chrono::minutes(rng.below(count));
    };
    const slack::oncall::Restriction hours{1 + rng.below(127), minutes(1440), minutes(1441)};
    const auto is_open = [&](std::chrono::minutes time) {
      const auto opens_on = [&](std::chrono::minutes at) {
        return hours.days.test((at / 24h + 4) % 7);
      };
      const auto clock = time % 24h;
      if (hours.from < hours.to) return opens_on(time) && clock >= hours.from && clock < hours.to;
      return (opens_on(time) && clock >= hours.from) || (opens_on(time - 24h) && clock < hours.to);
    };
    const std::chrono::minutes now = 48h + minutes(20'000);
    std::chrono::minutes expected = now;
    while (!is_open(expected)) ++expected;
    ASSERT_EQ((slack::oncall::Hours{"UTC", {hours}}.next_opening(utc, crdt::WallTime(now))),
              crdt::WallTime(expected));
  }
}

TEST(Urgency, HoursFollowTheirZoneAndCanSpanMidnight) {
  const auto at = [](const char* text) { return slack::parse_rfc3339(text).value(); };
  const slack::ZoneLookup berlin = [&](const std::string&, crdt::WallTime time) {
    return std::optional<std::chrono::seconds>(time < at("2026-10-25T01:00:00Z") ? 2h : 1h);
  };
  const slack::oncall::Hours office{"Europe/Berlin", {{0b0111110, 9h, 17h}}};
  EXPECT_EQ(office.next_opening(berlin, at("2026-10-23T14:59:59Z")), at("2026-10-23T14:59:59Z"));
  EXPECT_EQ(office.next_opening(berlin, at("2026-10-23T15:00:00Z")), at("2026-10-26T08:00:00Z"));
  const slack::oncall::Hours friday_night{"Europe/Berlin", {{0b0100000, 22h, 6h}}};
  EXPECT_EQ(friday_night.next_opening(berlin, at("2026-10-24T03:00:00Z")),
            at("2026-10-24T03:00:00Z"));
  EXPECT_EQ(friday_night.next_opening(berlin, at("2026-10-24T04:00:00Z")),
            at("2026-10-30T21:00:00Z"));
}

}  // namespace
}  // namespace tests::paging
