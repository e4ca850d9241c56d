#include "simulation/cli/scenarios.h"

#include <unistd.h>

#include <deque>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <nlohmann/json.hpp>
#include <sstream>

#include "node/core/display_text.h"
#include "node/os/clock.h"
#include "node/os/named_file.h"
#include "simulation/cli/worker_process.h"
#include "simulation/plan/injected_bugs.h"
#include "simulation/scenario/run.h"
#include "simulation/scenario/variations.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/calendar.h"

namespace simulation {
namespace {

constexpr std::size_t kRunsPerProgressLine = 20;

crdt::Result<node::cli::Scenario> read_scenario(const std::string& text,
                                                const std::string& folder) {
  return node::cli::parse_scenario(text, node::cli::settings_reader_in(folder));
}

// Also writes the page of --html.
crdt::Result<ScenarioResult> run_and_draw(const Arguments& arguments,
                                          const node::cli::Scenario& scenario,
                                          ScenarioSettings settings, std::ostream& transcript) {
  Diagram diagram;
  if (!arguments.html.empty()) settings.diagram = &diagram;
  ScenarioResult result = run_scenario(scenario, settings, transcript);
  if (arguments.html.empty()) return result;
  result.account.title = std::filesystem::path(arguments.scenario).filename();
  if (std::ofstream(arguments.html, std::ios::binary)
      << page_of(diagram, result.account) << std::flush)
    return result;
  return crdt::Error("cannot write " + arguments.html);
}

void show_exploration_progress(std::size_t done, std::size_t count) {
  const bool is_terminal = ::isatty(STDERR_FILENO) == 1;
  if (!is_terminal && done % kRunsPerProgressLine != 0 && done != count) return;
  std::cerr << done << " of " << node::plural(count, "run") << " passed"
            << (is_terminal && done != count ? "\r" : "\n");
}

// The comments follow the scenario, so that their line numbers are those of the output.
void print_failed_scenario(const Arguments& arguments, const std::string& text,
                           const std::string& failure) {
  std::cout << text << "\n";
  std::istringstream lines(failure);
  for (std::string line; std::getline(lines, line);) std::cout << "# " << line << "\n";
  std::cout << "# To repeat it, save this output and run: muster-sim --scenario FILE"
            << (arguments.named.contains("--seed") ? " --seed " + std::to_string(arguments.seed)
                                                   : "")
            << (arguments.injected_bug.empty() ? "" : " --inject " + arguments.injected_bug)
            << std::endl;
}

// Workers keep the memory of a run apart, and turn a crash into a failure.
crdt::Result<bool> explore(const Arguments& arguments, const std::string& program,
                           const node::cli::Scenario& scenario, const ScenarioSettings& settings) {
  auto [runs, is_sample] = variations_of(scenario, settings.seed);
  std::cerr << "Running the scenario as written, and with "
            << (is_sample ? "a sample of " : "each of ") << node::plural(runs.size(), "added fault")
            << (is_sample ? "; --seed selects another.\n" : ".\n");
  runs.insert(runs.begin(), {.before = scenario.lines.size()});
  std::deque<WorkerProcess> workers;
  while (workers.size() < arguments.jobs) workers.emplace_back(program);
  std::ostringstream unused;
  for (std::size_t done = 0, asked = 0; done < runs.size();
       show_exploration_progress(++done, runs.size())) {
    for (; asked < std::min(runs.size(), done + workers.size()); ++asked) {
      workers[asked % workers.size()].ask(
          slack::json_text({{"scenario", varied_text(scenario, runs[asked], settings.folder)},
                            {"seed", settings.seed},
                            {"begins", slack::timestamp_text(settings.begins)},
                            {"bug", arguments.injected_bug}}));
    }
    const auto answer = workers[done % workers.size()].answer();
    const std::string failure = answer ? nlohmann::json::parse(*answer).get<std::string>()
                                       : "the run crashed: " + answer.error().message;
    if (failure.empty()) continue;
    const std::string text = varied_text(scenario, runs[done], settings.folder);
    std::cerr << (done == 0 ? "The scenario fails without an added fault."
                            : crdt::concat("The scenario fails with \"", runs[done].fault,
                                           "\" before its line ",
                                           std::to_string(runs[done].before + 1), "."))
              << "\n";
    print_failed_scenario(arguments, text, failure);
    if (arguments.html.empty() || !answer) return false;
    const auto drawn = run_and_draw(arguments, read_scenario(text, "").value(), settings, unused);
    return drawn ? crdt::Result<bool>(false) : drawn.error();
  }
  std::cout << "In all " << runs.size()
            << " runs, the peers converged and kept every confirmed change"
            << (scenario.find<node::cli::FinallyLine>() != nullptr
                    ? ", and the final expectations held.\n"
                    : ". Add a section \"finally\" to check more.\n");
  if (arguments.html.empty()) return true;
  const auto drawn = run_and_draw(arguments, scenario, settings, unused);
  return drawn ? crdt::Result<bool>(true) : drawn.error();
}

}  // namespace

crdt::Result<bool> run_scenario_file(const Arguments& arguments, const std::string& program) {
  const auto text = node::read_text_input(arguments.scenario);
  if (!text) return text.error();
  const std::string folder = std::filesystem::path(arguments.scenario).parent_path();
  const auto scenario = read_scenario(*text, folder);
  const auto begins =
      scenario ? beginning_of(*scenario, node::read_clock().wall) : scenario.error();
  if (!begins) return crdt::Error(arguments.scenario + ": " + begins.error().message);
  const ScenarioSettings settings{folder, arguments.seed, *begins};
  if (scenario->find<node::cli::ApplyLine>() != nullptr)
    std::cerr << "The scenario begins at " << slack::timestamp_text(*begins) << ".\n";
  if (arguments.explore) return explore(arguments, program, *scenario, settings);
  const auto result = run_and_draw(arguments, *scenario, settings, std::cout);
  if (!result) return result.error();
  for (const int line : result->given_up)
    std::cerr << "A forced removal lost the change of line " << line << ".\n";
  if (!result->account.failure.empty()) std::cerr << result->account.failure << "\n";
  return result->account.failure.empty();
}

std::string answer_scenario_request(const nlohmann::json& request) {
  inject(slack::string_at(request, "bug")).value();
  const ScenarioSettings settings{
      .seed = request.at("seed").get<std::uint64_t>(),
      .begins = slack::parse_rfc3339(slack::string_at(request, "begins")).value()};
  std::ostringstream transcript;
  const auto scenario = read_scenario(slack::string_at(request, "scenario"), "").value();
  return slack::json_text(run_scenario(scenario, settings, transcript).account.failure);
}

}  // namespace simulation
