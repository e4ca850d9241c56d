#include "slack/features/tickets/feature.h"

#include <algorithm>
#include <map>
#include <utility>

#include "crdt/base/deadline.h"
#include "slack/features/tickets/creator.h"
#include "slack/features/tickets/poller.h"
#include "slack/features/tickets/routes.h"
#include "slack/features/tickets/settings.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/work/key_scan.h"

namespace slack::tickets {
namespace {

constexpr std::size_t kChangedIncidentsMax = 1'024;
constexpr std::size_t kIncidentsPerPass = 16;
// A busy incident is read at most this often.
constexpr std::chrono::milliseconds kIndexPassEvery{50};
constexpr std::chrono::seconds kReviewWaitingEvery{30};
constexpr std::chrono::minutes kLateAfter{3};
constexpr std::chrono::hours kGivenUpAfter{72};
// By the monotonic clock, so that a wrong date or a long stop ends no request untried.
constexpr std::chrono::hours kTriedForAtLeast{1};
constexpr std::size_t kTrackerTestsMax = 2;  // At a time.

// As a worker, it keeps the index current, and passes what it finds to the other two.
class TicketFeature final : public Feature, private work::Worker {
 public:
  [[nodiscard]] Manifest manifest() const override {
    return {.name = "tickets",
            .initial_rows = 0,
            .counters = {{"tickets_created", "Tickets that were created or found for tasks."},
                         {"tickets_refused", "Requests for a ticket that were refused."},
                         {"ticket_attempts_failed", "Attempts at a ticket that will be repeated."}},
            .hooks = {.config_sections = {tracker_config_section()},
                      .health_checks = {{"/tracker-findings", listed_warnings}},
                      .requests_max = 2 + kTrackerTestsMax}};
  }

  void start(FeatureContext& context) override {
    context_ = &context;
    index_ = std::make_unique<TicketIndex>(context);
    creator_ = std::make_unique<Creator>(context);
    poller_ = std::make_unique<Poller>(context, *index_);
  }

  [[nodiscard]] std::vector<Route> routes() override {
    const auto get = [this](const RouteRequest&) { return describe_tracker(connection()); };
    const auto post = [this](const RouteRequest&, const Respond& respond) { test(respond); };
    return {
        {"GET", "/api/v1/tracker", Access::kOperator, "Show the tracker, and the kinds", get},
        {"POST", "/api/v1/tracker/test", Access::kOperator, "Test the tracker's settings", post},
        {"GET", "/tracker-findings", Access::kReader, "List problems with tickets",
         [this](const RouteRequest&) { return list_findings(findings()); }}};
  }

  [[nodiscard]] work::Workers workers() override { return {this, creator_.get(), poller_.get()}; }

  [[nodiscard]] Backlog backlog() const override { return {creator_->waiting(), {}, {}}; }

 private:
  [[nodiscard]] work::Prefixes follows() const override { return {documents::kIncident.prefix}; }

  bool changed(const work::Change& change) override {
    // Without a tracker, no incident is read. Setting one then reads them all.
    if (settings().kind.empty()) {
      if (!std::exchange(is_index_dropped_, true)) index_->set_complete(false);
      return true;
    }
    if (changed_.size() >= kChangedIncidentsMax) return false;
    std::optional<std::uint64_t>& oldest = changed_[std::string(change.key)];
    oldest = oldest.value_or(change.row);
    return true;
  }

  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override {
    std::optional<std::uint64_t> oldest;
    for (const auto& [key, row] : changed_) {
      if (row) oldest = std::min(oldest.value_or(*row), *row);
    }
    return oldest;
  }

  std::optional<crdt::Instant> tick() override {
    const crdt::Instant now = context_->now().steady;
    if (adopted_ != settings()) adopt_settings();
    if (review_at_ && now >= *review_at_) review_waiting();
    if (now >= pass_at_ && (scan_ || !changed_.empty())) run_index_pass();
    std::optional<crdt::Instant> deadline = review_at_;
    if (scan_ || !changed_.empty()) keep_earliest(deadline, pass_at_);
    return deadline;
  }

  [[nodiscard]] const incident::TrackerSettings& settings() const {
    return context_->settings().of<incident::TrackerSettings>();
  }
  [[nodiscard]] std::optional<Connection> connection() const { return Connection::of(settings()); }

