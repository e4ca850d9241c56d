#include "simulation/replication/cursor_checker.h"

namespace simulation {
namespace {

constexpr std::uint64_t kCheckOneIn = 8;  // Cursors move with every change.
constexpr std::uint64_t kRowsChecked = 256;

}  // namespace

std::optional<std::string> CursorChecker::lacking(NodeIndex holder, NodeIndex other) {
  CheckedRows all;
  return lacking(holder, other, all);
}

std::optional<std::string> CursorChecker::lacking(NodeIndex holder, NodeIndex other,
                                                  CheckedRows& rows) {
  if (holder == other) return std::nullopt;
  if (losses_.is_unreliable(holder) || losses_.is_unreliable(other)) {
    coverage_.excused(Check::kCursorIsCovered);
    return std::nullopt;
  }
  node::Store& store = machines_[holder].store();
  crdt::Repository repository;
  repository.use(store.begin());
  const gossip::PublicKey key = machines_[other].public_key();
  const crdt::Cursor cursor = repository.cursors().peer(gossip::view_of(key.bytes));
  store.abort();
  const auto [missing, complete] =
      look_up_log(store, machines_[other].store(), {cursor}, rows, losses_.documents());
  coverage_.ran_unless(!complete, Check::kCursorIsCovered);
  if (!missing) return std::nullopt;
  return std::string(1, letter_of(holder)) + " lacks what it claims to cover of " +
         letter_of(other) + ": " + *missing;
}

// Starts over after a crash or a failed commit, because either can lose rows.
CheckedRows& CursorChecker::unchecked_rows(NodeIndex holder, NodeIndex other) {
  Seen& seen = seen_[{holder, other}];
  const auto epochs = std::pair(machines_[holder].process().running_epoch(),
                                machines_[other].process().running_epoch());
  const bool same_epochs =
      epochs.first && epochs.second && epochs == std::pair(seen.holder, seen.other);
  if (!same_epochs) seen = {epochs.first, epochs.second, CheckedRows{.newest = kRowsChecked}};
  return seen.rows;
}

std::optional<std::string> CursorChecker::check_stored_cursors() {
  for (const Archive::StoredCursor& stored : archive_.take_cursors()) {
    if (random_.below(kCheckOneIn) != 0) continue;
    for (NodeIndex other = 0; other < machines_.size(); ++other) {
      if (gossip::view_of(machines_[other].public_key().bytes) != stored.peer) continue;
      if (auto missing = lacking(stored.holder, other, unchecked_rows(stored.holder, other))) {
        return missing;
      }
    }
  }
  return std::nullopt;
}

}  // namespace simulation
