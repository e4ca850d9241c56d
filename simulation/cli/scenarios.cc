#include "simulation/cli/scenarios.h"

#include <unistd.h>

#include <deque>
#include <filesystem>
#include <fstream>
#include <functional>
#include <iostream>
#include <map>
#include <nlohmann/json.hpp>
#include <sstream>

#include "node/core/display_text.h"
#include "node/os/clock.h"
#include "node/os/named_file.h"
#include "simulation/cli/worker_process.h"
#include "simulation/plan/injected_bugs.h"
#include "simulation/scenario/command_pairs.h"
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
  std::cout << "# To repeat it, save this output and run: muster-sim --scenario FILE --compare"
            << (arguments.named.contains("--seed") ? " --seed " + std::to_string(arguments.seed)
                                                   : "")
            << (arguments.injected_bug.empty() ? "" : " --inject " + arguments.injected_bug)
            << std::endl;
}

struct WorkerOutcome {
  std::string failure{};
  std::string told{};  // Comparison::told_text().
  std::set<int> given_up{};
  bool is_compared = false;  // A failure is then a silent difference.
  bool has_refusal = false;
  bool has_crashed = false;
};

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(WorkerOutcome, failure, told, given_up, is_compared, has_refusal)

// Runs scenarios in order. Workers keep the memory of a run apart, and turn a crash into a failure.
class ScenarioQueue {
 public:
  using TextOf = std::function<std::string(std::size_t index)>;

  ScenarioQueue(const Arguments& arguments, const std::string& program, crdt::WallTime begins,
                std::size_t count, TextOf text_of)
      : arguments_(arguments), begins_(begins), count_(count), text_of_(std::move(text_of)) {
    while (workers_.size() < arguments.jobs) workers_.emplace_back(program);
  }

  WorkerOutcome next() {
    for (; asked_ < std::min(count_, done_ + workers_.size()); ++asked_) {
      workers_[asked_ % workers_.size()].ask(
          slack::json_text({{"scenario", text_of_(asked_)},
                            {"seed", arguments_.seed},
                            {"begins", slack::timestamp_text(begins_)},
                            {"bug", arguments_.injected_bug}}));
    }
    const auto answer = workers_[done_++ % workers_.size()].answer();
    if (answer) return nlohmann::json::parse(*answer).get<WorkerOutcome>();
    return {.failure = "the run crashed: " + answer.error().message, .has_crashed = true};
  }

 private:
  const Arguments& arguments_;
  crdt::WallTime begins_;
  std::size_t count_;
  TextOf text_of_;
  std::deque<WorkerProcess> workers_;
  std::size_t asked_ = 0;
  std::size_t done_ = 0;
};

std::string variation_phrase(const Variation& variation) {
  if (variation.fault.empty()) return "without an added fault";
  return crdt::concat("with \"", variation.fault, "\" before its line ",
                      std::to_string(variation.before + 1));
}

// Quotes the lines, because their numbers are those of the variation.
void show_given_up(const Variation& variation, const std::string& text, const std::set<int>& lost) {
  std::istringstream lines(text);
  int number = 0;
  for (std::string line; std::getline(lines, line);) {
    if (!lost.contains(++number)) continue;
    std::string_view step = line;
    node::cli::take_try(step);
    std::cerr << "In the run " << variation_phrase(variation)
              << ", a forced removal lost the change of: " << step << "\n";
  }
}

