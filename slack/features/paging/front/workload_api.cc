#include "slack/features/paging/front/workload_api.h"

#include <algorithm>
#include <format>
#include <memory>
#include <utility>

#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/csv.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/alert/workload_table.h"
#include "slack/domain/oncall/teams.h"
#include "slack/domain/oncall/typed_names.h"
#include "slack/features/paging/front/schedule_api.h"
#include "slack/features/paging/front/setup_report.h"

namespace slack::paging {
namespace {

struct WorkloadQuery {
  Interval range;
  std::string schedule{};
  std::string team{};
  bool is_csv = false;
};

crdt::Result<Interval> workload_range_in(const OnCallRequest& call) {
  const Form& form = call.request.query;
  const Month present = month_at(call.setup.peer().now);
  if (const std::string typed(trim(form.at("month"))); !typed.empty()) {
    if (form.has("from") || form.has("to"))
      return crdt::Error("month: it cannot be combined with `from` or `to`");
    const auto start = parse_rfc3339(typed + "-01");
    if (!start || month_at(*start) > present || month_at(*start) < present - kWorkloadKept) {
      return crdt::Error(std::format("month: expected a month from {} to {}",
                                     month_text(present - kWorkloadKept), month_text(present)));
    }
    return times_of(month_at(*start));
  }
  const auto from = time_in_query(call, "from", times_of(present - std::chrono::months(1)).first);
  if (!from) return from.error();
  const auto to = time_in_query(call, "to", times_of(month_at(*from)).second);
  if (!to) return to.error();
  if (*to <= *from || *to - *from > kCalendarSpanMax)
    return crdt::Error("to: expected a time within 100 days after `from`");
  return Interval(*from, *to);
}

crdt::Result<WorkloadQuery> workload_query_in(const OnCallRequest& call,
                                              std::string_view usual_format) {
  const Form& form = call.request.query;
  const auto range = workload_range_in(call);
  if (!range) return range.error();
  const std::string format = to_lower(form.has("format") ? trim(form.at("format")) : usual_format);
  if (format != "json" && format != "csv")
    return crdt::Error(R"(format: expected "json" or "csv")");
  const auto schedule = entry_key(call.context, kScheduleKeys, form.at("schedule"));
  if (!schedule) return crdt::Error("schedule: " + schedule.error().message);
  const auto team = entry_key(call.context, kTeamKeys, form.at("team"));
  if (!team) return crdt::Error("team: " + team.error().message);
  if (!team->empty() && !Teams(call.setup).find(*team))
    return crdt::Error("team: there is no team " + quote_typed(*team));
  return WorkloadQuery{*range, *schedule, *team, format == "csv"};
}

// With two decimals.
double hours_in(alerts::WorkloadRow::Duration time) {
  const auto hundredths = (time + std::chrono::seconds(18)) / std::chrono::seconds(36);
  return static_cast<double>(hundredths) / 100;
}

std::string workload_csv(const std::vector<alerts::WorkloadRow>& rows) {
  std::string csv =
      "person,name,zone,schedules,hours,night_hours,weekend_hours,night_or_weekend_hours,"
      "pages,night_pages,incident_hours\r\n";
  for (const alerts::WorkloadRow& row : rows) {
    csv += std::format("{},{},{},{},{:.2f},{:.2f},{:.2f},{:.2f},{},{},{:.2f}\r\n",
                       csv_cell(row.label.entry), csv_cell(row.label.name),
                       csv_cell(row.label.zone), csv_cell(comma_list(row.schedules)),
                       hours_in(row.on_call), hours_in(row.at_night), hours_in(row.on_weekends),
                       hours_in(row.at_night_or_on_weekends), row.pages, row.pages_at_night,
                       hours_in(row.in_incidents));
  }
  return csv;
}

nlohmann::json workload_json(const alerts::WorkloadRow& row) {
  return {{"person", {{"id", row.person}, {"name", row.label.name}}},
          {"zone", row.label.zone},
          {"schedules", row.schedules},
          {"hours", hours_in(row.on_call)},
          {"night_hours", hours_in(row.at_night)},
          {"weekend_hours", hours_in(row.on_weekends)},
          {"night_or_weekend_hours", hours_in(row.at_night_or_on_weekends)},
          {"pages", row.pages},
          {"night_pages", row.pages_at_night},
          {"incident_hours", hours_in(row.in_incidents)}};
}

class WorkloadReport final : public SetupReport {
 public:
  WorkloadReport(const OnCallRequest& call, WorkloadQuery query)
      : SetupReport(call), query_(std::move(query)) {
    call.directory.record_workload(steps);
    table_.add_steps(steps);
  }

  RouteResponse response() override {
    if (table_.lacks_schedule)
      return error_response(404, "there is no schedule " + quote_typed(query_.schedule));
    if (setup.incomplete()) return error_response(503, kRepairingSchedule);
    const auto present = [this](const std::string& team) {
      return present_name(setup.reader(), kTeamKeys, team);
    };
    std::erase_if(table_.rows, [&](const alerts::WorkloadRow& row) {
      return !query_.team.empty() &&
             !std::ranges::contains(row.label.teams, present(query_.team), present);
    });
    const std::string from = timestamp_text(query_.range.first);
    if (query_.is_csv) {
      return {200,
              "text/csv; charset=utf-8",
              workload_csv(table_.rows),
              {{"Content-Disposition",
                std::format(R"(attachment; filename="on-call-{}.csv")", from.substr(0, 10))}}};
    }
    std::ranges::stable_sort(table_.rows, {},
                             [](const auto& row) { return to_lower(row.label.name); });
    nlohmann::json people = nlohmann::json::array();
    for (const alerts::WorkloadRow& row : table_.rows) people.push_back(workload_json(row));
    return json_response({{"from", from},
                          {"to", timestamp_text(query_.range.second)},
                          {"ended", query_.range.second <= setup.peer().now},
                          {"people", std::move(people)}});
  }

 private:
  WorkloadQuery query_;
  alerts::WorkloadTable table_{context, setup, caller, query_.range, query_.schedule};
};

}  // namespace

void get_on_call_report(std::string_view format, const OnCallRequest& call,
                        const Respond& respond) {
  static constexpr LongKind kWorkloadReports{"this peer is writing too many reports; try again",
                                             LongKind::Order::kOneByOne};
  auto query = workload_query_in(call, format);
  if (!query) return respond(error_response(400, query.error().message));
  SetupReport::send(std::make_shared<WorkloadReport>(call, *std::move(query)), kWorkloadReports,
                    respond);
}

}  // namespace slack::paging
