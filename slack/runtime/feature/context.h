// The services that the replica provides to a feature.
//
// Everything happens inside the current store transaction. Calls and pushes leave the peer only
// after that transaction is durable.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/base/result.h"
#include "crdt/document/edit.h"
#include "crdt/repository/local_rows.h"
#include "crdt/repository/repository.h"
#include "slack/base/ids/slack_id.h"
#include "slack/runtime/feature/document_reader.h"
#include "slack/runtime/feature/http_call.h"
#include "slack/runtime/feature/isolation.h"
#include "slack/runtime/feature/link_key.h"
#include "slack/runtime/feature/peer_facts.h"
#include "slack/runtime/feature/request_origin.h"
#include "slack/runtime/feature/sample.h"
#include "slack/runtime/feature/settings.h"

namespace slack {

class Budget;
class SlackServices;
struct AuditEvent;
struct Finding;
struct LongKind;

// Returns false to end the scan.
using RecordVisitor = std::function<bool(crdt::BytesView key, crdt::BytesView value)>;
using LogVisitor = std::function<bool(std::uint64_t row, const crdt::LogRow& touched)>;

// Does a part of a long request, and returns whether that is finished. See long_work.h.
using LongWork = std::function<bool(Budget&)>;

// The UUID that marks a request's log lines on all peers. Zero stands for none.
using TraceId = crdt::RequestId;

struct ClusterView {
  std::size_t peers = 1;
  std::size_t reachable = 1;  // Includes this peer.
  char suffix = 'a';          // This peer's task-number suffix.

  [[nodiscard]] bool partitioned() const { return reachable < peers; }
};

// This peer's position among the peers that could own a piece of work, in an order on which peers
// with the same view agree. The first is the owner.
struct OwnerRank {
  std::size_t index = 0;  // Equals `count` if this peer runs an older version than the others.
  std::size_t count = 1;
  bool working = false;  // Whether this peer is ready to own work now.
};

class FeatureContext : public DocumentReader {
 public:
  [[nodiscard]] virtual const AppSettings& settings() const = 0;

  // This peer's clocks. Use `steady` for deadlines.
  [[nodiscard]] virtual const crdt::Now& now() const = 0;
  // This peer's wall clock, or the time of the majority of the peers if that differs from it.
  [[nodiscard]] virtual crdt::WallTime cluster_time() const = 0;
  // The time according to recent Slack requests, or cluster_time() if there were none.
  [[nodiscard]] virtual crdt::WallTime slack_time() const = 0;
  // The time by which data may be removed for its age. It does not jump ahead with a wrong clock,
  // so it can be behind cluster_time(). It is zero while nothing may expire.
  [[nodiscard]] virtual crdt::WallTime expiry_time() const { return cluster_time(); }
  // The offset of an IANA time zone at `time`. Returns nothing if this peer does not know the zone.
  [[nodiscard]] virtual std::optional<std::chrono::seconds> utc_offset(
      const std::string& zone, crdt::WallTime time) const = 0;

  // Like copy_of(), but it returns the document in the cache, and adds it there.
  [[nodiscard]] virtual crdt::Result<crdt::DocumentHandle> document(const std::string& key) = 0;
  // Whether this peer has the document, even as a corrupt copy.
  [[nodiscard]] bool is_stored(const std::string& key);
  [[nodiscard]] virtual crdt::Result<std::optional<crdt::Bytes>> record(crdt::BytesView key) = 0;
  // Visits the records whose keys start with `prefix`, in key order, from `first` on. `visit` must
  // not use the store. Returns an error if a corrupt record was skipped.
  [[nodiscard]] virtual crdt::Result<void> scan_records(crdt::BytesView prefix,
                                                        crdt::BytesView first,
                                                        const RecordVisitor& visit) = 0;
  // Visits the log rows after `row`, in order. `visit` must not use the store.
  [[nodiscard]] virtual crdt::Result<void> scan_log(std::uint64_t row, const LogVisitor& visit) = 0;
  // The cutoffs below which records have expired or been purged.
  [[nodiscard]] virtual const crdt::RetentionCutoff& cutoff() const = 0;
  // This feature's unreplicated rows, for data that it can rebuild.
  [[nodiscard]] virtual crdt::LocalRows local_rows() = 0;
  // Whether the store refuses changes, for example because the disk is full.
  [[nodiscard]] virtual bool read_only() const = 0;
  // Whether this peer tells load balancers that it can store alerts.
  [[nodiscard]] virtual bool takes_alerts() const { return !read_only(); }

