// Peer's half that takes what it asked for.
#include <algorithm>
#include <utility>

#include "crdt/codec/codec.h"
#include "crdt/repository/stored_document.h"
#include "gossip/peer/peer.h"
#include "gossip/protocol/change_wire.h"
#include "gossip/protocol/wire.h"

namespace gossip {

using crdt::Bytes;
using crdt::Instant;

// Whether the peer was asked for `key` for another reason than an offer.
bool Peer::asked_aside(const Link& link, const std::string& key) {
  return link.repaired_documents.contains(key) || link.compared.contains(key) ||
         link.doubted.contains(key);
}

Peer::Verdict Peer::on(Instant now, Link& link, const FragmentPart& part) {
  // A scan that began since forgot what it wanted: late parts of the old one are of no use.
  const bool repaired = asked_aside(link, part.key);
  if (part.missed && !link.said.takes_missed) return std::nullopt;
  if (!repaired && !part.missed && !link.receiver.wants_document(part.key)) return std::nullopt;
  Bytes& bytes = link.fragments[part.key];
  if (part.index != bytes.size() / kFragmentPartMax) {
    if (!repaired) return "it sent parts of a fragment out of order";
    // It was asked twice, the first time before a scan that began since.
    if (part.index != 0) return std::nullopt;
    link.fragment_bytes -= bytes.size();
    bytes.clear();
  }
  if (!part.last && part.bytes.size() != kFragmentPartMax) {
    return "it sent a fragment in parts that are too small";  // Or it could go on for ever.
  }
  bytes += part.bytes;
  link.fragment_bytes += part.bytes.size();
  if (link.fragment_bytes > kFragmentBytesMax) return "it sent fragments over the size limit";
  link.stuck_at = now + kStuckAfter;
  if (!part.last) return std::nullopt;
  const Bytes whole = std::move(bytes);
  link.fragments.erase(part.key);
  link.fragment_bytes -= whole.size();
  if (part.stored) return take_stored(now, link, part.key, whole);
  const crdt::Result<crdt::Fragment> fragment = crdt::decode_fragment(whole);
  if (!fragment) return "it sent a bad fragment: " + fragment.error().message;
  return part.missed ? take_missed(now, link, part.key, *fragment)
                     : take(now, link, part.key, *fragment);
}

// A document of which nothing is held here, and which nobody is to be told, is put down as it came:
// that takes a fraction of what a merge does, and a new peer gets little else.
Peer::Verdict Peer::take_stored(Instant now, Link& link, const std::string& key,
                                const Bytes& whole) {
  const auto stored = crdt::StoredDocument::read(whole);
  if (!stored) return "it sent a bad document: " + stored.error().message;
  const bool minted_here = stored->context().of(self_) > 0;
  std::uint64_t seq = 0;
  if (!asked_aside(link, key) && !minted_here && !forwards(link)) {
    seq = repository_.adopt(key, *stored, link.hello->run);
  }
  if (seq == 0) return take(now, link, key, stored->fragment());
  link.receiver.got_document(key);
  changed_ = true;
  forward(link, seq, {});  // To nobody: it notes whence this came.
  return std::nullopt;
}

Peer::Verdict Peer::take(Instant now, Link& link, const std::string& key,
                         const crdt::Fragment& fragment) {
  if (auto lie = judge_horizon(key, fragment.fresh)) return lie;
  if (!went_back_ && contradicts(link, key, fragment)) return went_back(now, link);
  const bool aside = asked_aside(link, key);
  Verdict broken = merge(link, key, fragment);
  link.compared.erase(key);
  believe(link, key);
  // What an offer has named meanwhile may be newer, and has an answer of its own.
  if (!aside) link.receiver.got_document(key);
  return broken;
}

Peer::Verdict Peer::on(Instant now, Link& link, const Records& records) {
  crdt::Change change;
  for (const crdt::Record& record : records.records) {
    const bool repaired = link.repaired_records.erase(record.key) > 0;
    const bool wanted = link.receiver.got_record(record.key);
    const bool missed = records.missed && link.said.takes_missed;
    if (wanted || repaired || missed) change.records.push_back(record);
  }
  if (change.records.empty()) return std::nullopt;  // No progress: it could go on for ever.
  link.stuck_at = now + kStuckAfter;
  if (holds_forged(link, change)) change = without_forged(change);
  if (!fits_offer(change)) return "it sent too many records at once";
  const auto outcome = repository_.apply(change, {link.hello->run, 0});
  if (!outcome) return without_blame(link, "cannot store its records: " + outcome.error().message);
  if (outcome->seq != 0) {
    take_entries(change);
    forward(link, outcome->seq, change);
  }
  return std::nullopt;
}

}  // namespace gossip
