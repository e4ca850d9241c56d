// What the backups of several peers say about their cluster's members.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "crdt/base/result.h"
#include "crdt/document/record.h"
#include "gossip/roster/entry.h"
#include "node/os/named_file.h"

namespace node {

// Returns the record in this row of a backup, if it is intact and the roster needs it.
[[nodiscard]] std::optional<crdt::Record> roster_record_in(crdt::BytesView key,
                                                           crdt::BytesView value);

struct BackupMembers {
  std::string cluster;
  std::string peer;                               // The one that made the backup.
  std::map<crdt::Bytes, gossip::Member> entries;  // By record key. Empty in a static cluster.

  // Adds the other's entries. Returns false if it is of another cluster, even with the same name.
  [[nodiscard]] bool merge(const BackupMembers& other);
  // Whether some peer had this name, and each that had it was removed.
  [[nodiscard]] bool is_removed(const std::string& name) const;
};

// Fails if the backup is corrupt.
[[nodiscard]] crdt::Result<BackupMembers> read_backup_members(const NamedFile& file);

}  // namespace node
