// How people react to messages. They sleep, answer late, forget, and use every command. A seed's
// run records their reactions in its story, so that the story replays without them.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "simulation/core/random_stream.h"
#include "simulation/long_run/check/ledger.h"
#include "simulation/long_run/site/providers.h"

namespace simulation::long_run {

// A run can add an event only if it is further away than this.
inline constexpr std::chrono::seconds kLookEvery{60};

class Habits {
 public:
  Habits(std::uint64_t seed, const Ledger& ledger) : random_(seed, "habits"), ledger_(ledger) {}

  // Returns what the recipient will do about a message that names the problem.
  [[nodiscard]] std::vector<Event> react(const Message& message, const std::string& problem);

 private:
  [[nodiscard]] Duration delay(Duration low, Duration high);
  [[nodiscard]] std::string someone();
  [[nodiscard]] Event resolution();
  [[nodiscard]] Event first_answer(const Message& message);
  [[nodiscard]] Event later_command();

  RandomStream random_;
  const Ledger& ledger_;
  // By problem. Nobody reacts to it until then, because someone is about to, or all overlook it.
  std::map<std::string, Time> unheeded_until_;
};

}  // namespace simulation::long_run
