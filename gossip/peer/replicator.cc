#include "gossip/peer/replicator.h"

#include <utility>
#include <variant>

#include "crdt/base/deadline.h"

namespace gossip {

using crdt::Instant;

Replicator::Replicator(const LocalNode& self, crdt::Repository& repository, LinkTable& links,
                       const PeerTable& peers, const Topology& topology, PeerProfiles& profiles,
                       Refusals& refusals, crdt::Rng& rng, Output& output)
    : repository_(repository),
      links_(links),
      peers_(peers),
      profiles_(profiles),
      output_(output),
      answers_(repository),
      offers_(self.config, repository, links, topology, answers_, rng, output),
      tree_(links, peers, topology, offers_),
      pushes_(self, links, peers, topology, tree_, offers_, unacknowledged_),
      announcer_(self.config, repository.recovery(), links, topology, tree_, profiles),
      roster_sync_(self, repository, pushes_, refusals, output),
      catch_up_(repository, repository.recovery(), links, peers, roster_sync_.roster(), announcer_,
                output),
      forks_(self, repository, unacknowledged_, answers_, offers_, announcer_, rng, output),
      reconciler_(self, repository, links, unacknowledged_, offers_, forks_),
      repairer_(repository, repository.repairs(), peers),
      anti_entropy_(self, repository, links, peers, pushes_, forks_, repairer_, output),
      buffer_(self.config.push_buffer_timeout),
      cursors_(repository, repository.cursors()),
      scans_(repository, repository.cursors(), buffer_, assembler_, repairer_, anti_entropy_,
             forks_, reconciler_),
      push_receiver_(repository, links, retention_, roster_sync_, forks_, buffer_, scans_, tree_,
                     pushes_),
      offer_receiver_(repository, repository.repairs(), cursors_, buffer_, forks_, scans_, tree_),
      answer_receiver_(self.epoch, repository, retention_, roster_sync_, assembler_, buffer_,
                       scans_, repairer_, anti_entropy_, forks_, pushes_, refusals),
      holder_query_(member_of(self.key), repository, repository.recovery(), links, peers, tree_,
                    buffer_, offers_, rng),
      departure_(repository, links, offers_, scans_, roster_sync_, output),
      removal_(links, departure_) {}

void Replicator::load() {
  roster_sync_.load();  // This may erase the cursors.
  cursors_.load();
}

void Replicator::on_established(Instant now, Link& link) {
  announcer_.on_established(now, link);
  scans_.restart(now, link);
}

void Replicator::on_closed(Instant now, const Link& link) {
  answers_.forget(link.id);
  offers_.forget(link.id);
  tree_.forget(link.id);
  pushes_.forget(link.id);
  forks_.forget(link.id);
  reconciler_.forget(link.id);
  repairer_.forget(link.id);
  anti_entropy_.on_closed(now, link.id);
  buffer_.forget(link.id);
  assembler_.forget(link.id);
  cursors_.forget(link.id);
  departure_.on_closed(link.id);
  removal_.on_closed(link.id);
  if (link.hello) announcer_.on_links_changed();
}

LinkResult Replicator::on_message(Instant now, Link& link, const Message& message) {
  if (const auto* push = std::get_if<Push>(&message)) {
    if (!departure_.ignores_data_from(link)) return push_receiver_.on_push(now, link, *push);
  } else if (const auto* pushed = std::get_if<Pushed>(&message)) {
    pushes_.on_acknowledged(link, *pushed);
  } else if (const auto* resume = std::get_if<Resume>(&message)) {
    return on_resume(now, link, *resume);
  } else if (const auto* offer = std::get_if<Offer>(&message)) {
    if (!departure_.ignores_data_from(link)) offer_receiver_.on_offer(now, link, *offer);
  } else if (const auto* expand = std::get_if<Expand>(&message)) {
    return offers_.on_expand(link, *expand);
  } else if (const auto* resolved = std::get_if<Resolved>(&message)) {
    if (link.sender.resolved(*resolved)) unacknowledged_.acknowledge_up_to(resolved->to);
  } else if (const auto* want = std::get_if<Want>(&message)) {
    return forks_.screen_request(now, link, *want);
  } else if (const auto* part = std::get_if<FragmentPart>(&message)) {
    return answer_receiver_.on_fragment_part(now, link, *part);
  } else if (const auto* records = std::get_if<Records>(&message)) {
    return answer_receiver_.on_records(now, link, *records);
  } else if (const auto* lacking = std::get_if<Lacking>(&message)) {
    answer_receiver_.on_lacking(link, *lacking);
  } else if (const auto* compare = std::get_if<Compare>(&message)) {
    return compare->step >= Compare::Step::kPart ? reconciler_.on_message(now, link, *compare)
                                                 : anti_entropy_.on_message(now, link, *compare);
  } else if (const auto* linked = std::get_if<Linked>(&message)) {
    on_linked(now, link, *linked);
  } else if (const auto* inquiry = std::get_if<Inquiry>(&message)) {
    holder_query_.on_inquiry(now, link, *inquiry);
  } else if (const auto* holding = std::get_if<Holding>(&message)) {
    holder_query_.on_holding(link, *holding);
  } else if (const auto* removal = std::get_if<Removal>(&message)) {
    departure_.on_message(link, *removal);
    removal_.on_message(link, *removal);
  } else if (std::holds_alternative<Ping>(message)) {
    link.send(Pong{});
  } else if (std::holds_alternative<Pong>(message)) {
    answers_.on_pong(link);
  }
  static_assert(std::variant_size_v<Message> == 21, "route the new message kind");
  return std::nullopt;
}

bool Replicator::tick(Instant now, Link& link) {
  forks_.tick(now, link);
  offers_.tick(now, link);
  if (tree_.expired(now, link)) return false;
  if (buffer_.expired(now, link.id)) scans_.restart(now, link);
  return true;
}

void Replicator::apply_buffered(Instant now) {
  forks_.start(now);
  push_receiver_.apply_buffered();
}

void Replicator::settle(Instant now, Instant last_event) {
  const bool activate = roster_sync_.awaits_activation() && catch_up_.has_complete_source();
  roster_sync_.update_own_entry(last_event, activate);
  for (auto& [id, link] : links_) {
    if (link.hello) offer_receiver_.settle(now, link);
  }
  cursors_.end_batch(now);
  if (!forks_.forked()) catch_up_.update(now);  // After a fork, the next epoch catches up.
  departure_.end_batch(now);
}

void Replicator::send(Instant now) {
  tree_.update(now);
  holder_query_.end_batch(now);
  reconciler_.end_batch(now);
  answers_.begin_batch(pushes_.take_local_write());
  for (auto& [id, link] : links_) {
    if (link.hello) fill_outbox(now, link);
    link.flush(now, output_);
  }
  if (anti_entropy_.take_rescan_needed()) rescan_all(now);
  anti_entropy_.end_batch(now);
}

std::optional<Instant> Replicator::wake_at(Instant now) const {
  std::optional<Instant> earliest = anti_entropy_.wake_at();
  if (answers_.has_work()) crdt::keep_earliest(earliest, now);
  crdt::keep_earliest(earliest, offers_.wake_at(now));
  crdt::keep_earliest(earliest, tree_.wake_at());
  crdt::keep_earliest(earliest, forks_.wake_at());
  crdt::keep_earliest(earliest, catch_up_.wake_at());
  crdt::keep_earliest(earliest, reconciler_.wake_at(now));
  crdt::keep_earliest(earliest, buffer_.wake_at());
  crdt::keep_earliest(earliest, cursors_.wake_at());
  return earliest;
}

// The peer starts or restarts its scan of the local log.
LinkResult Replicator::on_resume(Instant now, Link& link, const Resume& resume) {
  catch_up_.check_cursor(now, link, resume.cursor);
  answers_.cancel(link);
  offers_.cancel_timer(link);
  reconciler_.forget(link.id);
  const ForkDetector::ResumeCheck check = forks_.check_resume(now, link, resume);
  if (check == ForkDetector::ResumeCheck::kForked) {
    link.resume_received.reset();
    return forks_.recover(now, link);
  }
  link.resume_received = resume;
  if (check == ForkDetector::ResumeCheck::kConsistent) {
    link.sender.await_reconciliation();
    reconciler_.start(now, link);
  }
  return std::nullopt;
}

void Replicator::on_linked(Instant now, Link& link, const Linked& linked) {
  const auto previous =
      std::exchange(link.their_links, {linked.epochs.begin(), linked.epochs.end()});
  link.catching_up = linked.catching_up;
  offers_.on_remote_links_changed(now, link, previous);
  profiles_.on_linked(now, link, linked);
  tree_.on_feed(link, linked.feed);
}

// Both an offer and answers read the store. A batch normally makes only one of them per link, which
// limits how long requests wait. Missed changes must precede the first offer.
void Replicator::fill_outbox(Instant now, Link& link) {
  const bool sends_missed = answers_.sending_missed(link);
  if (sends_missed) answers_.send(link);
  const bool offered = offers_.end_batch(now, link);
  repairer_.request(link);
  if (!offered && !sends_missed) answers_.send(link);
  announcer_.end_batch(now, link);
}

// This store may have lost data that its cursors cover. A new epoch is needed too, because peers do
// not offer back what they received from the current one.
void Replicator::rescan_all(Instant now) {
  repository_.recovery().request_new_epoch();
  cursors_.reset(peers_);
  for (auto& [id, link] : links_) {
    if (link.hello) scans_.restart(now, link);
  }
}

}  // namespace gossip
