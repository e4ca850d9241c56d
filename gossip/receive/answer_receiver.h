// Merges the documents and records that peers send in answer to requests, and notifies the
// requester: the scan, the repair, the anti-entropy check or the fork detector.
#pragma once

#include <string>

#include "crdt/base/instant.h"
#include "crdt/repository/repository.h"
#include "gossip/link/link.h"
#include "gossip/link/link_error.h"
#include "gossip/link/refusals.h"
#include "gossip/receive/fragment_assembler.h"
#include "gossip/receive/push_buffer.h"
#include "gossip/receive/retention_guard.h"
#include "gossip/receive/scan_starter.h"
#include "gossip/recovery/anti_entropy.h"
#include "gossip/recovery/fork_detector.h"
#include "gossip/recovery/repairer.h"
#include "gossip/send/push_sender.h"
#include "gossip/send/roster_sync.h"

namespace gossip {

class AnswerReceiver {
 public:
  AnswerReceiver(crdt::ReplicaId epoch, crdt::Repository& repository,
                 const RetentionGuard& retention, RosterSync& roster, FragmentAssembler& assembler,
                 PushBuffer& buffer, ScanStarter& scans, Repairer& repairer,
                 AntiEntropy& anti_entropy, ForkDetector& forks, PushSender& pushes,
                 Refusals& refusals)
      : epoch_(epoch),
        repository_(repository),
        retention_(retention),
        roster_(roster),
        assembler_(assembler),
        buffer_(buffer),
        scans_(scans),
        repairer_(repairer),
        anti_entropy_(anti_entropy),
        forks_(forks),
        pushes_(pushes),
        refusals_(refusals) {}

  [[nodiscard]] LinkResult on_fragment_part(crdt::Instant now, Link& link,
                                            const FragmentPart& part);
  [[nodiscard]] LinkResult on_records(crdt::Instant now, Link& link, const Records& records);
  void on_lacking(Link& link, const Lacking& lacking);

 private:
  [[nodiscard]] bool requested_outside_scan(const Link& link, const std::string& key) const;
  LinkResult on_stored_document(crdt::Instant now, Link& link, const std::string& key,
                                const crdt::Bytes& bytes);
  LinkResult on_missed_fragment(crdt::Instant now, Link& link, const std::string& key,
                                const crdt::Fragment& fragment);
  LinkResult on_fragment(crdt::Instant now, Link& link, const std::string& key,
                         const crdt::Fragment& fragment);
  void merge(crdt::Instant now, Link& link, const std::string& key, const crdt::Fragment& fragment);
  void repair(const Link& link, const std::string& key, const crdt::Fragment* fragment);

  crdt::ReplicaId epoch_;
  crdt::Repository& repository_;
  const RetentionGuard& retention_;
  RosterSync& roster_;
  FragmentAssembler& assembler_;
  PushBuffer& buffer_;
  ScanStarter& scans_;
  Repairer& repairer_;
  AntiEntropy& anti_entropy_;
  ForkDetector& forks_;
  PushSender& pushes_;
  Refusals& refusals_;
};

}  // namespace gossip
