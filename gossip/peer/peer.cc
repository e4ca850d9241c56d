#include "gossip/peer/peer.h"

#include <algorithm>
#include <utility>

#include "crdt/base/check.h"
#include "crdt/base/deadline.h"
#include "crdt/base/seed.h"
#include "gossip/protocol/change_wire.h"
#include "gossip/protocol/wire.h"

namespace gossip {
namespace {

using crdt::Bytes;
using crdt::draw_seed;
using crdt::Instant;

// Frames are cut here, between messages: an answer to a peer never waits long behind another.
constexpr std::size_t kFrameTarget = 256 << 10;

// What has its own link to where a change came from gets it there.
bool lacks_link(const Link& link, const Link& source) {
  return link.hello && link.id != source.id && !source.their_links.contains(link.hello->run);
}

}  // namespace

Peer::Peer(Config config, std::string name, const crdt::Rng::Seed& seed, crdt::ReplicaId self,
           crdt::Repository& repository)
    : config_(std::move(config)),
      name_(std::move(name)),
      public_key_(public_key_of(config_.identity)),
      rng_(seed),
      self_(self),
      repository_(repository),
      roster_(config_.cluster, config_.operators),
      membership_(member_of(public_key_), config_.starts * Membership::kStartStep, draw_seed(rng_),
                  config_.probe_every),
      names_(config_.name_slots),
      comparer_(repository),
      address_book_({public_key_, config_.address.empty() ? config_.listen : config_.address}) {
  CHECK(config_.peers.size() <= Config::kPeersMax);
  for (const PeerConfig& peer : config_.peers) {
    CHECK(peer.public_key != public_key_);
    add_target(Instant{}, peer);
  }
  membership_.set_features(member_of(public_key_), config_.features);
  set_back_ = !repository_.catching_up().empty();
  load_roster();
  name_witness();
  for (const auto& [peer, cursor] : repository_.cursors()) covered_[cursor.run] = cursor.seq;
}

Peer::Target* Peer::target_of(const PublicKey& key) {
  const auto found = targets_.find(key);
  return found == targets_.end() ? nullptr : &found->second;
}

Peer::Target* Peer::target_of(const Link& link) {
  const auto& key = link.channel.remote_static();
  return key ? target_of(*key) : nullptr;
}

void Peer::note(Severity severity, std::string text) {
  output_.notices.push_back({severity, std::move(text)});
}

void Peer::send(Link& link, const Message& message) {
  const Swim* swim = std::get_if<Swim>(&message);
  link.asks =
      link.asks || std::holds_alternative<Offer>(message) ||
      std::holds_alternative<Expand>(message) || std::holds_alternative<Want>(message) ||
      std::holds_alternative<Ping>(message) ||
      (swim != nullptr && (swim->kind == SwimKind::kProbe || swim->kind == SwimKind::kProbeFor));
  link.outbox.push_back(encode(message));
}

template <class Takes>
void Peer::spread(std::uint64_t seq, bool firsthand, const crdt::Change& change, Takes takes) {
  const bool fits = fits_push(change);
  std::optional<Bytes> encoded;  // One encoding serves every link.
  for (const auto& [id, link] : links_) {
    if (!link->hello || !link->eager() || !takes(*link)) continue;
    const bool may_push = fits && link->sender.may_push();
    if (may_push && !encoded) encoded = encode_push(seq, firsthand, change, names_);
    if (!may_push || encoded->size() > kFrameBytesMax) {
      link->unpushed = true;  // Offered by name, and fetched in parts.
      continue;
    }
    link->sender.pushed(seq);
    const Bytes definitions = link->told.tell(names_);
    if (!definitions.empty()) link->outbox.push_back(encode_names(definitions));
    link->outbox.push_back(*encoded);
    link->asks = true;
  }
}

void Peer::push(std::uint64_t seq, const crdt::Change& change) {
  wrote_ = true;
  if (!targets_.empty()) unshared_.wrote(seq, change, self_);
  spread(seq, true, change, [](const Link&) { return true; });
}

void Peer::relay(std::uint64_t seq, const crdt::Change& change) {
  take_entries(change);
  spread(seq, false, change, [](const Link&) { return true; });
}

void Peer::forward(Link& source, std::uint64_t seq, const crdt::Change& change) {
  brought_by_ = source.id;
  if (sparse_) source.sender.brought(seq);
  spread(seq, false, change, [&](const Link& link) { return lacks_link(link, source); });
}

bool Peer::forwards(const Link& source) const {
  return std::any_of(links_.begin(), links_.end(), [&](const auto& entry) {
    return lacks_link(*entry.second, source) && entry.second->eager();
  });
}

void Peer::wake(Instant now) {
  now_ = now;
  choose_links(now);
  if (!begun_) begin(now);
  membership_.tick(now);
  seek(now);
  for (Targets::value_type* entry : near_) {
    Target& target = entry->second;
    if (!target.dial_at || *target.dial_at > now) continue;
    target.dial_at.reset();
    if (!target.link && !target.dialling) dial(target);
  }
  walk(now);
  compare(now);
  tend_links(now);
}

void Peer::batch_end(Instant now) {
  if (!began_) began_ = now;
  retry_parked(now);
  follow_roster(now);
  tend_self();
  for (const auto& [id, link] : links_) {
    if (link->hello) settle(now, *link);
  }
  if (store_cursors_at_ && *store_cursors_at_ <= now) store_cursors_at_.reset();
  judge_standing();
  now_ = now;
  tend_members(now);
  tend_tree(now);
  tend_seeds(now);
  tend_questions(now);
  tend_surveys(now);
  gives_way_ = std::exchange(wrote_, false) && !gives_way_;  // Never twice in a row.
  for (const auto& [id, link] : links_) {
    if (!link->hello) {
      flush(now, *link);
      continue;
    }
    const bool told = link->answers.tells_missed();  // Before the first offer.
    if (told) answer(*link);
    const bool offers = offers_now(*link);
    link->offers_again = offers && !link->offers_again;
    if (offers) offer(now, *link);
    if (!link->offer_at && link->sender.behind(repository_.head())) {
      link->offer_at = now + config_.offer_after + drawn_delay();
    }
    ask_for_repair(*link);
    if (!offers && !told) answer(*link);
    gather_lingering(now, *link);
    flush(now, *link);
  }
  if (repository_.walk_due() || !walk_at_) {
    const Instant due = repository_.walk_due() ? now + kWalkStep : now + config_.walk_after;
    walk_at_ = std::min(walk_at_.value_or(due), due);
  }
  say_compared(now);
  for (std::string& news : repository_.take_news()) note(Severity::kWarning, std::move(news));
  leave_removed(now);  // After the flush: whoever is removed is told so.
}

// Whether rows are offered without waiting for more of them. One offer a step, and no answers with
// it, so that no request waits for more; each that is resolved brings two, so that a scan takes up
// speed.
bool Peer::offers_now(const Link& link) const {
  const bool more = link.unpushed || link.sender.cut();
  const bool due = link.sender.scanning() || (link.sender.behind(repository_.head()) && more);
  return due && !link.unreadable && !link.answers.tells_missed();
}

// Into the outbox with what lingers, when it has a frame to share or has waited long enough.
void Peer::gather_lingering(Instant now, Link& link) {
  if (!link.links_changed && link.acknowledge.empty()) return;
  if (!link.lingers_until) link.lingers_until = now + config_.linger;
  const bool waits = now < *link.lingers_until && link.acknowledge.size() < kLingeringMax;
  if (link.outbox.empty() && waits) return;
  link.lingers_until.reset();
  if (std::exchange(link.links_changed, false)) send(link, links(link));
  if (!link.acknowledge.empty()) send(link, Pushed{std::exchange(link.acknowledge, {})});
}

void Peer::flush(Instant now, Link& link) {
  Bytes frame;
  std::size_t messages = 0;
  Bytes sealed;
  for (const Bytes& message : std::exchange(link.outbox, {})) {
    if (!frame.empty() &&
        (frame.size() + message.size() > kFrameTarget || messages == kMessagesMax)) {
      sealed += link.channel.seal(std::exchange(frame, {}));
      messages = 0;
    }
    frame += message;
    ++messages;
  }
  if (!frame.empty()) sealed += link.channel.seal(frame);
  if (sealed.empty()) return;
  link.sent = now;
  if (std::exchange(link.asks, false) && !link.asked) link.asked = now;
  output_.sends.push_back({link.id, std::move(sealed)});
}

Output Peer::take_output() { return std::exchange(output_, {}); }

std::optional<Instant> Peer::wake_at() const {
  std::optional<Instant> earliest = walk_at_;
  keep_earliest(earliest, store_cursors_at_);
  keep_earliest(earliest, seek_at_);
  keep_earliest(earliest, seed_schedule_.wake_at());
  keep_earliest(earliest, readiness_.wake_at());
  keep_earliest(earliest, compare_at_);
  keep_earliest(earliest, comparer_.wake_at());
  if (surveys_on_) keep_earliest(earliest, now_);
  for (const auto* entry : near_) keep_earliest(earliest, entry->second.dial_at);
  for (const auto& [id, join] : joins_) keep_earliest(earliest, join.opened + kHandshakeMax);
  if (!targets_.empty()) keep_earliest(earliest, membership_.wake_at());
  for (const auto& [id, link] : links_) keep_due(earliest, *link);
  return earliest;
}

}  // namespace gossip
