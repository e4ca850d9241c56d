// The checks of paging, on stories that no cluster has produced.
#include <gtest/gtest.h>

#include <utility>

#include "simulation/paging/escalation_checks.h"
#include "simulation/paging/message_checks.h"

namespace simulation {
namespace {

// One peer that has each request at once. The key k1 of the team "ops" fires at 0:05.
class PagingStory {
 public:
  explicit PagingStory(Time end) {
    for (Time at{}; at <= end; at += kMomentEvery) {
      ledger.moments.push_back({.at = at,
                                .clock = {kRunBegins + at, kRunBegins + at},
                                .peers = {{true, true, Time{}, ProviderState::kWorks, {{0}}}}});
    }
    step({PagingAction::kConfigure, 1s});
    step({PagingAction::kTrigger, 5s, "k1"});
  }

  PagingAttempt& step(const PagingStep& step) {
    plan_.paging.push_back(step);
    const ClockRange clock{kRunBegins + step.at, kRunBegins + step.at};
    return ledger.attempts.emplace_back(
        PagingAttempt{step, 0, step.at, step.at + 1ms, true, clock, {{0}}, {0, 0}});
  }

  PagingStory& page(Time at, const std::string& person) {
    ledger.messages.push_back({at, 0, true, to_text(at), person, "first", {{"k1", {"id"}}}});
    return *this;
  }

  std::optional<Check> missing() {
    return check_of(check_escalations(sent_alerts_of(plan_), ledger, coverage));
  }
  std::optional<Check> needless() {
    return check_of(check_page_messages(sent_alerts_of(plan_), ledger, coverage));
  }
  std::optional<Check> listed(const std::set<std::string>& titles,
                              const std::string& shown = "escalating") {
    ListedAttentions listed;
    for (const std::string& title : titles) listed[title] = shown;
    return check_of(check_listed_alerts(sent_alerts_of(plan_), ledger, 0, listed, coverage));
  }

  PagingLedger ledger;
  Coverage coverage;

