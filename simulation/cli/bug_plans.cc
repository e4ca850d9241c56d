#include "simulation/cli/bug_plans.h"

#include <fstream>
#include <iterator>

#include "simulation/cli/campaign.h"
#include "simulation/report/report.h"

namespace simulation {
namespace {

constexpr std::string_view kCheckLine = "# check: ";

std::string bug_plan_path(const std::string& folder, const InjectedBug& bug) {
  return folder + '/' + std::string(bug.name) + ".plan";
}

// Ignores a byte order mark, trailing spaces and a carriage return.
std::optional<Check> check_in_first_line(std::string_view text) {
  const std::size_t start = text.substr(0, text.find('\n')).find(kCheckLine);
  if (start == std::string_view::npos) return std::nullopt;
  text.remove_prefix(start + kCheckLine.size());
  return parse_check(text.substr(0, text.find_first_of(" \r\n")));
}

}  // namespace

crdt::Result<void> save_bug_plan(const std::string& folder, const InjectedBug& bug,
                                 const Plan& plan, Check check) {
  const std::string path = bug_plan_path(folder, bug);
  std::ofstream file(path, std::ios::binary | std::ios::trunc);
  file << kCheckLine << info_of(check).code << '\n' << to_text(plan) << std::flush;
  if (!file.good()) return crdt::Error("cannot write " + path);
  return {};
}

crdt::Result<Check> BugReplayer::replay(const std::string& folder, const InjectedBug& bug) {
  const std::string path = bug_plan_path(folder, bug);
  std::ifstream file(path, std::ios::binary);
  if (!file) return crdt::Error("cannot read " + path);
  const std::string text(std::istreambuf_iterator<char>(file), {});
  const std::optional<Check> check = check_in_first_line(text);
  if (!check) return crdt::Error("the first line of " + path + " does not name a check");
  auto plan = parse_plan(text);
  if (!plan) return crdt::Error(path + ": " + plan.error().message);
  for (std::uint64_t tried = 0; tried < kSeedsMax; ++tried, ++plan->options.seed) {
    WorkerRequest request;
    request.options = plan->options;
    request.plan = to_text(*plan);
    without_bug_.ask(request);
    request.injected_bug = bug.name;
    const std::optional<Failure> found = run_in(with_bug_, request).failure;
    if (const auto other = report_of(request, without_bug_.answer()).failure) {
      return crdt::Error("with seed " + std::to_string(plan->options.seed) + ", " + path +
                         " fails without the bug: " + headline_of(*other) + ": " + other->detail);
    }
    if (check_of(found) == check) return *check;
  }
  return crdt::Error(path + " no longer makes " + std::string(info_of(*check).code) + " fail");
}

}  // namespace simulation
