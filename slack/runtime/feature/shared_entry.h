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
//
// Any key that Muster reads can also have this path, which each write of a value removes:
//
//   stated          a *statement*: a deletion, or a *restatement* of the value that its peer had.
//                   It counts if it is later than every value. See docs/design/changes.md.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "crdt/document/edit.h"

namespace slack {

// Returns the JSON text of any shared key, or nothing if it was never set or is deleted. Unless
// write_entry() has stored all of its concurrent values, that is the latest one.
[[nodiscard]] std::optional<std::string> read_entry(const crdt::Document& document);
// Returns the concurrent values, the latest first, for whole_value(). That includes a restatement
// that has crossed a change. If the key is deleted, these are the changes that are lost.
[[nodiscard]] std::vector<const crdt::Leaf*> entry_values(const crdt::Document& document);
// False if the key has at most been said to be absent.
[[nodiscard]] bool has_had_value(const crdt::Document& document);

void write_entry(crdt::Edit& edit, std::string json);
// Also discards the values that are set concurrently.
void delete_entry(crdt::Edit& edit);

// Makes the present value count over earlier changes that this peer lacks, unless they take access
// away. It changes neither the value's time nor its author. REQUIRES a value.
void restate_entry(crdt::Edit& edit);
// The same for a key that is absent, or that the edit deletes. No restatement undoes a final one.
void state_deletion(crdt::Edit& edit, bool is_final);
// Must accompany a change that does not use write_entry() or delete_entry().
void withdraw_statements(crdt::Edit& edit);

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
