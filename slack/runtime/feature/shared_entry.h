// A shared key whose concurrent values are merged, so that taking access away always wins. See
// docs/design/security.md.
//
// A value consists of *parts*: its fields, and the items of its lists of people, contacts and keys.
// The key's document has these paths:
//
//   value           the whole value as JSON. Releases up to 0.4.0 stored only this path.
//   deletions       how often the entry had been deleted, beside each value and each deletion
//   removed/<hash>  a vote against a part. As in a RemoveWinsSet, only a write that has seen the
//                   vote withdraws it.
//   ended/<count>   whether that deletion was a move to another key. Siblings can say both.
//   carried         a hash of the values that carry_late_changes() could merge only in part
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

// The two halves of a rename. `former` is the old key's document before the move.
void move_entry_out(crdt::Edit& edit);
void move_entry_in(crdt::Edit& edit, const crdt::Document& former, std::string json);

// A *late change* is an edit or a deletion that was concurrent with a move.
[[nodiscard]] bool has_late_changes(const crdt::Document& former);
// Applies them to the moved entry, which REQUIRES a value. Returns false if both sides have changed
// one field. The moved entry then keeps its own.
[[nodiscard]] bool carry_late_changes(crdt::Edit& edit, const crdt::Document& former);
// Keeps them from being applied again. Unless `is_whole`, an edit stays for `muster doctor`.
void settle_late_changes(crdt::Edit& edit, bool is_whole);

}  // namespace slack
