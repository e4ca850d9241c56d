#include "gossip/recovery/reconciler.h"

#include <algorithm>
#include <string_view>
#include <tuple>

#include "crdt/base/deadline.h"

namespace gossip {
namespace {

bool lacks_cursor(const Resume& resume) { return resume.cursor.seq == 0 && resume.items > 0; }

// Returns the items of `from` that `to` does not cover.
Want difference_of(const ItemList& from, const ItemList& to) {
  std::map<std::string_view, const crdt::VersionVector*> known;
  for (const DocumentVersion& document : to.documents) known[document.key] = &document.version;
  Want want;
  want.records = from.records;
  want.stored = true;
  for (const DocumentVersion& document : from.documents) {
    const auto found = known.find(document.key);
    const crdt::VersionVector version =
        found == known.end() ? crdt::VersionVector() : *found->second;
    if (!version.covers(document.version)) want.documents.push_back({document.key, version});
  }
  return want;
}

}  // namespace

using crdt::Instant;

void Reconciler::start(Instant now, Link& link) {
  // If this node restarts its own scan often, a reconciliation for the peer would never finish.
  const bool interrupted = sessions_.erase(link.id) > 0 && !lacks_cursor(link.resume_sent);
  if (!link.resume_received) return;
  if (interrupted || !worthwhile(link)) return scan_unless_started(link);
  // If both lack a cursor, one session serves both directions.
  open_session(now, link, !lacks_cursor(link.resume_sent) || self_.key < link.key());
}

LinkResult Reconciler::on_message(Instant now, Link& link, const Compare& compare) {
  using Step = Compare::Step;
  // If only this node lacks a cursor, the peer starts the session.
  const bool opens = compare.step == Step::kPart || compare.step == Step::kBarePart;
  if (!sessions_.contains(link.id) && opens && link.resume_received &&
      lacks_cursor(link.resume_sent)) {
    open_session(now, link, /*sends_sketch=*/false);
  }
  const auto session = sessions_.find(link.id);
  if (session == sessions_.end()) {
    const bool finished = compare.step == Step::kPartNames && link.resume_received;
    if (!finished || compare.round != round_of(link)) return std::nullopt;
    // The peer now waits for data that this node will not send.
    return LinkError{"it finished a set reconciliation that this peer had abandoned",
                     /*violation=*/false};
  }
  if (auto error = session->second.on_message(now, repository_, compare)) return LinkError{*error};
  return flush(now, link);
}

void Reconciler::end_batch(Instant now) {
  more_to_read_ = false;
  read_names(now, /*sends_sketch=*/true);
  read_names(now, /*sends_sketch=*/false);
}

std::optional<Instant> Reconciler::wake_at(Instant now) const {
  std::optional<Instant> earliest;
  if (more_to_read_) earliest = now;
  for (const auto& [id, session] : sessions_) crdt::keep_earliest(earliest, session.deadline());
  return earliest;
}

// Both sides decide from the two Resume messages, so neither waits for a session that never starts.
bool Reconciler::worthwhile(const Link& link) const {
  const Resume& ours = link.resume_sent;
  const Resume& theirs = *link.resume_received;
  if (!lacks_cursor(theirs)) return false;
  if (!lacks_cursor(ours) && link.sender.resumed()) return false;  // Its scan has started already.
  std::uint64_t hash = ours.digest_hash;
  std::uint64_t items = ours.items;
  if (!lacks_cursor(ours)) {
    const crdt::StoreDigest& digest = repository_.digest();
    hash = repository_.digest_known() ? digest.hash : 0;
    items = digest.documents + digest.records;
  }
  const std::uint64_t fewer = std::min<std::uint64_t>(items, theirs.items);
  const std::uint64_t more = std::max<std::uint64_t>(items, theirs.items);
  const bool equal = hash != 0 && hash == theirs.digest_hash;
  return !equal && fewer >= self_.config.reconciliation_items_min &&
         more - fewer <= 2 * Compare::kDifferencesMax;
}

// Both sides derive the same number from their latest scan numbers.
std::uint32_t Reconciler::round_of(const Link& link) const {
  const std::uint32_t ours = link.resume_sent.scan;
  const std::uint32_t theirs = link.resume_received->scan;
  return self_.key < link.key() ? (ours << 16) ^ theirs : (theirs << 16) ^ ours;
}

void Reconciler::open_session(Instant now, const Link& link, bool sends_sketch) {
  const Resume& theirs = *link.resume_received;
  const bool offers = lacks_cursor(theirs) && !link.sender.resumed();
  const Reconciliation::Options options{sends_sketch, round_of(link), offers,
                                        self_.config.reconciliation_part_max,
                                        sends_sketch && theirs.bare_symbols};
  sessions_.try_emplace(link.id, now, options, unacknowledged_, self_.epoch);
}

void Reconciler::scan_unless_started(Link& link) {
  if (!link.sender.resumed() && !forks_.blocks_scan(link)) offers_.start_scan(link);
}

// In each role, one session at a time reads the store and keeps names in memory. A session that has
// begun to read keeps its turn. Errors are ignored, because only a peer's message can cause one.
void Reconciler::read_names(Instant now, bool sends_sketch) {
  std::optional<LinkId> turn;
  for (auto next = sessions_.begin(); next != sessions_.end();) {
    auto& [id, session] = *next++;  // flush() may erase this entry.
    if (session.sends_sketch() != sends_sketch) continue;
    if (session.deadline() <= now) {
      session.give_up();
      std::ignore = flush(now, links_.at(id));
    } else if (session.holds_names() || (!turn && session.collecting())) {
      turn = id;
    }
  }
  if (!turn) return;
  Reconciliation& session = sessions_.at(*turn);
  if (!session.collecting()) return;
  session.collect(now, repository_, kNamesPerBatch);
  // If this session has ended, the next one may be waiting for its turn.
  more_to_read_ = more_to_read_ || session.collecting() || session.ended();
  std::ignore = flush(now, links_.at(*turn));
}

// Finishes an ended session at once, because the peer's next message depends on the result.
LinkResult Reconciler::flush(Instant now, Link& link) {
  Reconciliation& session = sessions_.at(link.id);
  for (const Compare& message : session.take_messages()) bytes_sent_ += link.send(message);
  if (!session.ended()) return std::nullopt;
  return finish(now, link, sessions_.extract(link.id).mapped());
}

// Both sides now know the difference, so each sends what the other lacks without a request.
LinkResult Reconciler::finish(Instant now, Link& link, const Reconciliation& session) {
  const ItemList& ours = session.ours();
  const ItemList& theirs = session.theirs();
  if (session.completed() && ours.head != 0) {
    link.sender.resume(link.resume_received->scan, 0, link.resume_received->offers_max);
    link.sender.on_reconciled(ours.head);
    if (auto error = forks_.screen_request(now, link, difference_of(ours, theirs))) return error;
  } else {
    scan_unless_started(link);
  }
  if (!session.completed() || theirs.head == 0) return std::nullopt;
  link.receiver.on_reconciled(theirs.head);
  link.their_head = std::max(link.their_head, theirs.head);
  const Want expected = difference_of(theirs, ours);
  for (const DocumentVersion& document : expected.documents)
    link.receiver.want_document(document.key);
  for (const crdt::Bytes& key : expected.records) link.receiver.want_record(key);
  if (link.receiver.waiting()) link.timers.expect_progress(now);
  return std::nullopt;
}

}  // namespace gossip
