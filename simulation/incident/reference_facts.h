// The first half of the reference fold: reads a whole store into the input of read models.
//
// It follows docs/guides/reports.md, and shares only decoders and document readers with the
// product.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "node/core/store.h"

namespace simulation {

// A recorded or derived event. The maps are keyed by the names in docs/guides/reports.md.
struct ReferenceEvent {
  std::int64_t time = 0;                      // Unix seconds.
  std::map<std::string, std::string> fields;  // Without the calendar fields.
  std::map<std::string, std::int64_t> measures{};
  bool derived = false;
};

// What `stats` counts about a declared incident.
struct ReferenceIncident {
  std::string severity;
  std::optional<std::int64_t> acknowledged_after{};  // Seconds.
  std::optional<std::int64_t> resolved_after{};      // Seconds.
  std::int64_t open_follow_ups = 0;
};

struct ReferenceFacts {
  std::vector<ReferenceEvent> events;  // In each incident's order.
  std::vector<ReferenceIncident> incidents;
  std::map<std::string, std::string> severity_labels;  // By name.
  std::map<std::string, std::string> definitions;      // JSON, by model.
  bool definitions_conflict = false;                   // A model has several.
};

// Returns nothing if a document or a record is corrupt. REQUIRES no open transaction.
[[nodiscard]] std::optional<ReferenceFacts> read_reference_facts(node::Store& store);

}  // namespace simulation
