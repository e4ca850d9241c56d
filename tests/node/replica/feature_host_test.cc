// Runs a small third feature beside the real ones, using nothing but the feature interface.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "slack/base/text/form.h"
#include "slack/features.h"
#include "slack/workspace/feature/slack_feature.h"
#include "slack/workspace/outbound/reply.h"
#include "tests/node/replica/workspace.h"

namespace tests::feature_host {
namespace {

using namespace std::chrono_literals;
using nlohmann::json;
using testing::ElementsAre;
using testing::HasSubstr;

// Lets a test watch and steer the feature across restarts.
struct Probe {
  std::vector<std::uint64_t> rows;
  std::optional<std::uint64_t> pending_row;
  int calls_wanted = 0;
  int calls_completed = 0;
};

// Counts the requests that it receives.
class Tally final : public slack::SlackFeature, private slack::work::Worker {
 public:
  explicit Tally(Probe& probe) : probe_(probe) {}

  slack::Manifest manifest() const override {
    return {.name = "tally", .counters = {{"tallies", "Requests tallied."}}};
  }

  slack::SlackManifest slack_manifest() const override {
    return {.commands = {{"/tally"}}, .action_prefixes = {"tally:"}, .events = {"emoji_changed"}};
  }

  std::string document_key(const slack::Request&) const override { return "tally/all"; }

  slack::Outcome handle(slack::FeatureContext& context, const slack::Request& request,
                        const std::string& key) override {
    crdt::Edit edit = context.edit(key, slack::request_origin(request)).value();
    const crdt::Leaf* before = edit.document().winner("n");
    const std::string count = std::to_string(before ? std::stoi(before->value) + 1 : 1);
    edit.write("n", count);
    context.count("tallies");
    return {.reply = slack::plain_message("count " + count), .edit = std::move(edit)};
  }

  void start(slack::FeatureContext& context) override { context_ = &context; }
  slack::work::Workers workers() override { return {this}; }
  slack::work::Prefixes follows() const override { return {"tally/"}; }

  bool changed(const slack::work::Change& change) override {
    probe_.rows.push_back(change.row);
    return true;
  }

  std::optional<std::uint64_t> oldest_row() const override { return probe_.pending_row; }

  std::optional<crdt::Instant> tick() override {
    slack::FeatureContext& context = *context_;
    if (probe_.calls_wanted == 0) return {};
    if (!context.owns("tally")) return context.now().steady + 500ms;
    const slack::CallTarget target{"T1", slack::kAddPin, {}, "xoxp-user"};
    const auto completed = [this](const slack::ApiOutcome&) { ++probe_.calls_completed; };
    if (context.slack().call(target, slack::pin_arguments("C9", "1.1"), completed))
      --probe_.calls_wanted;
    return context.slack().next_call_at(target);
  }

  slack::Backlog backlog() const override {
    return {.waiting = static_cast<std::size_t>(probe_.calls_wanted)};
  }

