// A shared key whose concurrent values are merged, so that taking access away always wins. See
// docs/design/security.md.
//
// A value consists of *parts*: its fields, and the items of its lists of people, contacts and keys.
// The key's document has these paths:
//
//   value           the whole value as JSON. Releases up to 0.4.0 use only this path.
//   deletions       how often the entry had been deleted, beside each value and each deletion
//   removed/<hash>  a vote against a part. As in a RemoveWinsSet, only a write that has seen the
//                   vote withdraws it.
#pragma once

#include <optional>
#include <string>

#include "crdt/document/edit.h"

namespace slack {

// Returns the JSON text of any shared key, or nothing if it was never set or is deleted. Unless
// write_entry() has stored all of its concurrent values, that is the latest one.
[[nodiscard]] std::optional<std::string> read_entry(const crdt::Document& document);

void write_entry(crdt::Edit& edit, std::string json);
// Also discards the values that are set concurrently.
void delete_entry(crdt::Edit& edit);

}  // namespace slack
