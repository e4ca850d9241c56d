#include "simulation/cli/console.h"

#include <unistd.h>

#include <cstdio>
#include <filesystem>
#include <iostream>
#include <utility>

#include "simulation/report/report.h"

namespace simulation {
namespace {

constexpr std::size_t kFailedNamed = 20;  // Enough seeds to investigate before the next build.

double hours_per_cpu_second(const Totals& totals) {
  const double cpu = static_cast<double>(totals.cpu.count()) / 1e6;
  const double hours = static_cast<double>(totals.node_time.count()) / 3600e6;
  return cpu > 0 ? hours / cpu : 0;
}

std::string rounded(const char* format, double value) {
  char text[32];
  std::snprintf(text, sizeof(text), format, value);
  return text;
}

std::string check_summary_of(const Coverage& coverage) {
  std::size_t used = 0;
  CheckCount sum;
  for (std::size_t i = 0; i < kCountedChecks; ++i) {
    const CheckCount& count = coverage.count(static_cast<Check>(i));
    used += count.ran > 0 ? 1 : 0;
    sum = {sum.ran + count.ran, sum.excused + count.excused};
  }
  return std::to_string(used) + " of " + std::to_string(kCountedChecks) + " checks ran, on " +
         plural(sum.ran, "case") + "; " + std::to_string(sum.excused) + " more were excused";
}

}  // namespace

void Console::show(const Report& report, const Totals& totals) {
  if (arguments_.json) {
    std::cout << to_json(report) << std::endl;
    return;
  }
  if (report.failure) {
    clear_progress();
    if (failed_.size() < kFailedNamed) failed_.push_back(report.seed);
    if (seen_.insert(report.failure->check).second) explain(report);
    return;
  }
  if (arguments_.one_run()) {
    std::cout << summary_of(report) << "\n";
  } else {
    progress(totals);
  }
}

void Console::end(const Totals& totals) {
  clear_progress();
  // With --json, standard output has only JSON.
  std::ostream& out = arguments_.json ? std::cerr : std::cout;
  out << plural(totals.seeds, "seed") << ", " << totals.failed << " failed, "
      << plural(totals.commands, "command") << ", " << plural(totals.faults, "fault") << "; "
      << rounded("%.2f", hours_per_cpu_second(totals))
      << " node-hours per CPU-second; coverage points reached: " << totals.coverage.reached()
      << " of " << kCoveragePoints << std::endl;
  out << check_summary_of(totals.coverage) << std::endl;
  if (totals.failed > 1) {
    out << "failed:";
    for (const std::uint64_t seed : failed_) out << " " << seed;
    out << (totals.failed > failed_.size() ? " ..." : "") << std::endl;
  }
  const bool may_end_sooner =
      !arguments_.wall_clock.empty() || (totals.failed > 0 && !arguments_.all);
  if (!may_end_sooner && totals.seeds < arguments_.seeds) {
    out << "stopped before all " << plural(arguments_.seeds, "seed") << " were run" << std::endl;
  }
  if (arguments_.coverage) out << table_of(totals.coverage);
  if (arguments_.checks || arguments_.every_check) out << check_table_of(totals.coverage);
}

bool Console::show_unused_checks(const Coverage& coverage) {
  bool complete = true;
  for (std::size_t i = 0; i < kCountedChecks; ++i) {
    const auto check = static_cast<Check>(i);
    if (coverage.count(check).ran > 0) continue;
    std::cerr << "never ran: " << info_of(check).code << "\n";
    complete = false;
  }
  return complete;
}

bool Console::show_unreached_points(const Coverage& coverage) {
  bool complete = true;
  for (std::size_t i = 0; i < kRequiredCoveragePoints; ++i) {
    const CoveragePoint point = static_cast<CoveragePoint>(i);
    if (coverage.count(point) > 0) continue;
    std::cerr << "never reached: " << name_of(point) << "\n";
    complete = false;
  }
  return complete;
}

void Console::explain(const Report& report) {
  WorkerRequest request = request_;
  request.options.seed = report.seed;
  const auto plan = request.make_plan();
  for (const std::string& notice : report.notices) std::cout << "  " << notice << "\n";
  if (plan && !arguments_.one_run()) std::cout << to_text(plan->options) << "\n";
  std::cout << line_of(*report.failure, report.seed, commit_) << "\n"
            << "see it again: " << replay_line(arguments_, report.seed) << std::endl;
  std::error_code ignored;
  if (!arguments_.html.empty() && std::filesystem::exists(arguments_.html, ignored)) {
    std::cout << "drawn in " << arguments_.html << std::endl;
  }
}

void Console::progress(const Totals& totals) {
  if (::isatty(STDERR_FILENO) == 0) return;
  const std::chrono::duration<double> passed = std::chrono::steady_clock::now() - began_;
  std::cerr << "\r" << plural(totals.seeds, "seed") << ", "
            << rounded("%.1f", static_cast<double>(totals.seeds) / passed.count()) << " a second, "
            << plural(totals.faults, "fault") << ", coverage " << totals.coverage.reached()
            << " of " << kCoveragePoints << ", " << totals.failed << " failed " << std::flush;
  progress_shown_ = true;
}

void Console::clear_progress() {
  if (std::exchange(progress_shown_, false)) std::cerr << "\r\033[K" << std::flush;
}

}  // namespace simulation
