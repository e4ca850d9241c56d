// Lines about an incident's firing alerts and its pages. They are markup, and "" if there are none.
#pragma once

#include <optional>
#include <string>

#include "slack/domain/incident/change/draft.h"

namespace slack::incident {

[[nodiscard]] std::string firing_line(const crdt::Document& document);
[[nodiscard]] std::string paging_line(const crdt::Document& document);

// Returns the question to ask before the incident is resolved, if its alerts still fire. `command`
// is the text that resolves it.
[[nodiscard]] std::optional<Question> question_before_resolving(const crdt::Document& document,
                                                                const std::string& command);

}  // namespace slack::incident
