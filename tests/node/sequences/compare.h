// Compares what the product does for one event with what the rules expect.
#pragma once

#include <optional>
#include <string>

#include "tests/node/sequences/rules/model.h"
#include "tests/node/sequences/site.h"

namespace tests::sequences {

struct Breach {
  int rule = 0;  // Zero if the product has crashed, or refused something other than a command.
  std::string problem;
};

// Applies the event to both. Returns the first difference, if there is one. A ring must be
// expected, but a quiet message is never needless. REQUIRES that the event applies.
[[nodiscard]] std::optional<Breach> compare(const Event& event, Model& model, Site& site);

}  // namespace tests::sequences