  void adopt_settings() {
    adopted_ = settings();
    is_index_dropped_ = false;
    scan_.reset();
    review_waiting();
    creator_->outbox().configure(settings().url, "");
    if (settings().kind.empty()) return;
    if (!index_->is_complete()) scan_.emplace(documents::kIncident.prefix);
    poller_->wake();
  }

  void review_waiting() {
    review_at_.reset();
    for (std::string& key : index_->waiting_incidents(kTicketsWaitingMax))
      changed_.try_emplace(std::move(key));
  }

  void run_index_pass() {
    if (scan_ && changed_.empty() && scan_->done()) {
      scan_.reset();
      index_->set_complete(!is_index_dropped_);
    } else if (scan_ && changed_.size() < kIncidentsPerPass) {
      for (std::string& key : scan_->next(*context_)) changed_.try_emplace(std::move(key));
    }
    // It continues after the last key, so that busy incidents cannot starve the others.
    for (std::size_t i = 0; i < kIncidentsPerPass && !changed_.empty(); ++i) {
      const auto next = changed_.upper_bound(examined_);
      examined_ = changed_.extract(next == changed_.end() ? changed_.begin() : next).key();
      if (const auto id = incident::ChannelId::from_key(examined_)) examine(*id);
    }
    pass_at_ = context_->now().steady + (changed_.empty() ? kIndexPassEvery : work::kSlicePause);
  }

  // The repair of a corrupt document is reported as a change.
  void examine(const incident::ChannelId& id) {
    const auto tasks = read_asked_tasks(*context_, id);
    if (!tasks) return;
    index_->enter(id, *tasks);
    for (const StoredTask& stored : *tasks) {
      const incident::Ticket& ticket = stored.ticket;
      if (stored.is_watched) poller_->wake();
      if (!ticket.request || !ticket.waits_for(ticket.request->id)) continue;
      creator_->add({id, stored.id}, *ticket.request);
      // A peer that has just started first gets its chance.
      if (creator_->has_waited(kReviewWaitingEvery))
        report_delay({id, stored.id}, *ticket.request, ticket.failure.has_value());
      if (!review_at_) review_at_ = context_->now().steady + kReviewWaitingEvery;
    }
  }

  void report_delay(const TaskName& name, const incident::TicketRequest& request, bool was_told) {
    const auto age = context_->cluster_time() - request.at;
    if (age < kLateAfter || context_->live_rank("tickets").index != 0) return;
    const bool is_final =
        was_told && age >= kGivenUpAfter && creator_->has_waited(kTriedForAtLeast);
    if (was_told && !is_final) return;
    const std::string error = creator_->outbox().ledger().status().error;
    record_failure(*context_, name,
                   {request.id,
                    (error.empty() ? "The request is still waiting" : error) +
                        (is_final ? ". Muster has stopped trying." : ". Muster keeps trying."),
                    is_final});
  }

  [[nodiscard]] Findings findings() const {
    const auto current = connection();
    if (!current) return {};
    Findings all = poller_->findings(*current);
    const std::string error = creator_->outbox().ledger().status().error;
    if (creator_->has_waited(kLateAfter) && !error.empty()) {
      all.push_back({"failing-tracker", "Tickets are waiting to be created. " + error,
                     "Test the tracker in the console. Each request is retried for 72 hours"});
    }
    return all;
  }

  void test(const Respond& respond) {
    if (tests_running_ == kTrackerTestsMax)
      return respond(error_response(429, "the tracker is being tested; try again in a moment"));
    ++tests_running_;
    test_tracker(*context_, connection(), [this, respond](RouteResponse response) {
      --tests_running_;
      respond(std::move(response));
    });
  }

  FeatureContext* context_ = nullptr;
  std::unique_ptr<TicketIndex> index_;
  std::unique_ptr<Creator> creator_;
  std::unique_ptr<Poller> poller_;
  std::optional<incident::TrackerSettings> adopted_;
  // The keys of the incidents to examine, each with the log row that has reported it.
  std::map<std::string, std::optional<std::uint64_t>> changed_;
  std::string examined_;
  std::optional<work::KeyScan> scan_;
  bool is_index_dropped_ = false;
  crdt::Instant pass_at_ = crdt::Instant::min();
  std::optional<crdt::Instant> review_at_;
  std::size_t tests_running_ = 0;
};

}  // namespace

std::unique_ptr<Feature> make_feature() { return std::make_unique<TicketFeature>(); }

}  // namespace slack::tickets
