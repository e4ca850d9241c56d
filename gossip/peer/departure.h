// The leaving peer's side of a removal. RemovalRequest is the other side.
//
// 1. A remaining peer sends kRequest. From then on leaving() is true: the application stops
//    writing, and the Replicator ignores pushes and offers, so the local log stops growing.
// 2. When that peer has acknowledged the whole log, including relayed rows, this peer sends kReady.
// 3. That peer sends kCommit with the signed entry. This peer checks the log again, and stores and
//    pushes the entry in the same transaction.
//
// The leaving peer stores the entry first, so no write can come between the check and the removal.
// Until then the state is in memory only: a crash, a closed link or kCancel ends the attempt.
#pragma once

#include <cstdint>
#include <optional>
#include <set>

#include "crdt/base/bytes.h"
#include "crdt/base/instant.h"
#include "crdt/repository/read_view.h"
#include "gossip/link/link.h"
#include "gossip/protocol/output.h"
#include "gossip/receive/scan_starter.h"
#include "gossip/send/offer_sender.h"
#include "gossip/send/roster_sync.h"

namespace gossip {

class Departure {
 public:
  Departure(const crdt::ReadView& repository, LinkTable& links, OfferSender& offers,
            ScanStarter& scans, RosterSync& roster, Output& output)
      : repository_(repository),
        links_(links),
        offers_(offers),
        scans_(scans),
        roster_(roster),
        output_(output) {}

  [[nodiscard]] bool leaving() const { return attempt_.has_value(); }
  // Whether to ignore a push or an offer. If so, the link is scanned again should the peer stay.
  [[nodiscard]] bool ignores_data_from(const Link& link);

  // Ignores the steps that are meant for a RemovalRequest.
  void on_message(Link& link, const Removal& message);
  void on_closed(LinkId link);
  // Call this after the last write of the batch.
  void end_batch(crdt::Instant now);

 private:
  struct Attempt {
    LinkId link;
    std::uint32_t number = 0;
    bool ready_sent = false;
    std::optional<crdt::Bytes> entry{};  // Set by kCommit.
  };

  void commit(Link& link);
  void abandon();

  const crdt::ReadView& repository_;
  LinkTable& links_;
  OfferSender& offers_;
  ScanStarter& scans_;
  RosterSync& roster_;
  Output& output_;
  std::optional<Attempt> attempt_;
  // Restarting other scans too would keep a long set reconciliation from ever finishing.
  std::set<LinkId> ignored_;
};

}  // namespace gossip
