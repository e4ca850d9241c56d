// Peer's half that dials, opens, tends and ends links.
#include <algorithm>
#include <utility>

#include "crdt/base/check.h"
#include "crdt/base/deadline.h"
#include "crdt/base/planted.h"
#include "gossip/peer/peer.h"
#include "gossip/protocol/seed_dial.h"
#include "gossip/protocol/wire.h"
#include "gossip/roster/introduction.h"

namespace gossip {
namespace {

using crdt::Bytes;
using crdt::Instant;

// Between the dials of one start: a cluster that starts at once must not shake hands at once.
constexpr std::chrono::milliseconds kDialStagger{5};

// A link that both ends could do without is closed after this: who comes and goes soon, or was
// only thought dead, costs no handshakes.
constexpr std::chrono::seconds kSpareFor{30};

// Who was removed is told so, and has this long to hear it.
constexpr std::chrono::milliseconds kTellFor{800};

// A key taken from a process's memory opens at most this much of the past. By volume a link
// rekeys by itself (gossip/crypto/link_cipher.h).
constexpr std::chrono::hours kRekeyAfter{1};

}  // namespace

Bytes link_prologue(std::string_view cluster) {
  return "muster wire " + std::to_string(kWireVersion) + " cluster " + std::string(cluster);
}

std::string dialed_address(const Link& link) {
  const std::optional<std::string> seed = seed_of_dial(link.address);
  if (!seed) return link.address;
  return link.from.empty() ? *seed : link.from;
}

// `address` is empty for an accepted link. `dialled` is null for that and for a seed dial.
std::unique_ptr<Link> Peer::make_link(Instant now, LinkId id, const std::string& address,
                                      const Target* dialled) {
  const bool initiates = !address.empty();
  SecureChannelConfig channel;
  channel.role = initiates ? Role::kInitiator : Role::kResponder;
  channel.handshake.prologue = link_prologue(config_.cluster);
  channel.handshake.static_key = config_.identity;
  channel.handshake.static_public = public_key_;
  channel.payload =
      initiates ? introduce(config_.software, roster_.lineage(public_key_)) : config_.software;
  const std::optional<PublicKey> expected =
      dialled ? std::optional(dialled->config.public_key) : std::nullopt;
  channel.allowed = [this, expected, address](const PublicKey& key, crdt::BytesView payload) {
    if (seed_of_dial(address)) return wanted_at_seed(address, key);
    if (!expected && target_of(key) == nullptr) meet(key, records_in(payload));
    if (!expected && roster_.removed(key)) {
      return !crdt::planted(crdt::Bug::kRemovedNotTold);  // To be told so.
    }
    const bool known = target_of(key) != nullptr;
    if (!known && !expected) last_stranger_ = {now_, key};
    // Who was dialled may have been removed before it showed its key.
    return known && (!expected || key == *expected);
  };
  return std::make_unique<Link>(id, SecureChannel(std::move(channel), rng_), now,
                                config_.offer_rows_max);
}

void Peer::link_opened(Instant now, LinkId id, const std::string& address,
                       const std::string& from) {
  Target* dialled = nullptr;
  for (auto& [key, target] : targets_) {
    if (target.dialling && target.config.address == address) dialled = &target;
  }
  // What this side dialled is no stranger's: it must not wait for room.
  if (address.empty() ? full() : (dialled == nullptr && !seed_of_dial(address))) {
    output_.closes.push_back(id);
    if (!address.empty()) return;  // Whoever is there was removed meanwhile.
    return note(Severity::kWarning, "rejected a connection: too many handshakes are in progress");
  }
  std::unique_ptr<Link> link = make_link(now, id, address, dialled);
  link->address = address;
  link->from = from;
  const Bytes first = link->channel.start();
  if (!first.empty()) output_.sends.push_back({id, first});
  links_.emplace(id, std::move(link));
}

void Peer::link_bytes(Instant now, LinkId id, crdt::BytesView bytes) {
  if (joins_.contains(id)) return join_bytes(id, bytes);
  const auto found = links_.find(id);
  if (found == links_.end()) return;
  Link& link = *found->second;
  if (!link.greeted && !greet(link, bytes)) return;
  now_ = now;
  link.asked.reset();
  // Nothing more is taken from whom an operator removed; its link ends with the batch.
  const auto& proven = link.channel.remote_static();
  if (proven && roster_.removed(*proven)) return;
  crdt::Result<Received> received = link.channel.receive(bytes);
  if (!received) return drop(now, id, received.error().message);
  if (!received->to_send.empty()) output_.sends.push_back({id, std::move(received->to_send)});
  if (received->established_now) {
    if (target_of(link) == nullptr) return tell_removed(now, link);
    established(link);
  }
  for (const Bytes& frame : received->frames) {
    const auto read = read_frame(frame, link.heard_names);
    if (!read) return caught_lying(now, link, read.error().message);
    if (read->skipped > 0) target_of(link)->skipped += read->skipped;
    for (const Message& message : read->messages) {
      if (const Verdict broken = on(now, link, message)) return caught_lying(now, link, *broken);
    }
  }
}

// What comes through the channel is as the peer sent it.
void Peer::caught_lying(Instant now, Link& link, const std::string& what) {
  Target* liar = target_of(link);
  if (liar != nullptr && !link.blameless) blame(*liar, what);
  drop(now, link.id, what);
}

void Peer::blame(Target& liar, const std::string& what) {
  ++liar.lies;
  count_refusal(liar.config.name + " violated the protocol: " + what);
}

Peer::Verdict Peer::without_blame(Link& link, std::string why) {
  link.blameless = true;
  return why;
}

void Peer::established(Link& link) {
  const Target* target = target_of(link);
  CHECK(target != nullptr);
  link.name = target->config.name;
  send(link, hello());
}

void Peer::forget(Instant now, Link& link) {
  const auto lost = links_.find(link.id);
  CHECK(lost != links_.end());
  const bool linked = link.hello.has_value();
  for (auto& [key, target] : targets_) {
    const bool was_dialled = !link.address.empty() && target.config.address == link.address;
    if (target.link == link.id) {
      target.link.reset();
      address_book_.unlinked(key);
      target.their_head = link.their_head;
      if (link.sender.resumed()) target.told = link.sender.told();
      target.lost = true;
      membership_.link_down(now, member_of(key), target.near);
    }
    if (was_dialled) target.dialling = false;
    if (!target.near || target.link || target.dialling || target.dial_at) continue;
    // One that breaks as soon as it is there is tried ever more rarely.
    if (linked && link.opened + config_.redial_max <= now) target.backoff = config_.redial_min;
    dial_again(now, target);
    target.backoff = std::clamp(2 * target.backoff, config_.redial_min, config_.redial_max);
  }
  comparer_.lost(now, link.id);
  links_.erase(lost);
  if (linked) announce_links();
}

void Peer::drop(Instant now, LinkId id, const std::string& reason) {
  Link& link = *links_.at(id);
  if (!link.name.empty()) {
    note(Severity::kWarning, "dropped the link with " + link.name + ": " + reason);
  } else if (link.address.empty()) {
    note_stranger(now, link, reason);
  } else if (seed_of_dial(link.address)) {
    if (reason == kOtherPrologue) note_seed(link.address, reason);
  } else {
    unreached(link.address, reason);
  }
  output_.closes.push_back(id);
  forget(now, link);
}

void Peer::link_closed(Instant now, LinkId id, const std::string& reason) {
  joins_.erase(id);
  const auto found = links_.find(id);
  if (found == links_.end()) return;
  Link& link = *found->second;
  if (link.hello) {
    note(Severity::kInfo, "link with " + link.name + " closed: " + reason);
  } else if (!link.address.empty()) {
    unreached(link.address, reason +
                                " during the handshake; check that it knows this peer's key and "
                                "that its disk is not full");
  }
  forget(now, link);
}

// Whoever is linked another way is reached: of two links that both sides dialled, one is closed.
void Peer::unreached(const std::string& address, const std::string& why) {
  for (auto& [key, target] : targets_) {
    if (target.config.address == address && !target.link) unreached(target, why);
  }
}

// Dials go on for as long as a peer is away: the same reason is noted once, and another one when
// it is given twice in a row, for two may take turns.
void Peer::unreached(Target& target, const std::string& why) {
  if (target.trouble == why) return target.doubt.clear();
  if (!target.trouble.empty() && std::exchange(target.doubt, why) != why) return;
  target.trouble = why;
  target.doubt.clear();
  note(Severity::kInfo,
       "not linked with " + target.config.name + " at " + target.config.address + ": " + why);
}

// A little less, so that those who lost a peer at once do not all come back at once.
std::chrono::milliseconds Peer::jittered(std::chrono::milliseconds backoff) {
  return backoff - std::chrono::milliseconds(rng_.below(backoff.count() / 4 + 1));
}

void Peer::dial(Target& target) {
  target.dialling = true;
  output_.dials.push_back(target.config.address);
}

// Who is to dial may not know this peer, or find no way: then it is this one's turn, now and then.
void Peer::dial_again(Instant now, Target& target) {
  target.dial_at = now + jittered(target.dials ? target.backoff : kKnockEvery);
}

void Peer::dial_failed(Instant now, const std::string& address, const std::string& reason) {
  if (seed_of_dial(address)) return note_seed(address, reason);
  for (auto& [key, target] : targets_) {
    if (!target.dialling || target.config.address != address) continue;
    target.dialling = false;
    if (target.link) continue;  // It came by itself meanwhile.
    unreached(target, reason);
    target.backoff = std::clamp(2 * target.backoff, config_.redial_min, config_.redial_max);
    if (target.near) dial_again(now, target);
    // Once for each link that was lost: a way that stays barred says nothing about who is behind.
    if (std::exchange(target.lost, false)) membership_.unreachable(now, member_of(key));
  }
}

// Where peers link with some only, nobody builds on whom else they link with.
void Peer::announce_links() {
  for (const auto& [id, link] : links_) link->links_changed = link->links_changed || !sparse_;
}

Linked Peer::links(const Link& to) const {
  Linked linked;
  linked.catching_up = !repository_.catching_up().empty();
  const auto target = targets_.find(*to.channel.remote_static());
  linked.doubled = target != targets_.end() && doubled_lately(target->second.doubled_at);
  if (signing_mark_changed_) linked.signing_mark = config_.signing_mark;
  if (sparse_) linked.feed = to.grafted ? Feed::kGrafted : Feed::kBranches;
  if (sparse_) return linked;
  for (const auto& [id, link] : links_) {
    if (link->hello) linked.runs.push_back(link->hello->run);
  }
  std::sort(linked.runs.begin(), linked.runs.end());
  return linked;
}

// One dial after another. Whom the other side should dial comes later: where all start at once, two
// links between the same two would each replace the other; where this one alone is back, the others
// may not look for it for seconds.
void Peer::begin(Instant now) {
  begun_ = true;
  Instant at = now;
  for (auto& [key, target] : targets_) {
    if (!target.dial_at) continue;
    target.dial_at = target.dials ? at : at + kFirstKnockAfter;
    at += kDialStagger;
  }
}

// Of a version that does not know membership: nobody probes it.
bool Peer::mute(const Link& link) const {
  const Membership::Member* member = membership_.find(member_of(*link.channel.remote_static()));
  return member != nullptr && member->incarnation == 0;
}

void Peer::tend_links(Instant now) {
  std::vector<LinkId> ids;
  for (const auto& [id, join] : joins_) ids.push_back(id);
  for (const LinkId id : std::exchange(ids, {})) {
    if (joins_.at(id).opened + kHandshakeMax <= now) end_join(id, "it timed out");
  }
  for (const auto& [id, link] : links_) ids.push_back(id);
  for (const LinkId id : ids) {
    Link& link = *links_.at(id);
    if (!link.hello && is_told(link) && link.opened + kTellFor <= now) {
      output_.closes.push_back(id);
      forget(now, link);
    } else if (!link.hello && link.opened + kHandshakeMax <= now) {
      drop(now, id,
           "the handshake timed out after " + std::to_string(kHandshakeMax.count()) + " s");
    } else if (link.asked && *link.asked + 2 * config_.ping_after <= now) {
      drop(now, id, "no response to a ping");
    } else if (link.stuck_at && *link.stuck_at <= now) {
      count_refusal(link.name +
                    " did not send the data that it offered");  // It may be slow, no liar.
      drop(now, id, "timed out waiting for the data that it offered");
    } else if (link.hello) {
      tend_link(now, link);
    }
  }
}

void Peer::tend_link(Instant now, Link& link) {
  if (link.rekeyed + kRekeyAfter <= now) {
    output_.sends.push_back({link.id, link.channel.rekey()});
    link.rekeyed = now;
  }
  const bool unanswered = link.asked && *link.asked + config_.ping_after <= now;
  if ((unanswered && link.pinged < *link.asked) ||
      (mute(link) && link.sent + config_.ping_after <= now)) {
    link.pinged = now;
    ping(link);
  }
  if (link.doubted_until && *link.doubted_until <= now) believe_all(link);
  if (link.offer_at && *link.offer_at <= now) offer(now, link);
  if (link.spare && *link.spare + kSpareFor <= now) return close_spare(now, link);
  if (link.parked_until && *link.parked_until <= now) rescan(link);
}

// When this link is to be looked at next, if that is sooner.
void Peer::keep_due(std::optional<Instant>& earliest, const Link& link) const {
  if (link.asked) {
    const bool pinged = link.pinged >= *link.asked;
    keep_earliest(earliest, *link.asked + (pinged ? 2 : 1) * config_.ping_after);
  }
  if (!link.hello) {
    keep_earliest(earliest, link.opened + (is_told(link) ? kTellFor : kHandshakeMax));
    return;
  }
  const Instant ping_at = link.sent + config_.ping_after;
  if ((!earliest || ping_at < *earliest) && mute(link)) earliest = ping_at;
  keep_earliest(earliest, link.rekeyed + kRekeyAfter);
  keep_earliest(earliest, link.offer_at);
  keep_earliest(earliest, link.doubted_until);
  const bool offers = link.offers_again && offers_now(link);
  if (offers || may_answer(link)) keep_earliest(earliest, now_);
  keep_earliest(earliest, link.lingers_until);
  keep_earliest(earliest, link.parked_until);
  keep_earliest(earliest, link.stuck_at);
  if (link.survey) keep_earliest(earliest, link.survey->until());
  if (link.spare) keep_earliest(earliest, *link.spare + kSpareFor);
}

}  // namespace gossip
