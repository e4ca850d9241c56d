#include "gossip/swim/view_exchange.h"

#include <map>
#include <utility>

namespace gossip {

void ViewExchange::start(crdt::Instant now) {
  restart_pause_if_changed();
  exchange_at_ = now + pause_.delay();
}

void ViewExchange::compare_digests(crdt::Instant now, MemberId from, const Swim& message) {
  restart_pause_if_changed();
  const bool same_features =
      message.feature_view == 0 || message.feature_view == table_.features().digest();
  if (message.view == table_.digest() && same_features) return;
  if (disseminator_.has_updates() || exchange_at_ > now) return;
  Swim view = disseminator_.message(SwimKind::kView);
  view.updates.push_back(table_.update_about(table_.self().id));
  for (const auto& [id, member] : table_.all()) {
    if (member.incarnation > 0) view.updates.push_back(table_.update_about(id));
  }
  disseminator_.send(from, std::move(view));
  exchange_at_ = now + pause_.next();
}

void ViewExchange::on_view(MemberId from, const Swim& message) {
  std::map<MemberId, const MembershipUpdate*> view;
  for (const MembershipUpdate& update : message.updates) view[update.member] = &update;
  Swim reply = disseminator_.message(SwimKind::kUpdates);
  for (const auto& [id, member] : table_.all()) {
    if (member.incarnation == 0 || id == from) continue;
    const auto found = view.find(id);
    const MembershipUpdate* theirs = found == view.end() ? nullptr : found->second;
    const bool outdated = theirs == nullptr || std::pair(theirs->incarnation, theirs->state) <
                                                   std::pair(member.incarnation, member.state);
    const bool lacks_features = !outdated && message.feature_view != 0 &&
                                theirs->features.empty() && !table_.features().of(id).empty();
    if (outdated || lacks_features) reply.updates.push_back(table_.update_about(id));
  }
  if (!reply.updates.empty()) disseminator_.send(from, std::move(reply));
}

void ViewExchange::restart_pause_if_changed() {
  const MemberTable::Revision& revision = table_.revision();
  if (std::exchange(revision_, revision.count) == revision.count) return;
  pause_.reset();
  exchange_at_ = revision.last_at + pause_.delay();
}

}  // namespace gossip
