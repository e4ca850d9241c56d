#include "gossip/recovery/anti_entropy.h"

#include <utility>
#include <vector>

#include "crdt/base/deadline.h"
#include "crdt/document/merge_diverged.h"
#include "crdt/document/version_hash.h"
#include "gossip/protocol/peer_limits.h"

namespace gossip {

using crdt::Instant;

void AntiEntropy::tick(Instant now) {
  scrub(now);
  checker_.tick(now);
  if (!check_at_ || *check_at_ > now) return;
  check_at_ = now + self_.config.anti_entropy_every;
  // The peer with the smaller key starts. An unfinished scan would show up as a difference.
  std::vector<LinkId> due;
  for (const auto& [key, peer] : peers_.all()) {
    if (peer.link == nullptr || key < self_.key) continue;
    if (peer.link->sender.live() && peer.link->receiver.live()) due.push_back(peer.link->id);
  }
  checker_.begin(now, std::move(due));
}

LinkResult AntiEntropy::on_message(Instant now, Link& link, const Compare& compare) {
  // Different sums cause a read of the whole store, which blocks checks with other peers. A request
  // that comes too soon gets no answer, because kBusy would make the peer retry every minute.
  const bool too_soon = now < full_read_at_.get(link.key());
  if (compare.step == Compare::Step::kSums && too_soon) return std::nullopt;
  bool accepted = false;
  const std::optional<std::string> error = checker_.on_message(now, link.id, compare, accepted);
  if (accepted) request_differences(link, compare);
  if (error) return LinkError{*error};
  return std::nullopt;
}

void AntiEntropy::on_closed(Instant now, LinkId link) {
  checker_.on_closed(now, link);
  cancel_requests(link);
}

bool AntiEntropy::merge_diverged(const Link& link, const std::string& key,
                                 const crdt::Fragment& fragment) {
  if (requested_[link.id].erase(key) == 0 || !fragment.requester.empty()) return false;
  const auto document = repository_.document(key);
  if (!document || (*document)->version() != fragment.version) return false;
  // A store that is catching up must not create dots.
  if (!repository_.recovery().catching_up().empty()) return false;
  crdt::Document theirs;
  theirs.merge(fragment);
  std::optional<crdt::Delta> united = crdt::merge_diverged(**document, theirs, self_.epoch);
  if (!united) return false;
  const crdt::Change change{{{key, std::move(*united)}}, {}};
  const auto outcome = repository_.apply(change);
  if (!outcome || outcome->seq == 0) return false;
  ++documents_united_;
  pushes_.push(outcome->seq, change);
  output_.warn("document " + key + " differed on " + link.name +
                   " under the same version vector, which indicates a VM snapshot rollback " +
                   "or faulty memory; both versions were merged",
               NoticeCode::kDiverged, key);
  return true;
}

void AntiEntropy::end_batch(Instant now) {
  if (repository_.scrub().due()) {
    crdt::keep_earliest(scrub_at_, now + PeerLimits::kScrubStep);
  } else if (!scrub_at_) {
    scrub_at_ = now + self_.config.scrub_after;
  }
  if (const auto initiator = checker_.remote_initiator()) {
    full_read_at_[links_.at(*initiator).key()] = now + self_.config.anti_entropy_every / 2;
  }
  if (checker_.take_busy() && check_at_) crdt::keep_earliest(check_at_, now + kRetryAfter);
  for (const auto& [id, message] : checker_.take_messages()) {
    const auto link = links_.find(id);
    if (link == links_.end()) continue;
    const std::size_t size = link->second.send(message);
    if (message.step != Compare::Step::kNames) bytes_sent_ += size;
  }
  if (!checker_.take_scrub_request()) return;
  repository_.scrub().restart();
  scrub_at_ = now;
}

std::optional<Instant> AntiEntropy::wake_at() const {
  std::optional<Instant> earliest = scrub_at_;
  crdt::keep_earliest(earliest, check_at_);
  crdt::keep_earliest(earliest, checker_.wake_at());
  return earliest;
}

void AntiEntropy::scrub(Instant now) {
  if (!scrub_at_ || *scrub_at_ > now) return;
  const bool for_check = checker_.scrubbing();
  const auto collect = [this](const crdt::DigestItem& item) { checker_.on_item(item); };
  const bool finished =
      repository_.scrub().step(kScrubRowsMax, for_check ? collect : crdt::DigestItemVisitor());
  scrub_at_ = now + (finished ? self_.config.scrub_every : PeerLimits::kScrubStep);
  if (!finished) return;
  if (for_check) checker_.on_scrub_finished(now);
  if (!check_at_) check_at_ = now;
}

void AntiEntropy::request_differences(Link& link, const Compare& names) {
  std::set<std::string>& requested = requested_[link.id];
  Want want;
  for (const DocumentHash& theirs : names.documents) {
    const auto document = repository_.document(theirs.key);
    if (!document || requested.size() >= 2 * Compare::kDifferencesMax) continue;
    const crdt::VersionVector& version = (*document)->version();
    // If the vectors are equal, the peer with the smaller key fetches the whole document.
    const bool equal = crdt::version_hash(version) == theirs.hash;
    if (equal && link.key() < self_.key) continue;
    want.documents.push_back(
        {theirs.key, equal ? crdt::VersionVector{} : forks_.request_vector(theirs.key, version)});
    requested.insert(theirs.key);
  }
  // Stored records are requested too. After a VM snapshot rollback, one key can have two values,
  // and the greater one wins (crdt/document/record.h).
  for (const crdt::Bytes& key : names.records) {
    want.records.push_back(key);
    repairer_.expect_record(link, key);
  }
  link.request(std::move(want));
}

}  // namespace gossip
