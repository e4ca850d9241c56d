#include "gossip/send/offer_sender.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>

#include "crdt/base/deadline.h"
#include "gossip/protocol/peer_limits.h"

namespace gossip {

using crdt::Instant;

void OfferSender::start_scan(Link& link) {
  const Resume& theirs = *link.resume_received;
  // If the store digests are equal now, or were when both sent Resume, the peer has these rows.
  std::uint64_t common_head = 0;
  if (theirs.digest_hash != 0 && theirs.digest_hash == link.resume_sent.digest_hash)
    common_head = link.head_at_resume;
  const bool equal = repository_.digest_known() && theirs.digest_hash == repository_.digest().hash;
  if (theirs.digest_hash != 0 && equal) common_head = repository_.head();
  const std::uint64_t cursor = repository_.usable(theirs.cursor);
  link.sender.resume(theirs.scan, cursor, theirs.offers_max, common_head);
  if (theirs.takes_missed) answers_.enqueue_missed(link, cursor);
}

void OfferSender::expedite_if_behind(const Link& link) {
  if (link.sender.behind(repository_.head())) expedite(link);
}

void OfferSender::on_remote_links_changed(Instant now, const Link& link,
                                          const std::set<crdt::ReplicaId>& previous) {
  for (const auto& [id, other] : links_) {
    if (!other.hello || !previous.contains(other.hello->epoch)) continue;
    if (link.their_links.contains(other.hello->epoch)) continue;
    for (const LinkId end : {link.id, id}) {
      std::optional<Instant>& offer_at = states_[end].offer_at;
      if (offer_at) offer_at = now;
    }
  }
}

LinkResult OfferSender::on_expand(Link& link, const Expand& expand) {
  const crdt::Result<std::optional<Offer>> expanded =
      link.sender.expand(repository_, link.hello->epoch, expand);
  if (!expanded) {
    return LinkError{"cannot read the requested log rows: " + expanded.error().message,
                     /*violation=*/false};
  }
  if (*expanded) link.send(**expanded);
  return std::nullopt;
}

void OfferSender::tick(Instant now, Link& link) {
  State& state = states_[link.id];
  if (state.offer_at && *state.offer_at <= now) offer(now, link, state);
}

bool OfferSender::end_batch(Instant now, Link& link) {
  State& state = states_[link.id];
  const bool is_urgent = urgent(link, state);
  state.offer_again = is_urgent && !state.offer_again;
  if (is_urgent) offer(now, link, state);
  if (!state.offer_at && link.sender.behind(repository_.head())) {
    state.offer_at = now + config_.offer_after + random_delay();
  }
  return is_urgent;
}

std::optional<Instant> OfferSender::wake_at(Instant now) const {
  std::optional<Instant> earliest;
  for (const auto& [id, state] : states_) {
    crdt::keep_earliest(earliest, state.offer_at);
    if (state.offer_again && urgent(links_.at(id), state)) crdt::keep_earliest(earliest, now);
  }
  return earliest;
}

bool OfferSender::urgent(const Link& link, const State& state) const {
  const bool more =
      state.expedited || link.sender.truncated() || link.sender.sent_through() < expedited_up_to_;
  const bool due = link.sender.scanning() || (link.sender.behind(repository_.head()) && more);
  return due && !state.read_failed && !answers_.sending_missed(link);
}

void OfferSender::offer(Instant now, Link& link, State& state) {
  state.offer_at.reset();
  // An offer omits the missed rows, so it must not overtake them.
  if (answers_.sending_missed(link)) return;
  if (!link.sender.behind(repository_.head()) && !link.sender.scanning()) return;
  const auto naming =
      topology_.sparse() ? LogSender::Naming::kSkipKnown : LogSender::Naming::kBySource;
  const crdt::Result<Offer> next = link.sender.next_offer(repository_, link.hello->epoch, naming);
  for (const crdt::Error& error : link.sender.take_read_errors()) {
    output_.warn("cannot replicate to " + link.name + ": " + error.message);
  }
  state.read_failed = !next;
  state.expedited = false;
  if (next) {
    link.send(*next);
    return;
  }
  state.offer_at = now + kRetryAfter;
  output_.warn("cannot replicate to " + link.name + ": " + next.error().message);
}

std::chrono::milliseconds OfferSender::random_delay() {
  const auto rounds = (std::max<std::size_t>(links_.size(), 1) - 1) / PeerLimits::kOffersAtOnce;
  if (rounds == 0) return {};
  const auto longest = config_.offer_after * static_cast<std::int64_t>(rounds);
  return std::chrono::milliseconds(rng_.below(static_cast<std::uint64_t>(longest.count())));
}

}  // namespace gossip
