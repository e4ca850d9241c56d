#include "node/replica/feature_host.h"

#include <utility>

#include "crdt/base/check.h"
#include "crdt/base/deadline.h"
#include "crdt/base/injected_bugs.h"
#include "node/audit/writer.h"
#include "node/state/older_peer.h"
#include "node/state/retention.h"
#include "node/state/write_concern.h"
#include "slack/features.h"
#include "slack/workspace/users/leavers.h"

namespace node {
namespace {

slack::OwnerRank for_feature(const gossip::OwnerRank& rank) {
  return {rank.index, rank.count, rank.working};
}

}  // namespace

FeatureHosts host_features(ReplicaCore& core, SlackCalls& calls) {
  ReplicaConfig& config = core.config;
  FeatureHosts hosts;
  for (auto& feature :
       config.make_features ? config.make_features() : slack::make_features(config.app)) {
    slack::SlackManifest in_slack = slack::slack_manifest_of(*feature);
    // Without the feature, its requests would be routed to another one.
    CHECK(
        !in_slack.needs_bot_token ||
        (in_slack.commands.empty() && in_slack.action_prefixes.empty() && in_slack.events.empty()));
    if (in_slack.needs_bot_token && !config.slack_calls) continue;
    hosts.push_back(
        std::make_unique<FeatureHost>(core, calls, std::move(feature), std::move(in_slack)));
    const slack::Manifest& manifest = hosts.back()->manifest();
    const bool unique = !hosts.back()->is_announced() ||
                        config.gossip.features.emplace(manifest.name, manifest.version).second;
    CHECK(unique && manifest.version > 0 && manifest.name.size() <= gossip::kFeatureNameBytesMax);
  }
  CHECK(hosts.size() <= gossip::kFeaturesMax);
  return hosts;
}

FeatureHost::FeatureHost(ReplicaCore& core, SlackCalls& calls,
                         std::unique_ptr<slack::Feature> feature, slack::SlackManifest in_slack)
    : core_(core),
      calls_(core, calls, *this),
      feature_(std::move(feature)),
      slack_feature_(dynamic_cast<slack::SlackFeature*>(feature_.get())),
      manifest_(feature_->manifest()),
      slack_manifest_(std::move(in_slack)),
      log_(core.repository, core.repository.cursors(), manifest_, workers_) {
  if (manifest_.is_announced && (!slack_manifest_.prefers_oauth || core.config.app.oauth()))
    required_feature_ = manifest_.name;
  for (const slack::CounterInfo& counter : manifest_.counters) counters_[counter.name] = 0;
  feature_->start(*this);
  workers_ = feature_->workers();
}

slack::Outcome FeatureHost::handle(const Uuid& uuid, const slack::Request& request,
                                   const std::string& key) {
  request_ = uuid;
  if (auto refusal = slack::refuse_leaver(*this, request)) return *std::move(refusal);
  return slack_feature_->handle(*this, request, key);
}

std::vector<slack::Route> FeatureHost::routes() {
  std::vector<slack::Route> routes = feature_->routes();
  for (slack::Route& route : routes) {
    route.serve = [this, serve = route.serve](const slack::RouteRequest& request,
                                              const slack::Respond& respond) {
      request_ = {request.trace.high, request.trace.low};
      serve(request, respond);
    };
  }
  return routes;
}

std::optional<crdt::Instant> FeatureHost::tick(const crdt::Now& now) {
  log_.deliver(now.steady);
  std::optional<crdt::Instant> deadline = workers_.tick();
  keep_earliest(deadline, calls_.flush());
  log_.checkpoint(now.steady);
  keep_earliest(deadline, log_.wake_at(now.steady));
  return deadline;
}

std::optional<crdt::Instant> FeatureHost::tick_stranded() {
  std::optional<crdt::Instant> deadline = feature_->tick_stranded();
  keep_earliest(deadline, calls_.flush());
  return deadline;
}

void FeatureHost::add_to(Status& status) const {
  for (const auto& [name, help] : manifest_.counters) {
    status.counters.emplace(name, counters_.at(name));
    status.counter_help.emplace(name, help);
  }
}

crdt::WallTime FeatureHost::cluster_time() const {
  return core_.peer ? core_.peer->cluster_time(core_.now) : core_.now.wall;
}

crdt::WallTime FeatureHost::slack_time() const {
  const auto timestamp = node::slack_time(core_.slack_clock, core_.now);
  return timestamp ? *timestamp : cluster_time();
}

crdt::Result<crdt::DocumentHandle> FeatureHost::document(const std::string& key) {
  return core_.repository.document(key);
}

crdt::Result<std::optional<crdt::Bytes>> FeatureHost::record(crdt::BytesView key) {
  return core_.repository.record(key);
}

crdt::Result<crdt::Edit> FeatureHost::edit(const std::string& key,
                                           const slack::RequestOrigin& origin) {
  const auto current = document(key);
  if (!current) return current.error();
  const auto time =
      crdt::injected(crdt::Bug::kRankFromLocalClock) ? core_.now.wall : origin.signed_at;
  return crdt::Edit(*current, core_.self, {origin.id, std::string(origin.user)},
                    {time.time_since_epoch().count()}, core_.repository.previous_version(key));
}

bool FeatureHost::commit(const crdt::Change& change) {
  // A call that was in flight during a removal must not report its result as stored.
  if (core_.read_only() || core_.member_state() == gossip::RosterState::kRemoved) return false;
  const auto outcome = core_.commit(change);
  return outcome && (outcome->applied == crdt::Applied::kApplied ||
                     outcome->applied == crdt::Applied::kDuplicate);
}

// The wall time separates ids drawn before and after a VM snapshot rollback.
crdt::RequestId FeatureHost::unique_id() {
  return crdt::request_id_of({manifest_.name, std::to_string(core_.self.value),
                              std::to_string(++ids_drawn_),
                              std::to_string(core_.now.wall.time_since_epoch().count())});
}

bool FeatureHost::owns(std::string_view key) const {
  return core_.peer && core_.peer->owns(key, required_feature_);
}

slack::OwnerRank FeatureHost::owner_rank(std::string_view key) const {
  if (!core_.peer) return {};
  return for_feature(core_.peer->owner_rank(key, required_feature_));
}

slack::OwnerRank FeatureHost::live_rank(std::string_view key) const {
  if (!core_.peer) return {};
  return for_feature(core_.peer->live_rank(key, required_feature_));
}

std::vector<slack::LinkKey> FeatureHost::link_keys() const {
  return link_keys_of(core_.keyring, core_.config.gossip);
}

bool FeatureHost::all_peers_hold(std::uint64_t row) {
  if (!core_.peer) return false;
  const std::vector<gossip::Holder> others = core_.peer->holders(row);
  if (count_durable_peers(others) > others.size()) return true;
  core_.peer->inquire(core_.now.steady, row);
  return false;
}

void FeatureHost::log(const slack::TraceId& trace, std::string text) {
  core_.note(Level::kInfo, {trace.high, trace.low}, std::move(text));
}

void FeatureHost::audit(const std::string& actor, const slack::AuditEvent& event) {
  if (!core_.peer) return;
  const slack::PersonId id(actor);
  HttpRequest request;
  request.uuid = request_;
  AuditWriter(core_.config.name, request,
              {.name = std::string(id.name()), .user = id.is_person() ? actor : ""})
      .write(event, core_.now.wall, core_.repository, *core_.peer, core_.effects);
}

std::vector<std::string> FeatureHost::peer_names() const {
  return member_names(core_.config.name, core_.peer ? &*core_.peer : nullptr);
}

slack::PeerFacts FeatureHost::peer_facts() const {
  constexpr auto kActive = gossip::RosterState::kActive;
  slack::PeerFacts facts{.is_active = core_.member_state().value_or(kActive) == kActive,
                         .refused_senders = core_.refused_senders,
                         .arrivals = core_.arrivals};
  if (!core_.peer) return facts;
  facts.has_older_peer = has_older_peer(&*core_.peer);
  for (const gossip::PeerStatus& peer : core_.peer->status()) {
    const gossip::RosterStatus* entry = core_.peer->roster().find(peer.public_key);
    facts.others.push_back({.name = peer.name,
                            .is_reachable = peer.is_reachable(),
                            .is_active = entry == nullptr || entry->member.state == kActive});
    for (const auto& feature : peer.features) facts.others.back().features.insert(feature.first);
  }
  return facts;
}

void FeatureHost::sample(slack::Metric metric, double value) {
  core_.effects.samples.push_back({metric, value});
}

void FeatureHost::warn(std::string text) { core_.note(Level::kWarning, {}, std::move(text)); }

}  // namespace node
