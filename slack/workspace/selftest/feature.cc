#include "slack/workspace/selftest/feature.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "crdt/base/deadline.h"
#include "slack/base/json/read_value.h"
#include "slack/domain/oncall/setup.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"
#include "slack/workspace/selftest/arrivals.h"
#include "slack/workspace/selftest/driver.h"
#include "slack/workspace/selftest/page_steps.h"
#include "slack/workspace/selftest/report.h"

namespace slack::selftest {
namespace {

constexpr std::string_view kSelftestPath = "/api/v1/selftest";
constexpr std::chrono::milliseconds kDriveEvery{200};
// Another peer cleans up if the run has not ended this long after its start, or after a stop.
constexpr std::chrono::minutes kAbandonedAfter{10};
constexpr std::chrono::seconds kStopAbandonedAfter{30};
constexpr std::chrono::seconds kCleanerStagger{15};

class SelftestFeature final : public SlackFeature, private work::Worker {
 public:
  SelftestFeature(AppNeeds app, std::shared_ptr<alerts::PageDirectory> pages)
      : app_(std::move(app)), pages_(std::move(pages)) {}

  [[nodiscard]] Manifest manifest() const override {
    return {
        .name = "selftest", .initial_rows = 0, .is_announced = false, .hooks = {.requests_max = 1}};
  }

  [[nodiscard]] SlackManifest slack_manifest() const override {
    return {.action_prefixes = {kActionPrefix}, .intercepts = true};
  }

  void start(FeatureContext& context) override { context_ = &context; }

  [[nodiscard]] std::vector<Route> routes() override {
    const auto link = [this](const RouteRequest& request) {
      return serve_test_link(*context_, request);
    };
    return {{"GET", kSelftestPath, Access::kOperator, "Show the latest self-test",
             [this](const RouteRequest&) { return show(); }},
            {"POST", kSelftestPath, Access::kOperator, "Start a self-test: {user, persona}",
             [this](const RouteRequest& request) { return begin(request); }},
            {"DELETE", kSelftestPath, Access::kOperator, "Stop the self-test, which then cleans up",
             [this](const RouteRequest&) { return stop(); }},
            {"GET", kTestLinkPath, Access::kPublic, "Confirm a self-test's link", link},
            {"GET", kTestLinkPath, Access::kOpen, "Confirm a self-test's link", link},
            {"POST", kTestAlertPath, Access::kOpen, "Receive the alert of a self-test",
             [this](const RouteRequest& request) {
               return receive_test_alert(*context_, *pages_, request);
             }}};
  }

  [[nodiscard]] bool intercepts(const Request& request) const override {
    return std::ranges::any_of(active_, [&](const Run& run) { return concerns(request, run); });
  }

  void overhear(FeatureContext& context, const Arrival& arrival) override {
    for (const Run& run : active_) take_arrival(context, arrival, run);
  }

  [[nodiscard]] std::string document_key(const Request&) const override {
    return documents::kSelftestRuns.key();
  }

  [[nodiscard]] Outcome handle(FeatureContext& context, const Request& request,
                               const std::string&) override {
    for (const Run& run : active_) {
      if (concerns(request, run)) return take_request(context, request, run);
    }
    return {};
  }

  [[nodiscard]] work::Workers workers() override { return {this}; }

 private:
  [[nodiscard]] work::Prefixes follows() const override {
    return {documents::kSelftestRuns.prefix};
  }

  bool changed(const work::Change&) override {
    is_stale_ = true;
    return true;
  }

  // The runs are read again after a restart.
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override { return std::nullopt; }

  std::optional<crdt::Instant> tick() override {
    FeatureContext& context = *context_;
    const crdt::Instant now = context.now().steady;
    is_stale_ |= driver_.has_value();
    if (driver_ && !driver_->advance()) driver_.reset();
    if (std::exchange(is_stale_, false)) {
      active_ = read_runs(context);
      std::erase_if(active_, [](const Run& run) { return run.has_ended(); });
    }
    std::optional<crdt::Instant> deadline;
    for (const Run& run : active_) {
      if (driver_ || (run.plan.has_slack && !can_clean_up(run))) continue;
      const auto wait = abandoned_at(run) - context.cluster_time();
      if (wait.count() <= 0) driver_.emplace(context, run, script_of(run.plan), true);
      keep_earliest(deadline, now + wait);
    }
    return driver_ ? now + kDriveEvery : deadline;
  }

