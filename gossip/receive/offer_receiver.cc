#include "gossip/receive/offer_receiver.h"

#include <algorithm>
#include <utility>

#include "crdt/base/injected_bugs.h"
#include "crdt/document/version_hash.h"

namespace gossip {

void OfferReceiver::on_offer(crdt::Instant now, Link& link, const Offer& offer) {
  if (!link.receiver.current(offer.scan)) return;
  link.their_head = std::max(link.their_head, offer.to);
  if (link.receiver.ignores(offer)) return;
  link.resume_sent.takes_missed = false;  // Unrequested data comes only before the first offer.
  if (!link.receiver.open(offer)) return scans_.restart(now, link);
  if (!cursors_.covers(offer.sources)) {
    link.receiver.await_expansion();
    link.send(Expand{offer.scan, offer.from});
    return;
  }
  request_missing(link, offer);
  if (link.receiver.waiting()) link.timers.expect_progress(now);
  tree_.on_offer(link, link.receiver.waiting());
}

void OfferReceiver::settle(crdt::Instant now, Link& link) {
  // Resolving an offer would move the cursor past the buffered pushes.
  if (buffer_.empty(link.id) || crdt::injected(crdt::Bug::kParkedVouchedFor)) {
    while (const auto resolved = link.receiver.settle()) {
      link.timers.expect_progress(now);
      link.send(*resolved);
    }
  }
  if (!link.receiver.waiting()) link.timers.stop_expecting_progress();
  if (link.receiver.live()) cursors_.advance(now, link);
}

void OfferReceiver::request_missing(Link& link, const Offer& offer) {
  Want want;
  want.stored = true;
  for (const DocumentHash& offered : offer.documents) {
    const crdt::Result<crdt::VersionVector> local = repository_.version(offered.key);
    if (!local) {
      // The repair will request this document. It must not hold up the rest of the offer.
      repairs_.ask_again(offered.key, link.store_key());
      continue;
    }
    if (crdt::version_hash(*local) == offered.hash) continue;
    link.receiver.want_document(offered.key);
    want.documents.push_back({offered.key, forks_.request_vector(offered.key, *local)});
  }
  for (const crdt::Bytes& key : offer.records) {
    const auto stored = repository_.record(key);
    if (stored && *stored) continue;
    link.receiver.want_record(key);
    want.records.push_back(key);
  }
  link.request(std::move(want));
}

}  // namespace gossip
