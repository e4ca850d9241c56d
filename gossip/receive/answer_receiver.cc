#include "gossip/receive/answer_receiver.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <utility>

#include "crdt/codec/codec.h"
#include "crdt/repository/stored_document.h"
#include "gossip/protocol/change_wire.h"

namespace gossip {
namespace {

// Whether a store with vector `local` lacks exactly what the fragment contains. This is false if it
// got a part from another peer, or if either side has a forked history.
bool lacks_exactly(const crdt::VersionVector& local, const crdt::Fragment& fragment) {
  const auto& entries = fragment.version.entries();
  return local.covers(fragment.requester) && std::ranges::all_of(entries, [&](const auto& entry) {
           const std::uint64_t assumed = fragment.requester.of(entry.first);
           return entry.second == assumed || local.of(entry.first) == assumed;
         });
}

}  // namespace

using crdt::Instant;

LinkResult AnswerReceiver::on_fragment_part(Instant now, Link& link, const FragmentPart& part) {
  const bool outside_scan = requested_outside_scan(link, part.key);
  // Parts for an earlier scan may still arrive. They are ignored.
  const bool expected = part.missed ? link.resume_sent.takes_missed
                                    : outside_scan || link.receiver.wants_document(part.key);
  if (!expected) return std::nullopt;
  const auto progress = assembler_.add(link.id, part, outside_scan);
  if (!progress) return LinkError{progress.error().message};
  if (progress->accepted) link.timers.expect_progress(now);
  if (!progress->complete) return std::nullopt;
  if (part.stored) return on_stored_document(now, link, part.key, *progress->complete);
  const crdt::Result<crdt::Fragment> fragment = crdt::decode_fragment(*progress->complete);
  if (!fragment) return LinkError{"it sent a bad fragment: " + fragment.error().message};
  return part.missed ? on_missed_fragment(now, link, part.key, *fragment)
                     : on_fragment(now, link, part.key, *fragment);
}

LinkResult AnswerReceiver::on_records(Instant now, Link& link, const Records& records) {
  const bool missed = records.missed && link.resume_sent.takes_missed;
  crdt::Change change;
  for (const crdt::Record& record : records.records) {
    const bool for_repair = repairer_.on_record(link, record.key);
    const bool for_scan = link.receiver.got_record(record.key);
    if (for_scan || for_repair || missed) change.records.push_back(record);
  }
  if (change.records.empty()) return std::nullopt;  // Unrequested records are not progress.
  link.timers.expect_progress(now);
  if (auto valid = roster_.strip_invalid(link.name, change)) change = std::move(*valid);
  if (!fits_offer(change)) return LinkError{"it sent too many records at once"};
  const auto outcome = repository_.apply(change, {link.hello->epoch, 0});
  if (!outcome) {
    return LinkError{"cannot store its records: " + outcome.error().message, /*violation=*/false};
  }
  if (outcome->seq != 0) {
    roster_.on_stored(change);
    pushes_.forward(link, outcome->seq, change);
  }
  return std::nullopt;
}

// The peer logs a new row when it repairs an item, so the scan need not wait for it.
void AnswerReceiver::on_lacking(Link& link, const Lacking& lacking) {
  for (const std::string& key : lacking.documents) {
    if (!requested_outside_scan(link, key)) link.receiver.got_document(key);
    anti_entropy_.on_answered(link, key);
    forks_.clear(link, key);
    if (repairer_.awaits(link, key)) repair(link, key, nullptr);
  }
  for (const crdt::Bytes& key : lacking.records) {
    link.receiver.got_record(key);
    repairer_.on_record_lacking(link, key);
  }
}

bool AnswerReceiver::requested_outside_scan(const Link& link, const std::string& key) const {
  return repairer_.awaits(link, key) || anti_entropy_.awaits(link, key) ||
         forks_.suspects(link, key);
}

// A new document that need not be forwarded is stored as it arrived, which is much cheaper than a
// merge. This is the usual case while a new peer is filled.
LinkResult AnswerReceiver::on_stored_document(Instant now, Link& link, const std::string& key,
                                              const crdt::Bytes& bytes) {
  const auto stored = crdt::StoredDocument::read(bytes);
  if (!stored) return LinkError{"it sent a bad document: " + stored.error().message};
  const bool has_local_dots = stored->version().of(epoch_) > 0;
  std::uint64_t seq = 0;
  if (!requested_outside_scan(link, key) && !has_local_dots && !pushes_.forwards_from(link)) {
    seq = repository_.import_rows(key, *stored, link.hello->epoch);
  }
  if (seq == 0) return on_fragment(now, link, key, stored->fragment());
  link.receiver.got_document(key);
  buffer_.on_store_changed();
  pushes_.forward(link, seq, {});  // There is no recipient. This only records the source.
  return std::nullopt;
}

// The peer sent this unrequested, based on the cursor (gossip/sync/missed.h).
LinkResult AnswerReceiver::on_missed_fragment(Instant now, Link& link, const std::string& key,
                                              const crdt::Fragment& fragment) {
  const crdt::Result<crdt::VersionVector> local = repository_.version(key);
  if (local && *local == fragment.version) return std::nullopt;
  if (local && !requested_outside_scan(link, key) &&
      lacks_exactly(forks_.request_vector(key, *local), fragment)) {
    return on_fragment(now, link, key, fragment);
  }
  scans_.restart(now, link);
  return std::nullopt;
}

LinkResult AnswerReceiver::on_fragment(Instant now, Link& link, const std::string& key,
                                       const crdt::Fragment& fragment) {
  if (auto error = retention_.validate(key, fragment.fresh)) return error;
  if (forks_.proves_fork(link, key, fragment)) return forks_.recover(now, link);
  const bool outside_scan = requested_outside_scan(link, key);
  merge(now, link, key, fragment);
  anti_entropy_.on_answered(link, key);
  forks_.clear(link, key);
  // An offer may have named a newer version meanwhile. That request gets its own answer.
  if (!outside_scan) link.receiver.got_document(key);
  return std::nullopt;
}

void AnswerReceiver::merge(Instant now, Link& link, const std::string& key,
                           const crdt::Fragment& fragment) {
  if (repairer_.unreadable(key)) return repair(link, key, &fragment);
  const auto merged = repository_.merge(key, fragment, link.hello->epoch);
  if (!merged) return repairer_.on_merge_failed(link, key);
  if (merged->refused) return scans_.restart(now, link);
  if (merged->too_large) {
    refusals_.report(link.name + " has a version of document " + key +
                     " that exceeds the size limit; its changes are not applied here");
  } else if (anti_entropy_.merge_diverged(link, key, fragment)) {
    buffer_.on_store_changed();
  }
  if (repairer_.awaits(link, key)) repair(link, key, &fragment);
  if (merged->seq == 0) return;
  buffer_.on_store_changed();
  pushes_.forward(link, merged->seq, merged->change);
}

void AnswerReceiver::repair(const Link& link, const std::string& key,
                            const crdt::Fragment* fragment) {
  repairer_.on_document(link, key, fragment);
  buffer_.on_store_changed();
}

}  // namespace gossip
