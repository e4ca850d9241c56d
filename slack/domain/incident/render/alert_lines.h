// Lines about an incident's firing alerts and its pages. They are markup, and "" if there are none.
#pragma once

#include <optional>
#include <string>

#include "slack/domain/incident/change/draft.h"

namespace slack::incident {

[[nodiscard]] std::string firing_line(const crdt::Document& document);
[[nodiscard]] std::string paging_line(const crdt::Document& document);

inline constexpr const char* kNobodyPagedLine = "⚠️ *Nobody has been paged.*";
// The button for that line. It pages the service, or asks whom to page.
[[nodiscard]] Offer offer_to_page(std::string_view service);

// Returns the question to ask before the incident is resolved, if its alerts still fire. `command`
// is the text that resolves it.
[[nodiscard]] std::optional<Question> question_before_resolving(const Draft& draft,
                                                                const std::string& command);

}  // namespace slack::incident
