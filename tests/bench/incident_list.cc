// The API's incident list, search, follow-ups and insights, over many incidents
//
// The command handler writes the incidents into one peer's store. Once the peer has indexed them,
// each kind of query is timed over HTTP, with a change before each request. The number of results
// of every search is compared with a plain scan of the texts.
#include <algorithm>
#include <cmath>
#include <filesystem>
#include <fstream>
#include <functional>
#include <map>
#include <random>

#include "node/bench/load/latency.h"
#include "node/bench/load/system.h"
#include "node/demo/prompt/slack.h"
#include "node/os/clock.h"
#include "slack/base/text/ascii.h"
#include "tests/bench/arguments.h"
#include "tests/bench/stopwatch.h"
#include "tests/bench/store_writer.h"
#include "tests/cluster/cluster.h"
#include "tests/cluster/persona/driver.h"
#include "tests/support/places.h"

namespace {

constexpr double kListTargetMs = 200;
constexpr double kListTargetMib = 100;
constexpr std::chrono::days kListHistory{300};
constexpr std::size_t kOpenIncidents = 50;
constexpr std::size_t kTasksAndNotes = 10;  // Of each, in every incident.
constexpr std::size_t kPageSize = 50;       // The API's default.
constexpr std::size_t kQueriesPerKind = 25;
constexpr std::size_t kHostEvery = 30;  // One word in this many names a host.

// Returns the words of the manual, the most frequent first.
std::vector<std::string> read_vocabulary() {
  std::map<std::string, std::size_t> counts;
  for (const auto& file :
       std::filesystem::recursive_directory_iterator(tests::source_dir() + "/docs")) {
    if (file.path().extension() != ".md") continue;
    std::ifstream in(file.path());
    std::string word;
    for (char c = 0; in.get(c);) {
      if (slack::is_letter(c)) {
        word += slack::to_lower(c);
        continue;
      }
      if (word.size() > 1) ++counts[word];
      word.clear();
    }
  }
  std::vector<std::string> words;
  words.reserve(counts.size());
  for (const auto& [word, count] : counts) words.push_back(word);
  std::ranges::stable_sort(words, std::greater(), [&](const auto& word) { return counts[word]; });
  return words;
}

// Draws texts whose words follow Zipf's law.
class Prose {
 public:
  Prose() {
    std::vector<double> weights(words_.size());
    for (std::size_t i = 0; i < weights.size(); ++i) weights[i] = 1 / static_cast<double>(i + 1);
    rank_ = {weights.begin(), weights.end()};
  }

  [[nodiscard]] std::size_t size() const { return words_.size(); }
  std::size_t below(std::size_t end) { return random_() % end; }
  // Each rank from `first` to before `end` is equally likely.
  std::string word(std::size_t first, std::size_t end) {
    return words_.at(first + below(end - first));
  }

  std::string host() {
    constexpr const char* kRoles[] = {"web-", "db-", "cache-", "queue-", "proxy-", "worker-"};
    const std::string role = kRoles[below(std::size(kRoles))];
    return role + std::to_string(10'000 + below(90'000));
  }

  std::string letters(std::size_t count) {
    std::string text(count, ' ');
    for (char& c : text) c = static_cast<char>('a' + below(26));
    return text;
  }

  std::string sentence(std::size_t words_min, std::size_t words_max) {
    std::string text;
    for (std::size_t left = words_min + below(words_max - words_min + 1); left > 0; --left) {
      text.append(below(kHostEvery) == 0 ? host() : words_[rank_(random_)]);
      text += left > 1 ? ' ' : '.';
    }
    return text;
  }

 private:
  std::vector<std::string> words_ = read_vocabulary();
  std::mt19937_64 random_{1};
  std::discrete_distribution<std::size_t> rank_;
};

using Texts = std::vector<std::string>;  // What a search reads of each incident, in lower case.

