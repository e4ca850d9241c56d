// Runs one feature: implements its context, and owns its log cursor and counters.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "node/replica/core.h"
#include "node/replica/feature_calls.h"
#include "node/replica/log_follower.h"
#include "slack/runtime/feature/worker.h"
#include "slack/workspace/feature/slack_feature.h"

namespace node {

class FeatureHost final : private slack::FeatureContext {
 public:
  // `in_slack` is the result of slack_manifest_of().
  FeatureHost(ReplicaCore& core, SlackCalls& calls, std::unique_ptr<slack::Feature> feature,
              slack::SlackManifest in_slack);

  [[nodiscard]] const slack::Manifest& manifest() const { return manifest_; }
  [[nodiscard]] const slack::SlackManifest& slack_manifest() const { return slack_manifest_; }
  [[nodiscard]] const slack::Feature& feature() const { return *feature_; }
  [[nodiscard]] bool is_announced() const { return !required_feature_.empty(); }
  [[nodiscard]] FeatureCalls& calls() { return calls_; }

  // Both REQUIRE SlackManifest::intercepts.
  [[nodiscard]] bool intercepts(const slack::Request& request) const {
    return slack_feature_->intercepts(request);
  }
  void overhear(const slack::Arrival& arrival) { slack_feature_->overhear(*this, arrival); }

  // Both REQUIRE a request that slack_manifest() lists, or that the feature intercepts.
  [[nodiscard]] std::string document_key(const slack::Request& request) const {
    return slack_feature_->document_key(request);
  }
  [[nodiscard]] slack::Outcome handle(const Uuid& uuid, const slack::Request& request,
                                      const std::string& key);
  [[nodiscard]] std::vector<slack::Route> routes();
  // Runs the feature's background work and returns its next deadline.
  [[nodiscard]] std::optional<crdt::Instant> tick(const crdt::Now& now);
  [[nodiscard]] std::optional<crdt::Instant> tick_stranded();

  void add_to(Status& status) const;

 private:
  const crdt::Document* peek(const std::string& key) override { return core_.repository.peek(key); }

  const slack::AppSettings& settings() const override { return core_.config.app; }
  const crdt::Now& now() const override { return core_.now; }
  crdt::WallTime cluster_time() const override;
  [[nodiscard]] crdt::WallTime slack_time() const override;
  [[nodiscard]] crdt::WallTime expiry_time() const override { return core_.expiry_time; }
  std::optional<std::chrono::seconds> utc_offset(const std::string& zone,
                                                 crdt::WallTime time) const override {
    return core_.config.utc_offset ? core_.config.utc_offset(zone, time) : std::nullopt;
  }
  crdt::Result<crdt::DocumentHandle> document(const std::string& key) override;
  crdt::Result<crdt::Document> copy_of(const std::string& key) override {
    return core_.documents.copy_of(key);
  }
  std::vector<std::string> document_keys(std::string_view prefix, std::string_view after,
                                         std::size_t count) override {
    return core_.documents.document_keys(prefix, after, count);
  }
  crdt::Result<std::uint64_t> version(const std::string& key) override {
    return core_.documents.version(key);
  }
  slack::DecodedValues& decoded_values() override { return core_.documents.decoded_values(); }
  crdt::Result<std::optional<crdt::Bytes>> record(crdt::BytesView key) override;
  crdt::Result<void> scan_records(crdt::BytesView prefix, crdt::BytesView first,
                                  const slack::RecordVisitor& visit) override {
    return core_.repository.scan_records(prefix, visit, first);
  }
  crdt::Result<void> scan_log(std::uint64_t row, const slack::LogVisitor& visit) override {
    return core_.repository.scan_log(row, visit);
  }
  const crdt::RetentionCutoff& cutoff() const override { return core_.repository.cutoff(); }
  crdt::LocalRows local_rows() override { return {*core_.transaction, manifest_.name}; }
  bool read_only() const override { return core_.read_only(); }
  bool takes_alerts() const override { return core_.takes_alerts; }
  crdt::Result<crdt::Edit> edit(const std::string& key,
                                const slack::RequestOrigin& origin) override;
  bool commit(const crdt::Change& change) override;
  crdt::RequestId unique_id() override;
  std::string draw_secret() override { return core_.draw_secret(); }
  std::vector<slack::LinkKey> link_keys() const override;
  slack::SlackServices& slack() override { return calls_; }
  bool is_installed(const std::string& installation) override {
    return calls_.is_installed(installation);
  }
  void request(slack::HttpCall call, slack::OnHttpResult on_result) override {
    calls_.request(std::move(call), std::move(on_result));
  }
  bool owns(std::string_view key) const override;
  slack::OwnerRank owner_rank(std::string_view key) const override;
  slack::OwnerRank live_rank(std::string_view key) const override;
  std::uint64_t log_head() const override { return core_.repository.head(); }
  bool all_peers_hold(std::uint64_t row) override;
  slack::ClusterView cluster() const override { return cluster_view(core_); }
  std::vector<std::string> peer_names() const override;
  slack::PeerFacts peer_facts() const override;
  bool has_old_copy() const override { return core_.has_old_copy(); }
  slack::Isolation isolation() const override {
    return core_.isolation_watch.isolation(core_.now.steady);
  }
  bool must_probe(std::string_view server) const override {
    return core_.isolation_watch.must_probe(core_.now.steady, server);
  }
  const Findings* own_findings() const override {
    return core_.findings ? &*core_.findings : nullptr;
  }
  void recheck_health() override { core_.are_findings_outdated = true; }
  bool queue_long(const slack::LongKind& kind, slack::LongWork work) override {
    return core_.long_requests.add(kind, std::move(work), core_.takes_alerts);
  }
  slack::TraceId trace() const override { return {request_.high, request_.low}; }
  void log(const slack::TraceId& trace, std::string text) override;
  void audit(const std::string& actor, const slack::AuditEvent& event) override;
  void sample(slack::Metric metric, double value) override;
  void warn(std::string text) override;
  void count(std::string_view counter) override { ++counters_.at(counter); }

  ReplicaCore& core_;
  FeatureCalls calls_;
  std::unique_ptr<slack::Feature> feature_;
  slack::SlackFeature* slack_feature_;  // The same object, or null.
  slack::Manifest manifest_;
  slack::SlackManifest slack_manifest_;
  std::string_view required_feature_;  // What a peer must run to own this feature's work.
  slack::work::Workers workers_;
  LogFollower log_;
  std::map<std::string_view, std::uint64_t> counters_;
  std::uint64_t ids_drawn_ = 0;
  Uuid request_;
};

using FeatureHosts = std::vector<std::unique_ptr<FeatureHost>>;

// Creates the configured features that this peer can run, and lists them in
// core.config.gossip.features.
[[nodiscard]] FeatureHosts host_features(ReplicaCore& core, SlackCalls& calls);

}  // namespace node
