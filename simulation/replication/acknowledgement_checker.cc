#include "simulation/replication/acknowledgement_checker.h"

#include <algorithm>
#include <variant>

namespace simulation {
namespace {

// The rows further below a resumed cursor were checked when an earlier link acknowledged them.
constexpr std::uint64_t kResumedRowsChecked = 64;

}  // namespace

AcknowledgementChecker::AcknowledgementChecker(Cluster& cluster, const LossTracker& losses,
                                               const Scheduler& scheduler, Coverage& coverage,
                                               Verdict& verdict)
    : cluster_(cluster),
      losses_(losses),
      scheduler_(scheduler),
      coverage_(coverage),
      verdict_(verdict) {
  cluster.network().observe([this](const Network::Send& send) { on_send(send); });
}

bool AcknowledgementChecker::awaits(NodeIndex sender, NodeIndex receiver,
                                    const crdt::Bytes& record_key) const {
  const auto has_record = [&](const auto& push) {
    return std::ranges::contains(push.second.records, record_key, &crdt::Record::key);
  };
  return std::ranges::any_of(streams_, [&](const auto& entry) {
    return entry.second.peers == Pair(sender, receiver) &&
           cluster_.network().is_open(entry.first.first) &&
           std::ranges::any_of(entry.second.pushes, has_record);
  });
}

bool AcknowledgementChecker::scanned_since(NodeIndex sender, NodeIndex receiver, Time since) const {
  const auto scan = scans_.find({sender, receiver});
  return scan != scans_.end() && (scan->second.active || scan->second.advanced_at >= since);
}

Time AcknowledgementChecker::scan_advanced_at(NodeIndex sender, NodeIndex receiver) const {
  const auto scan = scans_.find({sender, receiver});
  return (scan == scans_.end() ? Scan{} : scan->second).advanced_at;
}

void AcknowledgementChecker::on_send(const Network::Send& send) {
  const auto stream = [&](NodeIndex from, NodeIndex to) -> Stream& {
    const auto found = streams_.find({send.connection, from});
    if (found != streams_.end()) return found->second;
    std::erase_if(streams_,
                  [&](const auto& entry) { return !cluster_.network().exists(entry.first.first); });
    return streams_.emplace(std::pair(send.connection, from), Stream{{from, to}}).first->second;
  };
  Stream& outgoing = stream(send.from, send.to);
  Stream& incoming = stream(send.to, send.from);
  for (gossip::Message& message : outgoing.reader.read(send.bytes, plaintexts_)) {
    check_acknowledgement(incoming, message);
    note_offered(outgoing, message);
  }
}

void AcknowledgementChecker::note_offered(Stream& stream, gossip::Message& message) {
  if (const auto* hello = std::get_if<gossip::Hello>(&message)) {
    stream.epoch = hello->epoch;
    stream.store_generation = cluster_.machine(stream.peers.first).store_generation();
  } else if (auto* push = std::get_if<gossip::Push>(&message)) {
    stream.pushes[push->seq] = std::move(push->change);
  } else if (const auto* offer = std::get_if<gossip::Offer>(&message)) {
    // An offer that is expanded comes again, and need not reach the tail then.
    stream.tails.erase({offer->scan, offer->to});
    if (offer->tail) stream.tails.emplace(offer->scan, offer->to);
  } else if (const auto* inquiry = std::get_if<gossip::Inquiry>(&message)) {
    stream.inquiries[{inquiry->origin, inquiry->number}] = inquiry->seq;
  }
}

void AcknowledgementChecker::check_acknowledgement(Stream& stream, const gossip::Message& message) {
  if (const auto* pushed = std::get_if<gossip::Pushed>(&message)) {
    for (const std::uint64_t seq : pushed->seqs) check_push(stream, seq);
  } else if (const auto* resume = std::get_if<gossip::Resume>(&message)) {
    scans_[stream.peers].active = true;
    stream.rows = {.newest = kResumedRowsChecked};
    if (resume->cursor.seq > 0) check_log(stream, {resume->cursor});
    stream.rows.newest = UINT64_MAX;
  } else if (const auto* resolved = std::get_if<gossip::Resolved>(&message)) {
    const bool tail = stream.tails.erase({resolved->scan, resolved->to}) > 0;
    Scan& scan = scans_[stream.peers];
    if (scan.active) scan = {!tail, scheduler_.now()};
    check_log(stream, {{stream.epoch, resolved->to}, !tail});
  } else if (const auto* holding = std::get_if<gossip::Holding>(&message)) {
    const auto inquiry = stream.inquiries.extract({holding->origin, holding->number});
    if (inquiry) check_log(stream, {{stream.epoch, inquiry.mapped()}});
  }
}

void AcknowledgementChecker::check_push(Stream& stream, std::uint64_t seq) {
  constexpr Check kCheck = Check::kAcknowledgedPushIsStored;
  const auto push = stream.pushes.extract(seq);
  const NodeIndex receiver = stream.peers.second;
  if (losses_.is_unreliable(receiver)) return coverage_.excused(kCheck);
  // A row that was pushed twice is checked at its first acknowledgement.
  const bool first = stream.acknowledged.insert(seq).second;
  if (!push) {
    if (first) fail(kCheck, stream, "the unsent row " + std::to_string(seq));
    return;
  }
  Lookup lookup =
      look_up_change(cluster_.machine(receiver).store(), push.mapped(), losses_.documents());
  if (lookup.missing) *lookup.missing += " of row " + std::to_string(seq);
  report(kCheck, stream, lookup);
}

void AcknowledgementChecker::check_log(Stream& stream, const LogClaim& claim) {
  constexpr Check kCheck = Check::kAcknowledgedLogIsStored;
  const auto [sender, receiver] = stream.peers;
  const bool lost_rows = cluster_.machine(sender).store_generation() != stream.store_generation;
  if (losses_.is_unreliable(sender) || losses_.is_unreliable(receiver) ||
      (claim.scanning && lost_rows)) {
    return coverage_.excused(kCheck);
  }
  report(kCheck, stream,
         look_up_log(cluster_.machine(receiver).store(), cluster_.machine(sender).store(), claim,
                     stream.rows, losses_.documents()));
}

void AcknowledgementChecker::report(Check check, const Stream& stream, const Lookup& lookup) {
  coverage_.ran_unless(!lookup.complete, check);
  if (lookup.missing) fail(check, stream, *lookup.missing);
}

void AcknowledgementChecker::fail(Check check, const Stream& stream, const std::string& missing) {
  verdict_.fail(
      {check,
       name_of(stream.peers.second) + " lacks " + missing + " of " + name_of(stream.peers.first),
       scheduler_.now()});
}

}  // namespace simulation
