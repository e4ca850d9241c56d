#include "simulation/cli/worker.h"

#include <signal.h>
#include <sys/resource.h>

#include <iostream>
#include <nlohmann/json.hpp>
#include <optional>

#include "simulation/cli/long_runs.h"
#include "simulation/cli/scenarios.h"
#include "simulation/plan/alerts.h"
#include "simulation/plan/all_features.h"
#include "simulation/plan/incidents.h"
#include "simulation/plan/injected_bugs.h"
#include "simulation/plan/models.h"
#include "simulation/plan/personas.h"
#include "simulation/report/crash_page.h"
#include "simulation/report/diagram_page.h"
#include "simulation/report/report.h"

namespace simulation {
namespace {

using nlohmann::json;

crdt::Result<WorkerRequest> parse_request(const json& in) {
  if (!in.is_object()) return crdt::Error("not a request");
  auto options = parse_options(in.value("options", ""));
  if (!options) return options.error();
  WorkerRequest request;
  request.options = std::move(*options);
  request.exactly = in.value("exactly", false);
  request.personas_by_chance = in.value("personas_by_chance", false);
  request.incidents_by_chance = in.value("incidents_by_chance", false);
  request.models_by_chance = in.value("models_by_chance", false);
  request.alerts_by_chance = in.value("alerts_by_chance", false);
  request.all_features = in.value("all_features", false);
  request.plan = in.value("plan", "");
  request.keep_digests = in.value("keep", false);
  request.html = in.value("html", "");
  request.injected_bug = in.value("planted", "");
  request.commit = in.value("commit", "");
  if (in.contains("describe")) request.describe = in["describe"].get<std::uint64_t>();
  return request;
}

std::string answer(const WorkerRequest& request, std::string_view commit) {
  if (!request.commit.empty() && request.commit != commit) {
    return json{{"error", "it is of another commit, " + std::string(commit) + ", not " +
                              request.commit + ": rebuild it"}}
        .dump();
  }
  const auto plan = request.make_plan();
  if (!plan) return json{{"error", plan.error().message}}.dump();
  const auto enabled = inject(request.injected_bug);
  if (!enabled) return json{{"error", enabled.error().message}}.dump();
  const Duration before = cpu_used();
  Diagram diagram;
  Diagram* const draws = request.html.empty() ? nullptr : &diagram;
  std::optional<CrashPage> last;
  if (draws != nullptr) last.emplace(diagram, *plan, request.html);
  Report report = run(*plan, {.keep_digests = request.keep_digests,
                              .describe = request.describe,
                              .wrap = {},
                              .diagram = draws});
  last.reset();
  report.cpu = cpu_used() - before;
  if (draws != nullptr && !CrashPage::write(request.html, page_of(diagram, *plan, report))) {
    return json{{"error", "cannot write " + request.html}}.dump();
  }
  std::string line = to_json(report);
  if (!request.keep_digests) return line;
  json with_digests = json::parse(line);
  with_digests["digests"] = report.digests;
  return with_digests.dump();
}

}  // namespace

Duration cpu_used() {
  rusage usage{};
  getrusage(RUSAGE_SELF, &usage);
  const auto micros = [](const timeval& time) {
    return std::chrono::seconds(time.tv_sec) + Duration(time.tv_usec);
  };
  return micros(usage.ru_utime) + micros(usage.ru_stime);
}

crdt::Result<Plan> WorkerRequest::make_plan() const {
  if (!plan.empty()) return parse_plan(plan);
  if (all_features) return draw_all_features_plan(options, exactly);
  Options drawn = draw_options(options, exactly);
  focus_on_workloads(drawn);
  if (personas_by_chance) add_personas_by_chance(drawn);
  if (incidents_by_chance) add_incidents_by_chance(drawn);
  if (alerts_by_chance) add_alerts_by_chance(drawn);
  if (models_by_chance) add_models_by_chance(drawn);
  return draw_plan(drawn);
}

std::string to_json(const WorkerRequest& request) {
  json out{{"options", to_text(request.options)}, {"exactly", request.exactly}};
  if (!request.plan.empty()) out["plan"] = request.plan;
  if (request.personas_by_chance) out["personas_by_chance"] = true;
  if (request.incidents_by_chance) out["incidents_by_chance"] = true;
  if (request.models_by_chance) out["models_by_chance"] = true;
  if (request.alerts_by_chance) out["alerts_by_chance"] = true;
  if (request.all_features) out["all_features"] = true;
  if (request.keep_digests) out["keep"] = true;
  if (!request.html.empty()) out["html"] = request.html;
  if (!request.injected_bug.empty()) out["planted"] = request.injected_bug;
  if (!request.commit.empty()) out["commit"] = request.commit;
  if (request.describe) out["describe"] = *request.describe;
  return out.dump();
}

int serve_requests(std::istream& in, std::ostream& out, std::string_view commit) {
  ::signal(SIGINT, SIG_IGN);  // Ctrl-C reaches the whole group. The parent handles it.
  for (std::string line; std::getline(in, line);) {
    const json asked = json::parse(line, nullptr, false);
    if (asked.contains("days") || asked.contains("scenario")) {
      out << (asked.contains("days") ? answer_long_request : answer_scenario_request)(asked)
          << std::endl;
      continue;
    }
    const auto request = parse_request(asked);
    if (!request) {
      std::cerr << "muster-sim: " << request.error().message << "\n";
      return 2;
    }
    out << answer(*request, commit) << std::endl;
  }
  return 0;
}

}  // namespace simulation
