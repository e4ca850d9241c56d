// Rewrites an `/ir` command, so that a single peer applies it to the tasks, the note and the
// incident that the command's own peer chose.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "simulation/scenario/onlooker.h"

namespace simulation {

// `own` and `single` are the channel's incidents on each peer before the command, and `own_after`
// is `own` after it. Returns nothing if no command can name the same things on the single peer.
[[nodiscard]] std::optional<std::string> retargeted(const std::string& text,
                                                    const std::vector<VisibleIncident>& own,
                                                    const std::vector<VisibleIncident>& own_after,
                                                    const std::vector<VisibleIncident>& single);

}  // namespace simulation
