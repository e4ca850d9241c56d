#include "node/admin/removal.h"

#include <nlohmann/json.hpp>
#include <string>
#include <utility>

namespace node {
namespace {

std::string why_not_linked(const gossip::Peer& peer, const gossip::Member& member) {
  if (peer.self() != nullptr && peer.self()->member.node_key == member.node_key) {
    return member.name +
           " is the peer that this command is connected to, so no remaining peer can confirm that "
           "it has the data. Run this command on another peer, or use --force";
  }
  for (const gossip::PeerStatus& status : peer.status()) {
    if (status.public_key != member.node_key || status.state != "relayed") continue;
    return member.name +
           " is not directly linked to this peer. Run this command on a peer that is linked to it";
  }
  return member.name +
         " is unreachable, and its latest changes may exist on no other peer. Wait until it "
         "reconnects, or use --force to accept the loss";
}

std::string why_not_removed(const std::string& name, const gossip::RemovalProgress& progress) {
  if (progress.refused) {
    return name +
           " was not removed, because it or this peer is part of another removal, or it does not "
           "accept this operator key. Check muster peers list, and try again";
  }
  if (progress.committed) {
    return "this peer has all data of " + name + ", but " + name +
           " did not confirm its removal. Check muster peers list, and try again if it is still a "
           "member";
  }
  if (progress.link_closed) {
    return "the link with " + name +
           " closed before it had handed over its data, so it was not removed. Wait until it "
           "reconnects, or use --force to accept the loss";
  }
  return name +
         " did not hand over its data in time, so it was not removed. Check its link with muster "
         "status, and try again";
}

}  // namespace

void PendingRemoval::start(AdminContext& context, const AdminRequest& request, Order order) {
  if (running_) {
    return refuse(context, request, 409,
                  "this peer is removing " + running_->order.member.name +
                      "; try again when that has finished");
  }
  if (!context.peer->start_removal(order.member.node_key, order.entry)) {
    return refuse(context, request, 409, why_not_linked(*context.peer, order.member));
  }
  const crdt::Instant until = context.now.steady + order.timeout;
  running_ = Running{std::move(order), request.http.exchange, until,
                     AuditWriter(context.config.name, request.http, request.caller)};
}

void PendingRemoval::tick(const crdt::Now& now, gossip::Peer& peer) {
  if (!running_) return;
  // The audit entry is committed before the roster entry leaves, so no removal lacks one.
  if (running_->audit && peer.removal_progress().committed) {
    running_->audit->write(running_->order.audit, now.wall, repository_, peer, effects_);
    running_->audit.reset();
  }
  if (!decided(peer) && now.steady < running_->until) return;
  peer.cancel_removal();
  effects_.replies.push_back(result(peer));
  running_.reset();
}

void PendingRemoval::cancel(ExchangeId exchange) {
  if (running_ && running_->exchange == exchange) running_->until = {};
}

std::optional<crdt::Instant> PendingRemoval::wake_at(crdt::Instant now,
                                                     const gossip::Peer& peer) const {
  if (!running_) return std::nullopt;
  return decided(peer) ? now : running_->until;  // The end of a batch can close the link.
}

// After the commit, the entry may still arrive through another peer or over a new link.
bool PendingRemoval::decided(const gossip::Peer& peer) const {
  const gossip::RemovalProgress progress = peer.removal_progress();
  return peer.roster().removed(running_->order.member.node_key) || progress.refused ||
         (progress.link_closed && !progress.committed);
}

HttpReply PendingRemoval::result(const gossip::Peer& peer) const {
  const gossip::Member& member = running_->order.member;
  const gossip::RemovalProgress progress = peer.removal_progress();
  const auto reply = [&](int status, const nlohmann::json& body) {
    return HttpReply{running_->exchange, status, kJson, body.dump(), false};
  };
  if (!peer.roster().removed(member.node_key)) {
    return reply(progress.committed ? 503 : 409,
                 {{"error", why_not_removed(member.name, progress)}});
  }
  if (progress.committed) return reply(200, {{"state", "removed"}, {"counts", true}});
  return reply(409, {{"error", "another command removed " + member.name +
                                   " before it had handed over its data to this peer"}});
}

}  // namespace node
