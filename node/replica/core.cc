#include "node/replica/core.h"

#include <algorithm>
#include <utility>

#include "crdt/base/byte_io.h"
#include "crdt/base/bytes.h"
#include "crdt/base/check.h"
#include "crdt/base/injected_bugs.h"
#include "crdt/base/seed.h"
#include "crdt/repository/catch_up_stage.h"
#include "crdt/repository/keyspace.h"
#include "gossip/crypto/noise_keys.h"
#include "gossip/crypto/secret_fingerprint.h"
#include "node/admin/known_senders.h"
#include "node/state/records.h"
#include "slack/domain/incident/model/timeline.h"
#include "slack/domain/incident/vocabulary/channel_key.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/timeline_key.h"
#include "slack/runtime/hooks/release.h"

namespace node {
namespace {

std::uint16_t announced_days(const RetentionConfig& retention) {
  return static_cast<std::uint16_t>(
      std::min<std::int64_t>(retention.keep / std::chrono::hours(24), 65'535));
}

}  // namespace

ReplicaCore::ReplicaCore(ReplicaConfig settings, crdt::Rng& rng, crdt::Transaction& txn)
    : config(std::move(settings)),
      repository([this](const crdt::Record& record) { on_insert(record); }, origin_of,
                 config.cache) {
  crdt::Rng(rng).fill(secret_key_);
  while (self.value == 0) self.value = rng.next();
  if (crdt::injected(crdt::Bug::kIdPerStore)) self.value = config.suffix;
  repository.use(txn);
  if (const auto opened = repository.open(); !opened)
    note(Level::kError, {}, opened.error().message);
  keyring.load(repository);
  adopt_keyring();
  adopt_shared_settings();
}

void ReplicaCore::start_replication(crdt::Rng& rng, crdt::Transaction& txn) {
  repository.begin_epoch(self);
  const auto epoch = txn.last_key(crdt::keyspace::epochs(), crdt::keyspace::epochs_end());
  config.gossip.minimum_version = {
      std::string(slack::kReleaseFeature), slack::kPreviousRelease,
      crdt::concat("it runs a release before ", slack::kPreviousReleaseName, "; upgrade through ",
                   slack::kPreviousReleaseName, ", or stop all peers first")};
  config.gossip.suffix = config.suffix;
  config.gossip.keep_days = announced_days(config.retention);
  config.gossip.signing_fingerprint = gossip::secret_fingerprint(config.signing_secret);
  // Absent only if the store is unreadable, in which case this transaction is never committed.
  if (epoch) config.gossip.starts = crdt::ByteReader(crdt::keyspace::tail_of(*epoch)).number();
  peer.emplace(config.gossip, config.name, crdt::draw_seed(rng), self, repository);
}

void ReplicaCore::reconfigure(ReplicaConfig next) {
  if (peer) {
    peer->reconfigure(gossip::secret_fingerprint(next.signing_secret),
                      announced_days(next.retention), next.gossip.member_secrets);
  }
  next.gossip = std::move(config.gossip);  // It holds what was derived at construction.
  next.slack_calls = config.slack_calls;   // It has decided which features run.
  config = std::move(next);
  copy_shared_settings();
}

void ReplicaCore::adopt_shared_settings() {
  if (shared_settings.update(repository, config.gossip)) copy_shared_settings();
}

void ReplicaCore::copy_shared_settings() {
  config.app.of<SharedSettings>() = *shared_settings.current();
  config.app.of<slack::oncall::PagingSettings>().shared = shared_settings.current()->providers();
}

crdt::Result<crdt::Repository::Outcome> ReplicaCore::commit(const crdt::Change& change) {
  CHECK(peer.has_value());
  auto outcome = repository.apply(change);
  if (outcome && outcome->seq != 0) peer->push(outcome->seq, change);
  return outcome;
}

// The wall time separates secrets drawn before and after a VM snapshot rollback.
std::string ReplicaCore::draw_secret() {
  const std::string input = std::string(gossip::view_of(secret_key_)) +
                            crdt::big_endian(++secrets_drawn_) +
                            std::to_string(now.wall.time_since_epoch().count());
  return crdt::to_hex(gossip::view_of(hash_token(input)));
}

// A sealed value can arrive before its secret, so the values are read again.
void ReplicaCore::adopt_keyring() {
  vault = vault_of(keyring, config.gossip);
  shared_settings.read_again();
}

void ReplicaCore::on_insert(const crdt::Record& record) {
  if (keyring.add(record)) adopt_keyring();
  // Each Slack request that changes an incident leaves one Entry.
  if (crdt::kind_of(record.key) == kTimelineKind &&
      slack::documents::kIncident.has(slack::timeline_document(record.key)) &&
      slack::incident::decode_entry(record.value)) {
    ++counters.timeline_events;
  }
}

std::optional<gossip::RosterState> ReplicaCore::member_state() const {
  const gossip::RosterStatus* roster_status = peer ? peer->self() : nullptr;
  return roster_status ? std::optional(roster_status->member.state) : std::nullopt;
}

bool ReplicaCore::awaits_data() const {
  return crdt::awaits_data(repository.recovery().catching_up());
}

bool ReplicaCore::has_old_copy() const {
  return crdt::is_old_copy(repository.recovery().catching_up());
}

std::string_view ReplicaCore::why_unavailable() const {
  if (awaits_data())
    return "this peer is catching up with the others; use another peer, or see `muster doctor`";
  const auto state = member_state();
  if (state == gossip::RosterState::kJoining) {
    return "this peer is joining its cluster and does not have all the data yet; use another peer";
  }
  if (state == gossip::RosterState::kRemoved) {
    return "this peer was removed from its cluster, so changes would not be replicated; use "
           "another peer";
  }
  if (leaving()) return "this peer is being removed from its cluster; use another peer";
  return {};
}

char ReplicaCore::suffix() const {
  const gossip::RosterStatus* roster_status = peer ? peer->self() : nullptr;
  return roster_status ? roster_status->member.suffix : config.suffix;
}

void ReplicaCore::note(Level level, const Uuid& request, std::string text) {
  effects.notices.push_back({level, request, std::move(text)});
}

void ReplicaCore::reply(const HttpRequest& to, int status, std::string body,
                        std::string_view content_type) {
  effects.replies.push_back({to.exchange, status, content_type, std::move(body), false});
}

void ReplicaCore::note_refusal(const DeliveryRefused& refused) {
  if (!peer || refused.status >= 500 || refused.status == 408) return;
  const auto sender = find_known_sender(repository, bearer_token(refused.authorization));
  if (!sender) return;
  refused_senders[sender->name] = {
      peer->cluster_time(now), refused.error,
      refused.status == 401 ? std::optional(sender->changed_at) : std::nullopt};
}

void ReplicaCore::note_arrival(const HttpRequest& request) {
  constexpr std::size_t kHostsMax = 128;
  constexpr std::size_t kHostBytesMax = 260;
  if (!peer || request.host.empty() || request.host.size() > kHostBytesMax) return;
  if (arrivals.size() == kHostsMax) arrivals.clear();
  arrivals[request.host] = peer->cluster_time(now);
}

void ReplicaCore::refuse_method(const HttpRequest& to, std::string_view allowed) {
  reply(to, 405, "This path accepts " + std::string(allowed) + " only.\n", "text/plain");
}

}  // namespace node
