// Counts the work of each thing that a user does, and compares it with counts.txt.
#include <gmock/gmock.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <iostream>
#include <ranges>
#include <sstream>

#include "crdt/base/injected_bugs.h"
#include "slack/domain/incident/grammar/verbs.h"
#include "slack/runtime/feature/route.h"
#include "tests/support/places.h"
#include "tests/work/company.h"
#include "tests/work/table.h"

namespace tests::work {
namespace {

using namespace std::chrono_literals;

constexpr std::chrono::seconds kQuietAfter = 1min;
const Action kIdleMinute{"(an idle minute)", {"wait"}, true};

std::string path_of(const std::string& name) { return source_dir() + "/tests/work/" + name; }

std::string text_of(const std::string& name) {
  return (std::ostringstream() << std::ifstream(path_of(name)).rdbuf()).str();
}

const Actions& all_actions() {
  static const Actions kActions = read_actions(text_of("actions.txt"));
  return kActions;
}

Site& company_at(int scale) {
  static std::map<int, Site> sites;
  const auto [site, is_new] = sites.try_emplace(scale);
  if (!is_new) return site->second;
  build_company(site->second, scale);
  for (const std::string& step : all_actions().setup) {
    EXPECT_NO_THROW(site->second.run(step)) << step;
    site->second.pass(1s);
  }
  site->second.pass(3min);
  return site->second;
}

// Runs the action in a copy of this process, so that each begins with the same data and caches.
Counts count_in_copy(Site& site, const Action& action) {
  static auto* const kResult = static_cast<Counts*>(
      mmap(nullptr, sizeof(Counts), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0));
  *kResult = {};
  const pid_t child = fork();
  if (child == 0) {
    try {
      const crdt::Instant end = site.now().steady + kQuietAfter;
      site.counts() = {};
      for (const std::string& step : action.steps) {
        site.run(step);
        site.pass(1s);
      }
      site.pass(std::chrono::floor<std::chrono::milliseconds>(end - site.now().steady));
      *kResult = site.counts();
    } catch (const std::exception& error) {
      std::cerr << std::string_view(error.what()).substr(0, 400) << '\n';
      _exit(1);
    }
    _exit(0);
  }
  int status = 0;
  waitpid(child, &status, 0);
  EXPECT_EQ(status, 0) << action.name;
  return *kResult;
}

// Leaves out what the peer does in that time anyway.
Row measure(const Action& action) {
  static const std::array kIdle{count_in_copy(company_at(1), kIdleMinute),
                                count_in_copy(company_at(10), kIdleMinute)};
  if (action.name == kIdleMinute.name) return {action.name, kIdle};
  Row row{action.name,
          {count_in_copy(company_at(1), action), count_in_copy(company_at(10), action)}};
  for (auto [counts, idle] : std::views::zip(row.counts, kIdle)) {
    for (const Count count : {kDocuments, kRowsRead, kRowsWritten, kAllocations})
      counts[count] = std::max<std::int64_t>(counts[count] - idle[count], 0);
  }
  return row;
}

bool has_step(const std::function<bool(const std::vector<std::string>& words)>& is_wanted) {
  return std::ranges::any_of(all_actions().measured, [&](const Action& action) {
    auto words =
        action.steps[0] | std::views::split(' ') | std::ranges::to<std::vector<std::string>>();
    while (words[0].find_first_of("@#") == 0 || std::isdigit(words[0][0]) != 0)
      words.erase(words.begin());
    return words.size() > 1 && is_wanted(words);
  });
}

TEST(Work, IsInProportionAndHasNotRisen) {
  const char* only = std::getenv("MUSTER_ONLY");
  const bool rewrites = std::getenv("MUSTER_REWRITE") != nullptr;
  const Table stored = read_table(text_of("counts.txt"));
  std::vector<Action> actions = all_actions().measured;
  actions.insert(actions.begin(), kIdleMinute);
  Table table;
  std::string objections;
  for (const Action& action : actions) {
    if (only != nullptr && !action.name.contains(only)) continue;
    table.push_back(measure(action));
    objections += objections_to(table.back(), action, rewrites || only != nullptr ? table : stored);
  }
  if (only != nullptr) {
    std::cout << to_text(table);
  } else if (rewrites) {
    std::ofstream(path_of("counts.txt")) << to_text(table);
  } else {
    EXPECT_EQ(stored.size(), table.size()) << "counts.txt has other rows than actions.txt";
  }
  EXPECT_TRUE(objections.empty()) << objections;
}

TEST(Work, EachRouteAndEachVerbHasARow) {
  const nlohmann::json index = company_at(1).call("GET", "/");
  for (const auto& route : index["routes"]) {
    EXPECT_TRUE(has_step([&](const std::vector<std::string>& words) {
      const std::string path = words[1].substr(0, words[1].find('?'));
      return words[0] == route["method"].get<std::string>() &&
             slack::match_path(route["path"].get<std::string>(), path);
    })) << route["method"]
        << ' ' << route["path"];
  }
  for (const auto& verb : slack::incident::grammar::verbs()) {
    EXPECT_TRUE(has_step([&](const std::vector<std::string>& words) {
      return words[0] == "/ir" && words[1] == verb.name();
    })) << verb.name();
  }
}

#ifdef MUSTER_PLANTED
TEST(Work, RereadingIsFound) {
  const Table stored = read_table(text_of("counts.txt"));
  std::ignore = measure(kIdleMinute);
  for (const auto& [bug, name] :
       {std::pair(crdt::Bug::kEveryChangeIsReread, "(/ir add on a busy peer, in a large incident)"),
        std::pair(crdt::Bug::kSettingsAreNotIndexed, "GET /api/v1/people/u2/duties")}) {
    const auto action = std::ranges::find(all_actions().measured, name, &Action::name);
    ASSERT_NE(action, all_actions().measured.end());
    crdt::injected_bug = bug;
    const Row row = measure(*action);
    EXPECT_THAT(objections_to(row, *action, stored), testing::HasSubstr("have risen"))
        << to_text({row});
    crdt::injected_bug.reset();
  }
}
#endif

}  // namespace
}  // namespace tests::work
