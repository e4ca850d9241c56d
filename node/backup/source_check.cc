#include "node/backup/source_check.h"

#include <optional>
#include <string>

#include "crdt/repository/keyspace.h"
#include "crdt/repository/repository.h"
#include "gossip/roster/roster.h"
#include "node/config/membership_file.h"

namespace node {
namespace {

// A joining peer has only part of the data, and a removed one receives no more changes.
crdt::Result<void> check_is_member(crdt::Transaction& txn, const StoreLocation& place) {
  const auto membership = load_membership(place.membership_file, place.cluster);
  if (!membership) return membership.error();
  gossip::Roster roster(place.cluster, membership->operators);
  for (const crdt::Record& entry : membership->entries) roster.insert(entry);
  crdt::Repository repository;
  repository.use(txn);
  for (const char kind : {gossip::kRotationKind, gossip::kRosterKind}) {
    const auto scanned = repository.scan_records(
        crdt::Bytes(1, kind), [&](crdt::BytesView key, crdt::BytesView value) {
          roster.insert({crdt::Bytes(key), crdt::Bytes(value)});
          return true;
        });
    if (!scanned) return scanned.error();
  }
  std::optional<gossip::RosterState> state;  // A removed peer's name can be reused.
  for (const auto& [key, roster_status] : roster.members()) {
    if (roster_status.member.name != place.node) continue;
    if (!state || *state == gossip::RosterState::kRemoved) state = roster_status.member.state;
  }
  if (state == gossip::RosterState::kJoining) return crdt::Error("this peer is still joining");
  if (state == gossip::RosterState::kRemoved) return crdt::Error("this peer has been removed");
  return {};
}

}  // namespace

crdt::Result<void> check_backup_source(crdt::Transaction& txn, const StoreLocation& place) {
  if (txn.get(crdt::keyspace::catching_up())) return crdt::Error("this peer is still catching up");
  if (txn.last_key(crdt::keyspace::corruption_flags(), crdt::keyspace::corruption_flags_end())) {
    return crdt::Error("a corrupt document awaits repair");
  }
  return place.membership_file.empty() ? crdt::Result<void>() : check_is_member(txn, place);
}

}  // namespace node
