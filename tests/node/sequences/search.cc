#include "tests/node/sequences/search.h"

#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <exception>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <utility>

#include "crdt/base/bytes.h"
#include "crdt/base/check.h"
#include "crdt/base/duration.h"

namespace tests::sequences {
namespace {

constexpr int kFoundWantedRule = 42;  // An exit status.

// A depth-first walk over sorted sequences. Its processes run one at a time, and append a Record
// to one file for each prefix.
class Walk {
 public:
  Walk(const Setup& setup, std::vector<Sequence> sequences, std::optional<int> wanted_rule)
      : setup_(setup), sequences_(std::move(sequences)), wanted_rule_(wanted_rule), model_(setup) {
    CHECK(file_ != nullptr);
    std::ranges::sort(sequences_);
  }

  Findings run() {
    in_child(0, 0, [this] {
      site_ = std::make_unique<Site>(setup_);
      branch(0, sequences_.size(), 0);
    });
    Findings findings;
    std::rewind(file_.get());
    for (Record record; std::fread(&record, sizeof record, 1, file_.get()) == 1; ++findings.tried) {
      std::string problem(record.problem_bytes, ' ');
      if (problem.empty()) continue;
      CHECK(std::fread(problem.data(), problem.size(), 1, file_.get()) == 1);
      Sequence sequence = sequences_.at(record.sequence);
      sequence.resize(record.length);
      findings.failures.push_back({{static_cast<int>(record.rule), problem}, sequence});
    }
    std::ranges::stable_sort(findings.failures, {},
                             [](const Failure& one) { return one.sequence.size(); });
    return findings;
  }

 private:
  // The text of the problem follows it.
  struct Record {
    std::size_t sequence = 0;
    std::size_t length = 0;
    std::size_t rule = 0;
    std::size_t problem_bytes = 0;
  };

  void record(std::size_t sequence, std::size_t length, const Breach& breach) {
    const Record record{sequence, length, static_cast<std::size_t>(breach.rule),
                        breach.problem.size()};
    std::string bytes(reinterpret_cast<const char*>(&record), sizeof record);
    bytes += breach.problem;
    CHECK(::write(fileno(file_.get()), bytes.data(), bytes.size()) == std::ssize(bytes));
  }

  // Returns whether the search is over.
  bool in_child(std::size_t sequence, std::size_t length, const std::function<void()>& work) {
    const pid_t child = ::fork();
    CHECK(child >= 0);
    if (child == 0) {
      try {
        work();
      } catch (const std::exception& error) {
        record(sequence, length, {0, crdt::concat("here or later: ", error.what())});
      }
      ::_exit(0);
    }
    int status = 0;
    CHECK(::waitpid(child, &status, 0) == child);
    if (WIFEXITED(status) && WEXITSTATUS(status) == kFoundWantedRule) return true;
    if (status != 0) record(sequence, length, {0, "here or later, the process crashes"});
    return false;
  }

  // The sequences in [first, end) share `length` events, which have happened.
  void branch(std::size_t first, std::size_t end, std::size_t length) {
    while (first < end && sequences_[first].size() == length) ++first;
    for (std::size_t next = first; first < end; first = next) {
      while (next < end && sequences_[next][length] == sequences_[first][length]) ++next;
      const auto go_on = [&] { step(first, next, length + 1); };
      if (next == end) {
        go_on();  // Nothing needs this state any more.
      } else if (in_child(first, length + 1, go_on)) {
        ::_exit(kFoundWantedRule);
      }
    }
  }

  void step(std::size_t first, std::size_t end, std::size_t length) {
    const std::optional<Breach> breach = compare(sequences_[first][length - 1], model_, *site_);
    record(first, length, breach.value_or(Breach()));
    if (!breach) {
      branch(first, end, length);
    } else if (breach->rule == wanted_rule_) {
      ::_exit(kFoundWantedRule);
    }
  }

  Setup setup_;
  std::vector<Sequence> sequences_;
  std::optional<int> wanted_rule_;
  Model model_;
  std::unique_ptr<Site> site_;  // Only in the children.
  std::unique_ptr<std::FILE, int (*)(std::FILE*)> file_{std::tmpfile(), std::fclose};
};

std::string story_of(const Setup& setup, const Failure& failure) {
  std::string text;
  Model model(setup);
  for (const Event& event : failure.sequence) {
    text +=
        crdt::concat("  ", crdt::compact_duration(model.world().now), ": ", text_of(event), "\n");
    CHECK(model.apply(event));
  }
  return crdt::concat(text, "  => ", failure.breach.problem, "\n");
}

}  // namespace

std::vector<Sequence> sequences_of(const Alphabet& alphabet, Depth depth) {
  std::vector<Sequence> sequences = alphabet.starts;
  std::vector<std::pair<Sequence, Model>> level;
  for (const Sequence& start : alphabet.starts) {
    Model& model = level.emplace_back(start, alphabet.setup).second;
    for (const Event& event : start) CHECK(model.apply(event));
  }
  std::set<std::string> states;
  for (std::size_t length = 1; length <= std::max(depth.all, depth.new_states); ++length) {
    for (const auto& [prefix, before] : std::exchange(level, {})) {
      for (const Event& event : alphabet.events) {
        Model model = before;
        if (!model.apply(event)) continue;
        sequences.push_back(prefix);
        sequences.back().push_back(event);
        const bool is_new = states.insert(model.state()).second;
        if (length < depth.all || (is_new && length < depth.new_states))
          level.emplace_back(sequences.back(), std::move(model));
      }
    }
  }
  return sequences;
}

Findings try_sequences(const Setup& setup, std::vector<Sequence> sequences,
                       std::optional<int> wanted_rule) {
  return Walk(setup, std::move(sequences), wanted_rule).run();
}

std::string report_of(const Setup& setup, const Findings& findings) {
  std::map<int, std::vector<const Failure*>> by_rule;
  for (const Failure& failure : findings.failures) by_rule[failure.breach.rule].push_back(&failure);
  std::string text;
  for (const auto& [rule, failures] : by_rule) {
    text += crdt::concat(rule == 0 ? "The run" : "Rule " + std::to_string(rule), " fails in ",
                         std::to_string(failures.size()), " of ", std::to_string(findings.tried),
                         " sequences. The shortest is:\n", story_of(setup, *failures.front()));
  }
  return text;
}

}  // namespace tests::sequences