 private:
  Probe& probe_;
  slack::FeatureContext* context_ = nullptr;
};

// Adds the feature to the nodes from `first` on.
Workspace::Configure with_tally(Probe& probe, std::size_t first = 0) {
  return [&probe, first](std::size_t node, node::ReplicaConfig& config) {
    if (node < first) return;
    config.make_features = [&probe] {
      slack::Features features = slack::make_features();
      features.push_back(std::make_unique<Tally>(probe));
      return features;
    };
  };
}

std::string slash(Workspace& work, std::size_t node, const std::string& name, int trigger) {
  return work.cluster.ask(
      node, work.cluster.sign("team_id=T1&channel_id=C1&user_id=U1&text=add+x&command=%2F" + name +
                              "&trigger_id=t" + std::to_string(trigger)));
}

int send_event(Workspace& work, std::size_t node, const std::string& type) {
  const json body = {{"type", "event_callback"},
                     {"team_id", "T1"},
                     {"event_id", "Ev" + type},
                     {"event", {{"type", type}}}};
  node::HttpRequest request = work.cluster.request(work.cluster.sign(body.dump()));
  request.content_type = "application/json";
  return work.cluster.ask(node, request).status;
}

void send_press(Workspace& work, std::size_t node, const std::string& action) {
  const json button = {{"action_id", action}, {"block_id", "b"}};
  const json payload = {{"type", "block_actions"},
                        {"team", {{"id", "T1"}}},
                        {"user", {{"id", "U1"}}},
                        {"channel", {{"id", "C1"}}},
                        {"actions", json::array({button})}};
  EXPECT_EQ(
      work.cluster.ask(node, work.cluster.sign(slack::form_encode("payload", payload.dump()))), "");
}

TEST(FeatureHost, RoutesByManifestAndHandlesEachRequestOnceAcrossPeers) {
  Probe probe;
  Workspace work(2, 1, with_tally(probe));
  for (const std::size_t node : {0U, 1U}) {
    EXPECT_THAT(slash(work, node, "tally", 1), HasSubstr("count 1"));
    EXPECT_THAT(slash(work, node, "renamed", 2), HasSubstr("Added"));
    EXPECT_EQ(send_event(work, node, "emoji_changed"), 200);
    EXPECT_EQ(send_event(work, node, "user_change"), 200);
    send_press(work, node, "tally:up");
    send_press(work, node, "other");
  }
  EXPECT_THAT(slash(work, 1, "tally", 3), HasSubstr("count 4"));
  const std::string metrics = work.cluster.ask(0, ReplicaCluster::get("/metrics")).body;
  EXPECT_THAT(metrics, HasSubstr("muster_tallies_total 3"));
  EXPECT_THAT(metrics, HasSubstr("Requests tallied."));
}

TEST(FeatureHost, ResumesTheLogAtTheOldestUnfinishedRow) {
  Probe probe;
  Workspace work(1, 1, with_tally(probe));
  for (int i = 1; i <= 3; ++i) {
    if (i == 2) probe.pending_row = 2;
    slash(work, 0, "tally", i);
    work.cluster.pass(6s);
  }
  work.cluster.type(0, "add a task of another feature");
  EXPECT_THAT(std::exchange(probe.rows, {}), ElementsAre(1, 2, 3));
  work.cluster.crash(0);
  work.cluster.start(0);
  work.cluster.pass(1s);
  EXPECT_THAT(probe.rows, ElementsAre(2, 3));
}

TEST(FeatureHost, SharesOneRateLimitAndRoutesResultsToTheCaller) {
  Probe probe;
  Workspace work(1, 1, with_tally(probe));
  probe.calls_wanted = 100;
  work.cluster.type(0, "add one");
  work.cluster.pass(59s);
  EXPECT_TRUE(work.board().at(0).pinned);
  EXPECT_EQ(work.count("pins.add"), 18U);
  EXPECT_EQ(probe.calls_completed, 17);
  json status = json::parse(work.cluster.ask(0, ReplicaCluster::get("/status")).body);
  EXPECT_EQ(status["backlogs"]["tally"]["waiting"], 83);
  int with_token = 0;
  for (const auto& [node, effects] : work.cluster.effects()) {
    for (const auto& call : effects.calls) with_token += call.token == "xoxp-user" ? 1 : 0;
  }
  EXPECT_EQ(with_token, 17);
}

TEST(FeatureHost, GivesWorkToTheOnlyPeerThatHasTheFeature) {
  for (std::uint64_t seed = 1; seed <= 4; ++seed) {
    Probe probe;
    Workspace work(3, seed, with_tally(probe, 2));
    probe.calls_wanted = 1;
    work.cluster.pass(2s);
    EXPECT_EQ(probe.calls_completed, 1);
    json status = json::parse(work.cluster.ask(0, ReplicaCluster::get("/status")).body);
    EXPECT_EQ(status["features"]["board"], 2);
    EXPECT_FALSE(status["features"].contains("tally"));
    EXPECT_EQ(status["peers"][1]["features"]["tally"], 1);
  }
}

}  // namespace
}  // namespace tests::feature_host
