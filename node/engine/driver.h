// Driver: takes many events into one transaction, commits, and only then performs their effects.
//
// This is the group commit, and the rule that keeps a dot from being minted twice: what a crash
// takes back, nobody has seen.
//
// Shape    sans-IO: submit() queues, run_batch() steps the Replica over the queue inside one
//          transaction. The shell (node/server/server.h) calls run_batch once per turn of its event
//          loop; tests and the simulator call it when they please.
// Size     kBatchEventsMax events and some kBatchBytesMax a transaction; kQueueEventsMax waiting,
//          then submit() refuses.
// Errors   a failed commit drops the Replica, its effects and all links; a new Replica is built
//          from the store. The requests of that batch are stepped once more, read-only, in a
//          transaction that is aborted: reads are answered, changes refused with a sentence. A full
//          disk, or a second failure within kProbeEvery, leaves the Replica read-only: links stay
//          down, and a small write is tried every kProbeEvery until one holds. Exchanges that the
//          dropped Replica still owed an answer are given up. Where a Replica wants a new run
//          (Effects::new_epoch), it is replaced after its effects, in the same way. After a
//          suspected VM rollback it is replaced before its next commit (guard_against_rollback).
// Thread   one.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/base/rng.h"
#include "node/core/effects.h"
#include "node/core/event.h"
#include "node/core/store.h"
#include "node/engine/rollback_detector.h"
#include "node/replica/replica.h"

namespace node {

// What performs effects: sockets in production, queues in tests.
class Performer {
 public:
  virtual ~Performer() = default;

  virtual void perform(Effects&& effects) = 0;

  // Every link is gone: the Replica that held their keys is. No LinkClosed is wanted for them.
  virtual void drop_links() = 0;

  // Exchanges below this id that are unanswered or streamed will get nothing more from a Replica:
  // tell those clients to try again. No HttpGone is wanted for them.
  virtual void drop_exchanges(ExchangeId first_kept) = 0;
};

class Driver {
 public:
  static constexpr std::size_t kBatchEventsMax = 512;  // A commit of more gains nothing measurable.
  // Of links, in a transaction: where peers fill a store, its commits are small enough for whoever
  // else waits for the same disk.
  static constexpr std::size_t kBatchBytesMax = 256 << 10;
  static constexpr std::size_t kQueueEventsMax =
      65'536;  // Far above what open connections can hold.
  static constexpr std::chrono::seconds kProbeEvery{2};

  // Throws what Store::begin throws.
  Driver(Store& store, Performer& performer, ReplicaConfig config, const crdt::Rng::Seed& seed,
         const crdt::Now& now);

  // Enables a kEventParsing sample for each valid Slack event. `stopwatch` reads a monotonic clock.
  // It affects nothing but those samples.
  using Stopwatch = std::function<crdt::Instant()>;
  void time_events_with(Stopwatch stopwatch) { stopwatch_ = std::move(stopwatch); }

  // Starts a new epoch whenever `detector` suspects a VM rollback, and seeds every later Replica
  // from `entropy`, whose results must not repeat after a rollback. `detector` must outlive the
  // driver. The caller must call its end_batch() before it waits for events.
  using Entropy = std::function<crdt::Rng::Seed()>;
  void guard_against_rollback(RollbackDetector& detector, Entropy entropy);

  // False when the queue is full: the caller refuses the request or closes the link. Only what
  // carries new work is ever refused; that something has gone always fits. REQUIRES exchange ids
  // that grow in the order of submission.
  [[nodiscard]] bool submit(Event event);

  // Reconfigures the current Replica and all later ones, and queues a Wake. See
  // Replica::reconfigure(). REQUIRES that no batch is running.
  //
  // A Replica announces its webhook endpoints when a link opens. If their names have changed, it is
  // therefore replaced, as soon as it has sent the replies that it holds.
  void reconfigure(ReplicaConfig config);

  [[nodiscard]] bool idle() const { return queue_.empty(); }
  [[nodiscard]] std::size_t queued() const { return queue_.size(); }

  // One transaction over what is queued, as far as the limits go. Does nothing when idle.
  void run_batch(const crdt::Now& now);

  // When a Wake should be submitted, at the latest.
  [[nodiscard]] std::optional<crdt::Instant> wake_at() const;

  // Changes are refused, because the disk is full or the store fails.
  [[nodiscard]] bool read_only() const { return probe_at_.has_value(); }

 private:
  void take_batch();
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
  // Returns nothing if a cached document could not read one of its rows.
  std::optional<Effects> step_all(const crdt::Now& now, crdt::Transaction& txn,
                                  const std::vector<Event>& batch);
  void recover(const crdt::Now& now, const CommitError& error);
  // REQUIRES a read-only Replica. Replaces it, unless another batch failed within kProbeEvery.
  void resume_writes(const crdt::Now& now);
  // Whether what the Replica knows and what this transaction read is what is stored.
  [[nodiscard]] bool reads_are_reliable() const;
  void discard_unreliable_batch(const crdt::Now& now);
  void notify(Level level, std::string text);

  Store& store_;
  Performer& performer_;
  ReplicaConfig config_;
  crdt::Rng rng_;
  Stopwatch stopwatch_;
  RollbackDetector* detector_ = nullptr;
  Entropy entropy_;
  std::unique_ptr<Replica> replica_;
  std::vector<Event> queue_;
  std::vector<Event> batch_;  // Out of the queue, not yet committed; empty between batches.
  ExchangeId newest_exchange_;
  std::optional<crdt::Instant> wake_at_;
  std::optional<crdt::Instant> probe_at_;   // Set while read-only.
  std::optional<crdt::Instant> failed_at_;  // When a batch last failed, except for a full disk.
  bool outdated_ = false;                   // The Replica has other webhook endpoints than config_.
  std::optional<crdt::Instant> replace_at_;
  bool built_from_failed_read_ = false;  // A read failed while the Replica was built.
};

}  // namespace node
