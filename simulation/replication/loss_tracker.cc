#include "simulation/replication/loss_tracker.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "crdt/base/byte_io.h"
#include "crdt/repository/keyspace.h"
#include "crdt/repository/repository.h"
#include "slack/domain/incident/model/events.h"
#include "slack/runtime/feature/timeline_key.h"

namespace simulation {
namespace {

// Returns the store's latest epoch and the head of its log.
crdt::Cursor end_of_log(node::Store& store) {
  crdt::Repository repository;
  crdt::Transaction& txn = store.begin();
  repository.use(txn);
  std::ignore = repository.open();  // The head is known even if its row is corrupt.
  crdt::Cursor end{{}, repository.head()};
  if (const auto last = txn.last_key(crdt::keyspace::epochs(), crdt::keyspace::epochs_end())) {
    crdt::ByteReader key(crdt::keyspace::tail_of(*last));
    std::ignore = key.number();  // The ordinal.
    std::ignore = key.number();  // The first row.
    end.epoch = {key.number()};
  }
  store.abort();
  return end;
}

}  // namespace

void LossTracker::store_lost(const StoreView& view, const std::vector<Outline>& others) {
  for (const auto& [key, document] : view.documents) {
    crdt::VersionVector elsewhere;
    for (const Outline& other : others) {
      const auto version = other.versions.find(key);
      if (version != other.versions.end()) elsewhere.join(version->second);
    }
    if (!elsewhere.covers(document.version)) documents_.lost.insert(key);
  }
  for (const auto& [key, value] : view.timeline) {
    const auto holds = [&at = key](const Outline& other) { return other.activities.contains(at); };
    if (slack::incident::is_activity(value) && std::ranges::none_of(others, holds)) {
      documents_.lost.emplace(slack::timeline_document(key));
    }
  }
}

void LossTracker::row_corrupted(NodeIndex node, crdt::BytesView row) {
  corrupted_.insert(node);
  if (row.starts_with(crdt::keyspace::documents())) {
    documents_.corrupted.emplace(crdt::keyspace::document_of(row));
  } else {
    corrupted_outside_documents_.insert(node);
  }
}

void LossTracker::hidden_rollback(NodeIndex node, Machine& machine, const Outline& before) {
  restored_.insert(node);
  if (!machine.running()) return;
  Continuation continuation{&machine, machine.process().epoch(), end_of_log(machine.store()), {}};
  const crdt::ReplicaId epoch = continuation.read.epoch;
  Outline restored = outline_of(machine.store());
  for (const auto& [key, version] : before.versions) {
    if (version.of(epoch) > restored.versions[key].of(epoch)) continuation.written.insert(key);
  }
  continuations_.push_back(std::move(continuation));
}

void LossTracker::poll() {
  for (Continuation& continuation : continuations_) read_log(continuation);
  std::erase_if(continuations_, [](const Continuation& continuation) {
    return continuation.machine->process().epoch() != continuation.process_epoch;
  });
}

// Any new row reuses a log position, so that peers can skip the changes of either history.
void LossTracker::read_log(Continuation& continuation) {
  node::Store& store = continuation.machine->store();
  crdt::Repository repository;
  repository.use(store.begin());
  std::ignore = repository.open();
  // No row is usable once the process has noticed the fork and voided its epoch.
  const std::uint64_t usable = repository.usable({continuation.read.epoch, UINT64_MAX});
  const std::uint64_t end = usable == 0 ? repository.head() : usable;
  const auto visit = [&](std::uint64_t seq, const crdt::LogRow& row) {
    if (seq > end) return false;
    continuation.read.seq = seq;
    has_fork_ = true;
    documents_.forked.merge(continuation.written);
    if (row.source.epoch == continuation.read.epoch) {
      documents_.forked.insert(row.documents.begin(), row.documents.end());
    }
    return true;
  };
  std::ignore = repository.scan_log(continuation.read.seq, visit);
  store.abort();
}

}  // namespace simulation
