// The written parts of an incident's postmortem.
//
// A section that was edited concurrently has several versions. All stay until someone who has seen
// them saves the section again.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "slack/domain/incident/model/field.h"

namespace slack::incident {

[[nodiscard]] inline FieldId section_field(std::string_view section) {
  return {FieldKind::kSection, {}, std::string(section)};
}

// Returns the versions that have text, oldest first. They are valid until the document changes.
[[nodiscard]] std::vector<const crdt::Leaf*> section_versions(const crdt::Document& document,
                                                              std::string_view section);
// Returns the markup of all versions, as consecutive paragraphs.
[[nodiscard]] std::string section_markup(const crdt::Document& document, std::string_view section);
// Returns the names of the sections that have several versions.
[[nodiscard]] std::vector<std::string_view> sections_in_conflict(const crdt::Document& document);

// Returns one of kPostmortemStates.
[[nodiscard]] std::string_view postmortem_state(const crdt::Document& document);

}  // namespace slack::incident
