#include "gossip/peer/peer.h"

#include <algorithm>
#include <utility>

#include "crdt/base/deadline.h"
#include "crdt/base/seed.h"
#include "crdt/repository/catch_up_stage.h"
#include "gossip/cluster/bulletin_board.h"
#include "gossip/cluster/work_ownership.h"
#include "gossip/peer/authorizer.h"
#include "gossip/peer/frame_router.h"
#include "gossip/peer/join_service.h"
#include "gossip/peer/link_opener.h"
#include "gossip/peer/link_supervisor.h"
#include "gossip/peer/replicator.h"
#include "gossip/peer/roster_follower.h"
#include "gossip/peer/status_builder.h"
#include "gossip/peer/write_tracker.h"
#include "gossip/protocol/seed_dial.h"

namespace gossip {

using crdt::Instant;

// Constructs the components. Each receives references only to those above it.
struct Peer::Components {
  Components(LocalNode node, const crdt::Rng::Seed& seed, crdt::Repository& store)
      : self(std::move(node)), repository(store), rng(seed) {}

  const LocalNode self;
  crdt::Repository& repository;
  crdt::Rng rng;
  Output output;
  LinkTable links;
  Refusals refusals{output};

  PeerTable peers;
  Topology topology{self, peers};
  Dialer dialer{self, peers, rng, output};
  FailureDetector detector{self, crdt::draw_seed(rng), peers, refusals, output};
  WorkOwnership ownership{self, peers, detector};
  SeedFinder seeds{self, links, peers, rng, output};
  PeerProfiles profiles{self, output};
  UnknownPeers unknown{output};
  BulletinBoard bulletins{member_of(self.key), links, peers};

  Replicator replicator{self, repository, links, peers, topology, profiles, refusals, rng, output};
  RosterSync& roster_sync = replicator.roster_sync();
  const Roster& roster = roster_sync.roster();

