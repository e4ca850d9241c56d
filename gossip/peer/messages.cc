// Peer's half that answers messages: what another peer's words change here.
#include <algorithm>
#include <utility>

#include "crdt/base/check.h"
#include "crdt/base/planted.h"
#include "crdt/codec/codec.h"
#include "crdt/document/context_hash.h"
#include "gossip/peer/peer.h"
#include "gossip/protocol/change_wire.h"

namespace gossip {
namespace {

using crdt::Bytes;
using crdt::Instant;

// A store that cannot be read is repaired by hand; until then each try costs a line of the log.
constexpr std::chrono::seconds kOfferAgainAfter{10};

// Wants are cut here, so that no message nears the frame's limit.
constexpr std::size_t kWantMax = 256;
constexpr std::size_t kWantBytesMax = 256 << 10;

// Of one document that is doubted: one for each open offer, and for repairs.
constexpr std::size_t kDoubtedWantsMax = 2 * LogSender::kOffersMax;

// What a change that waits takes, roughly.
std::size_t memory_of(const crdt::Change& change) {
  std::size_t bytes = sizeof(Push);
  for (const crdt::DocumentDelta& part : change.deltas) {
    const crdt::Delta& delta = part.delta;
    const std::size_t dots =
        delta.after.entries().size() + delta.advance.entries().size() + delta.killed.size();
    bytes += sizeof(part) + part.key.size() + dots * sizeof(crdt::Dot);
    for (const crdt::Leaf& leaf : delta.written) {
      bytes += sizeof(leaf) + leaf.path.size() + leaf.stamp.author.size() + leaf.value.size();
    }
  }
  for (const crdt::Record& record : change.records) {
    bytes += sizeof(record) + record.key.size() + record.value.size();
  }
  return bytes;
}

}  // namespace

Peer::Verdict Peer::on(Instant now, Link& link, const Message& message) {
  if (!link.hello && !std::holds_alternative<Hello>(message))
    return "its first message was not Hello";
  return std::visit([&](const auto& kind) { return on(now, link, kind); }, message);
}

Peer::Verdict Peer::on(Instant now, Link& link, const Hello& hello) {
  if (link.hello) return "it sent Hello twice";
  if (hello.run == self_) return "it announces this process's own replica id";
  for (const auto& [id, other] : links_) {
    // Its changes would pass for the other's, and its cursor for the other's log.
    const bool same_run = other->hello && other->hello->run == hello.run;
    if (same_run && other->channel.remote_static() != link.channel.remote_static()) {
      return "it announces another peer's replica id";
    }
  }
  Target* target = target_of(link);
  CHECK(target != nullptr);
  if (target->link) {
    note(Severity::kInfo, "a newer link with " + link.name + " replaces the old one");
    Link& old = *links_.at(*target->link);
    output_.closes.push_back(old.id);
    forget(now, old);
  }
  link.hello = hello;
  link.their_head = hello.head;
  target->keep_days = hello.keep_days;
  target->secrets = hello.secrets;
  look_for_double(now, *target, hello.run);
  target->link = link.id;
  target->dial_at.reset();
  target->trouble.clear();
  target->doubt.clear();
  target->lost = false;
  membership_.set_features(member_of(*link.channel.remote_static()), hello.features);
  membership_.link_up(now, member_of(*link.channel.remote_static()));
  record_link(link, *target);
  if (self() == nullptr && hello.letter != 0 && hello.letter == config_.letter) {
    note(Severity::kWarning, link.name + " has the same task-number suffix as this peer, " +
                                 std::string(1, hello.letter) + "; change `letter` on one of them");
  }
  compare_secrets(link, *target);
  announce_links();
  link.links_changed = true;
  // Before any offer: whoever takes this one for whole must know what it is worth.
  if (!repository_.catching_up().empty()) send(link, links(link));
  rescan(link);
  return std::nullopt;
}

// Each is given to people on every peer, and one of them is forgotten.
void Peer::compare_secrets(const Link& link, const Target& target) {
  const SecretMarks own = secrets();
  if (differ(target.secrets.signing, own.signing)) {
    note(Severity::kWarning, link.name +
                                 " has a different Slack signing secret; either it or this peer "
                                 "will reject Slack's requests");
  }
  if (differ(target.secrets.cluster, own.cluster)) {
    note(Severity::kWarning,
         link.name +
             " has a different cluster secret; copy the same cluster secret file to every peer");
  }
}

// A process that ended does not come back: where a run does, another process was linked meanwhile
// with the same key, as a machine that was copied has it.
void Peer::look_for_double(Instant now, Target& target, crdt::ReplicaId run) {
  if (run == target.run) return;
  if (run == target.run_before) {
    if (!target.doubled_at) {
      note(Severity::kWarning, "two processes have the key of " + target.config.name +
                                   " and keep replacing each other; stop the copy");
    }
    target.doubled_at = now;
  }
  target.run_before = std::exchange(target.run, run);
}

void Peer::rescan(Link& link) {
  link.parked.clear();
  link.parked_bytes = 0;
  link.parked_until.reset();
  link.stuck_at.reset();
  link.fragments.clear();
  link.fragment_bytes = 0;
  link.repaired_documents.clear();  // The peer forgets what it was asked for.
  link.repaired_records.clear();
  link.compared.clear();
  const PublicKey& key = *link.channel.remote_static();
  crdt::Cursor cursor = repository_.cursor(view_of(key.bytes));
  Resume resume = link.receiver.resume(cursor);
  // Once a link: where it was not what is lacking here, names tell.
  resume.takes_missed = link.said.scan == 0 && cursor.seq != 0;
  if (cursor.seq == 0) {
    const crdt::StoreDigest& digest = repository_.digest();
    if (repository_.digest_known()) resume.holds = digest.hash;
    const std::uint64_t items = digest.documents + digest.records;
    resume.items = static_cast<std::uint32_t>(std::min<std::uint64_t>(items, UINT32_MAX));
    resume.bare_symbols = true;
  }
  link.said = resume;
  link.said_at = repository_.head();
  send(link, resume);
  for (const auto& [document, doubt] : link.doubted) ask_for_doubted(link, document);
  begin_scan(link);
}

Peer::Verdict Peer::on(Instant now, Link& link, const Resume& resume) {
  if (repository_.lost(resume.cursor)) fell_behind(link, resume.cursor);
  link.answers.clear();
  for (auto& [key, doubt] : link.doubted) doubt.wants.clear();
  link.offer_at.reset();
  link.survey.reset();
  const bool first = !link.heard || link.held;
  link.heard.reset();
  link.held = false;
  if (resume.cursor.run == self_ && first && !went_back_) {
    // Heard before anything that was written since has reached it.
    if (resume.cursor.seq > repository_.head()) return went_back(now, link);
    const std::string key = unshared_.begun_by(resume.cursor.seq);
    if (!key.empty()) {
      link.heard = resume;
      link.held = true;
      doubt(now, link, key).claimed = unshared_.find(key)->until;
      return std::nullopt;
    }
  }
  link.heard = resume;
  link.sender.await_survey();
  begin_scan(link);
  return std::nullopt;
}

Peer::Verdict Peer::on(Instant now, Link& link, const Linked& linked) {
  const auto held = std::exchange(link.their_links, {linked.runs.begin(), linked.runs.end()});
  // What was on its way between two peers that lost each other may not have come: neither waits.
  for (const auto& [id, other] : links_) {
    if (!other->hello || !held.contains(other->hello->run)) continue;
    if (link.their_links.contains(other->hello->run)) continue;
    for (Link* const end : {&link, other.get()}) {
      if (end->offer_at) end->offer_at = now;
    }
  }
  link.catching_up = linked.catching_up;
  // Only the status reports a difference: during a rotation, one peer always changes first.
  if (Target* target = target_of(link); target != nullptr && linked.signing_mark != 0) {
    target->secrets.signing = linked.signing_mark;
  }
  if (linked.doubled) {
    if (!doubled()) {
      note(Severity::kWarning, "another process has this peer's key, according to " + link.name +
                                   "; the two disconnect each other, so stop the copy");
    }
    doubled_at_ = now;
  }
  take_feed(link, linked.feed);
  return std::nullopt;
}

crdt::Applied Peer::apply(Link& link, const Push& push) {
  const crdt::Cursor source =
      push.firsthand ? crdt::Cursor{link.hello->run, push.seq} : crdt::Cursor{};
  const auto outcome = repository_.apply(push.change, source);
  if (!outcome) {
    // This store is damaged where the change belongs: the peer is not to blame, and its log offers
    // the rest of the change.
    return crdt::Applied::kGap;
  }
  // Its fragment will say so, and settle it: the link is good for everything else.
  if (outcome->applied == crdt::Applied::kTooLarge) return crdt::Applied::kGap;
  if (outcome->applied == crdt::Applied::kGap) return outcome->applied;
  link.receiver.cover(push.seq);
  link.acknowledge.push_back(push.seq);
  if (outcome->applied == crdt::Applied::kApplied) {
    changed_ = true;
    take_entries(push.change);
    forward(link, outcome->seq, push.change);
  } else {
    came_twice(link);
  }
  return outcome->applied;
}

bool Peer::knows_more(const std::string& key, const crdt::VersionVector& theirs) {
  const std::uint64_t claimed = theirs.of(self_);
  if (claimed == 0) return false;
  const auto document = repository_.document(key);
  return document && claimed > (*document)->context().of(self_);
}

// Nothing of it is stored, so a peer that lies cannot have the others forget what is young: all of
// them refuse it, and with it the link that brought it.
Peer::Verdict Peer::judge_horizon(const std::string& key,
                                  const std::vector<crdt::Leaf>& leaves) const {
  if (key != crdt::kHorizonKey) return std::nullopt;
  const bool beyond = std::any_of(leaves.begin(), leaves.end(), [&](const crdt::Leaf& leaf) {
    return crdt::is_beyond(leaf, horizon_limit_);
  });
  if (!beyond) return std::nullopt;
  return "its retention cutoff would purge records that are too recent; check the clocks";
}

Peer::Verdict Peer::on(Instant now, Link& link, const Push& push) {
  if (holds_forged(link, push.change)) {
    return on(now, link, Push{push.seq, push.firsthand, without_forged(push.change)});
  }
  if (!fits_offer(push.change)) return "it pushed a change with too many items";
  link.their_head = std::max(link.their_head, push.seq);
  if (push.firsthand && !minted_by(push.change, link.hello->run)) {
    return "it sent its own change under a replica id that it did not announce";
  }
  for (const crdt::DocumentDelta& part : push.change.deltas) {
    if (auto lie = judge_horizon(part.key, part.delta.written)) return lie;
    // What else is gone, fragments say.
    if (!went_back_ && knows_more(part.key, part.delta.advance)) return went_back(now, link);
  }
  if (!link.receiver.arrived(push.seq)) {
    rescan(link);
    return std::nullopt;
  }
  if (crdt::planted(crdt::Bug::kAckBeforeDurable)) link.acknowledge.push_back(push.seq);
  if (apply(link, push) != crdt::Applied::kGap) return std::nullopt;
  if (!crdt::planted(crdt::Bug::kGapForgotten)) park(now, link, push);
  return std::nullopt;
}

void Peer::park(Instant now, Link& link, const Push& push) {
  if (!link.parked.emplace(push.seq, push).second) return;
  link.parked_bytes += memory_of(push.change);
  if (link.parked.size() > kParkedMax || link.parked_bytes > kParkedBytesMax) return rescan(link);
  if (!link.parked_until) link.parked_until = now + config_.park_for;
}

void Peer::retry_parked(Instant) {
  while (std::exchange(changed_, false)) {
    for (const auto& [id, link] : links_) {
      for (auto parked = link->parked.begin(); parked != link->parked.end();) {
        const bool gap = apply(*link, parked->second) == crdt::Applied::kGap;
        if (!gap) link->parked_bytes -= memory_of(parked->second.change);
        parked = gap ? std::next(parked) : link->parked.erase(parked);
      }
      if (link->parked.empty()) link->parked_until.reset();
    }
  }
}

Peer::Verdict Peer::on(Instant, Link& link, const Pushed& pushed) {
  for (const std::uint64_t seq : pushed.seqs) {
    if (link.sender.awaits(seq)) unshared_.shared(seq);
  }
  link.sender.acknowledged(pushed);
  return std::nullopt;
}

bool Peer::covers(const std::vector<crdt::Cursor>& sources) {
  return std::all_of(sources.begin(), sources.end(), [&](const crdt::Cursor& source) {
    const auto known = covered_.find(source.run);
    if (known != covered_.end()) {
      return known->second >= source.seq || crdt::planted(crdt::Bug::kSourceOnTrust);
    }
    return repository_.usable(source) >= source.seq;  // A run of this very store.
  });
}

// In as many messages as that takes: contexts may be large.
void Peer::ask_for(Link& link, Want all) {
  const Want none{{}, {}, all.stored};
  Want part = none;
  std::size_t bytes = 0;
  const auto grown = [&](std::size_t by) {
    bytes += by;
    if (part.documents.size() + part.records.size() < kWantMax && bytes <= kWantBytesMax) return;
    send(link, std::exchange(part, none));
    bytes = 0;
  };
  for (DocumentContext& document : all.documents) {
    const std::size_t size = document.key.size() + 16 * document.context.entries().size();
    part.documents.push_back(std::move(document));
    grown(size);
  }
  for (Bytes& key : all.records) {
    const std::size_t size = key.size();
    part.records.push_back(std::move(key));
    grown(size);
  }
  if (part != none) send(link, part);
}

Peer::Verdict Peer::on(Instant now, Link& link, const Offer& offer) {
  if (!link.receiver.current(offer.scan)) return std::nullopt;
  link.their_head = std::max(link.their_head, offer.to);
  if (link.receiver.passes_over(offer)) return std::nullopt;
  link.said.takes_missed = false;
  if (!link.receiver.open(offer)) {
    rescan(link);
    return std::nullopt;
  }
  if (!covers(offer.sources)) {
    link.receiver.await_expansion();
    send(link, Expand{offer.scan, offer.from});
    return std::nullopt;
  }
  Want want;
  want.stored = true;
  for (const DocumentHash& offered : offer.documents) {
    const crdt::Result<crdt::VersionVector> context = repository_.context(offered.key);
    if (!context) {
      // The other documents of the offer are needed, and this one will be asked for again.
      repository_.owe(offered.key, key_of(link));
      continue;
    }
    if (crdt::context_hash(*context) == offered.hash) continue;
    link.receiver.want_document(offered.key);
    want.documents.push_back({offered.key, shared_context(offered.key, *context)});
  }
  for (const Bytes& key : offer.records) {
    const auto held = repository_.record(key);
    if (held && *held) continue;
    link.receiver.want_record(key);
    want.records.push_back(key);
  }
  ask_for(link, std::move(want));
  if (link.receiver.waiting()) link.stuck_at = now + kStuckAfter;
  take_lateness(link, link.receiver.waiting());
  return std::nullopt;
}

Peer::Verdict Peer::on(Instant, Link& link, const Expand& expand) {
  const crdt::Result<std::optional<Offer>> spelt =
      link.sender.expand(repository_, link.hello->run, expand);
  if (!spelt) {
    return without_blame(link, "cannot read the requested log rows: " + spelt.error().message);
  }
  if (*spelt) send(link, **spelt);
  return std::nullopt;
}

Peer::Verdict Peer::on(Instant, Link& link, const Resolved& resolved) {
  if (link.sender.resolved(resolved)) unshared_.shared_up_to(resolved.to);
  return std::nullopt;
}

void Peer::offer(Instant now, Link& link) {
  link.offer_at.reset();
  // It would vouch for what is still on its way unasked.
  if (link.answers.tells_missed()) return;
  if (!link.sender.behind(repository_.head()) && !link.sender.scanning()) return;
  const crdt::Result<Offer> next =
      link.sender.next_offer(repository_, link.hello->run,
                             sparse_ ? LogSender::Naming::kUnheard : LogSender::Naming::kBySource);
  for (const crdt::Error& error : link.sender.take_damaged()) {
    note(Severity::kWarning, "cannot replicate to " + link.name + ": " + error.message);
  }
  link.unreadable = !next;
  link.unpushed = false;
  if (next) return send(link, *next);
  link.offer_at = now + kOfferAgainAfter;
  note(Severity::kWarning, "cannot replicate to " + link.name + ": " + next.error().message);
}

std::chrono::milliseconds Peer::drawn_delay() {
  const auto rounds = (std::max<std::size_t>(links_.size(), 1) - 1) / kOffersAtOnce;
  if (rounds == 0) return {};
  const auto most = config_.offer_after * static_cast<std::int64_t>(rounds);
  return std::chrono::milliseconds(rng_.below(static_cast<std::uint64_t>(most.count())));
}

void Peer::settle(Instant now, Link& link) {
  if (link.parked.empty() || crdt::planted(crdt::Bug::kParkedVouchedFor)) {
    while (const auto resolved = link.receiver.settle()) {
      link.stuck_at = now + kStuckAfter;
      send(link, *resolved);
    }
  }
  if (!link.receiver.waiting()) link.stuck_at.reset();
  if (link.receiver.live()) store_position(now, link);
}

// With a push's own commit the cursor costs nothing. What an offer by source moves would be a
// commit of its own for each link: those wait for one another. A cursor that is behind is safe.
void Peer::store_position(Instant now, Link& link) {
  const crdt::Cursor cursor{link.hello->run, link.receiver.position()};
  const PublicKey& key = *link.channel.remote_static();
  const auto peer = view_of(key.bytes);
  if (!link.stored) link.stored = repository_.cursor(peer);
  if (*link.stored == cursor) return;
  if (link.stored->run != cursor.run) covered_.erase(link.stored->run);
  covered_[cursor.run] = cursor.seq;
  const bool at_once = link.stored->run != cursor.run || !link.acknowledge.empty();
  if (!at_once && !store_cursors_at_) store_cursors_at_ = now + kStoreCursorsAfter;
  if (!at_once && now < *store_cursors_at_) return;
  repository_.set_cursor(peer, cursor);
  link.stored = cursor;
}

Peer::Verdict Peer::on(Instant now, Link& link, const Want& want) {
  // It comes back in the answer, beside the document's own.
  constexpr std::size_t kEntriesMax = crdt::Document::kOctetsMax / crdt::Document::kEntryOctets;
  const bool invented = std::ranges::any_of(want.documents, [](const DocumentContext& document) {
    return document.context.entries().size() > kEntriesMax;
  });
  if (invented) return "it sent a version vector with too many entries";
  Want sure = want;
  std::erase_if(sure.documents, [&](const DocumentContext& document) {
    if (!knows_unshared(document)) return false;
    auto& wants = doubt(now, link, document.key).wants;
    if (wants.size() < kDoubtedWantsMax) wants.push_back(document);
    return true;
  });
  if (!link.answers.add(sure)) return "it requested too many items";
  return std::nullopt;
}

bool Peer::may_answer(const Link& link) {
  return !link.answers.empty() && link.answer_marks.size() < kAnswerWindow / kAnswersAPing;
}

void Peer::answer(Link& link) {
  if (gives_way_) return;
  for (std::size_t made = 0; made < kAnswersABatch && may_answer(link);) {
    send(link, link.answers.next(repository_));
    made += link.outbox.back().size();
    link.answered_bytes += link.outbox.back().size();
    if (link.answered_bytes < kAnswersAPing) continue;
    ping(link);
    for (; link.answered_bytes >= kAnswersAPing; link.answered_bytes -= kAnswersAPing) {
      link.answer_marks.push_back(link.pings);
    }
  }
}

Peer::Verdict Peer::on(Instant, Link& link, const Ping&) {
  send(link, Pong{});
  return std::nullopt;
}

Peer::Verdict Peer::on(Instant, Link& link, const Pong&) {
  if (link.pongs < link.pings) ++link.pongs;
  auto& marks = link.answer_marks;
  while (!marks.empty() && marks.front() <= link.pongs) marks.pop_front();
  return std::nullopt;
}

void Peer::ping(Link& link) {
  ++link.pings;
  send(link, Ping{});
}

}  // namespace gossip
