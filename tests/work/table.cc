#include "tests/work/table.h"

#include <algorithm>
#include <format>
#include <ranges>
#include <sstream>

namespace tests::work {
namespace {

constexpr int kCountWidth = 9;
// A difference of this size is no rise, however small the count is.
constexpr Counts kSlack{5, 30, 5, 500, 500};
// The large company has pushed more out of the caches, so an action may have to read its team's
// people or its incident again. Reading one thing for each team or firing alert would be more.
constexpr Counts kCacheMisses{30, 200, 0, 0, 0};

std::vector<std::string> split_at(const std::string& text, std::string_view separator) {
  return text | std::views::split(separator) | std::ranges::to<std::vector<std::string>>();
}

Action read_action(std::string line, bool may_grow) {
  std::string remark;
  if (line.starts_with('(')) {
    remark = line.substr(0, line.find(") ") + 1);
    line.erase(0, remark.size() + 1);
  }
  Action action{line.substr(0, line.find(" | ")), split_at(line, " && "), may_grow};
  if (action.steps.size() > 1) action.name.clear();
  if (!remark.empty()) action.name += (action.name.empty() ? "" : " ") + remark;
  return action;
}

}  // namespace

Actions read_actions(const std::string& text) {
  Actions actions;
  std::string section;
  for (const std::string& line : split_at(text, "\n")) {
    if (line.empty() || line.starts_with('#')) continue;
    if (line.starts_with('[')) {
      section = line;
    } else if (section == "[setup]") {
      actions.setup.push_back(line);
    } else {
      actions.measured.push_back(read_action(line, section.starts_with("[grows")));
    }
  }
  return actions;
}

Table read_table(const std::string& text) {
  Table table;
  for (const std::string& line : split_at(text, "\n")) {
    if (line.empty() || line.starts_with('#')) continue;
    std::istringstream words(line);
    Row& row = table.emplace_back();
    for (std::size_t count = 0; count < kCountNames.size(); ++count)
      words >> row.counts[0][count] >> row.counts[1][count];
    std::getline(words >> std::ws, row.name);
  }
  return table;
}

std::string to_text(const Table& table) {
  std::string text =
      "# The work of each action in actions.txt, at the usual size and at ten times that.\n"
      "# docs/design/performance.md says how to read and rewrite this table.\n#";
  for (const std::string_view name : kCountNames)
    text += std::format("{:>{}}", name, 2 * kCountWidth - (name == kCountNames[0] ? 1 : 0));
  for (const Row& row : table) {
    text += '\n';
    for (std::size_t count = 0; count < kCountNames.size(); ++count)
      text +=
          std::format("{0:>{2}}{1:>{2}}", row.counts[0][count], row.counts[1][count], kCountWidth);
    text += "  " + row.name;
  }
  return text + '\n';
}

std::string objections_to(const Row& measured, const Action& action, const Table& stored) {
  const auto before = std::ranges::find(stored, measured.name, &Row::name);
  if (before == stored.end()) return measured.name + ": it has no row\n";
  std::string text;
  for (std::size_t count = 0; count < kCountNames.size(); ++count) {
    const auto& [usual, large] = measured.counts;
    // If an action reads more and more, the caches cover all of that only in the usual company.
    const bool has_limit = !action.may_grow || kCacheMisses[count] == 0;
    const std::int64_t limit = (action.may_grow ? 12 : 2) * (usual[count] + kSlack[count]);
    if (has_limit && large[count] > limit + kCacheMisses[count]) {
      text += std::format("{}: {} grow from {} to {} with the company\n", measured.name,
                          kCountNames[count], usual[count], large[count]);
    }
    for (const auto& [now, then] : std::views::zip(measured.counts, before->counts)) {
      if (now[count] <= then[count] + std::max(then[count] / 5, kSlack[count])) continue;
      text += std::format("{}: {} have risen from {} to {}\n", measured.name, kCountNames[count],
                          then[count], now[count]);
    }
  }
  return text;
}

}  // namespace tests::work
