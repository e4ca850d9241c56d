#include "gossip/swim/disseminator.h"

namespace gossip {

Swim Disseminator::message(SwimKind kind, std::uint32_t number) const {
  const LocalMember& self = table_.self();
  return {.kind = kind,
          .number = number,
          .incarnation = self.incarnation,
          .ready = self.ready,
          .view = table_.digest(),
          .feature_view = self.sparse ? table_.features().digest() : 0};
}

void Disseminator::send(MemberId to, Swim message) {
  const RemoteMember* recipient = table_.find(to);
  if (recipient == nullptr || !recipient->linked) return;
  std::erase_if(message.updates, [&](const MembershipUpdate& update) {
    const RemoteMember* subject = table_.find(update.member);
    return update.member != to && subject != nullptr && subject->jumped;
  });
  const LocalMember& self = table_.self();
  for (MembershipUpdate& update : message.updates) {
    // The known features belong to the current incarnation.
    const RemoteMember* subject = table_.find(update.member);
    const bool current = update.incarnation == (subject ? subject->incarnation : self.incarnation);
    update.features =
        self.sparse && current ? table_.features().of(update.member) : FeatureVersions{};
  }
  sends_.push_back({to, std::move(message)});
}

void Disseminator::send_with_updates(MemberId to, Swim message, std::size_t limit) {
  // A suspicion of the recipient goes first, because only the recipient can refute it.
  if (table_.suspicions().contains(to)) message.updates.push_back(table_.update_about(to));
  if (has_updates()) {
    for (MembershipUpdate& update : queue_.take(limit, table_.all().size() + 1)) {
      message.updates.push_back(std::move(update));
    }
  }
  send(to, std::move(message));
}

void Disseminator::broadcast(const std::vector<MembershipUpdate>& updates) {
  Swim announcement = message(SwimKind::kUpdates);
  announcement.updates = updates;
  for (const auto& [id, member] : table_.all()) {
    if (member.linked) send(id, announcement);
  }
}

void Disseminator::enqueue(crdt::Instant now, const MembershipUpdate& update) {
  queue_.put(update);
  if (!round_at_) round_at_ = now + kRoundEvery;
}

void Disseminator::on_link_up(crdt::Instant now) {
  if (table_.linked_count() == 1 && round_at_) round_at_ = now + kRoundEvery;
}

void Disseminator::tick(crdt::Instant now) {
  const std::optional<crdt::Instant> due = wake_at();
  if (!due || *due > now) return;
  for (const MemberId to : table_.draw_linked(rng_, kRoundFanout, table_.self().id)) {
    if (has_updates()) send_with_updates(to, message(SwimKind::kUpdates), kRoundUpdatesMax);
  }
  round_at_.reset();
  if (has_updates()) round_at_ = now + kRoundEvery;
}

std::optional<crdt::Instant> Disseminator::wake_at() const {
  return table_.linked_count() > 0 ? round_at_ : std::nullopt;
}

}  // namespace gossip
