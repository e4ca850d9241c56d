// Stores a shared key's value that does not fit into one leaf.
//
// The leaf "value" then holds the JSON string "parts/<hash>", and the text is split among the paths
// parts/<hash>/<number>. The parts of concurrent values therefore never mix.
#pragma once

#include <cstddef>
#include <string>

#include "crdt/document/edit.h"

namespace slack {

inline constexpr std::size_t kLongValueBytesMax = 256 << 10;

// Replaces the parts of earlier values, and returns what the leaf must hold. That is `json` itself
// if it fits.
[[nodiscard]] std::string write_value_parts(crdt::Edit& edit, std::string json);
// Returns the JSON text that one of the document's leaves at "value" stands for.
[[nodiscard]] std::string whole_value(const crdt::Document& document, const crdt::Leaf& value);

}  // namespace slack