  // Starts an edit on behalf of a request. Commit it before any other change to its document.
  [[nodiscard]] virtual crdt::Result<crdt::Edit> edit(const std::string& key,
                                                      const RequestOrigin& origin) = 0;
  // Stores and replicates a change made by background work. Returns false if it was refused.
  virtual bool commit(const crdt::Change& change) = 0;
  // Commits the edit of one document, unless it is empty. The edit must not be used afterwards.
  bool commit_edit(const std::string& key, crdt::Edit& edit);
  // Edits one document at `time` and commits the result. `write` must not use the context's store.
  bool update(const std::string& key, crdt::WallTime time,
              const std::function<void(crdt::Edit&)>& write);
  // Returns an id that no peer has used before.
  [[nodiscard]] virtual crdt::RequestId unique_id() = 0;
  // Returns 64 hexadecimal digits that nobody can guess.
  [[nodiscard]] virtual std::string draw_secret() = 0;

  // Slack's Web API, tokens and pictures. Only code in slack/workspace can see the type.
  [[nodiscard]] virtual SlackServices& slack() = 0;
  // Whether a Slack workspace or organization has installed the app through OAuth.
  [[nodiscard]] virtual bool is_installed(const std::string& installation) = 0;
  // Returns the organization's id if it has installed the app, and otherwise the workspace's.
  [[nodiscard]] std::string installation_of(const Tenant& tenant);
  // Sends one request without a rate limit. It is repeated only if a reused connection closes
  // without a response.
  virtual void request(HttpCall call, OnHttpResult on_result) = 0;

  // Whether this peer should do the work named by `key` now. Each side of a partition has an
  // owner, so the work must tolerate being done twice.
  [[nodiscard]] virtual bool owns(std::string_view key) const = 0;
  [[nodiscard]] virtual OwnerRank owner_rank(std::string_view key) const = 0;
  // The rank among all live peers, which a failure of Slack does not change. A peer ahead may be
  // unable to work, so the others must take over from it after a time.
  [[nodiscard]] virtual OwnerRank live_rank(std::string_view key) const = 0;
  // The newest row of this peer's log, and whether every member has stored all changes up to a row.
  [[nodiscard]] virtual std::uint64_t log_head() const = 0;
  [[nodiscard]] virtual bool all_peers_hold(std::uint64_t row) = 0;
  [[nodiscard]] virtual ClusterView cluster() const = 0;
  // Returns the names of the cluster's members, this peer's first.
  [[nodiscard]] virtual std::vector<std::string> peer_names() const { return {""}; }

  // Adds work for the current request to the replica's queue, which drops it if the client leaves.
  // Returns false if too much of its kind is waiting.
  [[nodiscard]] virtual bool queue_long(const LongKind& kind, LongWork work) = 0;

  // The request that the feature is processing.
  [[nodiscard]] virtual TraceId trace() const = 0;
  virtual void log(const TraceId& trace, std::string text) = 0;
  // Like RouteRequest::audit, for a change that Slack can request too. `actor` is a PersonId.
  virtual void audit(const std::string& /*actor*/, const AuditEvent&) {}
  virtual void sample(Metric metric, double value) = 0;
  virtual void warn(std::string text) = 0;
  // REQUIRES a counter that the manifest declares.
  virtual void count(std::string_view counter) = 0;

  [[nodiscard]] virtual Isolation isolation() const { return {}; }
  // Whether to try the server with a request that rings nobody, in place of a page. That holds if
  // this peer is cut off and cannot connect to it, and for some seconds after it can again.
  [[nodiscard]] virtual bool must_probe(std::string_view /*server*/) const { return false; }
  // The results of this peer's background health checks, or null until each has run once.
  [[nodiscard]] virtual const std::vector<Finding>* own_findings() const { return nullptr; }
  // Has those checks repeated soon, because something that they read has changed.
  virtual void recheck_health() {}
  // One key for each rotation of the cluster secret: the current one, then the latest first. Before
  // a rotation, the key of the first secret, if this peer has one.
  [[nodiscard]] virtual std::vector<LinkKey> link_keys() const { return {}; }
  [[nodiscard]] virtual PeerFacts peer_facts() const { return {}; }
  // See crdt/repository/catch_up_stage.h.
  [[nodiscard]] virtual bool has_old_copy() const { return false; }
};

}  // namespace slack
