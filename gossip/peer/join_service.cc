#include "gossip/peer/join_service.h"

#include <algorithm>

#include "crdt/base/deadline.h"
#include "gossip/protocol/peer_limits.h"
#include "gossip/roster/join_refusal.h"
#include "gossip/roster/keyring.h"

namespace gossip {

void JoinService::on_bytes(LinkId id, crdt::BytesView bytes, crdt::WallTime wall) {
  Session& session = sessions_.at(id);
  if (!session.channel) {
    if (const auto read = read_preamble(session, bytes); !read)
      return reject(id, read.error().message);
    if (!session.channel) return;
  }
  crdt::Result<Received> received = session.channel->receive(bytes);
  if (!received) return reject(id, received.error().message);
  if (!received->to_send.empty()) output_.sends.push_back({id, std::move(received->to_send)});
  if (received->frames.empty()) return;
  const PublicKey node = *session.channel->remote_static();
  const crdt::Result<void> admitted = admit(received->frames.front(), node, wall);
  JoinAnswer answer = admitted ? welcome(node) : JoinAnswer{};
  if (!admitted) answer.refusal = admitted.error().message;
  output_.sends.push_back({id, session.channel->encrypt(encode(answer))});
  if (!admitted) return reject(id, answer.refusal);
  close(id);
}

void JoinService::tick(crdt::Instant now) {
  for (auto next = sessions_.begin(); next != sessions_.end();) {
    const auto& [id, session] = *next++;  // reject() erases this entry.
    if (session.opened + PeerLimits::kHandshakeMax <= now) reject(id, "it timed out");
  }
}

std::optional<crdt::Instant> JoinService::wake_at() const {
  std::optional<crdt::Instant> earliest;
  for (const auto& [id, session] : sessions_) {
    crdt::keep_earliest(earliest, session.opened + PeerLimits::kHandshakeMax);
  }
  return earliest;
}

// Consumes the preamble from `bytes`, and creates the channel when it is complete.
crdt::Result<void> JoinService::read_preamble(Session& session, crdt::BytesView& bytes) {
  const Config& config = self_.config;
  const std::size_t size = std::min(kJoinPreambleBytes - session.preamble.size(), bytes.size());
  session.preamble += bytes.substr(0, size);
  bytes.remove_prefix(size);
  if (session.preamble.size() < kJoinPreambleBytes) return {};
  const auto token = read_join_preamble(session.preamble);
  if (!token) return token.error();
  if (!config.cluster_secret || config.operators.empty()) {
    return crdt::Error("this cluster has no operator key; its members are listed in peers.list");
  }
  session.channel.emplace(joining_channel(Role::kResponder, config.cluster, *token, config.identity,
                                          joining_key(*config.cluster_secret, *token)),
                          rng_);
  static_cast<void>(session.channel->start());
  return {};
}

crdt::Result<void> JoinService::admit(const crdt::Bytes& encoded, const PublicKey& node,
                                      crdt::WallTime wall) {
  const RosterStatus* own = roster_.roster().find(self_.key);
  if (own == nullptr ||
      (own->member.state != RosterState::kActive && own->member.state != RosterState::kDraining)) {
    return crdt::Error(std::string("this peer is not an active member").append(kAskAnother));
  }
  // An incomplete store may not know that the token was used or that its sponsor was removed.
  if (!repository_.recovery().catching_up().empty()) {
    return crdt::Error(std::string("this peer is catching up with the others").append(kAskAnother));
  }
  const auto request = decode_join_request(encoded);
  if (!request) return request.error();
  const auto entry = validate_join(roster_.roster(), *request, node, wall, self_.config.identity);
  if (!entry) return entry.error();
  const auto published = roster_.publish(to_record(self_.config.cluster, *entry));
  if (!published) return published.error();
  output_.info("admitted " + entry->member.name + " at " + entry->member.address +
               " to the cluster");
  return {};
}

JoinAnswer JoinService::welcome(const PublicKey& node) const {
  JoinAnswer answer;
  std::size_t size = 0;
  for (crdt::Record& entry : roster_.roster().records(node)) {
    size += entry.key.size() + entry.value.size();
    if (size > kJoinEntriesBytesMax) break;
    answer.entries.push_back(std::move(entry));
  }
  answer.operators.assign(self_.config.operators.begin(), self_.config.operators.end());
  answer.cluster_secret = *self_.config.cluster_secret;
  answer.secrets = member_secrets_;
  // With these in its files, the joiner can restore a backup that is older than itself.
  for (crdt::Record& share : Keyring(self_.config, repository_).shares_for({node}))
    answer.entries.push_back(std::move(share));
  return answer;
}

void JoinService::reject(LinkId id, const std::string& reason) {
  refusals_.report("rejected a join request: " + reason);
  close(id);
}

void JoinService::close(LinkId id) {
  output_.closes.push_back(id);
  sessions_.erase(id);
}

}  // namespace gossip
