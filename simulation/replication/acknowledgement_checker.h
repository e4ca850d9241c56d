// Reads every message that a peer sends, and checks each acknowledgement against that peer's store
// at the moment it leaves. It does so under all faults.
//
// 1. Pushed: the store has every delta and record of each push that it names.
// 2. Resolved, Resume and Holding: the store has the changes that the other peer's log names, up to
//    the acknowledged row.
//
// Excused: corrupted and forked documents, a peer that has any other corrupted row or had a hidden
// VM rollback, and for rule 2 also a claim about the log of such a peer. So is a claim in the
// middle of a scan if the other peer has since lost rows of its log, because the scan has left
// documents to those rows.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "simulation/cluster/cluster.h"
#include "simulation/core/failure.h"
#include "simulation/replication/loss_tracker.h"
#include "simulation/replication/stored_changes.h"
#include "simulation/replication/wire_reader.h"

namespace simulation {

class AcknowledgementChecker {
 public:
  // Starts to observe the cluster's network. All arguments must outlive this object.
  AcknowledgementChecker(Cluster& cluster, const LossTracker& losses, const Scheduler& scheduler,
                         Coverage& coverage, Verdict& verdict);

  // Whether `sender` has pushed this record to `receiver` and still waits for the acknowledgement.
  [[nodiscard]] bool awaits(NodeIndex sender, NodeIndex receiver,
                            const crdt::Bytes& record_key) const;
  // Whether `receiver` has been scanning the log of `sender` at any time since `since`. A peer gets
  // no pushes until its scan has ended.
  [[nodiscard]] bool scanned_since(NodeIndex sender, NodeIndex receiver, Time since) const;
  // When `receiver` last acknowledged a part of such a scan.
  [[nodiscard]] Time scan_advanced_at(NodeIndex sender, NodeIndex receiver) const;

 private:
  using Pair = std::pair<NodeIndex, NodeIndex>;  // The sender and the receiver of changes.

  // The changes that flow in one direction of a connection.
  struct Stream {
    Pair peers;
    WireReader reader{};
    crdt::ReplicaId epoch{};                         // Of the sender.
    std::uint64_t store_generation = 0;              // Of the sender, when it opened the link.
    std::map<std::uint64_t, crdt::Change> pushes{};  // Unacknowledged, by the sender's log row.
    std::set<std::uint64_t> acknowledged{};
    std::set<std::pair<std::uint32_t, std::uint64_t>> tails{};  // Open offers: scan and last row.
    std::map<std::pair<gossip::MemberId, std::uint32_t>, std::uint64_t> inquiries{};  // Their rows.
    CheckedRows rows{};
  };
  struct Scan {
    bool active = false;
    Time advanced_at = Time::min() / 2;
  };

  void on_send(const Network::Send& send);
  void note_offered(Stream& stream, gossip::Message& message);
  void check_acknowledgement(Stream& stream, const gossip::Message& message);
  void check_push(Stream& stream, std::uint64_t seq);
  void check_log(Stream& stream, const LogClaim& claim);
  void report(Check check, const Stream& stream, const Lookup& lookup);
  void fail(Check check, const Stream& stream, const std::string& missing);

  Cluster& cluster_;
  const LossTracker& losses_;
  const Scheduler& scheduler_;
  Coverage& coverage_;
  Verdict& verdict_;
  PlaintextLog plaintexts_;
  std::map<std::pair<Network::ConnectionId, NodeIndex>, Stream> streams_;  // By their sender.
  std::map<Pair, Scan> scans_;
};

}  // namespace simulation
