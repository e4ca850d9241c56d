// Laws of collect() and assess(), on records and pages that are built in memory.
#include <gtest/gtest.h>

#include <algorithm>
#include <random>

#include "slack/domain/alert/collect.h"
#include "slack/domain/alert/decide/attention.h"
#include "slack/runtime/feature/packed.h"

namespace slack::alerts {
namespace {

using namespace std::chrono_literals;

constexpr crdt::WallTime kFiredAt{1'000'000h};

// A SEV1 of the service "shop", which pages the policies "web" and "data".
struct AssessedRecord {
  AssessedRecord() {
    record.details = AlertDetails{.severity = routing.severity};
    record.listings = {{.start = kFiredAt,
                        .group = "",
                        .incident = home.id.name(),
                        .actor = "@alerts/generic",
                        .triggered = kFiredAt,
                        .severity = routing.severity,
                        .pattern = {.is_from_start = true}}};
  }

  // Names a running page in the record. The caller decides when the page arrives.
  Page name_page(const std::string& policy, std::size_t severity = 0) {
    const std::uint32_t number = record.next_number();
    record.pages.push_back({.page = std::to_string(number),
                            .incident = home.id.name(),
                            .policy = policy,
                            .version = {kFiredAt, {}, config.settings.severities.at(severity).name},
                            .number = number});
    Page page;
    page.id = record.pages.back().page;
    page.start = {policy, "", "", kFiredAt};
    page.steps = {{kFiredAt, 300, "U1 "}};
    return page;
  }

  Collected receive(std::vector<Page> pages) {
    home = {.id = home.id, .is_readable = true, .pages = std::move(pages)};
    return collect(
        record, [&](const std::string&) -> const IncidentFacts& { return home; }, config, kFiredAt);
  }

  [[nodiscard]] Assessment result() const {
    const AppSettings settings;
    const PeerView peer{
        kFiredAt + 2min, settings, {}, [](const std::string&) { return crdt::Document(); }, {}};
    const oncall::Maintenance maintenance(peer, {}, {});
    const std::optional policy = oncall::Policy{{{{"U1"}}, {{"U2"}}}};
    const Reach reach{{{"U1"}, {"U2"}}};
    const auto policy_of = [&](const auto&) -> const std::optional<oncall::Policy>& {
      return policy;
    };
    return assess(record, routing,
                  {.now = peer.now,
                   .config = config,
                   .maintenance = maintenance,
                   .policy = policy_of,
                   .reach = [&](const auto&) -> const Reach& { return reach; },
                   .past = [](crdt::WallTime time) { return time; },
                   .leaves_at = [](const auto&) { return std::nullopt; },
                   .goes_away = [](const auto&) { return std::nullopt; }});
  }

