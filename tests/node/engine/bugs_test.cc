// What a bug in a handler does to its request, to other requests and to pages.
#include <stdexcept>

#include "crdt/base/check.h"
#include "slack/features.h"
#include "slack/runtime/feature/long_work.h"
#include "slack/workspace/feature/slack_feature.h"
#include "tests/node/replica/paging/pager.h"

namespace tests::paging {
namespace {

// POST /api/v1/bugs/HOW stores a document, and then fails in that way.
class BuggyFeature final : public slack::SlackFeature, private slack::work::Ticker {
 public:
  explicit BuggyFeature(const bool& fails_always) : fails_always_(fails_always) {}

  slack::Manifest manifest() const override { return {.name = "buggy"}; }
  std::vector<slack::Route> routes() override {
    return {{"POST",
             "/api/v1/bugs/{}",
             slack::Access::kOperator,
             "Fail",
             std::bind_front(&BuggyFeature::serve, this),
             {"n"}}};
  }
  slack::SlackManifest slack_manifest() const override { return {.commands = {{"/bug"}}}; }
  void start(slack::FeatureContext& context) override { context_ = &context; }
  std::string document_key(const slack::Request&) const override { return "bugs/slack"; }

  slack::Outcome handle(slack::FeatureContext&, const slack::Request&,
                        const std::string&) override {
    store("slack");
    throw std::out_of_range("in a command");
  }

  void serve(const slack::RouteRequest& request, const slack::Respond& respond) {
    const std::string how(request.parts.at(0));
    if (how == "tick" || how == "later") {
      fails_at_ = context_->now().steady + (how == "later" ? 100ms : 0ms);
      return;
    }
    if (how == "part") {
      static constexpr slack::LongKind kKind{"too many"};
      return slack::in_parts(*context_, kKind, respond, [parts = 0](slack::Budget&) mutable {
        ++parts;
        CHECK(parts < 3);
        return std::nullopt;
      });
    }
    store(how);
    respond(slack::json_response(context_->document_keys("bugs/", "", 10)));
    CHECK(how != "check");
    if (how == "throw") throw std::out_of_range("in a route");
  }

  slack::work::Workers workers() override { return {this}; }

  std::optional<crdt::Instant> tick() override {
    if (!fails_always_ && (!fails_at_ || context_->now().steady < *fails_at_)) return fails_at_;
    store("tick");
    throw std::out_of_range("in a tick");
  }

 private:
  void store(const std::string& name) {
    context_->update("bugs/" + name, context_->now().wall,
                     [](crdt::Edit& edit) { edit.write("half", "written"); });
  }

  const bool& fails_always_;
  slack::FeatureContext* context_ = nullptr;
  std::optional<crdt::Instant> fails_at_;
};

// Only the first peer runs, so that no other can page in its place.
struct HandlerBugs : testing::Test {
  HandlerBugs() {
    for (std::size_t peer = 0; peer < cluster.size(); ++peer) cluster.crash(peer);
    cluster.config(0).make_features = [this] {
      slack::Features features = slack::make_features();
      features.push_back(std::make_unique<BuggyFeature>(fails_always));
      return features;
    };
    cluster.config(0).utc_offset = [](const std::string& zone, crdt::WallTime) {
      CHECK(zone != "Europe/Berlin");
      return std::optional(0s);
    };
    cluster.start(0);
    cluster.driver(0).survive_bugs();
  }

  node::HttpRequest post(const std::string& how) {
    return pager.request("POST", "/bugs/" + how, {}, {});
  }
  int status_of(const std::string& how) { return cluster.ask(0, post(how)).status; }

  // Runs it in one batch with two good requests.
  void expect_to_fail_alone(const node::HttpRequest& request, const std::string& logged) {
    const auto before = cluster.submit(0, post("before"));
    const auto failing = cluster.submit(0, request);
    EXPECT_EQ(cluster.ask(0, post("after")).body, R"(["bugs/after","bugs/before"])");
    ASSERT_TRUE(cluster.reply(0, before) != nullptr && cluster.reply(0, failing) != nullptr);
    EXPECT_EQ(cluster.reply(0, before)->status, 200);
    EXPECT_EQ(cluster.reply(0, failing)->status, 500);
    EXPECT_THAT(cluster.notices(0),
                Contains(AllOf(HasSubstr("bug: POST " + request.target), HasSubstr(logged))));
    pager.fire();
    pager.wait(10s);
    EXPECT_THAT(pager.received(), Contains(HasSubstr("ntfy")));
  }

