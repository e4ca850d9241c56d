// The help pages and the manual's command table. Both are generated from the verb table.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "slack/domain/incident/grammar/grammar.h"

namespace slack::incident {

[[nodiscard]] std::vector<std::string> help_topics();

// Returns lines of mrkdwn: at most 2,000 characters each, and 8,000 in total. The empty topic gives
// the overview.
[[nodiscard]] std::vector<std::string> help_lines(std::string_view topic,
                                                  const Vocabulary& vocabulary);

// Returns the Markdown that docs/reference/commands.md must contain.
[[nodiscard]] std::string command_reference();

}  // namespace slack::incident
