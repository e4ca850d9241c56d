// Reads a whole scenario, and finds its mistakes without running it.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "node/demo/language/contained_settings.h"
#include "node/demo/language/situation.h"

namespace node::cli {

inline constexpr std::size_t kScenarioLinesMax = 5'000;

struct ScenarioLine {
  int number = 0;
  std::string text;  // As written, without its line ending.
  DemoLine parsed;
};

struct Scenario {
  std::vector<ScenarioLine> lines;  // Up to any `quit`.
  Situation start{};                // Before the first step.
  int machines = kDemoPeers;        // Including those of the peers that it adds.

  // Returns the first line of these kinds, or nullptr.
  template <class... Kinds>
  [[nodiscard]] const ScenarioLine* find() const {
    for (const ScenarioLine& line : lines) {
      if (is_line<Kinds...>(line.parsed)) return &line;
    }
    return nullptr;
  }
};

// "line 4: expect x\n  failed: ..."
[[nodiscard]] crdt::Error failure_at(int number, std::string_view text, const crdt::Error& error);

// Takes UTF-8 or UTF-16. The error is a failure_at(), if it concerns one line.
[[nodiscard]] crdt::Result<Scenario> parse_scenario(std::string_view bytes,
                                                    const SettingsReader& read_settings);

}  // namespace node::cli