  [[nodiscard]] Script script_of(const Plan& plan) const {
    return make_script(app_, plan.has_slack, pages_);
  }

  [[nodiscard]] bool is_own(const Run& run) const {
    return run.plan.peer == context_->peer_names().front();
  }

  [[nodiscard]] bool can_clean_up(const Run& run) const {
    return is_own(run) || context_->slack().calls_slack();
  }

  // A peer that finds its own run without a driver has restarted.
  [[nodiscard]] crdt::WallTime abandoned_at(const Run& run) const {
    if (is_own(run)) return context_->cluster_time();
    const auto stopped = run.stopped_at();
    return (stopped ? *stopped + kStopAbandonedAfter : run.plan.started + kAbandonedAfter) +
           kCleanerStagger *
               static_cast<int>(context_->live_rank(documents::kSelftestRuns.key()).index);
  }

  [[nodiscard]] RouteResponse show(int status = 200) const {
    const std::vector<Run> runs = read_runs(*context_);
    const Run* shown = runs.empty() ? nullptr : &runs.back();
    for (const Run& run : runs) {
      if (driver_ && run.plan.id == driver_->id()) shown = &run;
    }
    return json_response(
        {{"plan", describe_plan(context_->settings())},
         {"run", shown == nullptr ? nlohmann::json() : report_of(*shown, script_of(shown->plan))}},
        status);
  }

  [[nodiscard]] crdt::Result<Plan> plan_for(const RouteRequest& request) const {
    auto plan =
        parse_input(request.body.empty() ? "{}" : request.body, [&](const ValueReader& body) {
          body.expect_keys({"user", "persona"});
          return Plan{
              .user = body["user"].present() ? body["user"].text(1, 320) : request.caller.user,
              .with_persona = body["persona"].present() && body["persona"].boolean()};
        });
    if (!plan) return plan;
    if (!plan->user.empty()) {
      oncall::OnCallSetup setup(*context_);
      const auto found = setup.people().find(plan->user);
      if (!found)
        return crdt::Error(
            "user: " + found.error().message +
            (context_->settings().has_slack ? ". A member ID from Slack's profile works too" : ""));
      if (setup.is_deactivated(*found)) return crdt::Error("user: this person is deactivated");
      plan->user = *found;
    }
    plan->id = context_->draw_secret().substr(0, 6);
    plan->secret = context_->draw_secret();
    plan->peer = context_->peer_names().front();
    plan->started = context_->cluster_time();
    plan->has_slack = context_->settings().has_slack;
    return plan;
  }

  [[nodiscard]] RouteResponse begin(const RouteRequest& request) {
    const auto plan = plan_for(request);
    if (!plan) return error_response(400, plan.error().message);
    const auto is_running = [](const Run& run) { return !run.has_ended(); };
    if (driver_ || std::ranges::any_of(read_runs(*context_), is_running))
      return error_response(
          409, "a self-test is running; wait for its end, or run `muster selftest --stop`");
    if (!store_plan(*context_, *plan))
      return error_response(503, "this peer could not store the change; try another peer");
    driver_.emplace(*context_, Run{*plan}, script_of(*plan), false);
    return show(201);
  }

  [[nodiscard]] RouteResponse stop() const {
    for (const Run& run : read_runs(*context_)) {
      if (run.has_ended() || run.stopped_at()) continue;
      if (!store_note(*context_, run.plan.id, kStopNote, pack(context_->cluster_time())))
        return error_response(503, "this peer could not store the change; try another peer");
    }
    return show();
  }

  AppNeeds app_;
  std::shared_ptr<alerts::PageDirectory> pages_;
  FeatureContext* context_ = nullptr;
  std::optional<Driver> driver_;
  std::vector<Run> active_;  // As of the last tick.
  bool is_stale_ = true;
};

}  // namespace

std::unique_ptr<Feature> make_feature(const Features& others,
                                      std::shared_ptr<alerts::PageDirectory> pages) {
  AppNeeds app;
  for (const auto& feature : others) {
    const SlackManifest manifest = slack_manifest_of(*feature);
    app.scopes.insert(manifest.bot_scopes.begin(), manifest.bot_scopes.end());
    app.events.insert(manifest.events.begin(), manifest.events.end());
    app.samples.insert(app.samples.end(), manifest.samples.begin(), manifest.samples.end());
  }
  return std::make_unique<SelftestFeature>(std::move(app), std::move(pages));
}

}  // namespace slack::selftest
