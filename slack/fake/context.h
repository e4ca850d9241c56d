// A FeatureContext in memory: that of a peer without a store, a network or a bot token.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "slack/runtime/feature/decoded_values.h"
#include "slack/workspace/feature/slack_services.h"

namespace slack::fake {

class Context : public FeatureContext, public SlackServices {
 public:
  crdt::Now clock;
  ClusterView view;
  OwnerRank position{.working = true};
  crdt::ReplicaId self{1};
  crdt::VersionVector previous;  // See crdt::Edit.
  std::map<std::string, crdt::Document> documents;
  std::map<crdt::Bytes, crdt::Bytes> records;
  // If set, a document that the caller keeps. It hides the stored one under its key.
  std::pair<std::string, const crdt::Document*> borrowed{};

  const AppSettings& settings() const override { return settings_; }
  const Vault& vault() const override { return vault_; }
  const crdt::Now& now() const override { return clock; }
  crdt::WallTime cluster_time() const override { return clock.wall; }
  crdt::WallTime slack_time() const override { return clock.wall; }
  std::optional<std::chrono::seconds> utc_offset(const std::string&,
                                                 crdt::WallTime) const override {
    return {};
  }

  crdt::Result<crdt::DocumentHandle> document(const std::string& key) override;
  crdt::Result<crdt::Document> copy_of(const std::string& key) override { return **document(key); }
  std::vector<std::string> document_keys(std::string_view prefix, std::string_view after,
                                         std::size_t count) override;
  crdt::Result<std::uint64_t> version(const std::string& key) override;
  DecodedValues& decoded_values() override { return *decoded_; }
  crdt::Result<std::optional<crdt::Bytes>> record(crdt::BytesView key) override;
  crdt::Result<void> scan_records(crdt::BytesView prefix, crdt::BytesView first,
                                  const RecordVisitor& visit) override;
  crdt::Result<void> scan_log(std::uint64_t, const LogVisitor&) override { return {}; }
  const crdt::RetentionCutoff& cutoff() const override { return cutoff_; }
  crdt::LocalRows local_rows() override;  // Aborts, because there is no transaction.
  bool read_only() const override { return false; }
  crdt::Result<crdt::Edit> edit(const std::string& key, const RequestOrigin& origin) override;
  bool commit(const crdt::Change& change) override;
  crdt::RequestId unique_id() override { return {self.value, ++ids_drawn_}; }
  std::string draw_secret() override { return to_string(unique_id()) + to_string(unique_id()); }

  // Calls are dropped, as they are when a replica restarts.
  SlackServices& slack() override { return *this; }
  bool is_installed(const std::string&) override { return false; }
  bool calls_slack() const override { return true; }
  crdt::Instant next_call_at(const CallTarget&) const override { return clock.steady; }
  bool call(const CallTarget&, std::string, OnCallResult) override { return false; }
  void call_soon(const CallTarget&, std::string, OnCallResult) override {}
  void convert_picture(const std::string&, PictureJob, OnPicture) override {}
  void request(HttpCall, OnHttpResult) override {}
  bool queue_long(const LongKind&, LongWork) override { return false; }

  bool owns(std::string_view) const override { return position.working && position.index == 0; }
  OwnerRank owner_rank(std::string_view) const override { return position; }
  OwnerRank live_rank(std::string_view) const override { return position; }
  std::uint64_t log_head() const override { return 0; }
  bool all_peers_hold(std::uint64_t) override { return true; }
  ClusterView cluster() const override { return view; }

  TraceId trace() const override { return {}; }
  void log(const TraceId&, std::string) override {}
  void sample(Metric, double) override {}
  void warn(std::string) override {}
  void count(std::string_view) override {}

 private:
  AppSettings settings_;
  Vault vault_{"fake"};
  crdt::RetentionCutoff cutoff_;
  crdt::Document empty_;
  std::shared_ptr<DecodedValues> decoded_ = std::make_shared<DecodedValues>();
  std::uint64_t ids_drawn_ = 0;
};

}  // namespace slack::fake
