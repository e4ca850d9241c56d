#include "slack/features/history/feature.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/text/calendar.h"
#include "slack/domain/alert/history_text.h"
#include "slack/domain/alert/service_status.h"
#include "slack/domain/oncall/entries/safeguards.h"
#include "slack/domain/people/people_list.h"
#include "slack/features/history/query.h"
#include "slack/features/history/workload_recorder.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/worker.h"

namespace slack::history {
namespace {

constexpr LongKind kFiringQueries{"this peer cannot search now; try another peer"};
constexpr std::chrono::seconds kIndexPatience{1};
constexpr std::size_t kRecentFiringsMax = 5000;  // Slack's `why` must answer at once.

RouteResponse serve_history(FeatureContext& context, const RouteRequest& request) {
  const std::string alert(request.parts.at(0));
  auto history = alerts::record_key(alert).empty() ? alerts::AlertHistory()
                                                   : alerts::load_alert_history(context, alert);
  if (!history) return error_response(503, "this peer is repairing an alert; try another peer");
  alerts::AlertAccess access(context, request.caller);
  std::erase_if(history->firings, [&](const alerts::AlertFiring& one) {
    return !access.may_see(one.homes, one.heading.is_hidden);
  });
  if (history->firings.empty() && !access.may_see(history->record))
    return error_response(404, "there is no such alert, or you may not see it");

  const std::string& reader = request.caller.user;
  const alerts::HistoryNarrator narrator(context);
  nlohmann::json body{{"events", narrator.json_of(*history)}, {"why", nullptr}};
  const auto ids =
      reader.empty() ? std::set<std::string>() : users::PeopleList(context).ids_of(reader);
  for (const alerts::AlertFiring& firing : history->firings) {
    if (const auto step = latest_step_for(firing.events, ids))
      body["why"] = {{"time", timestamp_text(step->at)},
                     {"text", narrator.plain(narrator.why_chosen(*step, "were"))}};
  }
  return json_response(body);
}

class HistoryFeature final : public Feature, private work::Worker {
 public:
  explicit HistoryFeature(std::shared_ptr<alerts::PageDirectory> directory)
      : directory_(std::move(directory)) {}

  [[nodiscard]] Manifest manifest() const override { return {.name = "history"}; }

  void start(FeatureContext& context) override {
    context_ = &context;
    index_ = std::make_unique<FiringIndex>(context);
    workload_ = std::make_unique<WorkloadRecorder>(context, *index_);
    directory_->record_workload = std::bind_front(&WorkloadRecorder::catch_up, workload_.get());
    directory_->last_alert_of = std::bind_front(&HistoryFeature::last_alert_of, this);
  }

  [[nodiscard]] std::vector<Route> routes() override {
    return {{"GET", "/api/v1/alerts/{}/history", Access::kViewer, "Read an alert's history",
             [this](const RouteRequest& request) { return serve_history(*context_, request); }},
            {"GET", "/api/v1/firings", Access::kViewer,
             "Search the alerts' firings; ?person=me&since=TIME",
             std::bind_front(&HistoryFeature::ask, this, make_search),
             QueryNames(
                 {"service", "team", "person", "q", "state", "since", "until", "limit", "after"})},
            {"GET", "/api/v1/insights/alerts", Access::kViewer, "Figures about noise and pages",
             std::bind_front(&HistoryFeature::ask, this, make_insights),
             QueryNames({"service", "team", "since", "until"})}};
  }

  [[nodiscard]] work::Workers workers() override { return {this, workload_.get()}; }

 private:
  [[nodiscard]] work::Prefixes follows() const override {
    return {documents::kAlertHistory.prefix, documents::kKeyedAlert.prefix,
            documents::kGroupedAlert.prefix, crdt::kCutoffKey,
            oncall::kSafeguardsDocument,     documents::kServiceStatus.prefix,
            documents::kServicePages.prefix};
  }

  bool changed(const work::Change& change) override {
    const auto& [key, row, touch] = change;
    if (alerts::is_record_key(key)) {
      index_->changed(alerts::alert_id(key), row);
    } else if (documents::kAlertHistory.has(key)) {
      index_->changed(std::string(documents::kAlertHistory.name_in(key)), row);
    } else if (documents::kServiceStatus.has(key) || documents::kServicePages.has(key)) {
      index_->service_changed(key);
    } else {
      index_->retention_changed();
      index_->hurry();
    }
    return true;
  }

  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override {
    return index_->oldest_row();
  }

  std::optional<crdt::Instant> tick() override { return index_->tick(); }

  void ask(decltype(&make_search) make, const RouteRequest& request, const Respond& respond) {
    const std::shared_ptr<FiringQuery> query = make(*context_, request.caller);
    if (const auto read = query->read_parameters(request.query); !read)
      return respond(error_response(400, read.error().message));
    auto part = [this, query, starts_by = context_->now().steady + kIndexPatience,
                 is_partial = std::optional<bool>()](
                    Budget& budget) mutable -> std::optional<RouteResponse> {
      if (!is_partial) {  // It has not begun to read.
        index_->hurry();
        if (!index_->is_current() && !context_->read_only() && context_->now().steady < starts_by)
          return std::nullopt;
        is_partial = !index_->is_current();
      }
      if (!query->read(*index_, budget)) return std::nullopt;
      nlohmann::json body = query->answer();
      body["partial"] = *is_partial;
      return json_response(body);
    };
    in_parts(*context_, kFiringQueries, respond, std::move(part));
  }

  std::string last_alert_of(const std::set<std::string>& ids) {
    index_->hurry();
    if (!context_->read_only()) std::ignore = index_->tick();
    std::pair<crdt::WallTime, std::string> latest;
    for (const auto& [position, row] : index_->read("", kRecentFiringsMax)) {
      for (const PagedOne& one : row.paged) {
        // What has woken someone matters more than that day's quiet pages.
        const crdt::WallTime rank = one.is_quiet ? one.at - std::chrono::days(1) : one.at;
        if (ids.contains(one.person) && rank > latest.first) latest = {rank, row.alert};
      }
    }
    return latest.second;
  }

  std::shared_ptr<alerts::PageDirectory> directory_;
  FeatureContext* context_ = nullptr;
  std::unique_ptr<FiringIndex> index_;
  std::unique_ptr<WorkloadRecorder> workload_;
};

}  // namespace

std::unique_ptr<Feature> make_feature(std::shared_ptr<alerts::PageDirectory> directory) {
  return std::make_unique<HistoryFeature>(std::move(directory));
}

}  // namespace slack::history