crdt::Result<bool> explore(const Arguments& arguments, const std::string& program,
                           const node::cli::Scenario& scenario, const ScenarioSettings& settings) {
  auto [runs, is_sample] = variations_of(scenario, settings.seed);
  std::cerr << "Running the scenario as written, and with "
            << (is_sample ? "a sample of " : "each of ") << node::plural(runs.size(), "added fault")
            << (is_sample ? "; --seed selects another.\n" : ".\n");
  runs.insert(runs.begin(), {.before = scenario.lines.size()});
  const auto text_of = [&, &all = runs](std::size_t index) {
    return varied_text(scenario, all[index], settings.folder);
  };
  ScenarioQueue queue(arguments, program, settings.begins, runs.size(), text_of);
  std::ostringstream unused;
  std::size_t equal = 0;
  std::size_t told = 0;
  for (std::size_t done = 0; done < runs.size(); show_exploration_progress(++done, runs.size())) {
    const WorkerOutcome outcome = queue.next();
    const std::string text = text_of(done);
    show_given_up(runs[done], text, outcome.given_up);
    if (outcome.is_compared) ++(outcome.told.empty() ? equal : told);
    if (outcome.failure.empty()) continue;
    std::cerr << "The scenario fails " << variation_phrase(runs[done]) << ".\n";
    print_failed_scenario(arguments, text, outcome.failure);
    if (arguments.html.empty() || outcome.has_crashed) return false;
    const auto drawn = run_and_draw(arguments, read_scenario(text, "").value(), settings, unused);
    return drawn ? crdt::Result<bool>(false) : drawn.error();
  }
  std::cout << "In all " << runs.size()
            << " runs, the peers converged and kept every confirmed change"
            << (scenario.find<node::cli::FinallyLine>() != nullptr
                    ? ", and the final expectations held.\n"
                    : ". Add a section \"finally\" to check more.\n");
  std::cout << "Compared with a single peer: " << equal << " equal, " << told << " told.\n";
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
  const ScenarioSettings settings{folder, arguments.seed, *begins, nullptr,
                                  arguments.compare || arguments.explore};
  if (scenario->find<node::cli::ApplyLine>() != nullptr)
    std::cerr << "The scenario begins at " << slack::timestamp_text(*begins) << ".\n";
  if (arguments.explore) return explore(arguments, program, *scenario, settings);
  const auto result = run_and_draw(arguments, *scenario, settings, std::cout);
  if (!result) return result.error();
  for (const int line : result->given_up)
    std::cerr << "A forced removal lost the change of line " << line << ".\n";
  if (const auto& comparison = result->comparison) {
    std::cerr << (comparison->differences.empty() ? "The result is that of a single peer.\n"
                                                  : comparison->told_text());
  }
  if (!result->account.failure.empty()) std::cerr << result->account.failure << "\n";
  return result->account.failure.empty();
}

crdt::Result<bool> run_pairs(const Arguments& arguments, const std::string& program) {
  const std::vector<CommandPair> pairs =
      command_pairs(arguments.pairs, arguments.sample, arguments.seed);
  if (pairs.empty()) {
    return crdt::Error(crdt::concat("no pair's name contains \"", arguments.pairs,
                                    "\"; a name looks like \"", command_pairs().back().name, "\""));
  }
  std::cerr << "Running " << node::plural(pairs.size(), "pair") << ".\n";
  ScenarioQueue queue(arguments, program, beginning_of({}, {}).value(), pairs.size(),
                      [&](std::size_t index) { return pairs[index].scenario; });
  std::map<std::string_view, std::size_t> counts;
  for (const CommandPair& pair : pairs) {
    const WorkerOutcome outcome = queue.next();
    const std::string_view verdict = !outcome.is_compared       ? "failed"
                                     : !outcome.failure.empty() ? "silent"
                                     : !outcome.told.empty()    ? "told"
                                     : outcome.has_refusal      ? "refused"
                                                                : "equal";
    ++counts[verdict];
    if (arguments.all) std::cerr << verdict << ": " << pair.name << "\n" << outcome.told;
    if (outcome.failure.empty()) continue;
    print_failed_scenario(arguments, pair.scenario, outcome.failure);
    std::cout << "\n";
  }
  std::cout << "# " << node::plural(pairs.size(), "pair") << ": "
            << counts["equal"] + counts["refused"] << " equal (" << counts["refused"]
            << " with a refused command), " << counts["told"] << " told, " << counts["silent"]
            << " silently different, " << counts["failed"] << " failed\n";
  return counts["silent"] + counts["failed"] == 0;
}

std::string answer_scenario_request(const nlohmann::json& request) {
  inject(slack::string_at(request, "bug")).value();
  const ScenarioSettings settings{
      .seed = request.at("seed").get<std::uint64_t>(),
      .begins = slack::parse_rfc3339(slack::string_at(request, "begins")).value(),
      .compares = true};
  std::ostringstream transcript;
  const auto scenario = read_scenario(slack::string_at(request, "scenario"), "").value();
  const ScenarioResult result = run_scenario(scenario, settings, transcript);
  const Comparison comparison = result.comparison.value_or(Comparison{});
  return slack::json_text(WorkerOutcome{result.account.failure, comparison.told_text(),
                                        result.given_up, result.comparison.has_value(),
                                        comparison.has_refusal});
}

}  // namespace simulation