// Returns the commands of one incident, and appends what they say to `text`.
std::vector<std::string> draw_script(Prose& prose, std::size_t index, std::string& text) {
  constexpr const char* kServices[] = {"checkout", "search", "billing", "login", "the mobile api"};
  constexpr const char* kFaults[] = {"is slow", "returns errors", "is down", "loses events"};
  constexpr const char* kVerbs[] = {"inspect", "restart", "measure", "repair", "compare"};
  const auto indexed = [&](const std::string& words) {
    text.append(" ").append(words);
    return words;
  };
  const std::string title =
      std::string(kServices[index % 5]) + ' ' + kFaults[index % 4] + " on " + prose.host();
  std::vector<std::string> script{"declare " + indexed(title) + " sev " +
                                  std::to_string(1 + index % 3) + " me"};
  for (std::size_t i = 0; i < kTasksAndNotes; ++i) {
    script.push_back("add --text " +
                     indexed(kVerbs[prose.below(5)] + (' ' + prose.sentence(3, 11))));
    script.push_back("note: " + indexed(prose.sentence(6, 30)));
  }
  script.emplace_back("done 1 2 3 4 5 6 7 8 9");
  script.push_back("update: " + indexed(prose.sentence(6, 30)));
  return script;
}

Texts write_incidents(const std::string& config, std::size_t count, Prose& prose) {
  bench::StoreWriter store(config);
  const crdt::WallTime begin = node::read_clock().wall - kListHistory - std::chrono::days(2);
  Texts texts;
  for (std::size_t i = 0; i < count; ++i) {
    const std::string channel = "CH" + std::to_string(i);
    std::string& text = texts.emplace_back("t1/" + slack::to_lower(channel));
    std::vector<std::string> script = draw_script(prose, i, text);
    if (i + kOpenIncidents < count) script.emplace_back("resolve");
    crdt::WallTime time = begin + std::chrono::seconds(kListHistory) * i / count;
    for (const std::string& command : script) {
      store.run({.team_id = "T1",
                 .channel_id = channel,
                 .user_id = "UH" + std::to_string(i % 200),
                 .command = "/ir",
                 .text = command,
                 .signed_at = time += std::chrono::minutes(1)});
    }
  }
  return texts;
}

struct Query {
  std::string target;  // After "/api/v1/".
  std::string list;    // The member of the response whose items are counted.
  std::size_t expected = 0;
};

struct QueryKind {
  std::string name;
  std::vector<Query> queries;
  double target_ms = kListTargetMs;
};

Query search_for(const Texts& texts, const std::vector<std::string>& words) {
  Query query{"incidents?q=", "incidents"};
  for (const std::string& word : words) query.target.append(word).append("+");
  query.target.pop_back();
  for (const std::string& text : texts) {
    const auto occurs = [&](const std::string& word) { return text.contains(word); };
    if (std::ranges::all_of(words, occurs) && ++query.expected == kPageSize) break;
  }
  return query;
}

