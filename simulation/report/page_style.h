// How the HTML report names peers, people and times.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "node/cli/common/blocks_text.h"
#include "simulation/core/virtual_time.h"

namespace simulation {

struct PageStyle {
  std::string noun;                // "node" or "peer".
  std::vector<std::string> peers;  // Their names, by index.
  Time begin{};                    // Shown as 0:00. Earlier events are omitted.
  node::cli::TextStyle text{};

  [[nodiscard]] std::string name_of(std::size_t peer) const { return noun + ' ' + peers.at(peer); }
  [[nodiscard]] std::int64_t micros(Time at) const { return (std::max(at, begin) - begin).count(); }
};

}  // namespace simulation