 private:
  Plan plan_;
};

TEST(PagingChecks, DemandEachStepTheFallbackAndTheNextRoundWithinTheBound) {
  EXPECT_EQ(PagingStory(12s).page(9s, "U1").missing(), std::nullopt);
  EXPECT_EQ(PagingStory(12s).page(10s, "U1").missing(), Check::kDuePageIsSent);
  PagingStory story(57s);
  EXPECT_EQ(story.page(5s, "U1").missing(), Check::kDuePageIsSent);
  EXPECT_EQ(story.page(15s, "U4").missing(), Check::kUnansweredAlertPagesAgain);
  EXPECT_EQ(story.page(25s, "U9").missing(), Check::kUnansweredAlertPagesAgain);
  EXPECT_EQ(story.page(51s, "U2").missing(), std::nullopt);
  EXPECT_EQ(story.needless(), std::nullopt);
}

TEST(PagingChecks, CountAnOutageAsAnExcuseOnlyWhileItLasts) {
  for (const auto& [at, check] : {std::pair(13s, std::optional<Check>()),
                                  std::pair(17s, std::optional(Check::kDuePageIsSent))}) {
    PagingStory story(18s);
    for (PagingMoment& moment : story.ledger.moments) {
      if (moment.at < 12s) moment.peers[0].provider = ProviderState::kRefuses;
    }
    EXPECT_EQ(story.page(at, "U1").missing(), check);
    EXPECT_GT(story.coverage.count(Check::kDuePageIsSent).excused, 0U);
  }
}

TEST(PagingChecks, GiveAPeerMoreTimeOnlyWhenItsLinksReturn) {
  const auto missing = [](Time returns, Time paged) {
    PagingStory story(17s);
    for (PagingMoment& moment : story.ledger.moments) {
      moment.peers[0].cut_off_from = 0s;
      moment.peers[0].cut_off_until = std::min(moment.at, returns);
    }
    return story.page(paged, "U1").missing();
  };
  EXPECT_EQ(missing(6s, 13s), std::nullopt);
  EXPECT_EQ(missing(6s, 15s), Check::kDuePageIsSent);
  EXPECT_EQ(missing(1min, 13s), Check::kDuePageIsSent);
}

TEST(PagingChecks, DemandThatOnlyACutOffPeerSaysSo) {
  for (const bool is_alone : {false, true}) {
    for (const bool says_so : {false, true}) {
      PagingStory story(22s);
      for (PagingMoment& moment : story.ledger.moments)
        moment.peers[0].alone_since = is_alone ? Time{} : Time::max();
      story.page(20s, "U4").ledger.messages.back().says_cut_off = says_so;
      EXPECT_EQ(story.needless(),
                is_alone == says_so ? std::nullopt : std::optional(Check::kCutOffPeerSaysSo));
    }
  }
}

TEST(PagingChecks, RefuseTheWrongPersonAndTheWrongTime) {
  for (const char* person : {"U2", "U4", "U6", "U9"}) {
    EXPECT_EQ(PagingStory(9s).page(6s, person).needless(), Check::kOnlyRightPersonIsPaged);
  }
  PagingStory story(9s);
  story.step({PagingAction::kLeave, 5s, "U1"});
  EXPECT_EQ(story.page(6s, "U1").needless(), Check::kOnlyRightPersonIsPaged);
}

TEST(PagingChecks, LetAnAnswerCoverOneSeverityUntilItsTimeout) {
  const auto answered = [](Time end) {
    PagingStory story(end);
    story.page(5s, "U1").step({PagingAction::kAnswer, 7s, "k1"});
    return story;
  };
  EXPECT_EQ(answered(30s).missing(), std::nullopt);
  EXPECT_EQ(answered(33s).missing(), Check::kDuePageIsSent);
  EXPECT_EQ(answered(30s).page(15s, "U4").needless(), Check::kNoPageAfterAcknowledgement);
  PagingStory raised = answered(15s);
  raised.step({.action = PagingAction::kTrigger, .at = 9s, .name = "k1", .critical = true});
  EXPECT_EQ(raised.missing(), Check::kDuePageIsSent);
}

TEST(PagingChecks, RefuseASilenceThatNobodyHasCaused) {
  PagingStory story(9s);
  for (const char* shown : {"", "acknowledged", "stale", "not_urgent"})
    EXPECT_EQ(story.listed({"k1"}, shown), Check::kSilenceHasAReason) << shown;
  story.page(5s, "U1").step({PagingAction::kAnswer, 7s, "k1"});
  EXPECT_EQ(story.listed({"k1"}, "acknowledged"), std::nullopt);
}

TEST(PagingChecks, BoundTheCopiesOfAMessageUnderFaults) {
  PagingStory story(9s);
  for (PagingMoment& moment : story.ledger.moments) moment.troubled_at = moment.at;
  EXPECT_EQ(story.page(6s, "U1").page(6s, "U1").needless(), std::nullopt);
  EXPECT_EQ(story.page(6s, "U1").needless(), Check::kPageIsSentOnce);
}

TEST(PagingChecks, StillDemandAnAlertThatAPartitionHidFromItsIncidentsResolver) {
  for (const bool is_split : {false, true}) {
    PagingStory story(25s);
    for (PagingMoment& moment : story.ledger.moments) {
      moment.peers.push_back({.side = {!is_split, true}});
    }
    story.page(5s, "U1").step({PagingAction::kClose, 7s, "k1"}).peer = 1;
    EXPECT_EQ(story.missing(), is_split ? std::optional(Check::kDuePageIsSent) : std::nullopt);
  }
}

TEST(PagingChecks, FollowTheLastEventOfAKeyUnlessItsOrderIsUnknown) {
  PagingStory story(20s);
  EXPECT_EQ(story.listed({}), Check::kAlertFiresUntilResolved);
  story.step({PagingAction::kResolve, 7s, "k1"});
  EXPECT_EQ(story.listed({"k1"}), Check::kResolvedKeyDoesNotFire);
  EXPECT_EQ(story.page(9s, "U1").needless(), Check::kPageStopsWithItsAlerts);
  story.step({PagingAction::kTrigger, 12s, "k1"}).before = {};  // Its peer lacks the resolution.
  EXPECT_EQ(story.listed({}), Check::kAlertFiresUntilResolved);
  story.ledger.attempts[2].clock.high += 1min;
  EXPECT_EQ(story.listed({}), std::nullopt);
  EXPECT_EQ(story.coverage.count(Check::kAlertFiresUntilResolved).excused, 1U);
}

TEST(PagingChecks, AllowASecondDeliveryOnlyToAPeerThatLagsBehindTheFirstSender) {
  for (const auto& [lags_since, check] :
       {std::pair(20s + 0ms, std::optional<Check>()), {20750ms, Check::kPageIsSentOnce}}) {
    PagingStory story(22s);
    for (PagingMoment& moment : story.ledger.moments) {
      moment.peers.push_back(moment.peers[0]);
      if (moment.at >= lags_since) moment.peers[0].holdings = {{1}};
    }
    story.page(20s, "U4").page(21s, "U4");
    story.ledger.messages[1].id = story.ledger.messages[0].id;
    story.ledger.messages[1].sender = 1;
    EXPECT_EQ(story.needless(), check);
  }
}

TEST(PagingChecks, LetAKeyThatFiresAgainPageJustAfterItsWindow) {
  PagingStory story(25s);
  story.step({.action = PagingAction::kTrigger, .at = 6s, .name = "k2", .zones = {"red"}});
  story.step(
      {.action = PagingAction::kStart, .at = 7s, .name = "w1", .zones = {"red"}, .lasts = 10s});
  story.page(23s, "U1").page(24s, "U1");
  for (PageMessage& message : story.ledger.messages) {
    message.alerts = {{"k2", {"id"}}};
    message.pages = {message.id};
  }
  EXPECT_EQ(story.needless(), Check::kWindowHoldsAlertOnce);
  // At the moments of both messages, a resolution has been sent and has not been answered.
  story.step({PagingAction::kResolve, 22900ms, "k2"}).done = 25s;
  story.step({.action = PagingAction::kTrigger, .at = 23900ms, .name = "k2", .zones = {"red"}});
  EXPECT_EQ(story.needless(), std::nullopt);
}

}  // namespace
}  // namespace simulation
