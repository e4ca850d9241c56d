// Entities, such as tasks: groups of fields that are created and purged as a whole.
//
// The entity "<kind>/<id>" exists while its *existence marker*, the leaf "<kind>/<id>/core", is
// live. A write that is concurrent with a purge can leave fields without that marker. Such
// *orphans* are invisible, so no order of merges shows part of an entity
// (tests/crdt/document/schedule_law_test.cc). One peer removes them later.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "crdt/document/document.h"
#include "crdt/document/edit.h"

namespace crdt {

// Returns the path of the existence marker: "<kind>/<escaped id>/core".
[[nodiscard]] std::string existence_path(std::string_view kind, BytesView id);

// Returns "<kind>/<escaped id>/<field>". `field` is not escaped and may contain slashes.
[[nodiscard]] std::string field_path(std::string_view kind, BytesView id, std::string_view field);

[[nodiscard]] bool entity_exists(const Document& document, std::string_view kind, BytesView id);

// Returns the ids of the existing entities, ordered by path.
[[nodiscard]] std::vector<Bytes> entities(const Document& document, std::string_view kind);

// Returns the paths below "<kind>/" whose entity does not exist, in order.
[[nodiscard]] std::vector<std::string> orphans(const Document& document, std::string_view kind);

// Removes every live leaf of the entity, including its existence marker.
void purge_entity(Edit& edit, std::string_view kind, BytesView id);

}  // namespace crdt
