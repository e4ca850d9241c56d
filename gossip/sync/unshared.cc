#include "gossip/sync/unshared.h"

#include <algorithm>

#include "crdt/document/fork.h"

namespace gossip {

void Unshared::wrote(std::uint64_t seq, const crdt::Change& change, crdt::ReplicaId self) {
  for (const crdt::DocumentDelta& written : change.deltas) {
    const std::uint64_t until = written.delta.advance.of(self);
    if (until == 0) continue;
    const auto [found, fresh] = parts_.try_emplace(written.key);
    Part& part = found->second;
    if (fresh) {
      part = {written.delta.after.of(self), until, seq, seq};
    } else {
      by_last_.erase({part.last, written.key});
      part.last = seq;
    }
    by_last_.emplace(seq, written.key);
  }
  while (parts_.size() > kDocumentsMax) forget(parts_.find(by_last_.begin()->second));
}

void Unshared::forget(Parts::iterator part) {
  by_last_.erase({part->second.last, part->first});
  parts_.erase(part);
}

// Who has the newest event of a document has those before it. One in between says nothing: the
// newest is on its way.
void Unshared::shared(std::uint64_t seq) {
  for (auto at = by_last_.lower_bound({seq, {}}); at != by_last_.end() && at->first == seq;) {
    parts_.erase(at->second);
    at = by_last_.erase(at);
  }
}

void Unshared::shared_up_to(std::uint64_t seq) {
  while (!by_last_.empty() && by_last_.begin()->first <= seq) shared(by_last_.begin()->first);
}

const Unshared::Part* Unshared::find(std::string_view key) const {
  const auto found = parts_.find(key);
  return found == parts_.end() ? nullptr : &found->second;
}

crdt::VersionVector Unshared::shared_context(std::string_view key,
                                             const crdt::VersionVector& context,
                                             crdt::ReplicaId self) const {
  const Part* part = find(key);
  return part == nullptr ? context : crdt::cut_back(context, self, part->behind);
}

std::string Unshared::begun_by(std::uint64_t seq) const {
  std::string key;
  std::uint64_t latest = 0;
  for (const auto& [document, part] : parts_) {
    if (part.first > seq || part.first <= latest) continue;
    latest = part.first;
    key = document;
  }
  return key;
}

std::uint64_t Unshared::since() const {
  std::uint64_t since = ~std::uint64_t{0};
  for (const auto& [document, part] : parts_) since = std::min(since, part.first);
  return since;
}

}  // namespace gossip
