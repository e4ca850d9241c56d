// Revocation: the word that an admin's name opens nothing any more, and what was known by then.
//
// Shape    a record, kRevocationKind and the name, that holds the context of the grants' document
//          (node/admin/grants.h) as its writer knew it. Two words that know different things are
//          two records. Former versions wrote one that says nothing.
// Errors   a word that cannot be read revokes, and knew of nothing.
#pragma once

#include <string_view>
#include <vector>

#include "crdt/repository/repository.h"

namespace node {

inline constexpr char kRevocationKind = 'x';

[[nodiscard]] crdt::Record revocation_record(std::string_view name,
                                             const crdt::VersionVector& known);

// Of one name.
struct Revocations {
  std::vector<crdt::Record> records;
  bool readable = true;  // None of them is damaged.

  [[nodiscard]] bool any() const { return !records.empty() || !readable; }

  // Whether whoever is revoked had granted it when that was said, each time.
  [[nodiscard]] bool all_cover(const crdt::Dot& dot) const;
};

[[nodiscard]] Revocations revocations_of(crdt::Repository& repository, std::string_view name);

}  // namespace node
