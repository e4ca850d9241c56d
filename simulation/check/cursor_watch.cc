#include "simulation/check/cursor_watch.h"

namespace simulation {
namespace {

constexpr std::uint64_t kLookedAtOneIn = 8;  // Cursors move with every change.
constexpr std::uint64_t kRowsLookedAt = 256;

}  // namespace

std::optional<std::string> CursorWatch::lacking(NodeIndex holder, NodeIndex other) {
  RowsBelow all;
  return lacking(holder, other, all);
}

std::optional<std::string> CursorWatch::lacking(NodeIndex holder, NodeIndex other,
                                                RowsBelow& rows) {
  const auto& damaged = nemesis_.damaged();
  if (holder == other || damaged.contains(holder) || damaged.contains(other)) return std::nullopt;
  if (nemesis_.hidden_rollbacks() > 0) return std::nullopt;
  const auto missing = missing_below_cursor(cluster_.store(holder), cluster_.store(other),
                                            cluster_.public_key(other), rows);
  if (!missing) return std::nullopt;
  return std::string(1, letter_of(holder)) + " lacks what it claims to cover of " +
         letter_of(other) + ": " + *missing;
}

// A process that ended may have left less than it had; so may a failed commit.
RowsBelow& CursorWatch::unseen(NodeIndex holder, NodeIndex other) {
  Seen& seen = seen_[{holder, other}];
  const auto lives = std::pair(cluster_.life(holder), cluster_.life(other));
  const bool goes_on = lives.first && lives.second && lives == std::pair(seen.holder, seen.other);
  if (!goes_on) seen = {lives.first, lives.second, RowsBelow{.newest = kRowsLookedAt}};
  return seen.rows;
}

std::optional<std::string> CursorWatch::lacking_of_stored() {
  for (const Archive::StoredCursor& stored : archive_.take_cursors()) {
    if (dice_.below(kLookedAtOneIn) != 0) continue;
    for (NodeIndex other = 0; other < cluster_.size(); ++other) {
      if (gossip::view_of(cluster_.public_key(other).bytes) != stored.peer) continue;
      if (auto missing = lacking(stored.holder, other, unseen(stored.holder, other))) {
        return missing;
      }
    }
  }
  return std::nullopt;
}

}  // namespace simulation
