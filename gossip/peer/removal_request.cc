#include "gossip/peer/removal_request.h"

#include <utility>

namespace gossip {

void RemovalRequest::start(Link& link, crdt::Bytes entry) {
  cancel();
  link_ = link.id;
  entry_ = std::move(entry);
  progress_ = {};
  link.send(Removal{Removal::Step::kRequest, ++attempt_});
}

void RemovalRequest::cancel() {
  if (link_) links_.at(*link_).send(Removal{Removal::Step::kCancel, attempt_});
  link_.reset();
}

void RemovalRequest::on_message(Link& link, const Removal& message) {
  if (link_ != link.id || message.attempt != attempt_) return;
  const bool ready = message.step == Removal::Step::kReady;
  // Two peers that are both leaving must not each rely on the other's copy.
  if (message.step == Removal::Step::kRefuse || (ready && departure_.leaving())) {
    progress_.refused = true;
    cancel();
  } else if (ready) {
    progress_.committed = true;
    link.send(Removal{Removal::Step::kCommit, attempt_, entry_});
  }
}

void RemovalRequest::on_closed(LinkId link) {
  if (link_ != link) return;
  progress_.link_closed = true;
  link_.reset();
}

}  // namespace gossip
