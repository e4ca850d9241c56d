#include "gossip/receive/holder_query.h"

#include <algorithm>

namespace gossip {

using crdt::Instant;

std::uint32_t HolderQuery::start(Instant now) {
  // Numbers start at random, because peers remember the queries of the previous process.
  if (last_number_ == 0) last_number_ = static_cast<std::uint32_t>(rng_.below(1U << 31));
  queries_[{self_, ++last_number_}] = Query{std::nullopt, repository_.head(), now + kTimeout};
  return last_number_;
}

void HolderQuery::start_if_needed(Instant now, std::uint64_t seq) {
  if (seq <= queried_seq_ && now < repeat_at_) return;
  queried_seq_ = repository_.head();
  repeat_at_ = now + kRepeatAfter;
  start(now);
}

// A query that returns through a cycle is already present, and is ignored.
void HolderQuery::on_inquiry(Instant now, const Link& link, const Inquiry& inquiry) {
  if (queries_.size() >= kQueriesMax) return;
  queries_.try_emplace({inquiry.origin, inquiry.number},
                       Query{link.id, inquiry.seq, now + kTimeout});
}

void HolderQuery::on_holding(const Link& link, const Holding& holding) {
  const auto found = queries_.find({holding.origin, holding.number});
  if (found == queries_.end()) return;
  Query& query = found->second;
  query.names += std::max<std::size_t>(holding.members.size(), 1);
  if (query.names <= Config::kPeersMax) query.replies.emplace_back(link.id, holding);
}

void HolderQuery::end_batch(Instant now) {
  std::erase_if(queries_, [&](const auto& entry) {
    const Query& query = entry.second;
    return query.expires_at <= now || (query.parent && !links_.contains(*query.parent));
  });
  for (auto& [id, query] : queries_) advance(id, query);
}

bool HolderQuery::has_log_of(const Link& link, std::uint64_t seq) const {
  return link.receiver.live() && buffer_.empty(link.id) && link.receiver.position() >= seq;
}

void HolderQuery::advance(const QueryId& id, Query& query) {
  std::vector<MemberId> holders;
  if (!query.forwarded && recovery_.catching_up().empty() &&
      (!query.parent || has_log_of(links_.at(*query.parent), query.seq))) {
    query.forwarded = true;
    holders.push_back(self_);
    forward(id, query);
  }
  std::erase_if(query.replies, [&](const auto& reply) {
    const auto link = links_.find(reply.first);
    if (link == links_.end()) return true;
    const Holding& holding = reply.second;
    if (!has_log_of(link->second, holding.head)) return false;
    holders.insert(holders.end(), holding.members.begin(), holding.members.end());
    return true;
  });
  if (!holders.empty()) report(id, query, std::move(holders));
}

// A recipient cannot act until its cursor reaches the head, so pending offers are expedited.
void HolderQuery::forward(const QueryId& id, const Query& query) {
  for (auto& [link_id, link] : links_) {
    if (!link.hello || !tree_.peer_is_sparse(link) || !tree_.eager(link)) continue;
    if (link_id == query.parent) continue;
    link.send(Inquiry{id.first, id.second, repository_.head()});
    offers_.expedite_if_behind(link);
  }
}

void HolderQuery::report(const QueryId& id, const Query& query, std::vector<MemberId> holders) {
  if (query.parent) {
    Link& parent = links_.at(*query.parent);
    offers_.expedite_if_behind(parent);
    parent.send(Holding{id.first, id.second, repository_.head(), std::move(holders)});
    return;
  }
  for (const MemberId member : holders) {
    const RemotePeer* peer = peers_.find(member);
    if (peer == nullptr) continue;
    Confirmed& state = confirmed_[peer->key()];
    state.seq = std::max(state.seq, query.seq);
    state.query = id.second;
  }
}

}  // namespace gossip
