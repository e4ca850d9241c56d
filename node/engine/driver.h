// Runs batches of events through a Replica. Each batch is one transaction (group commit), and its
// effects are performed only after the commit. A crash therefore undoes nothing that anyone has
// seen, and no dot is used twice.
//
// The Driver does no network I/O and is not thread-safe. submit() queues an event, and run_batch()
// processes the queue. The server (node/server/server.h) calls run_batch() once per turn of its
// event loop. Tests and the simulator choose their own times.
//
// After a failed commit:
// 1. The Replica is dropped with its effects, its links and its unanswered exchanges.
// 2. A read-only Replica is built from the store. It repeats the batch's requests in a transaction
//    that is aborted, so it answers reads and refuses changes.
// 3. A writable Replica replaces it at once, unless the disk is full or another batch failed within
//    kProbeEvery. In those cases links stay down, and a small write is tried every kProbeEvery
//    until one succeeds.
//
// After an exception or a failed CHECK, if survive_bugs() has been called:
// 1. The transaction is aborted and the Replica is replaced, because its memory may be half
//    changed. The clients that still wait for an earlier batch's reply are told to retry.
// 2. The request that was being served gets 500, and the rest of the batch runs again.
// 3. If no request was being served, the batch's requests run again one at a time. One whose batch
//    then fails, with no other request open, gets 500.
//
// The Replica is also replaced after it sets Effects::new_epoch, and before its next commit if a VM
// rollback is suspected (see guard_against_rollback()).
#pragma once

#include <exception>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/base/rng.h"
#include "node/core/effects.h"
#include "node/core/event.h"
#include "node/core/store.h"
#include "node/engine/bug_history.h"
#include "node/engine/rollback_detector.h"
#include "node/replica/replica.h"

namespace node {

// Performs effects: on sockets in production, and on queues in tests.
class Performer {
 public:
  virtual ~Performer() = default;

  virtual void perform(Effects&& effects) = 0;

  // Closes all links, because the Replica with their keys is gone. Must not submit LinkClosed.
  virtual void drop_links() = 0;

  // Ends the unanswered and streamed exchanges below `first_kept`, and tells their clients to
  // retry. Must not submit HttpGone.
  virtual void drop_exchanges(ExchangeId first_kept) = 0;
};

class Driver {
 public:
  static constexpr std::size_t kBatchEventsMax = 512;  // Larger batches gain nothing measurable.
  // A batch ends once it has this many bytes from links. This keeps commits short during a resync,
  // for other users of the same disk.
  static constexpr std::size_t kBatchBytesMax = 256 << 10;
  // A batch also ends once its replies have this many bytes, because all wait for its commit.
  static constexpr std::size_t kBatchReplyBytesMax = 4 << 20;
  // Far above what the open connections can queue.
  static constexpr std::size_t kQueueEventsMax = 65'536;
  static constexpr std::chrono::seconds kProbeEvery{2};

  // Throws what Store::begin throws.
  Driver(Store& store, Performer& performer, ReplicaConfig config, const crdt::Rng::Seed& seed,
         const crdt::Now& now);

  // Enables a kEventParsing sample for each valid Slack event. `stopwatch` reads a monotonic clock.
  // It affects nothing but those samples.
  using Stopwatch = std::function<crdt::Instant()>;
  void time_events_with(Stopwatch stopwatch) { stopwatch_ = std::move(stopwatch); }

  // `observer` is called after each event of a batch, including its BatchEnd.
  using StepObserver = std::function<void(const Event&)>;
  void observe_steps(StepObserver observer) { observer_ = std::move(observer); }

  // Starts a new epoch whenever `detector` suspects a VM rollback, and seeds every later Replica
  // from `entropy`, whose results must not repeat after a rollback. `detector` must outlive the
  // driver. The caller must call its end_batch() before it waits for events.
  using Entropy = std::function<crdt::Rng::Seed()>;
  void guard_against_rollback(RollbackDetector& detector, Entropy entropy);

  // Makes a bug fail its request and not the process. A bug in replication, or one that keeps
  // occurring without a request, stays fatal. Tests and the simulator must fail on every bug, so
  // they do not call this.
  void survive_bugs() { bugs_.emplace(); }

