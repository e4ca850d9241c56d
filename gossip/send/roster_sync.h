// Keeps the roster equal to the stored roster records. Validates the entries that arrive, and
// stores and pushes those that originate here.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "crdt/base/backoff.h"
#include "crdt/base/instant.h"
#include "crdt/base/result.h"
#include "crdt/repository/repository.h"
#include "gossip/link/local_node.h"
#include "gossip/link/refusals.h"
#include "gossip/protocol/output.h"
#include "gossip/roster/roster.h"
#include "gossip/send/push_sender.h"

namespace gossip {

class RosterSync {
 public:
  // Pause between two corrections of this node's address. It doubles each time, because a copy of
  // the node would keep changing the address back, and every entry is stored forever.
  static constexpr std::chrono::seconds kAddressPauseMin{5};
  static constexpr std::chrono::seconds kAddressPauseMax{3'600};

  // The holder of a retired key must not be able to fill the store by dialing.
  static constexpr std::size_t kUnapprovedMax = 26;

  RosterSync(const LocalNode& self, crdt::Repository& repository, PushSender& pushes,
             Refusals& refusals, Output& output)
      : self_(self),
        repository_(repository),
        pushes_(pushes),
        refusals_(refusals),
        output_(output),
        roster_(self.config.cluster, self.config.operators) {}

  // Reads the stored entries and publishes the configured ones that are missing.
  void load();

  // Validates, stores and pushes an entry.
  [[nodiscard]] crdt::Result<void> publish(const crdt::Record& entry);
  // Like publish(), for input from an operator. An invalid entry counts as a refusal.
  [[nodiscard]] crdt::Result<void> submit(const crdt::Record& entry);
  // Publishes the entries that an unknown peer presented in its handshake, if they make it a
  // member. Returns whether they did. `wall` determines whether its token has expired.
  // If only a retired key admits the peer, publishes just enough to report it for approval.
  bool admit(const PublicKey& key, const std::vector<crdt::Record>& lineage, crdt::WallTime wall);

  // Reports the invalid entries in a change from the peer named `sender`. If there are any, returns
  // the change without them.
  [[nodiscard]] std::optional<crdt::Change> strip_invalid(const std::string& sender,
                                                          const crdt::Change& change);
  // Adds the entries of a change that was stored.
  void on_stored(const crdt::Change& change);

  // Whether this node may become active as soon as it has a full member's data.
  [[nodiscard]] bool awaits_activation() const;
  // Publishes a new entry for this node if `activate` is set or its address has changed.
  void update_own_entry(crdt::Instant now, bool activate);

  [[nodiscard]] const Roster& roster() const { return roster_; }
  [[nodiscard]] bool self_removed() const { return roster_.removed(self_.key); }
  // Returns nullptr if this node has no entry.
  [[nodiscard]] const RosterStatus* own_status() const {
    return roster_.find_even_unapproved(self_.key);
  }

 private:
  bool publish_all(const std::vector<crdt::Record>& records);

  const LocalNode& self_;
  crdt::Repository& repository_;
  PushSender& pushes_;
  Refusals& refusals_;
  Output& output_;
  Roster roster_;
  crdt::Instant correct_address_at_{};
  crdt::Backoff<std::chrono::seconds> address_pause_{kAddressPauseMin, kAddressPauseMax};
};

}  // namespace gossip