  bool fails_always = false;
  Pager pager;
  ReplicaCluster& cluster = pager.cluster;
};

TEST_F(HandlerBugs, AnExceptionFailsOneRequest) {
  expect_to_fail_alone(post("throw"), "in a route");
}

TEST_F(HandlerBugs, AFailedCheckFailsOneRequest) {
  expect_to_fail_alone(post("check"), R"(CHECK(how != "check"))");
}

TEST_F(HandlerBugs, ASlackCommandFailsAlone) {
  expect_to_fail_alone(cluster.request(cluster.sign(
                           "team_id=T1&channel_id=C1&user_id=U1&command=%2Fbug&trigger_id=t")),
                       "in a command");
}

TEST_F(HandlerBugs, AnAdminRouteFailsAlone) {
  const json file = json::parse(R"({"people": {"U1": {"zone": "Europe/Berlin"}}})");
  expect_to_fail_alone(pager.request("POST", "//apply", file, {}), "Europe/Berlin");
}

TEST_F(HandlerBugs, AFailureAtTheEndOfABatchIsTracedToItsRequest) {
  expect_to_fail_alone(post("tick"), "in a tick");
}

TEST_F(HandlerBugs, AFailureInALaterBatchEndsTheWaitingRequest) {
  for (int i = 0; i <= node::BugHistory::kFailuresMax; ++i) {
    const auto exchange = cluster.submit(0, post("later"));
    pager.wait(200ms);
    EXPECT_TRUE(cluster.given_up(0, exchange));
  }
  EXPECT_THAT(cluster.notices(0), Contains(HasSubstr("in a tick")));
  EXPECT_EQ(cluster.ask(0, post("after")).body, R"(["bugs/after"])");
}

TEST_F(HandlerBugs, ALaterPartOfALongRequestFailsThatRequest) {
  for (int i = 0; i < 2; ++i) EXPECT_EQ(status_of("part"), 500);
  EXPECT_THAT(cluster.notices(0), Contains(HasSubstr("bug: POST /api/v1/bugs/part")).Times(1));
}

TEST_F(HandlerBugs, ARepeatDoesNotRunForAMinute) {
  for (int i = 0; i < 5; ++i) EXPECT_EQ(status_of("throw"), 500);
  EXPECT_EQ(status_of("good"), 200);
  EXPECT_THAT(cluster.notices(0), Contains(HasSubstr("in a route")).Times(1));
  pager.wait(node::BugHistory::kRememberFor);
  EXPECT_EQ(status_of("throw"), 500);
  EXPECT_THAT(cluster.notices(0), Contains(HasSubstr("in a route")).Times(2));
}

TEST_F(HandlerBugs, AStreamOfFailingRequestsLeavesTimeToPage) {
  pager.fire();
  for (int i = 0; i < 20; ++i) {
    EXPECT_EQ(status_of("throw?n=" + std::to_string(i)), i < 3 ? 500 : 503);
    pager.wait(500ms);
  }
  EXPECT_THAT(pager.received(), Contains(HasSubstr("ntfy")));
  pager.wait(2s);
  EXPECT_EQ(status_of("good"), 200);
}

TEST_F(HandlerBugs, BackgroundWorkThatKeepsFailingStopsThePeer) {
  fails_always = true;
  EXPECT_THROW(pager.wait(1s), std::out_of_range);
}

TEST_F(HandlerBugs, AreFatalInTestsAndSimulations) {
  cluster.crash(0);
  cluster.start(0);
  EXPECT_DEATH(status_of("check"), "CHECK");
  EXPECT_THROW(status_of("throw"), std::out_of_range);
}

TEST(BugHistory, PausesAWholeRouteButOnlyForOneSender) {
  node::BugHistory history;
  const auto get = [](std::size_t i) {
    return ReplicaCluster::get("/config/" + std::to_string(i));
  };
  for (std::size_t i = 0; i <= node::BugHistory::kRememberedMax; ++i)
    EXPECT_EQ(history.add({}, node::summarize_request(get(i))).status, 500);
  node::HttpRequest other = get(1000);
  EXPECT_EQ(history.refusal({}, other).value().status, 503);
  other.authorization = "Bearer other.0123";
  EXPECT_FALSE(history.refusal({}, other));
  const crdt::Instant later(node::BugHistory::kPause);
  EXPECT_FALSE(history.refusal(later, get(0)));  // The oldest has made room.
  EXPECT_EQ(history.refusal(later, get(1)).value().status, 500);
}

}  // namespace
}  // namespace tests::paging