  // Returns false if the queue is full. The caller must then refuse the request or close the link.
  // Only HttpRequest and LinkBytes can be refused. REQUIRES that exchange ids increase in the order
  // of submission.
  [[nodiscard]] bool submit(Event event);

  // Reconfigures the current Replica and all later ones, and queues a Wake. See
  // Replica::reconfigure(). REQUIRES that no batch is running.
  //
  // A Replica announces its features when a link opens. If they have changed, it is therefore
  // replaced. It first sends the replies that it holds, and gets the answers to its calls, which
  // the next Replica would otherwise repeat.
  void reconfigure(ReplicaConfig config);

  [[nodiscard]] bool idle() const { return queue_.empty(); }
  [[nodiscard]] std::size_t queued() const { return queue_.size(); }

  // Runs one transaction over the queued events, up to the batch limits. Does nothing when idle.
  void run_batch(const crdt::Now& now);

  // The latest time at which the caller must submit a Wake.
  [[nodiscard]] std::optional<crdt::Instant> wake_at() const;

  // Whether changes are refused because the disk is full or the store is failing.
  [[nodiscard]] bool read_only() const { return probe_at_.has_value(); }
  [[nodiscard]] bool has_other_peers() const { return replica_->has_other_peers(); }
  [[nodiscard]] const auto& shared_settings() const { return replica_->shared_settings(); }

 private:
  // An exception or a failed CHECK.
  struct CaughtBug {
    std::exception_ptr exception;
    std::string what;
    std::optional<RequestSummary> request{};  // The one that was being served.
  };

  void take_batch();
  // Moves all but the batch's first `kept` events back to the front of the queue.
  void shorten_batch(std::size_t kept);
  void build(const crdt::Now& now, Replica::Mode mode);
  // Drops the Replica, its links and the exchanges that it owes an answer, and builds a new one.
  void replace_replica(const crdt::Now& now, Replica::Mode mode);
  [[nodiscard]] bool replacement_due(crdt::Instant now);
  void check_clocks(const crdt::Now& now);
  [[nodiscard]] bool abort_if_behind_slack(const crdt::Now& now);
  void begin_epoch(const crdt::Now& now, const std::string& evidence);
  void abandon_batch(const crdt::Now& now);
  void answer_read_only(const crdt::Now& now);
  void probe(const crdt::Now& now);
  Effects step(const crdt::Now& now, crdt::Transaction& txn, const Event& event);
  // Returns nothing after a bug, or if a cached document could not read one of its rows.
  std::optional<Effects> step_all(const crdt::Now& now, crdt::Transaction& txn);
  void note_open_requests(const Effects& effects);
  void recover_from_bug(const crdt::Now& now, CaughtBug bug);
  void recover(const crdt::Now& now, const CommitError& error);
  // REQUIRES a read-only Replica. Replaces it, unless another batch failed within kProbeEvery.
  void resume_writes(const crdt::Now& now);
  // Whether all reads succeeded, both in this transaction and while the Replica was built.
  [[nodiscard]] bool reads_are_reliable() const;
  void discard_unreliable_batch(const crdt::Now& now);
  void notify(Level level, std::string text);

  Store& store_;
  Performer& performer_;
  ReplicaConfig config_;
  crdt::Rng rng_;
  Stopwatch stopwatch_;
  StepObserver observer_;
  RollbackDetector* detector_ = nullptr;
  Entropy entropy_;
  std::unique_ptr<Replica> replica_;
  std::vector<Event> queue_;
  std::vector<Event> batch_;  // The events being processed. Empty between batches.
  ExchangeId newest_exchange_;
  std::optional<crdt::Instant> wake_at_;
  std::optional<crdt::Instant> probe_at_;   // Set while read-only.
  std::optional<crdt::Instant> failed_at_;  // When a batch last failed, except for a full disk.
  bool outdated_ = false;                   // What the Replica announces differs from config_.
  std::optional<crdt::Instant> replace_at_;
  bool built_from_failed_read_ = false;  // A read failed while the Replica was built.

  std::optional<BugHistory> bugs_;   // Set by survive_bugs().
  std::optional<CaughtBug> caught_;  // By the latest step_all().
  std::set<ExchangeId> open_;        // The unanswered requests of earlier batches.
  std::set<ApiCallId> open_calls_;   // The unanswered calls of this Replica.
  ExchangeId last_suspect_;          // Each request up to this one ends its batch.
};

}  // namespace node