  AlertConfig config;
  Routing routing{config.settings.severities.front().name, {"data", "web"}};
  IncidentFacts home{Home::of_service("shop")};
  AlertRecord record{"alert/k/1"};
};

auto decision_of(const Assessment& result) {
  std::string needs;
  for (const PageNeed& need : result.needs)
    needs += need.target + pack(need.step) + pack(need.follows);
  return std::tuple(result.attention, result.silence, needs);
}

// Each page has an answer. Some are about a lower severity, and some have the same time.
std::vector<Page> draw_answered_pages(AssessedRecord& alert, std::mt19937& random) {
  std::vector<Page> pages;
  for (int i = 0; i < 6; ++i) {
    Page& page = pages.emplace_back(alert.name_page(i % 2 == 0 ? "web" : "data", random() % 4 / 3));
    const Answer answer{static_cast<Answer::Kind>(random() % 6), kFiredAt + 1s * (1 + random() % 5),
                        "U" + std::to_string(i), 1min * (random() % 10)};
    page.stopped = random() % 2 == 0;
    if (page.stopped) {
      page.other_answer = answer;
    } else {
      page.acknowledgements = {{answer.at, answer.by}};
    }
  }
  return pages;
}

TEST(AssessLaws, NeitherTheOrderOfPagesNorTheirRemovalChangesTheResult) {
  std::set<Attention> seen;
  for (unsigned seed = 1; seed <= 300; ++seed) {
    std::mt19937 random(seed);
    AssessedRecord together;
    std::vector<Page> pages = draw_answered_pages(together, random);
    AssessedRecord one_by_one = together;
    together.receive(pages);
    ASSERT_TRUE(together.receive(pages).empty()) << seed;
    std::shuffle(pages.begin(), pages.end(), random);
    for (const Page& page : pages) one_by_one.receive({page});
    one_by_one.receive({});
    const Assessment result = together.result();
    ASSERT_TRUE(decision_of(one_by_one.result()) == decision_of(result)) << seed;
    ASSERT_EQ(result.silence.has_value(), result.attention < Attention::kEscalating) << seed;
    seen.insert(result.attention);
  }
  EXPECT_EQ(seen, (std::set{Attention::kAcknowledged, Attention::kMuted, Attention::kEscalating}));
}

TEST(AssessLaws, APageThatThePeerLacksReplacesOnlyOneThatHasStoppedOrWasAnswered) {
  AssessedRecord alert;
  alert.routing.policies = {"web"};
  Page first = alert.name_page("web");
  const Page second = alert.name_page("web");
  alert.receive({first});
  EXPECT_EQ(alert.result().kept.at(0).id, first.id);
  alert.receive({first, second});
  EXPECT_EQ(alert.result().kept.at(0).id, second.id);

  for (const bool is_stopped : {false, true}) {
    alert.record.pages.back().follows = is_stopped ? crdt::WallTime() : kFiredAt;
    first.stopped = is_stopped;
    alert.receive({first});
    EXPECT_TRUE(alert.result().kept.empty());
    EXPECT_TRUE(alert.result().needs.at(0).is_doubtful);
  }
}

TEST(AssessLaws, AnAcknowledgementOfAnEarlierReleaseCountsFromItsConversion) {
  AssessedRecord alert;
  alert.record.listings.back().pattern = {};
  alert.record.answers = {
      {version_of(alert.record, alert.routing), 1, {.at = kFiredAt - 900h, .by = "U1"}}};
  EXPECT_FALSE(alert.receive({}).empty());
  EXPECT_TRUE(alert.receive({}).empty());
  EXPECT_EQ(alert.result().until, kFiredAt + 24h);
}

// The firing has begun an hour after the one that was answered.
Assessment assess_stored(const ReportPattern& pattern, const Answer& answer) {
  AssessedRecord alert;
  Listing listing = alert.record.current();
  listing.pattern = pattern;
  crdt::Document document;
  crdt::Edit edit(document, {1}, {crdt::request_id_of({"report"}), ""}, {1});
  write_listing(edit, {}, listing);
  write_details(edit, alert.record.details.value());
  write_resolution(edit, {}, {.at = kFiredAt - 1h});
  edit.write("ack", pack(RecordedAnswer{{kFiredAt - 2h, {}, listing.severity}, 1, answer}));
  document.apply(edit.finish());
  alert.record = read_record(alert.record.key, document);
  return alert.result();
}

TEST(StoredAnswers, ThoseOfTheLastReleaseCoverTheFiringThatTheyCovered) {
  const Answer snooze{Answer::Kind::kSnooze, kFiredAt - 2h, "U1", 8h};
  const Answer acknowledgement{.at = kFiredAt - 2min, .by = "U1"};
  ReportPattern pattern{.is_from_start = true, .episode_began = kFiredAt};
  EXPECT_EQ(assess_stored(pattern, snooze).attention, Attention::kMuted);
  EXPECT_EQ(assess_stored(pattern, acknowledgement).attention, Attention::kEscalating);
  pattern.has_episodes = true;
  EXPECT_EQ(assess_stored(pattern, snooze).attention, Attention::kEscalating);
  pattern = {.is_from_start = true, .episode_began = kFiredAt - 3h, .released_flaps = 3};
  EXPECT_EQ(assess_stored(pattern, acknowledgement).attention, Attention::kAcknowledged);
}

TEST(StoredAnswers, EachPolicyKeepsItsLatestOnes) {
  RecordedAnswers answers;
  const auto add = [&](const std::string& policy, std::uint32_t number) {
    return add_answer(
        answers,
        {.number = number, .given = {.at = kFiredAt + 1s * number, .by = "U1"}, .policy = policy});
  };
  EXPECT_TRUE(add("data", 1));
  for (std::uint32_t number = 2; number < 3 * kAnswersKept; ++number)
    EXPECT_TRUE(add("web", number));
  EXPECT_FALSE(add("web", 2));
  EXPECT_FALSE(add("data", 1));
  EXPECT_EQ(answers.size(), kAnswersKept + 1);
  EXPECT_EQ(answers.front().policy, "data");
}

// Its alert pages "web", and was firing under release 0.3.0.
struct InheritedRecord : AssessedRecord {
  InheritedRecord() {
    record.listings.back().pattern = {};
    record.details.value().fixed_policies = {"web"};
  }

  // Whether it is listed as stale. Fails if it then needs a page.
  bool is_stale() {
    routing = routing_of(record, config);
    const Assessment now = result();
    EXPECT_EQ(now.state, AlertState::kFiring);
    if (!now.silence || now.silence->reason != Silence::Reason::kStale) return false;
    EXPECT_TRUE(now.needs.empty());
    return true;
  }
};

TEST(StoredSilence, APageThatHadEndedIsNotRepeatedUntilSomethingChanges) {
  InheritedRecord ended;
  ended.name_page("web", 1);
  ended.record.details.value().severity = ended.config.settings.severities.at(1).name;
  EXPECT_FALSE(ended.is_stale());
  InheritedRecord stopped = ended;
  stopped.record.pages.back().outcome = Progress{.is_waiting = false, .is_stopped_for_good = true};
  EXPECT_TRUE(stopped.is_stale());
  ended.record.pages.back().had_ended = true;
  EXPECT_TRUE(ended.is_stale());

  InheritedRecord risen = ended;
  risen.record.details.value().severity = risen.config.settings.severities.front().name;
  EXPECT_FALSE(risen.is_stale());
  EXPECT_EQ(risen.result().needs.size(), 1U);
  InheritedRecord running = ended;
  running.receive({running.name_page("web", 1)});
  EXPECT_FALSE(running.is_stale());
  EXPECT_EQ(running.result().attention, Attention::kEscalating);
  ended.record.answers = {
      {version_of(ended.record, ended.routing), 2, {.at = kFiredAt + 1s, .by = "U1"}}};
  EXPECT_FALSE(ended.is_stale());
  EXPECT_EQ(ended.result().attention, Attention::kAcknowledged);
}

TEST(StoredSilence, AnAlertThatWasClosedBeforeItHadARecordPagesOnlyInItsNextFiring) {
  InheritedRecord alert;
  alert.record.closure = Closure{.version = version_of(alert.record, alert.routing),
                                 .at = kFiredAt - 900h,
                                 .is_reported_again = true};
  EXPECT_FALSE(alert.is_stale());
  alert.record.closure->had_ended = true;
  EXPECT_TRUE(alert.is_stale());
  alert.record.end.at = kFiredAt + 1s;
  alert.record.listings.back().start = alert.record.listings.back().triggered = kFiredAt + 2s;
  EXPECT_FALSE(alert.is_stale());
  EXPECT_EQ(alert.result().needs.size(), 1U);
}

}  // namespace
}  // namespace slack::alerts
