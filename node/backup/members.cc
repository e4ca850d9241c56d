#include "node/backup/members.h"

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "crdt/base/checksum.h"
#include "crdt/repository/keyspace.h"
#include "gossip/roster/roster.h"
#include "node/backup/file.h"

namespace node {

std::optional<crdt::Record> roster_record_in(crdt::BytesView key, crdt::BytesView value) {
  if (!key.starts_with(crdt::keyspace::records())) return std::nullopt;
  const auto content = crdt::verify_checksum(value);
  if (!content) return std::nullopt;
  crdt::Record record{crdt::Bytes(crdt::keyspace::tail_of(key)), crdt::Bytes(*content)};
  return gossip::Roster::concerns(record) ? std::optional(std::move(record)) : std::nullopt;
}

// All rosters of one cluster have the entry of its first member.
bool BackupMembers::merge(const BackupMembers& other) {
  const bool is_related = (entries.empty() && other.entries.empty()) ||
                          std::ranges::any_of(other.entries, [&](const auto& entry) {
                            return entries.contains(entry.first);
                          });
  if (cluster != other.cluster || !is_related) return false;
  entries.insert(other.entries.begin(), other.entries.end());
  return true;
}

bool BackupMembers::is_removed(const std::string& name) const {
  std::set<gossip::PublicKey> named;
  std::set<gossip::PublicKey> removed;
  for (const auto& [key, member] : entries) {
    if (member.name == name) named.insert(member.node_key);
    if (member.state == gossip::RosterState::kRemoved) removed.insert(member.node_key);
  }
  return !named.empty() &&
         std::ranges::all_of(named, [&](const auto& node) { return removed.contains(node); });
}

crdt::Result<BackupMembers> read_backup_members(const NamedFile& file) {
  std::vector<crdt::Record> records;
  const auto summary = read_backup(file, [&](crdt::BytesView key, crdt::BytesView value) {
    if (auto record = roster_record_in(key, value)) records.push_back(*std::move(record));
    return crdt::Result<void>();
  });
  if (!summary) return summary.error();
  BackupMembers members{summary->header.cluster, summary->header.node, {}};
  for (const crdt::Record& record : records) {
    if (crdt::kind_of(record.key) != gossip::kRosterKind) continue;
    if (const auto entry = gossip::read_entry(members.cluster, record))
      members.entries.emplace(record.key, entry->member);
  }
  return members;
}

}  // namespace node
