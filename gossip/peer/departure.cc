#include "gossip/peer/departure.h"

#include <utility>

#include "crdt/base/injected_bugs.h"
#include "gossip/roster/entry.h"

namespace gossip {

void Departure::on_message(Link& link, const Removal& message) {
  if (message.step == Removal::Step::kRequest) {
    if (attempt_) {
      link.send(Removal{Removal::Step::kRefuse, message.attempt});
      return;
    }
    attempt_ = Attempt{link.id, message.attempt};
    return output_.info("an operator is removing this peer; handing its data to " + link.name);
  }
  if (!attempt_ || attempt_->link != link.id || attempt_->number != message.attempt) return;
  if (message.step == Removal::Step::kCommit) attempt_->entry = message.entry;
  if (message.step == Removal::Step::kCancel) abandon();
}

bool Departure::ignores_data_from(const Link& link) {
  if (leaving()) ignored_.insert(link.id);
  return leaving();
}

void Departure::on_closed(LinkId link) {
  ignored_.erase(link);
  if (attempt_ && attempt_->link == link) abandon();
}

void Departure::end_batch(crdt::Instant now) {
  if (!attempt_) {
    for (const LinkId id : std::exchange(ignored_, {})) scans_.restart(now, links_.at(id));
    return;
  }
  Link& link = links_.at(attempt_->link);
  const bool is_handed_over = link.sender.live() && link.sender.has_confirmed(repository_.head());
  if (!is_handed_over && !crdt::injected(crdt::Bug::kRemovedBeforeHandover)) {
    return offers_.expedite_up_to(repository_.head());
  }
  if (attempt_->entry) return commit(link);
  if (!std::exchange(attempt_->ready_sent, true)) {
    link.send(Removal{Removal::Step::kReady, attempt_->number});
  }
}

void Departure::commit(Link& link) {
  const auto record = to_record(*attempt_->entry);
  if (record && roster_.submit(*record)) {
    ignored_.clear();
    return attempt_.reset();
  }
  link.send(Removal{Removal::Step::kRefuse, attempt_->number});
  abandon();
}

void Departure::abandon() {
  attempt_.reset();
  output_.info("the removal of this peer was cancelled; it accepts changes again");
}

}  // namespace gossip
