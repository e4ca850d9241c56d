// Peer's half that begins scans: by the log, or by a survey where no cursor says what is lacking
// and both hold about as much (gossip/sync/survey.h).
#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include "gossip/peer/peer.h"

namespace gossip {
namespace {

using crdt::Instant;

// Names read in one step of a survey: a millisecond, for which requests wait, and a hundred
// thousand in half a second.
constexpr std::size_t kSurveyedABatch = 256;

bool lacks_cursor(const Resume& resume) { return resume.cursor.seq == 0 && resume.items > 0; }

// What `from` names and `to` does not cover, by what either said.
Want lacked(const Named& from, const Named& to) {
  std::map<std::string_view, const crdt::VersionVector*> known;
  for (const DocumentContext& document : to.documents) known[document.key] = &document.context;
  Want want;
  want.records = from.records;
  want.stored = true;
  for (const DocumentContext& document : from.documents) {
    const auto held = known.find(document.key);
    const crdt::VersionVector context = held == known.end() ? crdt::VersionVector() : *held->second;
    if (!context.covers(document.context)) want.documents.push_back({document.key, context});
  }
  return want;
}

}  // namespace

// Both sides judge by what both have said, so that neither waits for a survey that the other does
// not begin.
bool Peer::surveys(const Link& link) const {
  const Resume& theirs = *link.heard;
  if (!lacks_cursor(theirs)) return false;
  // It has been told since: nobody awaits anything.
  if (!lacks_cursor(link.said) && link.sender.resumed()) return false;
  std::uint64_t holds = link.said.holds;
  std::uint64_t items = link.said.items;
  if (!lacks_cursor(link.said)) {
    const crdt::StoreDigest& digest = repository_.digest();
    holds = repository_.digest_known() ? digest.hash : 0;
    items = digest.documents + digest.records;
  }
  const std::uint64_t fewer = std::min<std::uint64_t>(items, theirs.items);
  const std::uint64_t more = std::max<std::uint64_t>(items, theirs.items);
  const bool same = holds != 0 && holds == theirs.holds;
  return !same && fewer >= config_.survey_min && more - fewer <= 2 * Compare::kDifferMax;
}

// After either side has said how far it covers the other's log.
void Peer::begin_scan(Link& link) {
  // This side asks anew for what it lacks. Where that happens often, a survey for the peer would
  // never end.
  const bool cut_short = link.survey && !lacks_cursor(link.said);
  link.survey.reset();
  if (!link.heard) return;
  if (cut_short || !surveys(link)) {
    if (!link.sender.resumed() && !link.held) scan_by_log(link);
    return;
  }
  // Where both lack a cursor, one survey does for both.
  begin_survey(link, !lacks_cursor(link.said) || public_key_ < *link.channel.remote_static());
}

void Peer::begin_survey(Link& link, bool tells) {
  const bool offers = lacks_cursor(*link.heard) && !link.sender.resumed();
  const bool bare = tells && link.heard->bare_symbols;
  const Survey::Terms terms{tells, round_of(link), offers, config_.survey_part_max, bare};
  link.survey.emplace(now_, terms, unshared_, self_);
}

// Of the scans that both sides have begun last, so that both know it.
std::uint32_t Peer::round_of(const Link& link) const {
  const bool smaller = public_key_ < *link.channel.remote_static();
  const std::uint32_t first = smaller ? link.said.scan : link.heard->scan;
  const std::uint32_t second = smaller ? link.heard->scan : link.said.scan;
  return first << 16 ^ second;
}

void Peer::scan_by_log(Link& link) {
  const Resume& theirs = *link.heard;
  std::uint64_t held = 0;  // Of this log, by who holds the same: now, or when both said so.
  if (theirs.holds != 0 && theirs.holds == link.said.holds) held = link.said_at;
  const bool same = repository_.digest_known() && theirs.holds == repository_.digest().hash;
  if (theirs.holds != 0 && same) held = repository_.head();
  const std::uint64_t told = repository_.usable(theirs.cursor);
  link.sender.resume(theirs.scan, told, theirs.offers_max, held);
  if (theirs.takes_missed) tell_missed(link, told);
}

Peer::Verdict Peer::hear_survey(Instant now, Link& link, const Compare& compare) {
  // Whoever has a cursor begins where this side has none.
  using Step = Compare::Step;
  const bool part = compare.step == Step::kPart || compare.step == Step::kBarePart;
  const bool begins = part && link.heard;
  if (!link.survey && begins && lacks_cursor(link.said)) begin_survey(link, false);
  if (!link.survey) {
    // The peer takes it for ended, and awaits what will not come.
    const bool ended = compare.step == Step::kPartNames && link.heard;
    if (!ended || compare.round != round_of(link)) return std::nullopt;
    return without_blame(link, "it finished a set reconciliation that this peer had abandoned");
  }
  if (Verdict broken = link.survey->take(now, repository_, compare)) return broken;
  return say_surveyed(now, link);
}

// At once, since what the peer says next builds on how the survey has ended.
Peer::Verdict Peer::say_surveyed(Instant now, Link& link) {
  for (const Compare& said : link.survey->take_said()) {
    send(link, said);
    compare_octets_ += link.outbox.back().size();
  }
  return link.survey->ended() ? end_survey(now, link) : std::nullopt;
}

// Of those that tell, and of those that find, one at a time reads the store and has names in
// memory. A pair that has begun waits for nobody else.
void Peer::tend_surveys(Instant now) {
  surveys_on_ = false;
  for (const bool tells : {true, false}) {
    Link* turn = nullptr;
    for (const auto& [id, link] : links_) {
      if (!link->survey || link->survey->tells() != tells) continue;
      if (link->survey->until() <= now) {
        link->survey->give_up();
        std::ignore = say_surveyed(now, *link);
      } else if (link->survey->holds_names() || (turn == nullptr && link->survey->collects())) {
        turn = link.get();
      }
    }
    if (turn == nullptr || !turn->survey->collects()) continue;
    turn->survey->collect(now, repository_, kSurveyedABatch);
    // Or it has ended, and the next one has its turn.
    surveys_on_ = surveys_on_ || turn->survey->collects() || turn->survey->ended();
    std::ignore = say_surveyed(now, *turn);  // It has not ended well: only a peer's word does.
  }
}

// All that either lacks of the other's log up to where that stood is on its way then.
Peer::Verdict Peer::end_survey(Instant now, Link& link) {
  const Survey survey = *std::exchange(link.survey, std::nullopt);
  const bool told = survey.named() && survey.ours().head != 0;
  if (!told && !link.sender.resumed() && !link.held) scan_by_log(link);
  if (!survey.named()) return std::nullopt;
  const Named& ours = survey.ours();
  const Named& theirs = survey.theirs();
  if (told) {
    link.sender.resume(link.heard->scan, 0, link.heard->offers_max);
    link.sender.surveyed(ours.head);
    if (Verdict broken = on(now, link, lacked(ours, theirs))) return broken;
  }
  if (theirs.head == 0) return std::nullopt;
  link.receiver.surveyed(theirs.head);
  link.their_head = std::max(link.their_head, theirs.head);
  const Want want = lacked(theirs, ours);
  for (const DocumentContext& document : want.documents) link.receiver.want_document(document.key);
  for (const crdt::Bytes& key : want.records) link.receiver.want_record(key);
  if (link.receiver.waiting()) link.stuck_at = now + kStuckAfter;
  return std::nullopt;
}

}  // namespace gossip
