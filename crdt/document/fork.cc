#include "crdt/document/fork.h"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "crdt/base/check.h"
#include "crdt/document/handled_mark.h"

namespace crdt {
namespace {

using Written = std::map<std::uint64_t, const Leaf*>;

// Live leaves of `run` in (after, to], by counter.
Written written(const std::vector<Leaf>& leaves, ReplicaId run, std::uint64_t after,
                std::uint64_t to) {
  Written found;
  for (const Leaf& leaf : leaves) {
    const bool within = leaf.dot.counter > after && leaf.dot.counter <= to;
    if (leaf.dot.replica == run && within) found.emplace(leaf.dot.counter, &leaf);
  }
  return found;
}

// Marks live long: one that only one side holds is another event's, where fields are replaced.
bool holds_other(const Written& some, const Written& others) {
  return std::any_of(some.begin(), some.end(), [&](const auto& entry) {
    const auto other = others.find(entry.first);
    if (other == others.end()) return handled_request(entry.second->path).has_value();
    return !(*other->second == *entry.second);
  });
}

}  // namespace

VersionVector cut_back(const VersionVector& context, ReplicaId run, std::uint64_t after) {
  VersionVector cut;
  for (const auto& [replica, counter] : context.entries()) {
    const std::uint64_t kept = replica == run ? std::min(counter, after) : counter;
    if (kept > 0) cut.advance(replica, kept);
  }
  return cut;
}

bool forked(const Document& ours, const Fragment& theirs, ReplicaId run, std::uint64_t after) {
  const std::uint64_t known = theirs.context.of(run);
  if (known > ours.context().of(run)) return true;
  if (known <= after) return false;
  const std::vector<Leaf> leaves = ours.leaves();
  const Written here = written(leaves, run, after, known);
  const Written there = written(theirs.fresh, run, after, known);
  return holds_other(here, there) || holds_other(there, here);
}

Document ascribed(const Document& document, ReplicaId run, std::uint64_t after, ReplicaId anew) {
  CHECK(document.context().of(anew) == 0);
  const std::uint64_t last = document.context().of(run);
  if (last <= after) return document;
  VersionVector context = cut_back(document.context(), run, after);
  context.advance(anew, last - after);
  std::vector<Leaf> leaves = document.leaves();
  for (Leaf& leaf : leaves) {
    if (leaf.dot.replica != run || leaf.dot.counter <= after) continue;
    leaf.dot = {anew, leaf.dot.counter - after};
  }
  return {std::move(context), std::move(leaves)};
}

}  // namespace crdt
