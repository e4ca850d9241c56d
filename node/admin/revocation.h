// Revocation records, which permanently invalidate a granted name.
//
// The key is kRevocationKind, the name, '/' and a hash of the value. The value is the version
// vector of the grants document (node/admin/grants.h) on the revoking peer, so concurrent
// revocations of a name can be separate records. Earlier releases wrote a key without the hash and
// no vector. Such a record covers every grant. An unreadable record revokes the name and covers no
// grant.
#pragma once

#include <string_view>
#include <vector>

#include "crdt/document/record.h"
#include "crdt/repository/read_view.h"

namespace node {

inline constexpr char kRevocationKind = 'x';

[[nodiscard]] crdt::Record revocation_record(std::string_view name,
                                             const crdt::VersionVector& known);

// All revocation records of one name.
struct Revocations {
  std::vector<crdt::Record> records;
  bool readable = true;  // False if a record is corrupt.

  [[nodiscard]] bool any() const { return !records.empty() || !readable; }

  // Whether every revocation had seen the grant with this dot. True if there is none.
  [[nodiscard]] bool all_cover(const crdt::Dot& dot) const;
};

[[nodiscard]] Revocations revocations_of(crdt::ReadView& repository, std::string_view name);

}  // namespace node
