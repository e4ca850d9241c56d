// What a Peer answers about the others: who has what, and what operators are shown of them.
#include <algorithm>
#include <chrono>
#include <string_view>
#include <utility>

#include "crdt/base/planted.h"
#include "gossip/crypto/secret_mark.h"
#include "gossip/peer/peer.h"
#include "gossip/protocol/seed_dial.h"
#include "gossip/roster/introduction.h"

namespace gossip {
namespace {

// Who was linked and is not dials again every ten seconds.
constexpr std::chrono::minutes kDoubledFor{1};
constexpr std::chrono::minutes kStrangerFor{10};

}  // namespace

bool Peer::awaited(std::uint64_t seq) const {
  return std::any_of(links_.begin(), links_.end(), [&](const auto& entry) {
    const Link& link = *entry.second;
    return link.sender.awaits(seq) && believed_alive(*link.channel.remote_static());
  });
}

std::vector<Holder> Peer::holders(std::uint64_t seq) const {
  std::vector<Holder> all;
  for (const auto& [key, target] : targets_) {
    const Standing* standing = roster_.find(key);
    const bool joining = standing && standing->member.state == RosterState::kJoining;
    if (joining && !target.link) continue;
    const bool said = target.link && (links_.at(*target.link)->sender.holds(seq) ||
                                      crdt::planted(crdt::Bug::kHeldOnFaith));
    all.push_back({target.config.name, said || (sparse_ && target.holds >= seq)});
  }
  return all;
}

bool Peer::complete() const {
  return std::all_of(targets_.begin(), targets_.end(), [&](const auto& entry) {
    const Standing* standing = roster_.find(entry.first);
    const bool joining = standing && standing->member.state == RosterState::kJoining;
    const Target& target = entry.second;
    return joining || target.link || (!target.near && believed_alive(entry.first));
  });
}

Hello Peer::hello() const {
  return {kWireVersion,      self_,     repository_.head(), name_, config_.letter,
          config_.keep_days, secrets(), config_.features};
}

void Peer::set_secrets(std::uint64_t signing_mark, crdt::Bytes member_secrets) {
  config_.member_secrets = std::move(member_secrets);
  if (std::exchange(config_.signing_mark, signing_mark) == signing_mark) return;
  signing_mark_changed_ = true;
  for (const auto& [id, link] : links_) {
    if (link->hello) link->links_changed = true;
  }
}

SecretMarks Peer::secrets() const {
  const auto& cluster = config_.cluster_secret;
  return {config_.signing_mark, cluster ? secret_mark(view_of(cluster->bytes)) : 0};
}

bool Peer::doubled_lately(const std::optional<crdt::Instant>& at) const {
  return at && now_ - *at < kDoubledFor;
}

std::optional<PublicKey> Peer::stranger() const {
  if (!last_stranger_ || now_ - last_stranger_->first >= kStrangerFor) return std::nullopt;
  if (targets_.contains(last_stranger_->second)) return std::nullopt;  // It has joined since.
  return last_stranger_->second;
}

Peer::Reach Peer::reach() const {
  const auto linked = std::count_if(targets_.begin(), targets_.end(), [](const auto& entry) {
    return entry.second.link.has_value();
  });
  return {targets_.size(), static_cast<std::size_t>(linked)};
}

bool Peer::has_heard_all() const {
  return std::all_of(near_.begin(), near_.end(), [&](const auto* entry) {
    const auto& link = entry->second.link;
    return link && links_.at(*link)->receiver.live();
  });
}

std::vector<std::string> Peer::missing(Census& census) {
  if (sparse_) return missing_far(census);
  std::vector<std::string> away;
  std::vector<std::string> behind;
  bool counted = true;
  std::map<PublicKey, std::uint64_t> heads;
  for (const auto& [key, target] : targets_) {
    const Standing* standing = roster_.find(key);
    const bool joining = standing && standing->member.state == RosterState::kJoining;
    if (joining && !target.link) continue;
    const Link* link = target.link ? links_.at(*target.link).get() : nullptr;
    if (link == nullptr || link->catching_up || !link->sender.live() || !link->receiver.live()) {
      away.push_back(target.config.name);
      continue;
    }
    heads[key] = link->their_head;
    const auto known = census.heads.find(key);
    counted = counted && known != census.heads.end();
    const bool here = known != census.heads.end() && link->receiver.position() >= known->second;
    if (!here || (census.ours && !link->sender.settled(*census.ours))) {
      behind.push_back(target.config.name);
    }
  }
  if (!away.empty() || !counted) {
    census = away.empty() ? Census{std::move(heads), {}} : Census{};
    return away.empty() ? behind : away;
  }
  if (census.ours || !behind.empty()) return behind;
  census.ours = repository_.head();
  return missing(census);
}

bool Peer::pushes_to_all() const {
  return std::all_of(near_.begin(), near_.end(), [&](const auto* entry) {
    const auto& link = entry->second.link;
    return link && links_.at(*link)->sender.live();
  });
}

std::uint16_t Peer::keep_days_max() const {
  std::uint16_t most = 0;
  for (const auto& [key, target] : targets_) most = std::max(most, target.keep_days);
  return most;
}

// Until the first scan of a link is over the cursor may be of a former run, whose rows had other
// numbers: whoever removes a peer that went back in time must not take that for all it has.
std::uint64_t Peer::covered_of(const Target& target) const {
  const std::uint64_t stored = repository_.cursor(view_of(target.config.public_key.bytes)).seq;
  if (!target.link) return stored;
  const Link& link = *links_.at(*target.link);
  if (link.receiver.live()) return link.receiver.position();
  return link.their_head == 0 ? 0 : std::min(stored, link.their_head - 1);
}

std::vector<PeerStatus> Peer::status() const {
  std::vector<PeerStatus> all;
  const SecretMarks own = secrets();
  for (const auto& [key, target] : targets_) {
    const PeerConfig& peer = target.config;
    PeerStatus status{peer.name, peer.address, target.dialling ? "dialling" : "down"};
    status.public_key = key;
    status.their_head = target.their_head;
    status.our_cursor = covered_of(target);
    status.trouble = target.trouble;
    status.lies = target.lies;
    status.skipped = target.skipped;
    if (const Membership::Member* member = membership_.find(member_of(key))) {
      status.member = name_of(member->state);
      status.member_for = std::chrono::duration_cast<std::chrono::seconds>(now_ - member->since);
      status.incarnation = member->incarnation;
    }
    if (target.told) status.their_cursor = *target.told;
    if (target.link) {
      const Link& link = *links_.at(*target.link);
      status.state = "linked";
      if (seed_of_dial(link.address)) status.address = dialed_address(link);
      status.their_head = link.their_head;
      if (link.sender.resumed()) status.their_cursor = link.sender.told();
      status.catching_up = link.catching_up;
      status.software = software_in(link.channel.remote_payload());
      status.letter = link.hello->letter;
    }
    status.features = membership_.features().of(member_of(key));
    status.keep_days = target.keep_days;
    status.doubled = doubled_lately(target.doubled_at);
    // What it said last is true until it goes: it may come back with another.
    status.other_signing_secret = target.link && differ(target.secrets.signing, own.signing);
    status.other_cluster_secret = target.link && differ(target.secrets.cluster, own.cluster);
    if (const Standing* standing = roster_.find(key)) status.letter = standing->member.letter;
    const bool resumed = target.link && links_.at(*target.link)->sender.resumed();
    status.lag_unknown = !resumed && (!target.told || !target.near);
    status.lag = repository_.head() - std::min(repository_.head(), status.their_cursor);
    if (!target.near && !target.link && believed_alive(key)) {
      status.state = "relayed";
      status.lag = 0;
    }
    all.push_back(std::move(status));
  }
  std::stable_sort(all.begin(), all.end(), [](const PeerStatus& a, const PeerStatus& b) {
    return std::string_view(a.name) < std::string_view(b.name);
  });
  return all;
}

}  // namespace gossip