  LinkSupervisor supervisor{links, peers,   roster,     dialer,   detector,
                            seeds, unknown, replicator, refusals, output};
  RosterFollower follower{self,       roster,   links, peers,
                          dialer,     detector, seeds, replicator.repairer(),
                          supervisor, output};
  JoinService joins{self, repository, roster_sync, refusals, rng, output};
  Authorizer authorizer{peers, detector, seeds, unknown, roster_sync, follower};
  LinkOpener opener{self,    repository, roster, links,      peers, dialer, profiles,
                    unknown, authorizer, joins,  supervisor, rng,   output};
  FrameRouter router{self,  roster,   links,     peers,      dialer,     detector,
                     seeds, profiles, bulletins, replicator, supervisor, output};
  WriteTracker writes{
      repository, roster, links, peers, topology, detector, replicator.holder_query()};
  StatusBuilder status{repository, repository.cursors(), roster, peers, dialer, detector, profiles,
                       refusals};
};

Peer::Peer(Config config, std::string name, const crdt::Rng::Seed& seed, crdt::ReplicaId self,
           crdt::Repository& repository) {
  const PublicKey key = public_key_of(config.identity);
  parts_ = std::make_unique<Components>(LocalNode{std::move(config), std::move(name), key, self},
                                        seed, repository);
  parts_->follower.add_configured();
  parts_->replicator.load();
  parts_->follower.apply_additions(Instant{});
  parts_->follower.apply_removals(Instant{});
  report_fork_witness(repository.recovery(), parts_->peers, parts_->refusals);
}

Peer::~Peer() = default;

void Peer::link_opened(Instant now, LinkId link, const std::string& address,
                       const std::string& from) {
  parts_->opener.open(now, link, address, from);
}

bool Peer::link_bytes(Instant now, LinkId id, crdt::BytesView bytes) {
  Link* link = parts_->opener.route(id, bytes, wall_);
  if (link == nullptr) return true;
  last_event_ = now;
  const std::vector<crdt::Bytes> frames = parts_->opener.decrypt(now, wall_, *link, bytes);
  for (const crdt::Bytes& frame : frames) {
    if (!parts_->router.on_frame(now, *link, frame)) return true;
  }
  return parts_->router.take_news() || frames.empty();
}

void Peer::link_closed(Instant now, LinkId link, const std::string& reason) {
  parts_->joins.on_closed(link);
  const bool removed = parts_->replicator.removal().committed_on(link);
  const PublicKey key = removed ? parts_->links.at(link).key() : PublicKey();
  parts_->supervisor.on_closed(now, link, reason);
  // A connection reset may have discarded the removed peer's confirmation. That peer repeats it on
  // a new link, but no longer dials.
  if (removed) parts_->dialer.dial_now(now, key);
}

void Peer::dial_failed(Instant now, const std::string& address, const std::string& reason) {
  if (seed_of_dial(address)) return parts_->seeds.log_failure(last_event_, address, reason);
  for (const PublicKey& key : parts_->dialer.on_dial_failed(now, address, reason)) {
    parts_->detector.on_unreachable(now, key);
  }
}

void Peer::wake(Instant now) {
  last_event_ = now;
  update_topology(now);
  parts_->detector.tick(now);
  parts_->dialer.tick(now, parts_->topology.sparse());
  parts_->replicator.tick(now);
  parts_->joins.tick(now);
  parts_->supervisor.tick(now);
}

void Peer::batch_end(Instant now) {
  parts_->replicator.apply_buffered(now);
  parts_->follower.apply_additions(now);
  parts_->replicator.settle(now, last_event_);
  last_event_ = now;
  update_liveness(now);
  update_topology(now);
  parts_->seeds.end_batch(now);
  parts_->bulletins.end_batch();
  parts_->replicator.send(now);
  for (crdt::CorruptionMessage& message : parts_->repository.repairs().take_messages()) {
    parts_->output.warn(std::move(message.text),
                        message.record_lost ? NoticeCode::kRecordLost : NoticeCode::kNone);
  }
  parts_->follower.apply_removals(now);
}

std::optional<Instant> Peer::wake_at() const {
  std::optional<Instant> earliest = parts_->replicator.wake_at(last_event_);
  crdt::keep_earliest(earliest, parts_->dialer.wake_at());
  crdt::keep_earliest(earliest, parts_->detector.wake_at());
  crdt::keep_earliest(earliest, parts_->ownership.wake_at());
  crdt::keep_earliest(earliest, parts_->seeds.wake_at());
  crdt::keep_earliest(earliest, parts_->joins.wake_at());
  crdt::keep_earliest(earliest, parts_->supervisor.wake_at());
  return earliest;
}

void Peer::update_topology(Instant now) {
  const Topology::Change change = parts_->topology.update();
  parts_->dialer.on_neighbors_changed(now, change.added, change.dropped);
  if (!change.mode_changed) return;
  parts_->detector.set_sparse(parts_->topology.sparse());
  parts_->replicator.tree().reset();
}

void Peer::update_liveness(Instant now) {
  const PublicKey& key = parts_->self.key;
  const bool eligible = !roster().joining(key) && !roster().removed(key) && !leaving() &&
                        !crdt::awaits_data(parts_->repository.recovery().catching_up());
  parts_->detector.set_ready(now, parts_->ownership.update(now, eligible));
  for (const MemberId member : parts_->detector.flush(wall_)) {
    Link* link = parts_->detector.apply_change(member);
    if (link != nullptr) parts_->supervisor.drop(now, *link, "it was declared dead");
  }
}

void Peer::relay(std::uint64_t seq, const crdt::Change& change) {
  parts_->roster_sync.on_stored(change);
  parts_->replicator.pushes().relay(seq, change);
}

void Peer::reconfigure(std::uint64_t signing_fingerprint, std::uint16_t keep_days,
                       crdt::Bytes member_secrets) {
  parts_->joins.set_member_secrets(std::move(member_secrets));
  if (parts_->profiles.reconfigure(signing_fingerprint, keep_days)) {
    parts_->replicator.announcer().announce_later();
  }
}

void Peer::inquire(Instant now, std::uint64_t seq) {
  parts_->replicator.offers().expedite_up_to(seq);
  parts_->writes.inquire(now, seq);
}

bool Peer::start_removal(const PublicKey& key, const crdt::Record& entry) {
  const RemotePeer* peer = parts_->peers.find(key);
  if (peer == nullptr || peer->link == nullptr) return false;
  parts_->replicator.removal().start(*peer->link, entry.value);
  return true;
}

Peer::Reach Peer::reach() const {
  const PeerTable::Peers& peers = parts_->peers.all();
  const auto linked =
      std::ranges::count_if(peers, [](const auto& entry) { return entry.second.link != nullptr; });
  return {peers.size(), static_cast<std::size_t>(linked)};
}

Side Peer::side(Instant now, bool only_scanned) const {
  const auto responds = [&](const RemotePeer* peer) {
    return peer->link != nullptr && !peer->link->timers.silent_since(now - Side::kSilenceMax) &&
           (!only_scanned || peer->link->receiver.live());
  };
  const bool has_relay = std::ranges::any_of(parts_->peers.neighbors(), responds);
  Side side;
  PublicKey lowest = parts_->self.key;
  for (const auto& [key, peer] : parts_->peers.all()) {
    if (roster().joining(key)) continue;
    const bool is_reached =
        peer.neighbor ? responds(&peer) : has_relay && parts_->detector.alive(key);
    ++side.members;
    if (is_reached) ++side.reached;
    if (key < lowest) {
      lowest = key;
      side.has_lowest_key = is_reached;
    }
  }
  return side;
}

void Peer::ping_links() {
  for (const RemotePeer* peer : parts_->peers.neighbors()) {
    if (peer->link != nullptr) peer->link->ping();
  }
}

std::uint16_t Peer::keep_days_max() const {
  std::uint16_t longest = 0;
  for (const auto& [key, peer] : parts_->peers.all()) {
    longest = std::max(longest, parts_->profiles.keep_days(key));
  }
  return longest;
}

std::chrono::milliseconds Peer::clock_error(const crdt::Now& now) const {
  return parts_->detector.clocks().own_error(now, parts_->peers.all().size() + 1);
}

std::optional<std::chrono::milliseconds> Peer::clock_ahead(const crdt::Now& now,
                                                           const PublicKey& key) const {
  return parts_->detector.clocks().ahead(now, member_of(key));
}

std::optional<PublicKey> Peer::unknown_peer() const {
  const std::optional<PublicKey> key = parts_->unknown.last_rejected(last_event_);
  const bool joined_since = key && parts_->peers.find(*key) != nullptr;
  return joined_since ? std::nullopt : key;
}

// The remaining methods only forward.

void Peer::push(std::uint64_t seq, const crdt::Change& change) {
  parts_->replicator.pushes().push(seq, change);
}
crdt::Result<void> Peer::submit(const crdt::Record& entry) {
  return parts_->roster_sync.submit(entry);
}
Output Peer::take_output() { return std::exchange(parts_->output, {}); }

void Peer::set_wall_time(crdt::WallTime now) { wall_ = now; }
void Peer::limit_retention_cutoff(const crdt::CutoffLimit& limit) {
  parts_->replicator.retention().set_limit(limit);
}
void Peer::set_may_own_work(bool may_own_work) { parts_->ownership.set_may_own_work(may_own_work); }

bool Peer::awaited(std::uint64_t seq) const { return parts_->writes.awaited(seq); }
std::vector<Holder> Peer::holders(std::uint64_t seq) const { return parts_->writes.holders(seq); }
std::vector<std::string> Peer::unconfirmed_peers(ReplicationCheck& check) {
  return parts_->writes.unconfirmed_peers(last_event_, check);
}
void Peer::cancel_removal() { parts_->replicator.removal().cancel(); }
RemovalProgress Peer::removal_progress() const { return parts_->replicator.removal().progress(); }
bool Peer::leaving() const { return parts_->replicator.departure().leaving(); }
bool Peer::complete() const { return parts_->writes.complete(); }
bool Peer::synchronized() const { return parts_->peers.synchronized(); }
bool Peer::pushes_to_all() const { return parts_->writes.pushes_to_all(); }

bool Peer::owns(std::string_view key, std::string_view feature) const {
  return parts_->ownership.owns(key, feature);
}
OwnerRank Peer::owner_rank(std::string_view key, std::string_view feature) const {
  return parts_->ownership.owner_rank(key, feature);
}
OwnerRank Peer::live_rank(std::string_view key, std::string_view feature) const {
  return parts_->ownership.live_rank(key, feature);
}
bool Peer::some_member_runs(std::string_view feature, std::uint16_t version) const {
  return parts_->ownership.some_member_runs(feature, version);
}
bool Peer::has_substitute() const { return parts_->ownership.has_substitute(); }
std::uint64_t Peer::takeovers() const { return parts_->ownership.takeovers(); }

std::vector<PeerStatus> Peer::status() const { return parts_->status.build(last_event_); }
std::optional<std::chrono::microseconds> Peer::round_trip(const PublicKey& key) const {
  return parts_->detector.round_trips().of(member_of(key));
}
std::chrono::microseconds Peer::longest_round_trip() const {
  return parts_->detector.round_trips().longest();
}
BulletinBoard& Peer::bulletins() { return parts_->bulletins; }
const Roster& Peer::roster() const { return parts_->roster; }
const RosterStatus* Peer::self() const { return parts_->roster_sync.own_status(); }
std::uint64_t Peer::incarnation() const { return parts_->detector.members().self().incarnation; }
bool Peer::duplicate_identity() const { return parts_->profiles.self_duplicated(last_event_); }
std::uint64_t Peer::rollbacks_found() const {
  return parts_->replicator.catch_up().rollbacks_found();
}
std::uint64_t Peer::refusal_count() const { return parts_->refusals.count(); }
const std::deque<std::string>& Peer::last_refusals() const { return parts_->refusals.recent(); }
std::uint64_t Peer::violations() const { return parts_->refusals.violations(); }
const AntiEntropyChecker& Peer::anti_entropy_checker() const {
  return parts_->replicator.anti_entropy().checker();
}
std::uint64_t Peer::compare_bytes() const { return parts_->replicator.comparison_bytes(); }
std::uint64_t Peer::documents_united() const {
  return parts_->replicator.anti_entropy().documents_united();
}

}  // namespace gossip
