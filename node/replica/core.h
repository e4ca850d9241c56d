// The state that all parts of a Replica share, and the one path by which they change the store.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "crdt/repository/repository.h"
#include "gossip/peer/peer.h"
#include "node/admin/settings/store.h"
#include "node/core/effects.h"
#include "node/core/replica_config.h"
#include "node/findings/finding.h"
#include "node/replica/isolation_watch.h"
#include "node/replica/long_requests.h"
#include "node/state/keyring.h"
#include "node/state/status.h"
#include "node/state/stored_documents.h"
#include "node/state/vitals.h"
#include "slack/runtime/feature/peer_facts.h"

namespace node {

struct ReplicaCore {
  // Opens the store read-only.
  ReplicaCore(ReplicaConfig settings, crdt::Rng& rng, crdt::Transaction& txn);

  // Makes the store writable and creates the gossip peer, which announces config.gossip.features.
  void start_replication(crdt::Rng& rng, crdt::Transaction& txn);

  // See Replica::reconfigure().
  void reconfigure(ReplicaConfig next);

  // Brings the cluster's settings and providers in `config` up to date.
  void adopt_shared_settings();

  // Applies a local change and, if it changed anything, pushes it. REQUIRES !read_only().
  [[nodiscard]] crdt::Result<crdt::Repository::Outcome> commit(const crdt::Change& change);

  [[nodiscard]] bool read_only() const { return !peer; }
  [[nodiscard]] bool leaving() const { return peer && peer->leaving(); }
  // Returns nothing if this node is not in the roster.
  [[nodiscard]] std::optional<gossip::RosterState> member_state() const;
  [[nodiscard]] bool joining() const { return member_state() == gossip::RosterState::kJoining; }
  // This node's task-number suffix.
  [[nodiscard]] char suffix() const;
  // See crdt/repository/catch_up_stage.h.
  [[nodiscard]] bool awaits_data() const;
  [[nodiscard]] bool has_old_copy() const;
  // Returns why operators and background work may not make changes here, or "" if they may.
  [[nodiscard]] std::string_view why_unavailable() const;
  // Whether this peer may act on its members and settings, as by purging data or sharing a secret.
  [[nodiscard]] bool is_current() const { return why_unavailable().empty() && !has_old_copy(); }

  // Returns an unpredictable secret of 64 hexadecimal digits.
  [[nodiscard]] std::string draw_secret();

  void reply(const HttpRequest& to, int status, std::string body,
             std::string_view content_type = kJson);
  // Adds to `refused_senders`, unless the sender is a stranger, or will try again.
  void note_refusal(const DeliveryRefused& refused);
  // REQUIRES that the request is authenticated.
  void note_arrival(const HttpRequest& request);
  void refuse_method(const HttpRequest& to, std::string_view allowed);
  void note(Level level, const Uuid& request, std::string text);

  ReplicaConfig config;
  crdt::ReplicaId self;
  Counters counters;
  SlackClock slack_clock;
  crdt::WallTime expiry_time{};  // See slack::FeatureContext::expiry_time().
  bool takes_alerts = false;     // What /readyz?for=alerts said when a batch last ended.
  crdt::Now now;                 // The time of the current step.
  Effects effects;               // The effects of the current step.
  crdt::Transaction* transaction = nullptr;  // The transaction of the current step.
  gossip::Keyring keyring{config.gossip};
  slack::Vault vault{""};  // Follows `keyring`.
  crdt::Repository repository;
  StoredDocuments documents{repository};
  std::optional<gossip::Peer> peer;  // Absent while read-only.
  slack::RefusedSenders refused_senders;
  slack::Arrivals arrivals;
  LongRequests long_requests;
  IsolationWatch isolation_watch;
  SharedSettingsReader shared_settings;
  std::optional<Findings> findings;  // See slack::FeatureContext::own_findings().
  bool are_findings_outdated = false;

 private:
  void on_insert(const crdt::Record& record);
  void adopt_keyring();
  void copy_shared_settings();

  crdt::Rng::Seed secret_key_{};
  std::uint64_t secrets_drawn_ = 0;
};

}  // namespace node
