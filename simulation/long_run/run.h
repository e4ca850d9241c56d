// Runs a story on one peer or several, and checks the promises of check/checks.h.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "crdt/base/result.h"
#include "simulation/long_run/check/checks.h"
#include "simulation/long_run/story/story.h"

namespace simulation::long_run {

struct RunOptions {
  // If set, people also react to messages, with habits from this seed.
  std::optional<std::uint64_t> habits{};
  std::optional<Promise> stops_at{};  // The run ends with its first breach.
};

struct JournalLine {
  Time at;
  std::string text;
  bool is_message = false;

  bool operator==(const JournalLine&) const = default;
};

struct Outcome {
  Story story;  // With people's reactions. It gives the same outcome without RunOptions::habits.
  std::vector<Breach> breaches{};
  std::vector<JournalLine> journal{};
  std::uint64_t firings = 0;
  std::uint64_t messages = 0;
  std::uint64_t commands = 0;  // That people gave about alerts.

  // Returns nullptr if the promise was kept.
  [[nodiscard]] const Breach* first_breach_of(Promise promise) const;
};

// Fails if Muster refuses the story's setup.
[[nodiscard]] crdt::Result<Outcome> run_story(const Story& story, const RunOptions& options = {});

// Tells what has happened up to the breach, or to the end if that is null. Long runs of messages
// are shortened.
[[nodiscard]] std::string narrative_of(const Outcome& outcome, const Breach* breach,
                                       std::string_view line_start = "");

}  // namespace simulation::long_run
