#include "node/engine/driver.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "crdt/base/check.h"
#include "crdt/base/deadline.h"
#include "crdt/base/injected_bugs.h"
#include "crdt/base/throwing_checks.h"
#include "crdt/document/row_source.h"
#include "slack/base/text/media_type.h"
#include "slack/features.h"
#include "slack/workspace/inbound/http.h"
#include "slack/workspace/inbound/socket_mode.h"

namespace node {
namespace {

// The driver writes this row only to test whether writes succeed. It sorts after all keys of
// crdt/repository/keyspace.h.
constexpr crdt::BytesView kProbeKey = "~probe";

// How long open calls and requests, such as one with ?wait=all, can delay a Replica's replacement.
// It allows for a provider's timeout, for the other peers' replacements, and for redialling them.
constexpr std::chrono::seconds kReplacementDelayMax{10};

bool announces_the_same(const ReplicaConfig& a, const ReplicaConfig& b) {
  return slack::has_same_features(a.app, b.app) && a.slack_calls == b.slack_calls &&
         a.app.has_slack == b.app.has_slack && a.app.oauth() == b.app.oauth();
}

bool is_about_a_link(const Event& event) {
  return std::holds_alternative<LinkOpened>(event) || std::holds_alternative<LinkBytes>(event) ||
         std::holds_alternative<LinkClosed>(event) || std::holds_alternative<DialFailed>(event);
}

bool is_about_an_exchange(const Event& event) {
  return std::holds_alternative<HttpRequest>(event) || std::holds_alternative<HttpGone>(event);
}

// Features finish requests in the answers to their calls, and at the end of a batch.
bool may_serve_a_request(const Event& event) {
  return !is_about_a_link(event) && !std::holds_alternative<Wake>(event);
}

// Commands and interactions are forms. Only the Events API sends JSON.
bool is_events_api_request(const Event& event) {
  const auto* request = std::get_if<HttpRequest>(&event);
  if (request == nullptr) return false;
  if (request->listener == Listener::kSocket) return request->target == slack::kEventEnvelope;
  return request->listener == Listener::kPublic &&
         slack::is_media_type(request->content_type, kJson) &&
         slack::is_slack_path(request->target);
}

}  // namespace

Driver::Driver(Store& store, Performer& performer, ReplicaConfig config,
               const crdt::Rng::Seed& seed, const crdt::Now& now)
    : store_(store), performer_(performer), config_(std::move(config)), rng_(seed) {
  build(now, Replica::Mode::kReadWrite);
}

void Driver::guard_against_rollback(RollbackDetector& detector, Entropy entropy) {
  detector_ = &detector;
  entropy_ = std::move(entropy);
}

bool Driver::submit(Event event) {
  const auto* request = std::get_if<HttpRequest>(&event);
  const bool is_work = request != nullptr || std::holds_alternative<LinkBytes>(event);
  if (is_work && queue_.size() >= kQueueEventsMax) return false;
  if (request != nullptr) {
    CHECK(request->exchange > newest_exchange_);
    newest_exchange_ = request->exchange;
  }
  // Later Replicas must be draining too.
  if (std::holds_alternative<Draining>(event)) config_.draining = true;
  queue_.push_back(std::move(event));
  return true;
}

void Driver::reconfigure(ReplicaConfig config) {
  config.draining = config_.draining;
  outdated_ = outdated_ || !announces_the_same(config, config_);
  config_ = config;
  if (outdated_) config.reply_hold_max = std::chrono::milliseconds(0);
  replica_->reconfigure(config);
  queue_.emplace_back(Wake{});
}

bool Driver::replacement_due(crdt::Instant now) {
  if (!outdated_) return false;
  if (!replace_at_) replace_at_ = now + config_.reply_hold_max.value_or(kReplyHoldNear);
  const bool is_quiet = open_.empty() && open_calls_.empty();
  const crdt::Instant due = is_quiet ? *replace_at_ : *replace_at_ + kReplacementDelayMax;
  keep_earliest(wake_at_, due);
  return now >= due;
}

std::optional<crdt::Instant> Driver::wake_at() const {
  if (!probe_at_) return wake_at_;
  return wake_at_ ? std::min(*wake_at_, *probe_at_) : *probe_at_;
}

void Driver::take_batch() {
  // Usually the whole queue fits. The vectors are then swapped, and both keep their capacity.
  std::size_t bytes = 0;
  bool has_suspect = false;
  auto end = queue_.begin();
  for (std::size_t count = 0; end != queue_.end(); ++end, ++count) {
    if (count == kBatchEventsMax || bytes >= kBatchBytesMax || has_suspect) break;
    if (const auto* link = std::get_if<LinkBytes>(&*end)) bytes += link->bytes.size();
    const auto* request = std::get_if<HttpRequest>(&*end);
    has_suspect = request != nullptr && request->exchange <= last_suspect_;
  }
  if (end == queue_.end()) return batch_.swap(queue_);
  batch_.assign(std::make_move_iterator(queue_.begin()), std::make_move_iterator(end));
  queue_.erase(queue_.begin(), end);
}

void Driver::shorten_batch(std::size_t kept) {
  const auto rest = batch_.begin() + static_cast<std::ptrdiff_t>(kept);
  queue_.insert(queue_.begin(), std::make_move_iterator(rest),
                std::make_move_iterator(batch_.end()));
  batch_.erase(rest, batch_.end());
}

void Driver::run_batch(const crdt::Now& now) {
  if (queue_.empty()) return;
  check_clocks(now);
  if (probe_at_ && now.steady >= *probe_at_) probe(now);
  if (built_from_failed_read_)
    replace_replica(now, Replica::Mode::kReadOnly);  // Reads may work now.
  CHECK(batch_.empty());
  take_batch();
  crdt::Transaction& txn = store_.begin();
  std::optional<Effects> stepped = step_all(now, txn);
  if (caught_) return recover_from_bug(now, *std::exchange(caught_, std::nullopt));
  if (!stepped) return abandon_batch(now);
  Effects effects = *std::move(stepped);
  if (abort_if_behind_slack(now)) return;
  if (crdt::injected(crdt::Bug::kEffectsBeforeCommit)) {
    Effects early = std::exchange(effects, Effects{});
    effects.wake_at = early.wake_at;
    performer_.perform(std::move(early));
  }
  if (read_only()) {
    const bool reliable = reads_are_reliable();
    store_.abort();
    if (!reliable) return discard_unreliable_batch(now);
  } else if (const auto committed = store_.commit(); !committed) {
    if (crdt::injected(crdt::Bug::kAnswerOfFailedCommit)) {
      batch_.clear();
      performer_.perform({.replies = std::move(effects.replies)});
    }
    recover(now, committed.error());
    return;
  }
  note_open_requests(effects);
  wake_at_ = effects.wake_at;
  const bool new_epoch = effects.new_epoch;
  performer_.perform(std::move(effects));
  batch_.clear();
  if (read_only()) return;
  if (new_epoch) return replace_replica(now, Replica::Mode::kReadWrite);
  if (replacement_due(now.steady)) {
    performer_.perform(replica_->release_replies());
    const bool was_ready = replica_->takes_alerts();
    replace_replica(now, Replica::Mode::kReadWrite);
    if (was_ready) replica_->skip_start_wait();
    return;
  }
  if (!queue_.empty()) return;
  if (const auto worked = store_.do_idle_work(); !worked) recover(now, worked.error());
}

// A snapshot taken after this check is harmless. The batch is deterministic, so the resumed process
// repeats it exactly, and the next check finds the gap.
void Driver::check_clocks(const crdt::Now& now) {
  if (detector_ == nullptr) return;
  const auto evidence = detector_->begin_batch(now);
  if (!evidence || read_only()) return;  // A read-only Replica is replaced before any write.
  performer_.perform(replica_->release_replies());
  begin_epoch(now, *evidence);
}

// Only the Replica can authenticate a timestamp, so the batch has already been stepped. Its events
// return to the queue for the next Replica.
bool Driver::abort_if_behind_slack(const crdt::Now& now) {
  const auto timestamp = replica_->take_slack_time();
  if (detector_ == nullptr || !timestamp) return false;
  const auto evidence = detector_->check_slack_time(now, *timestamp);
  if (!evidence || read_only()) return false;
  store_.abort();
  shorten_batch(0);
  begin_epoch(now, *evidence);
  return true;
}

void Driver::begin_epoch(const crdt::Now& now, const std::string& evidence) {
  notify(Level::kInfo,
         evidence + "; starting a new epoch in case this machine was restored from a snapshot");
  replace_replica(now, Replica::Mode::kReadWrite);
}

Effects Driver::step(const crdt::Now& now, crdt::Transaction& txn, const Event& event) {
  if (const auto* request = std::get_if<HttpRequest>(&event); request != nullptr && bugs_) {
    if (auto refusal = bugs_->refusal(now.steady, *request)) {
      Effects effects;
      effects.replies.push_back(*std::move(refusal));
      return effects;
    }
  }
  const crdt::ThrowingChecks checks(bugs_ && may_serve_a_request(event));
  if (!stopwatch_ || !is_events_api_request(event)) return replica_->step(now, txn, event);
  const crdt::Instant start = stopwatch_();
  Effects effects = replica_->step(now, txn, event);
  const std::chrono::duration<double, std::milli> elapsed = stopwatch_() - start;
  // Anyone can send an unsigned request, so rejected ones must not fill the CSV.
  const auto rejected = [](const HttpReply& reply) { return reply.status / 100 == 4; };
  if (std::ranges::none_of(effects.replies, rejected)) {
    effects.samples.push_back({slack::Metric::kEventParsing, elapsed.count()});
  }
  return effects;
}

std::optional<Effects> Driver::step_all(const crdt::Now& now, crdt::Transaction& txn) {
  Effects effects;
  std::size_t count = 0;
  try {
    for (std::size_t bytes = 0; count < batch_.size() && bytes < kBatchReplyBytesMax; ++count) {
      Effects more = step(now, txn, batch_[count]);
      for (const HttpReply& reply : more.replies) bytes += reply.body.size();
      effects.append(std::move(more));
      if (observer_) observer_(batch_[count]);
    }
    shorten_batch(count);
    effects.append(step(now, txn, BatchEnd{}));
    if (observer_) observer_(BatchEnd{});
  } catch (const crdt::UnreadableRow& error) {
    notify(Level::kError, std::string(error.what()) + "; reloading from the store");
    return std::nullopt;
  } catch (const std::exception& error) {
    const Event event = count < batch_.size() ? batch_[count] : Event(BatchEnd{});
    if (!bugs_ || !may_serve_a_request(event)) throw;
    caught_ = CaughtBug{std::current_exception(), error.what(), replica_->interrupted_request()};
    if (const auto* request = std::get_if<HttpRequest>(&event))
      caught_->request = summarize_request(*request);
    return std::nullopt;
  }
  return effects;
}

void Driver::note_open_requests(const Effects& effects) {
  for (const Event& event : batch_) {
    if (const auto* request = std::get_if<HttpRequest>(&event)) open_.insert(request->exchange);
    if (const auto* gone = std::get_if<HttpGone>(&event)) open_.erase(gone->exchange);
    if (const auto* answer = std::get_if<ApiAnswer>(&event)) open_calls_.erase(answer->call);
    if (const auto* answer = std::get_if<PostAnswer>(&event)) open_calls_.erase(answer->call);
  }
  for (const HttpReply& reply : effects.replies) open_.erase(reply.exchange);
  for (const ApiCall& call : effects.calls) open_calls_.insert(call.call);
  for (const PostCall& post : effects.posts) open_calls_.insert(post.call);
}

void Driver::recover_from_bug(const crdt::Now& now, CaughtBug bug) {
  store_.abort();
  const HttpRequest* last = nullptr;
  for (const Event& event : batch_) {
    if (const auto* request = std::get_if<HttpRequest>(&event)) last = request;
  }
  if (!bug.request && open_.empty()) {
    if (last == nullptr && !bugs_->add_without_request(now.steady))
      std::rethrow_exception(bug.exception);
    if (last != nullptr && last->exchange <= last_suspect_) bug.request = summarize_request(*last);
  }
  if (!bug.request && last != nullptr) last_suspect_ = std::max(last_suspect_, last->exchange);
  Effects effects;
  effects.notices.push_back({Level::kError, bug.request ? bug.request->uuid : Uuid{},
                             "bug: " + (bug.request ? bug.request->line : "background work") +
                                 " failed: " + bug.what + "; reloading from the store"});
  if (bug.request) {
    effects.replies.push_back(bugs_->add(now.steady, *bug.request));
    std::erase_if(batch_, [failed = bug.request->exchange](const Event& event) {
      const auto* request = std::get_if<HttpRequest>(&event);
      return request != nullptr && request->exchange == failed;
    });
  }
  performer_.perform(std::move(effects));
  shorten_batch(0);
  replace_replica(now, read_only() ? Replica::Mode::kReadOnly : Replica::Mode::kReadWrite);
}

// The next Replica has an empty cache, so it reads the whole document and starts its repair.
void Driver::abandon_batch(const crdt::Now& now) {
  store_.abort();
  if (read_only()) return discard_unreliable_batch(now);
  answer_read_only(now);
  resume_writes(now);
}

void Driver::build(const crdt::Now& now, Replica::Mode mode) {
  if (entropy_) rng_ = crdt::Rng(entropy_());
  crdt::Rng::Seed seed{};
  rng_.fill(seed);
  CHECK(replica_ == nullptr);
  crdt::Transaction& txn = store_.begin();
  replica_ = std::make_unique<Replica>(config_, seed, now, txn, mode);
  outdated_ = false;
  replace_at_.reset();
  wake_at_ = now.steady;
  built_from_failed_read_ = !store_.reads_ok();
  if (mode == Replica::Mode::kReadOnly) {
    store_.abort();
    if (!probe_at_) probe_at_ = now.steady + kProbeEvery;
    return;
  }
  if (const auto committed = store_.commit(); !committed) {
    replica_.reset();
    notify(Level::kError, "changes are refused: " + committed.error().message);
    build(now, Replica::Mode::kReadOnly);
    return;
  }
  probe_at_.reset();
}

void Driver::replace_replica(const crdt::Now& now, Replica::Mode mode) {
  replica_.reset();
  open_.clear();
  open_calls_.clear();
  performer_.drop_links();
  std::erase_if(queue_, is_about_a_link);
  // What still waits in the batch or the queue will be stepped by the next Replica.
  ExchangeId first_kept{newest_exchange_.value + 1};
  const auto keep = [&first_kept](const Event& event) {
    const auto* request = std::get_if<HttpRequest>(&event);
    if (request != nullptr) first_kept = std::min(first_kept, request->exchange);
  };
  std::for_each(batch_.begin(), batch_.end(), keep);
  std::for_each(queue_.begin(), queue_.end(), keep);
  performer_.drop_exchanges(first_kept);
  build(now, mode);
}

void Driver::probe(const crdt::Now& now) {
  probe_at_ = now.steady + kProbeEvery;
  store_.begin().put(kProbeKey, "can this be written?");
  if (!store_.commit()) return;
  replace_replica(now, Replica::Mode::kReadWrite);
  if (!read_only()) notify(Level::kInfo, "the store is writable again; changes are accepted");
}

void Driver::recover(const crdt::Now& now, const CommitError& error) {
  const bool full = error.kind == CommitFailure::kDiskFull;
  notify(Level::kError, std::string("a commit failed ") +
                            (full ? "and was not stored: " : "and may or may not be stored: ") +
                            error.message);
  if (crdt::injected(crdt::Bug::kMemoryKept)) return batch_.clear();
  answer_read_only(now);
  if (!full) resume_writes(now);  // The store was reopened, which may already have helped.
}

// A new Replica repeats the work that failed, so repeated failures must wait for the next probe.
void Driver::resume_writes(const crdt::Now& now) {
  const auto previous = std::exchange(failed_at_, now.steady);
  if (previous && now.steady < *previous + kProbeEvery) return;
  replace_replica(now, Replica::Mode::kReadWrite);
}

// Replaces the Replica with a read-only one, which answers the requests of the failed batch.
void Driver::answer_read_only(const crdt::Now& now) {
  std::erase_if(batch_, [](const Event& event) { return !is_about_an_exchange(event); });
  replace_replica(now, Replica::Mode::kReadOnly);
  if (batch_.empty()) return;
  std::optional<Effects> effects = step_all(now, store_.begin());
  if (caught_) return recover_from_bug(now, *std::exchange(caught_, std::nullopt));
  const bool reliable = effects && reads_are_reliable();
  store_.abort();
  if (!reliable) return discard_unreliable_batch(now);
  note_open_requests(*effects);
  performer_.perform(*std::move(effects));
  batch_.clear();
}

bool Driver::reads_are_reliable() const {
  return (store_.reads_ok() && !built_from_failed_read_) ||
         crdt::injected(crdt::Bug::kMisreadBelieved);
}

// A read has failed, and the Replica may have cached a wrong result. Drops it and its replies.
void Driver::discard_unreliable_batch(const crdt::Now& now) {
  batch_.clear();
  replace_replica(now, Replica::Mode::kReadOnly);
  wake_at_ = now.steady + kProbeEvery;  // Avoids a busy loop while reads keep failing.
}

void Driver::notify(Level level, std::string text) {
  Effects effects;
  effects.notices.push_back({level, Uuid{}, std::move(text)});
  performer_.perform(std::move(effects));
}

}  // namespace node
