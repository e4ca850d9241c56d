// Peer's half that tells a peer at once what it missed while there was no link.
#include <algorithm>
#include <utility>

#include "gossip/peer/peer.h"
#include "gossip/sync/missed.h"

namespace gossip {
namespace {

// Whether who would ask with `context` lacks just what the fragment brings. Where it has some of
// it, by others, or either side has another history of the other (gossip/sync/unshared.h), it asks
// by name, and that shows.
bool lacks_just_that(const crdt::VersionVector& context, const crdt::Fragment& fragment) {
  const auto& entries = fragment.context.entries();
  return context.covers(fragment.asker) && std::ranges::all_of(entries, [&](const auto& entry) {
           const std::uint64_t asked = fragment.asker.of(entry.first);
           return entry.second == asked || context.of(entry.first) == asked;
         });
}

}  // namespace

void Peer::tell_missed(Link& link, std::uint64_t told) {
  // Once a link, since it reads much; and where something is doubted, names tell.
  if (std::exchange(link.told_missed, true) || !link.answers.empty()) return;
  Missed missed = missed_since(repository_, told, link.hello->run);
  if (link.answers.add_missed(missed.want)) link.sender.sent(std::move(missed.rows));
}

Peer::Verdict Peer::take_missed(crdt::Instant now, Link& link, const std::string& key,
                                const crdt::Fragment& fragment) {
  const crdt::Result<crdt::VersionVector> context = repository_.context(key);
  if (context && *context == fragment.context) return std::nullopt;
  const bool aside = !context || asked_aside(link, key);
  if (!aside && lacks_just_that(shared_context(key, *context), fragment)) {
    return take(now, link, key, fragment);
  }
  rescan(link);
  return std::nullopt;
}

}  // namespace gossip
