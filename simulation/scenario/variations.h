// The runs of --explore: a scenario with one more fault before one of its steps.
//
// A variation is itself a scenario. From the fault up to `finally`, each line gets `try`, because
// the fault may rightly change its result.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "node/demo/language/scenario.h"

namespace simulation {

inline constexpr std::size_t kVariationsMax = 200;

struct Variation {
  std::size_t before = 0;  // An index into Scenario::lines.
  std::string fault;       // A line that cuts or kills.
  int killed = 0;          // The peer, if it kills one.
};

struct Variations {
  std::vector<Variation> chosen;  // In the order of their steps.
  bool is_sample = false;
};

// Returns each split of the members into two sides that would cut a link, and each crash of a
// running peer. Of more than kVariationsMax, `seed` selects that many.
[[nodiscard]] Variations variations_of(const node::cli::Scenario& scenario, std::uint64_t seed);

// A killed peer starts again when a line needs it. The files of `apply` get their full paths, so
// the result runs from any folder.
[[nodiscard]] std::string varied_text(const node::cli::Scenario& scenario,
                                      const Variation& variation, const std::string& folder);

}  // namespace simulation
