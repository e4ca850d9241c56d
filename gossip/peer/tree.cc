// Peer's half for a cluster too large for all to link with all: whom it links with, and where
// changes are pushed.
//
// Shape    near peers are the neighbours on the rings of gossip/swim/overlay.h: of all members, so
//          that who was cut off is dialled where it was, and of those alive, so that the rings
//          close over the dead. Changes pass at once along the branches; on the other links both
//          ends offer what they hold by name, a while later, as third peers' changes are offered in
//          a small cluster. Who finds a branch without a link, or hears late and by name what is
//          new to it, grafts: it asks for everything at once. What then comes twice is pruned.
// Source   Plumtree (Leitao, Pereira, Rodrigues 2007). There each first copy shapes the tree, so
//          that two changes at once can cut it at two places; here all compute the same one.
#include <algorithm>
#include <utility>

#include "gossip/peer/peer.h"
#include "gossip/swim/overlay.h"

namespace gossip {
namespace {

// How often one of those that are thought dead is dialled, whoever it is: it may be alone.
constexpr std::chrono::seconds kSeekEvery{3};

}  // namespace

using crdt::Instant;

void Peer::choose_links(Instant now) {
  if (std::exchange(chosen_, true)) return;
  const MemberId self = member_of(public_key_);
  std::set<MemberId> all{self};
  std::set<MemberId> living{self};
  for (const auto& [key, target] : targets_) {
    all.insert(member_of(key));
    if (!target.noted_dead) living.insert(member_of(key));
  }
  const bool sparse = all.size() > config_.mesh_max;
  const Overlay overlay = sparse ? overlay_of(self, living) : Overlay{};
  std::set<MemberId> near = overlay.links;
  if (sparse && living != all) near.merge(overlay_of(self, all).links);
  branches_.clear();
  for (auto& [key, target] : targets_) {
    const MemberId id = member_of(key);
    if (overlay.branches.contains(id)) branches_.insert(key);
    const bool was_near = std::exchange(target.near, !sparse || near.contains(id));
    if (!target.near) target.dial_at.reset();
    if (!target.near || was_near || target.link || target.dialling) continue;
    target.backoff = std::chrono::milliseconds{0};
    target.dial_at = target.dials ? now : now + kFirstKnockAfter;
    target.lost = true;  // It may have died with all its neighbours: nobody else would find out.
  }
  list_near();
  if (std::exchange(sparse_, sparse) == sparse) return;
  membership_.set_sparse(sparse);
  for (const auto& [id, link] : links_) {
    link->links_changed = true;
    link->branch = true;
    link->grafted = false;
    link->spare.reset();
  }
}

void Peer::list_near() {
  near_.clear();
  for (auto& entry : targets_) {
    if (entry.second.near) near_.push_back(&entry);
  }
}

void Peer::tend_tree(Instant now) {
  choose_links(now);
  if (!sparse_) return;
  std::set<PublicKey> torn;
  for (const PublicKey& key : branches_) {
    if (!targets_.at(key).link) torn.insert(key);
  }
  const bool worse = !std::includes(torn_.begin(), torn_.end(), torn.begin(), torn.end());
  const bool mended = torn.empty() && !torn_.empty();
  for (const auto& [id, link] : links_) {
    if (!link->hello) continue;
    const PublicKey& key = *link->channel.remote_static();
    link->branch = branches_.contains(key);
    if (targets_.at(key).near || link->address.empty()) {
      link->spare.reset();
    } else if (!link->spare) {
      link->spare = now;
    }
    const bool fresh = !std::exchange(link->placed, true);
    if (mended) prune(*link);
    if (worse || (fresh && !torn.empty())) graft(*link);
  }
  torn_ = std::move(torn);
}

// Either end may do so, and both then push: what one lacks may be what the other waits for.
void Peer::graft(Link& link) {
  if (link.branch || std::exchange(link.grafted, true)) return;
  link.links_changed = true;
  link.unpushed = link.unpushed || link.sender.behind(repository_.head());
}

void Peer::prune(Link& link) {
  link.lacked = 0;
  if (std::exchange(link.grafted, false)) link.links_changed = true;
}

void Peer::take_feed(Link& link, Feed feed) {
  const bool was_eager = link.eager();
  link.feed = feed;
  if (!was_eager && link.eager()) {
    link.unpushed = link.unpushed || link.sender.behind(repository_.head());
  }
}

// A change took two ways here: a graft is one too many. Branches hold no circle.
void Peer::came_twice(Link& second) {
  if (!sparse_) return;
  if (second.grafted) return prune(second);
  const auto first = brought_by_ ? links_.find(*brought_by_) : links_.end();
  if (first != links_.end()) prune(*first->second);
}

// An offer on a link where nothing is pushed names what this peer `lacked`, or not. Once may be a
// change on its way.
void Peer::take_lateness(Link& link, bool lacked) {
  constexpr std::size_t kLackedMax = 2;
  if (link.eager() || !link.receiver.live()) return;
  link.lacked = lacked ? link.lacked + 1 : 0;
  if (link.lacked == kLackedMax) graft(link);
}

// Who is cut off with few others takes all else for dead, and is taken for dead: its neighbours
// may be gone for good. So everybody dials one of the dead now and then.
void Peer::seek(Instant now) {
  if (sparse_ && seek_at_ && now < *seek_at_) return;
  seek_at_.reset();
  if (!sparse_) return;
  std::vector<Target*> lost;
  for (auto& [key, target] : targets_) {
    const bool idle = !target.link && !target.dialling && !target.dial_at;
    if (target.noted_dead && target.dials && !target.near && idle) lost.push_back(&target);
  }
  if (lost.empty()) return;
  dial(*lost[rng_.below(lost.size())]);
  seek_at_ = now + kSeekEvery;
}

void Peer::close_spare(Instant now, Link& link) {
  note(Severity::kInfo, "closed the link with " + link.name + ": other peers relay its changes");
  output_.closes.push_back(link.id);
  forget(now, link);
}

}  // namespace gossip
