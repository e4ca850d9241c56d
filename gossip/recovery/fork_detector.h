// Detects that this process was resumed from a VM snapshot and has reused its dots, and recovers.
//
// A peer may claim local writes that no peer has acknowledged
// (gossip/sync/unacknowledged_writes.h). Either an acknowledgement was lost or there are two
// histories. The document is then a suspected fork: this node fetches the peer's copy, and sends
// that peer nothing about the document until it arrives.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/base/rng.h"
#include "crdt/repository/recovery_state.h"
#include "crdt/repository/repository.h"
#include "gossip/cluster/peer_table.h"
#include "gossip/link/link.h"
#include "gossip/link/link_error.h"
#include "gossip/link/local_node.h"
#include "gossip/link/refusals.h"
#include "gossip/link/state_map.h"
#include "gossip/protocol/output.h"
#include "gossip/send/announcer.h"
#include "gossip/send/answer_sender.h"
#include "gossip/send/offer_sender.h"
#include "gossip/sync/unacknowledged_writes.h"

namespace gossip {

class ForkDetector {
 public:
  // Time to fetch a document over a slow link. Afterwards the suspicion is dropped.
  static constexpr std::chrono::seconds kSuspectFor{5};
  // The peer whose report began this epoch cannot end it for this many times Config::epoch_age_min.
  static constexpr int kSameWitnessFactor = 10;

  enum class ResumeCheck {
    kConsistent,
    kSuspected,  // The scan starts when the suspicion is cleared.
    kForked,     // The caller must call recover().
  };

  ForkDetector(const LocalNode& self, crdt::Repository& repository,
               UnacknowledgedWrites& unacknowledged, AnswerSender& answers, OfferSender& offers,
               Announcer& announcer, crdt::Rng& rng, Output& output)
      : self_(self),
        repository_(repository),
        unacknowledged_(unacknowledged),
        answers_(answers),
        offers_(offers),
        announcer_(announcer),
        rng_(rng),
        output_(output) {}

  // The first call records when this epoch began.
  void start(crdt::Instant now);

  // Call this before link.resume_received is replaced.
  [[nodiscard]] ResumeCheck check_resume(crdt::Instant now, Link& link, const Resume& resume);
  // Queues the answers to a request, except those for suspected documents, which wait.
  [[nodiscard]] LinkResult screen_request(crdt::Instant now, Link& link, const Want& want);
  // Return whether the peer's data proves a fork. The caller must then call recover().
  [[nodiscard]] bool proves_fork(const crdt::DocumentDelta& pushed);
  [[nodiscard]] bool proves_fork(const Link& link, const std::string& key,
                                 const crdt::Fragment& fragment);

  // Moves the unacknowledged writes to another replica id and requests a new epoch, which then
  // catches up. If this epoch is too young to be ended, closes the link instead.
  [[nodiscard]] LinkResult recover(crdt::Instant now, const Link& witness);

  // Clears the suspicion about `key`, if any, and releases what was waiting for it.
  void clear(Link& link, const std::string& key);
  // Requests the suspected documents again. A peer discards open requests when a scan restarts.
  void repeat_requests(Link& link);
  void tick(crdt::Instant now, Link& link);
  void forget(LinkId link) { states_.erase(link); }

  [[nodiscard]] bool suspects(const Link& link, const std::string& key) const {
    return states_.get(link.id).suspects.contains(key);
  }
  [[nodiscard]] bool blocks_scan(const Link& link) const {
    return states_.get(link.id).blocks_scan;
  }
  // Whether recover() has ended this epoch.
  [[nodiscard]] bool forked() const { return forked_; }
  // Returns the version vector to send in a request. It omits unacknowledged writes, so that the
  // answer shows the peer's version of them.
  [[nodiscard]] crdt::VersionVector request_vector(const std::string& key,
                                                   const crdt::VersionVector& local) const {
    return unacknowledged_.acknowledged_version(key, local, self_.epoch);
  }
  [[nodiscard]] std::optional<crdt::Instant> wake_at() const;

 private:
  struct Suspect {
    std::uint64_t claimed = 0;  // The counter of this epoch that the peer's cursor implies.
    std::vector<DocumentVersion> requests;  // The peer's requests that wait for the result.
  };
  struct State {
    std::map<std::string, Suspect> suspects;
    bool blocks_scan = false;
    std::optional<crdt::Instant> expires_at;
  };

  Suspect& suspect(crdt::Instant now, Link& link, const std::string& key);
  void request(Link& link, const std::string& key);

  const LocalNode& self_;
  crdt::Repository& repository_;
  UnacknowledgedWrites& unacknowledged_;
  AnswerSender& answers_;
  OfferSender& offers_;
  Announcer& announcer_;
  crdt::Rng& rng_;
  Output& output_;
  PerLink<State> states_;
  std::optional<crdt::Instant> started_at_;
  bool forked_ = false;
};

// Records a refusal that names the peer whose report ended the previous epoch, if there is one.
// Only an operator can know whether that report was true.
void report_fork_witness(const crdt::RecoveryState& recovery, const PeerTable& peers,
                         Refusals& refusals);

}  // namespace gossip
