// Peer's half that compares what it holds with what others do (gossip/sync/comparer.h).
#include <algorithm>
#include <utility>

#include "crdt/document/context_hash.h"
#include "crdt/document/unite.h"
#include "gossip/peer/peer.h"

namespace gossip {
namespace {

// Where one side was not ready: it reads its store for the first time, as a rule.
constexpr std::chrono::minutes kCompareAgainAfter{1};

}  // namespace

using crdt::Bytes;
using crdt::Instant;

// Of two peers the one with the smaller key begins. What scans have not brought yet would show as
// differing.
void Peer::compare(Instant now) {
  comparer_.tick(now);
  if (!compare_at_ || *compare_at_ > now) return;
  compare_at_ = now + config_.compare_every;
  std::vector<LinkId> links;
  for (const auto& [key, target] : targets_) {
    if (!target.link || key < public_key_) continue;
    const Link& link = *links_.at(*target.link);
    if (link.sender.live() && link.receiver.live()) links.push_back(*target.link);
  }
  comparer_.begin(now, std::move(links));
}

// What the comparison wants done.
void Peer::say_compared(Instant now) {
  if (const auto asker = comparer_.asker()) {
    target_of(*links_.at(*asker))->walks_again_at = now + config_.compare_every / 2;
  }
  if (comparer_.take_busy() && compare_at_) {
    compare_at_ = std::min(*compare_at_, now + kCompareAgainAfter);
  }
  if (!comparer_.take_rescans().empty()) cover_nothing();
  for (auto& [id, compare] : comparer_.take_said()) {
    const auto found = links_.find(id);
    if (found == links_.end()) continue;
    send(*found->second, compare);
    const bool names = compare.step == Compare::Step::kNames;
    if (!names) compare_octets_ += found->second->outbox.back().size();
  }
  if (!comparer_.take_walk()) return;
  repository_.begin_walk_anew();
  walk_at_ = now;
}

// So much differs that this store may have lost what any cursor vouches for, and what peers have
// of it: they leave that out for as long as it is this run.
void Peer::cover_nothing() {
  repository_.want_new_run();
  covered_.clear();
  for (const auto& [key, target] : targets_) repository_.set_cursor(view_of(key.bytes), {});
  for (const auto& [id, link] : links_) {
    if (link->hello) rescan(*link);
  }
}

Peer::Verdict Peer::on(Instant now, Link& link, const Compare& compare) {
  if (compare.step >= Compare::Step::kPart) return hear_survey(now, link, compare);
  // Sums that differ have all of this store read, while no other peer can compare with it. No
  // answer: after kBusy an honest peer would try again with everybody, each minute.
  const bool too_soon = now < target_of(link)->walks_again_at;
  if (compare.step == Compare::Step::kSums && too_soon) return std::nullopt;
  bool accepted = false;
  const Verdict broken = comparer_.take(now, link.id, compare, accepted);
  if (accepted) ask_for_named(link, compare);
  return broken;
}

// What the peer holds and this store does not, or not so.
void Peer::ask_for_named(Link& link, const Compare& named) {
  Want want;
  for (const DocumentHash& theirs : named.documents) {
    const auto document = repository_.document(theirs.key);
    if (!document || link.compared.size() >= 2 * Compare::kDifferMax) continue;
    const crdt::VersionVector& context = (*document)->context();
    const bool same = crdt::context_hash(context) == theirs.hash;
    // Under equal vectors all of its state must be seen; by one of both.
    if (same && *link.channel.remote_static() < public_key_) continue;
    want.documents.push_back(
        {theirs.key, same ? crdt::VersionVector{} : shared_context(theirs.key, context)});
    link.compared.insert(theirs.key);
  }
  // One that is held is another there: one process made both, before and after its memory was put
  // back. The greater one is kept (crdt/document/record.h).
  for (const Bytes& key : named.records) {
    want.records.push_back(key);
    link.repaired_records.insert(key);
  }
  ask_for(link, std::move(want));
}

// `fragment` is merged. Where it was asked for whole, a state that differs under the same vector is
// no work of the rules.
void Peer::unite(Link& link, const std::string& key, const crdt::Fragment& fragment) {
  if (link.compared.erase(key) == 0 || !fragment.asker.empty()) return;
  const auto document = repository_.document(key);
  if (!document || (*document)->context() != fragment.context) return;
  if (!repository_.catching_up().empty()) return;  // It mints nothing.
  crdt::Document theirs;
  theirs.merge(fragment);
  std::optional<crdt::Delta> united = crdt::unite(**document, theirs, self_);
  if (!united) return;
  const crdt::Change change{{{key, std::move(*united)}}, {}};
  const auto outcome = repository_.apply(change);
  if (!outcome || outcome->seq == 0) return;
  ++united_;
  changed_ = true;
  push(outcome->seq, change);
  note(Severity::kWarning,
       "document " + key + " differed on " + link.name +
           " under the same version vector, which indicates a VM snapshot rollback " +
           "or faulty memory; both versions were merged");
}

}  // namespace gossip
