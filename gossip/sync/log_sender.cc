#include "gossip/sync/log_sender.h"

#include <algorithm>
#include <map>
#include <utility>

#include "crdt/base/check.h"
#include "crdt/base/injected_bugs.h"
#include "crdt/document/version_hash.h"

namespace gossip {

void LogSender::resume(std::uint32_t scan, std::uint64_t sent_through, std::uint8_t offers_max,
                       std::uint64_t common_head) {
  resumed_ = true;
  live_ = false;
  expanding_ = false;
  offers_max_ = std::min(offers_max, kOffersMax);
  scan_ = scan;
  sent_through_ = sent_through;
  common_head_ = common_head;
  deferred_to_ = 0;
  open_.clear();
  pushed_.clear();
  unacked_.clear();
  from_peer_.clear();
  missed_rows_.clear();
}

void LogSender::received_from_peer(std::uint64_t seq) {
  if (from_peer_.size() < kUnackedMax) from_peer_.insert(seq);
}

void LogSender::on_reconciled(std::uint64_t to) {
  CHECK(resumed_ && open_.empty() && sent_through_ == 0);
  open_.push_back({scan_, 0, to, false, {}, {}, {}});
}

void LogSender::advance_over_pushes() {
  while (!pushed_.empty() && *pushed_.begin() <= sent_through_ + 1) {
    sent_through_ = std::max(sent_through_, *pushed_.begin());
    pushed_.erase(pushed_.begin());
  }
}

void LogSender::pushed(std::uint64_t seq) {
  CHECK(may_push());
  unacked_.insert(seq);
  pushed_.insert(seq);
  // While an offer is open, the rows before this one may be unresolved.
  if (open_.empty()) advance_over_pushes();
}

void LogSender::acknowledged(const Pushed& pushed) {
  for (const std::uint64_t seq : pushed.seqs) unacked_.erase(seq);
}

crdt::Result<bool> LogSender::defer_to_later_row(crdt::ReadView& repository, const std::string& key,
                                                 std::uint64_t seq) {
  const crdt::Result<std::uint64_t> last = repository.last_touched(key);
  if (!last) return last.error();
  if (*last == seq) return false;
  if (*last == 0) return true;  // A repair found no copy on any peer.
  // Such a row may never be offered, even if its push is not acknowledged yet.
  if (pushed_.contains(*last) || from_peer_.contains(*last)) return false;
  if (crdt::injected(crdt::Bug::kStaleRowLeftOut)) return true;
  const crdt::Result<crdt::LogRow> row = repository.log_row(*last);
  if (!row) return row.error();
  if (row->source.seq != 0) return false;  // It may be omitted, or offered by its source.
  deferred_to_ = std::max(deferred_to_, *last);
  return true;
}

// Any row that exists now may have replaced the purged ones, so none of them can be skipped.
void LogSender::defer_purged_rows(std::uint64_t head) {
  pushed_.clear();
  from_peer_.clear();
  missed_rows_.clear();
  deferred_to_ = head;
}

crdt::Result<Offer> LogSender::build(crdt::ReadView& repository, crdt::ReplicaId receiver,
                                     Naming naming) {
  const std::uint64_t from = offered();
  Offer offer{scan_, from, std::max(from, common_head_), false, {}, {}, {}};
  std::map<crdt::ReplicaId, std::uint64_t> sources;
  std::map<std::string, std::uint64_t> touched;  // The last of these rows for each document.
  std::size_t rows = 0;
  const auto scanned =
      repository.scan_log(offer.to, [&](std::uint64_t seq, const crdt::LogRow& row) {
        const bool full = ++rows > offer_rows_max_ ||
                          touched.size() + row.documents.size() > kOfferDocumentsMax ||
                          offer.records.size() + row.records.size() > kOfferRecordsMax;
        if (full && offer.to != from) return false;  // One row always fits, however large.
        if (seq != offer.to + 1) defer_purged_rows(repository.head());
        offer.to = seq;
        if (row.source.epoch == receiver || missed_rows_.contains(seq)) return true;
        if (naming == Naming::kSkipKnown && peer_has(seq)) return true;
        if (row.source.seq != 0 && naming == Naming::kBySource) {
          sources[row.source.epoch] = std::max(sources[row.source.epoch], row.source.seq);
          return true;
        }
        for (const std::string& key : row.documents) touched[key] = seq;
        offer.records.insert(offer.records.end(), row.records.begin(), row.records.end());
        return true;
      });
  if (!scanned) return scanned.error();
  for (const auto& [key, seq] : touched) {
    const crdt::Result<bool> deferred = defer_to_later_row(repository, key, seq);
    if (!deferred || *deferred) {
      if (!deferred) read_errors_.push_back(deferred.error());
      continue;
    }
    const crdt::Result<crdt::VersionVector> version = repository.version(key);
    if (!version) {
      read_errors_.push_back(version.error());
      continue;
    }
    offer.documents.push_back({key, crdt::version_hash(*version)});
  }
  std::erase_if(offer.records, [&](const crdt::Bytes& key) {
    const auto record = repository.record(key);
    if (!record) read_errors_.push_back(record.error());
    return !record || !*record;  // The record is purged or lost, so do not offer it.
  });
  for (const auto& [epoch, seq] : sources) offer.sources.push_back({epoch, seq});
  offer.tail = offer.to == repository.head();
  truncated_ = !offer.tail;
  open_.push_back({offer.scan, offer.from, offer.to, offer.tail, {}, {}, {}});
  return offer;
}

crdt::Result<Offer> LogSender::next_offer(crdt::ReadView& repository, crdt::ReplicaId receiver,
                                          Naming naming) {
  CHECK(has_room());
  truncated_ = false;
  return build(repository, receiver, expanding_ ? Naming::kByName : naming);
}

crdt::Result<std::optional<Offer>> LogSender::expand(crdt::ReadView& repository,
                                                     crdt::ReplicaId receiver,
                                                     const Expand& expand) {
  const auto unresolved = offers_max_ == 1
                              ? open_.begin()
                              : std::find_if(open_.begin(), open_.end(),
                                             [&](const Offer& o) { return o.from == expand.from; });
  if (unresolved == open_.end() || expand.scan != scan_) return std::optional<Offer>();
  open_.erase(unresolved, open_.end());
  expanding_ = !live_;
  crdt::Result<Offer> offer = build(repository, receiver, Naming::kByName);
  if (!offer) return offer.error();
  return std::optional<Offer>(std::move(*offer));
}

bool LogSender::resolved(const Resolved& resolved) {
  if (open_.empty() || resolved.scan != scan_ || resolved.to != open_.front().to) return false;
  sent_through_ = std::max(sent_through_, open_.front().to);
  from_peer_.erase(from_peer_.begin(), from_peer_.upper_bound(sent_through_));
  live_ = live_ || open_.front().tail;
  if (live_) missed_rows_.clear();
  open_.pop_front();
  if (open_.empty()) advance_over_pushes();
  return true;
}

}  // namespace gossip