std::vector<QueryKind> draw_searches(const Texts& texts, Prose& prose) {
  using Words = std::vector<std::string>;
  std::vector<QueryKind> kinds;
  const auto add = [&](const char* name, const std::function<Words()>& draw, bool absent = false) {
    QueryKind& kind = kinds.emplace_back(QueryKind{name, {}});
    while (kind.queries.size() < kQueriesPerKind) {
      Query query = search_for(texts, draw());
      if (!absent || query.expected == 0) kind.queries.push_back(std::move(query));
    }
  };
  const auto common = [&] { return prose.word(0, 200); };
  const auto usual = [&] { return prose.word(200, 1'500); };
  // Such a word consists of runs of letters that many incidents have.
  const auto blend = [&] {
    const std::string last = usual();
    return usual().substr(0, 4) + last.substr(last.size() / 2);
  };
  add("a common word", [&] { return Words{common()}; });
  add("a rare word", [&] { return Words{prose.word(prose.size() - 500, prose.size())}; });
  add("a host", [&] { return Words{prose.host()}; });
  add("an absent word", [&] { return Words{blend()}; }, /*absent=*/true);
  add("one or two letters", [&] { return Words{prose.letters(1 + prose.below(2))}; });
  add("two absent letters", [&] { return Words{prose.letters(2)}; }, /*absent=*/true);
  add("three letters", [&] { return Words{prose.letters(3)}; });
  add("several words", [&] { return Words{common(), usual(), usual(), usual()}; });
  return kinds;
}

std::vector<QueryKind> draw_queries(const Texts& texts, Prose& prose) {
  std::vector<QueryKind> kinds = draw_searches(texts, prose);
  const std::vector<QueryKind> others{
      {"a common word, no participant", {{"incidents?q=the&participant=U404", "incidents", 0}}},
      {"first page", {{"incidents", "incidents", kPageSize}}},
      {"open incidents", {{"incidents?state=open", "incidents", kOpenIncidents}}},
      {"an unused severity", {{"incidents?severity=4", "incidents", 0}}},
      {"follow-ups", {{"tasks?follow_up=true", "tasks", kPageSize}}, 0},
      {"insights", {{"insights?weeks=12", "weeks", 12}}, 0}};
  kinds.insert(kinds.end(), others.begin(), others.end());
  return kinds;
}

// Returns the peer's largest anonymous memory after a request, in MiB.
double time_queries(tests::LocalCluster& cluster, const QueryKind& kind, std::size_t requests) {
  using std::chrono::duration_cast;
  using std::chrono::microseconds;
  auto& admin = cluster[1].admin();
  const auto cpu_time = [&] { return node::bench::cpu_time_of(cluster[1].pid()).value(); };
  node::bench::Latencies wall;
  node::bench::Latencies cpu;
  double memory_mib = 0;
  for (std::size_t i = 0; i < requests; ++i) {
    const Query& query = kind.queries[i % kind.queries.size()];
    if (!tests::send_balanced(cluster, 2, "CLIVE", "add task " + std::to_string(i)))
      throw std::runtime_error(tests::logs_of(cluster));
    const std::chrono::nanoseconds cpu_before = cpu_time();
    const crdt::Instant asked = node::read_clock().steady;
    const nlohmann::json page = admin.ask("GET", "/api/v1/" + query.target).value();
    wall.add(duration_cast<microseconds>(node::read_clock().steady - asked));
    cpu.add(duration_cast<microseconds>(cpu_time() - cpu_before));
    memory_mib = std::max(memory_mib, node::bench::rss_anon_mib(cluster[1].pid()).value());
    if (page.at(query.list).size() != query.expected || page.at("partial") == true)
      throw std::runtime_error("wrong result for " + query.target);
  }
  const auto ms = [](double value) { return std::to_string(std::lround(value)) + " ms"; };
  bench::row("p99 of " + kind.name, wall.summary().p99_ms, "ms", kind.target_ms,
             "median " + ms(wall.summary().p50_ms) + "; CPU: p99 " + ms(cpu.summary().p99_ms) +
                 ", median " + ms(cpu.summary().p50_ms));
  return memory_mib;
}

void measure_lists(const bench::Sizes& sizes) {
  const auto slack = node::cli::DemoSlack::open().value();
  tests::LocalCluster cluster =
      tests::start_invited({.slack_api_url = slack->url(), .settings = {{"drain_ms", 0}}});
  tests::await_convergence(cluster);
  if (!cluster[1].stop()) throw std::runtime_error(tests::logs_of(cluster));
  Prose prose;
  const Texts texts = write_incidents(cluster[1].config(), sizes[0], prose);
  const std::vector<QueryKind> kinds = draw_queries(texts, prose);
  std::size_t bytes = 0;
  for (const std::string& text : texts) bytes += text.size();
  std::printf("Incident list: %zu incidents of %zu bytes, %zu words, %zu requests per row\n",
              sizes[0], bytes / sizes[0], prose.size(), sizes[1]);

  const crdt::Instant started = node::read_clock().steady;
  cluster[1].start().value();
  auto& admin = cluster[1].admin();
  while (admin.ask("GET", "/api/v1/incidents").value()["partial"] == true) continue;
  const std::chrono::duration<double> indexing = node::read_clock().steady - started;
  const std::chrono::duration<double> cpu = node::bench::cpu_time_of(cluster[1].pid()).value();
  bench::row("first index", indexing.count(), "s", 0,
             "CPU " + std::to_string(std::lround(cpu.count())) + " s; two peers copy the store");
  if (!tests::poll_until([&] { return tests::converged(cluster); }, std::chrono::seconds(1),
                         std::chrono::hours(2)))
    throw std::runtime_error("the peers did not converge" + tests::logs_of(cluster));

  double memory_mib = 0;
  for (const QueryKind& kind : kinds)
    memory_mib = std::max(memory_mib, time_queries(cluster, kind, sizes[1]));
  bench::row("memory", memory_mib, "MiB", kListTargetMib, "anonymous; the most after any request");
}

}  // namespace

int main(int argc, char** argv) {
  return bench::run_with_sizes(argc, argv, "incident_list [INCIDENTS [REQUESTS]]", {100'000, 100},
                               measure_lists);
}
