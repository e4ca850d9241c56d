// Values that a Vault has encrypted, and the copies that replace them after a rotation.
//
// Suppose that one peer seals a value again while another changes or removes it. The copy must not
// count. It therefore keeps the value's timestamp, and yields to any sibling that is later and is
// not a copy. A removal must leave such a sibling, so it writes an empty value.
#pragma once

#include <string_view>
#include <vector>

#include "crdt/document/edit.h"
#include "slack/workspace/feature/vault.h"

namespace slack {

// Like Document::at(), without the copies that do not count. The winner is last.
[[nodiscard]] std::vector<const crdt::Leaf*> sealed_values(const crdt::Document& document,
                                                           std::string_view path);

// Returns copies of the values of `path` under the current secret, each with its original's dot.
// Returns none if they are up to date, or if the vault cannot decrypt one of them.
[[nodiscard]] std::vector<crdt::Leaf> resealed_copies(const crdt::Document& document,
                                                      std::string_view path,
                                                      std::string_view purpose, const Vault& vault);

// Replaces one original with its copy. Apply the copies in order, each with its own Edit.
void write_resealed(crdt::Edit& edit, const crdt::Leaf& copy);

}  // namespace slack
