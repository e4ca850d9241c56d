// Peer's half that knows who belongs to the cluster: targets that follow the roster, and joiners.
#include <algorithm>
#include <utility>

#include "crdt/base/check.h"
#include "crdt/base/planted.h"
#include "gossip/peer/peer.h"
#include "gossip/roster/join_refusal.h"

namespace gossip {
namespace {

// Refusals that status can name; the log has all of them.
constexpr std::size_t kRefusalsMax = 16;

}  // namespace

using crdt::Bytes;
using crdt::BytesView;
using crdt::Error;
using crdt::Instant;
using crdt::Result;

void Peer::add_target(Instant now, const PeerConfig& peer) {
  Target target;
  target.config = peer;
  target.dials = public_key_ < peer.public_key;
  if (target.dials) {
    target.dial_at = now;
  } else {
    dial_again(now, target);
  }
  const auto [added, is_new] = targets_.emplace(peer.public_key, std::move(target));
  if (is_new) near_.push_back(&*added);
  chosen_ = false;
  membership_.add(now, member_of(peer.public_key));
}

void Peer::load_roster() {
  // What was refused under other operators' keys is offered again.
  const OperatorsHash hash = hash_of(config_.operators);
  if (!config_.operators.empty() && repository_.judged_by(view_of(hash))) {
    note(Severity::kInfo, "the operator keys changed since the last start; rescanning all peers");
  }
  for (const char kind : {kRosterKind, kInvitationKind}) {
    if (kind == kInvitationKind && crdt::planted(crdt::Bug::kInvitationsForgotten)) continue;
    const auto scanned =
        repository_.scan_records(BytesView(&kind, 1), [&](BytesView key, BytesView value) {
          roster_.insert({Bytes(key), Bytes(value)});
          return true;
        });
    if (!scanned) {
      note(Severity::kWarning, "cannot read the whole roster: " + scanned.error().message);
    }
  }
  for (const crdt::Record& entry : config_.roster) {
    const auto held = repository_.record(entry.key);
    if (held && *held) continue;
    if (const auto taken = publish(entry); !taken) {
      note(Severity::kWarning,
           "cannot use a roster entry from the membership file: " + taken.error().message);
    }
  }
  if (self() != nullptr && config_.letter != 0 && self()->member.letter != config_.letter) {
    note(Severity::kInfo,
         "using the roster's task-number suffix " + std::string(1, self()->member.letter) +
             " instead of the configured one; to change it, run `muster peers letter`");
  }
  follow_roster(Instant{});
  leave_removed(Instant{});
}

// Brings the targets up to date. Whom the roster removed stays until leave_removed().
void Peer::follow_roster(Instant now) {
  if (std::exchange(followed_, roster_.revision()) == roster_.revision()) return;
  if (roster_.removed(public_key_)) return;
  for (const auto& [key, standing] : roster_.members()) {
    const Member& member = standing.member;
    if (key == public_key_ || member.state == RosterState::kRemoved) continue;
    const PeerConfig peer{member.name, member.address, key};
    Target* target = target_of(key);
    if (target == nullptr) {
      if (targets_.size() < Config::kPeersMax) add_target(now, peer);
      continue;
    }
    const bool moved = target->config.address != peer.address;
    target->config = peer;
    if (moved) target->dialling = false;  // What answers at the old address is not waited for.
    if (!moved || !target->dials || !target->near || target->link) continue;
    target->backoff = std::chrono::milliseconds{0};
    target->dial_at = now;
  }
}

void Peer::leave_removed(Instant now) {
  if (std::exchange(left_, roster_.revision()) == roster_.revision()) return;
  std::vector<LinkId> ended;
  for (const auto& [id, link] : links_) {
    const auto& key = link->channel.remote_static();
    const bool kept = crdt::planted(crdt::Bug::kRemovedLinkKept);
    if (key && roster_.removed(*key) && !kept) ended.push_back(id);
  }
  // Nobody takes its links any more, so it dials nobody.
  const bool left = roster_.removed(public_key_);
  if (left && !targets_.empty()) {
    note(Severity::kWarning, "an operator removed this peer from the cluster; closing all links");
    for (const auto& [id, link] : links_) ended.push_back(id);
  }
  for (const LinkId id : ended) {
    if (!links_.contains(id)) continue;
    drop(now, id, left ? "this peer was removed" : "an operator removed it from the cluster");
  }
  const std::size_t gone = std::erase_if(targets_, [&](const auto& entry) {
    const bool removed = left || roster_.removed(entry.first);
    if (removed) membership_.remove(member_of(entry.first));
    if (removed) address_book_.remove(entry.first);
    if (removed) chosen_ = false;
    return removed;
  });
  if (gone > 0) list_near();
  if (gone > 0 && !left) repository_.judge_damages(peer_keys());
}

// It was away when it was removed. Untold it would go on alone, and acknowledge what nobody else
// ever hears of. It closes the link once it knows; nothing that it sends is taken meanwhile.
void Peer::tell_removed(Instant now, Link& link) {
  const PublicKey key = *link.channel.remote_static();
  Hello bare = hello();
  bare.secrets = {};  // They are not its business any more.
  send(link, bare);
  // No row of this log: beyond the next one, so that nobody's cursor moves over it.
  send(link, Push{repository_.head() + 2, false, {{}, {roster_.removal_of(key)}}});
  flush(now, link);
  const std::string told =
      "told " + roster_.find(key)->member.name + " that an operator removed it";
  if (strangers_.due(now, told) > 0) note(Severity::kInfo, told + " while it was unreachable");
}

bool Peer::is_told(const Link& link) const {
  const auto& key = link.channel.remote_static();
  return key && roster_.removed(*key);
}

// What this node says of itself: that it has caught up, and where it is.
void Peer::tend_self() {
  const Standing* standing = self();
  if (standing == nullptr) return;
  const Member& member = standing->member;
  if (member.state == RosterState::kRemoved) return;
  const bool to_begin =
      member.state == RosterState::kJoining ||
      (crdt::planted(crdt::Bug::kDrainUndone) && member.state != RosterState::kActive);
  const bool active = to_begin && repository_.catching_up().empty() &&
                      std::any_of(links_.begin(), links_.end(),
                                  [&](const auto& entry) { return vouches(*entry.second); });
  const bool elsewhere = !config_.address.empty() && config_.address != member.address;
  const bool moved = elsewhere && now_ >= address_at_;
  if (!active && !moved) return;
  Member next = roster_.successor(public_key_);
  if (next.version > kSelfVersionMax) return;  // An operator's word alone goes further.
  if (active) next.state = RosterState::kActive;
  if (moved) {
    next.address = config_.address;
    if (address_pause_ > kAddressPauseMin) {
      note(Severity::kWarning, "reset this peer's address in the roster to " + config_.address +
                                   " from " + member.address +
                                   "; check whether a copy of this peer is running there");
    }
    address_at_ = now_ + address_pause_;
    address_pause_ = std::min(2 * address_pause_, kAddressPauseMax);
  }
  const RosterEntry entry = sign_as_self(config_.cluster, next, config_.identity);
  if (const auto told = publish(to_record(config_.cluster, entry)); !told) {
    note(Severity::kWarning, "cannot update this peer's roster entry: " + told.error().message);
  }
}

void Peer::take_entries(const crdt::Change& change) {
  for (const crdt::Record& record : change.records) {
    if (Roster::concerns(record)) roster_.insert(record);
  }
}

void Peer::refuse(std::string what) {
  note(Severity::kWarning, what);
  count_refusal(std::move(what));
}

void Peer::count_refusal(std::string what) {
  ++refusals_;
  if (last_refusals_.size() == kRefusalsMax) {
    // What is said over and over takes the place of nothing else.
    const auto same = std::ranges::find(last_refusals_, what);
    last_refusals_.erase(same == last_refusals_.end() ? last_refusals_.begin() : same);
  }
  last_refusals_.push_back(std::move(what));
}

bool Peer::holds_forged(const Link& link, const crdt::Change& change) {
  bool forged = false;
  for (const crdt::Record& record : change.records) {
    if (const auto fault = roster_.judge(record)) {
      refuse(*fault + "; " + link.name + " forwarded it");
      forged = true;
    }
  }
  return forged;
}

crdt::Change Peer::without_forged(const crdt::Change& change) const {
  crdt::Change kept = change;
  std::erase_if(kept.records,
                [&](const crdt::Record& record) { return roster_.judge(record).has_value(); });
  return kept;
}

Result<void> Peer::submit(const crdt::Record& entry) {
  if (!Roster::concerns(entry)) return Error("the record is not a roster entry");
  if (auto fault = roster_.judge(entry)) {
    refuse(*fault);
    return Error(*fault);
  }
  return publish(entry);
}

Result<void> Peer::publish(const crdt::Record& entry) {
  if (const auto fault = roster_.judge(entry)) return Error(*fault);
  const crdt::Change change{{}, {entry}};
  const auto outcome = repository_.apply(change);
  if (!outcome) return outcome.error();
  roster_.insert(entry);
  if (outcome->seq != 0) push(outcome->seq, change);
  return {};
}

// Whoever dials and is not known here may have joined where nobody else is left to tell. What it
// hands in is stored only if that makes it a member.
void Peer::meet(const PublicKey& key, const std::vector<crdt::Record>& lineage) {
  if (lineage.empty() || roster_.find(key) != nullptr) return;
  if (!std::all_of(lineage.begin(), lineage.end(), Roster::concerns)) return;
  Roster known = roster_;
  for (const crdt::Record& record : lineage) known.insert(record);
  const Standing* standing = known.find(key);
  if (standing == nullptr || !known.vouched_for(key, wall_)) return;
  for (const crdt::Record& record : lineage) {
    if (const auto told = publish(record); !told) return refuse(told.error().message);
  }
  note(Severity::kInfo,
       "added " + standing->member.name + " to the roster: it joined through another peer");
  follow_roster(now_);
}

// Whoever is no member tries again and again, each time from another port.
void Peer::note_stranger(Instant now, const Link& link, const std::string& reason) {
  const std::string host = link.from.substr(0, link.from.rfind(':'));
  const std::uint64_t times = strangers_.due(now, host + " " + reason);
  if (times == 0) return;
  std::string text = "dropped a connection with an unknown peer";
  if (!link.from.empty()) text += " from " + link.from;
  text += ": " + reason;
  if (times > 1) text += " (" + std::to_string(times) + " times since the last report)";
  note(Severity::kWarning, std::move(text));
}

bool Peer::full() const {
  const auto unproven = std::count_if(links_.begin(), links_.end(), [](const auto& entry) {
    return !entry.second->hello && entry.second->address.empty();
  });
  return static_cast<std::size_t>(unproven) + joins_.size() >= kUnprovenMax;
}

// Looks whether who dialled is a peer or a joiner. True where it is a peer: `bytes` is then all
// that it said so far.
bool Peer::greet(Link& link, BytesView& bytes) {
  if (link.address.empty()) {
    link.first += bytes;
    if (link.first.size() < 2) return false;
    bytes = link.first;
    if (begins_hail(bytes.substr(0, 2))) {
      const LinkId id = link.id;
      const Bytes said = std::move(link.first);
      joins_[id] = JoinLink{link.opened, {}, {}, {}};
      links_.erase(id);
      join_bytes(id, said);
      return false;
    }
  }
  link.greeted = true;
  return true;
}

void Peer::end_join(LinkId id, const std::string& refusal) {
  refuse("rejected a join request: " + refusal);
  output_.closes.push_back(id);
  joins_.erase(id);
}

// Takes what comes before the handshake, and makes the channel once it is whole.
Result<void> Peer::hail(JoinLink& join, BytesView& bytes) {
  const std::size_t size = std::min(kJoinHailBytes - join.hail.size(), bytes.size());
  join.hail += bytes.substr(0, size);
  bytes.remove_prefix(size);
  if (join.hail.size() < kJoinHailBytes) return {};
  const auto id = read_hail(join.hail);
  if (!id) return id.error();
  if (!config_.cluster_secret || config_.operators.empty()) {
    return Error("this cluster has no operator key; its members are listed in peers.list");
  }
  join.token = *id;
  join.channel.emplace(joining_channel(Role::kResponder, config_.cluster, *id, config_.identity,
                                       joining_key(*config_.cluster_secret, *id)),
                       rng_);
  static_cast<void>(join.channel->start());
  return {};
}

void Peer::join_bytes(LinkId id, BytesView bytes) {
  JoinLink& join = joins_.at(id);
  if (!join.channel) {
    if (const auto hailed = hail(join, bytes); !hailed) return end_join(id, hailed.error().message);
    if (!join.channel) return;
  }
  Result<Received> received = join.channel->receive(bytes);
  if (!received) return end_join(id, received.error().message);
  if (!received->to_send.empty()) output_.sends.push_back({id, std::move(received->to_send)});
  if (received->frames.empty()) return;
  const JoinAnswer answer = answer_join(received->frames.front(), *join.channel->remote_static());
  output_.sends.push_back({id, join.channel->seal(encode(answer))});
  if (!answer.refusal.empty()) return end_join(id, answer.refusal);
  output_.closes.push_back(id);
  joins_.erase(id);
}

JoinAnswer Peer::answer_join(const Bytes& bytes, const PublicKey& node) {
  const auto elsewhere = [](std::string why) {
    JoinAnswer answer;
    answer.refusal = std::move(why.append(kAskAnother));
    return answer;
  };
  const auto refusal = [](std::string why) {
    JoinAnswer answer;
    answer.refusal = std::move(why);
    return answer;
  };
  const Standing* sponsor = self();
  if (sponsor == nullptr || (sponsor->member.state != RosterState::kActive &&
                             sponsor->member.state != RosterState::kDraining)) {
    return elsewhere("this peer is not an active member");
  }
  // It may not know that the token was used, or who was removed.
  if (!repository_.catching_up().empty()) {
    return elsewhere("this peer is catching up with the others");
  }
  const auto request = decode_join_request(bytes);
  if (!request) return refusal(request.error().message);
  const auto entry = judge_join(roster_, *request, node, wall_, config_.identity);
  if (!entry) return refusal(entry.error().message);
  const crdt::Record record = to_record(config_.cluster, *entry);
  if (const auto stored = publish(record); !stored) return refusal(stored.error().message);
  note(Severity::kInfo,
       "admitted " + entry->member.name + " at " + entry->member.address + " to the cluster");
  JoinAnswer answer;
  std::size_t size = 0;
  for (crdt::Record& known : roster_.records(node)) {
    size += known.key.size() + known.value.size();
    if (size > kJoinEntriesBytesMax) break;
    answer.entries.push_back(std::move(known));
  }
  answer.operators.assign(config_.operators.begin(), config_.operators.end());
  answer.cluster_secret = *config_.cluster_secret;
  answer.secrets = config_.member_secrets;
  return answer;
}

}  // namespace gossip
