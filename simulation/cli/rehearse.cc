#include "simulation/cli/rehearse.h"

#include <sys/resource.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <csignal>
#include <fstream>
#include <iostream>
#include <map>
#include <thread>
#include <tuple>

#include "node/cli/common/progress.h"
#include "simulation/cli/arguments.h"
#include "simulation/cli/forked_call.h"
#include "simulation/rehearsal/report.h"
#include "simulation/rehearsal/stage.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/comma_list.h"
#include "slack/features/alerts/formats/monitors.h"
#include "slack/runtime/feature/packed.h"

namespace simulation {
namespace {

using rehearsal::Installation;
using rehearsal::NightResult;
using rehearsal::Outage;

constexpr rlim_t kConsoleRehearsalBytesMax = 500 << 20;
constexpr int kLowestPriority = 19;
constexpr unsigned kRehearsalJobsMax = 8;  // Bounds the memory.

struct RehearsalOptions {
  int failures = 1;
  bool json = false;
  std::string html;
  std::size_t scenario = 0;
  bool is_for_console = false;  // It runs beside a peer, and prints server-sent events.
};

// Paging must not wait for a rehearsal, and the kernel must end it before it ends the peer.
crdt::Result<void> yield_to_peer() {
  const rlimit memory{kConsoleRehearsalBytesMax, kConsoleRehearsalBytesMax};
  std::ofstream("/proc/self/oom_score_adj") << 1000;
  if (::setpriority(PRIO_PROCESS, 0, kLowestPriority) == 0 &&
      ::setrlimit(RLIMIT_DATA, &memory) == 0)
    return {};
  return crdt::Error(
      "this peer may not lower a process's priority and memory; run muster rehearse instead");
}

void print_event(std::string_view name, const nlohmann::json& data) {
  std::cout << "event: " << name << "\ndata: " << slack::json_text(data) << "\n\n" << std::flush;
}

// Returns the packed rings under each failure. All cases start from one setup.
crdt::Result<std::string> play_night(const Installation& installation,
                                     const rehearsal::Night& night,
                                     const std::vector<Outage>& failures) {
  rehearsal::Stage stage(installation, night);
  if (const auto ready = stage.set_up(); !ready) return ready.error();
  std::map<Outage, std::string> played;
  std::vector<std::string> all;
  for (const Outage& failure : failures) {
    const Outage felt = installation.as_felt_by(*night.chain, failure);
    if (!played.contains(felt)) {
      const auto rings = ForkedCall([&]() -> crdt::Result<std::string> {
                           const auto result = stage.play(felt);
                           if (!result) return result.error();
                           return slack::pack(*result);
                         }).finish();
      if (!rings) return rings.error();
      played[felt] = *rings;
    }
    all.push_back(played.at(felt));
  }
  return slack::pack(all);
}

crdt::Result<std::vector<NightResult>> play_all(const rehearsal::Copy& copy,
                                                const Installation& installation,
                                                const RehearsalOptions& options) {
  const std::vector<Outage> failures = installation.failures(options.failures);
  std::vector<NightResult> results;
  for (const rehearsal::Night& night : rehearsal::nights_of(copy)) results.push_back({night});
  const std::size_t jobs = options.is_for_console ? 1
                                                  : std::clamp(std::thread::hardware_concurrency(),
                                                               1U, kRehearsalJobsMax);
  std::ignore = slack::alerts::monitors();  // Otherwise each case would build that table again.
  node::cli::Progress progress("rehearsal");
  std::map<std::size_t, ForkedCall> running;  // By the index in `results`.
  for (std::size_t started = 0, done = 0; done < results.size(); ++done) {
    if (options.is_for_console)
      print_event("progress", {{"done", done}, {"total", results.size()}});
    for (; started < results.size() && running.size() < jobs; ++started)
      running.try_emplace(
          started, [&] { return play_night(installation, results[started].night, failures); });
    const auto ended = std::ranges::find(running, ForkedCall::await_any(),
                                         [](const auto& one) { return one.second.pid(); });
    NightResult& result = results[ended->first];
    const auto packed = ended->second.finish();
    running.erase(ended);
    if (!packed) {
      return crdt::Error(crdt::concat("cannot rehearse ",
                                      slack::comma_list(result.night.chain->services), ": ",
                                      packed.error().message));
    }
    const auto all = slack::unpack<std::vector<std::string>>(*packed);
    for (std::size_t at = 0; at < failures.size(); ++at)
      result.rings[failures[at]] = slack::unpack<rehearsal::Rings>(all.at(at));
    if (!options.is_for_console) progress.show(done + 1, results.size(), 0);
  }
  return results;
}

crdt::Result<void> print_report(nlohmann::json report, const RehearsalOptions& options) {
  if (!options.html.empty() && !(std::ofstream(options.html, std::ios::binary)
                                 << rehearsal::report_page(report) << std::flush))
    return crdt::Error("cannot write " + options.html);
  nlohmann::json& findings = report.at("findings");
  if (options.is_for_console) {
    report.erase("cases");
    for (nlohmann::json& one : findings) one.erase("times");
    print_event("result", report);
  } else if (options.scenario > findings.size()) {
    return crdt::Error(crdt::concat("there is no finding ", std::to_string(options.scenario),
                                    "; the rehearsal has ", std::to_string(findings.size())));
  } else if (options.scenario > 0) {
    std::cout << slack::string_at(findings[options.scenario - 1], "scenario");
  } else {
    std::cout << (options.json ? slack::json_text(report) + '\n' : rehearsal::report_text(report));
  }
  return {};
}

}  // namespace

crdt::Result<bool> run_rehearsal(int argc, char** argv) {
  RehearsalOptions options;
  CLI::App app;
  app.set_help_flag();
  app.add_option("--failures", options.failures)->check(CLI::Range(1, 2));
  app.add_flag("--json", options.json);
  app.add_option("--html", options.html);
  app.add_option("--scenario", options.scenario);
  app.add_flag("--for-console", options.is_for_console);
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError&) {
    return crdt::Error("see muster rehearse --help");
  }
  std::signal(SIGCHLD, SIG_DFL);  // If it were ignored, the children's results would be lost.
  if (!options.html.empty() && !can_write(options.html))
    return crdt::Error("cannot write " + options.html);
  if (const auto yielded = options.is_for_console ? yield_to_peer() : crdt::Result<void>();
      !yielded)
    return yielded.error();
  const auto copy =
      slack::rehearsal::parse_copy(std::string(std::istreambuf_iterator<char>(std::cin), {}));
  if (!copy) return copy.error();
  if (copy->chains.empty()) {
    std::string why =
        "there is nothing to rehearse, because no service has urgent alerts that page.";
    for (const std::string& sentence : copy->notes) why.append(" ").append(sentence);
    return crdt::Error(why);
  }
  const auto installation = rehearsal::installation_of(*copy);
  if (!installation) return installation.error();
  const auto results = play_all(*copy, *installation, options);
  if (!results) return results.error();
  nlohmann::json report = report_of(*copy, *installation, options.failures, *results);
  const bool has_passed = report.at("passed") == true || options.scenario > 0;
  if (const auto printed = print_report(std::move(report), options); !printed)
    return printed.error();
  return has_passed;
}

}  // namespace simulation
