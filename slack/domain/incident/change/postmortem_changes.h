// Writes the sections of an incident's postmortem without losing anyone's text.
#pragma once

#include <string>
#include <string_view>

#include "slack/domain/incident/change/draft.h"
#include "slack/domain/incident/grammar/command.h"

namespace slack::incident {

// Also joins the section's versions, if it has several.
void add_to_postmortem(Draft& draft, const AddToPostmortem& add);

// Names up to kDotsMax different texts of the section, for write_section().
[[nodiscard]] FieldVersion section_version(const crdt::Document& document,
                                           std::string_view section);

// Replaces the versions that the author has `seen`. The others stay beside the new one.
void write_section(Draft& draft, std::string_view section, const std::string& markup,
                   const FieldVersion& seen);

}  // namespace slack::incident
