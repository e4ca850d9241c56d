#include "crdt/repository/components/repairer.h"

#include <algorithm>
#include <cstdint>
#include <vector>

#include "crdt/base/check.h"
#include "crdt/repository/document_rows.h"
#include "crdt/repository/keyspace.h"
#include "crdt/repository/store_digest.h"

namespace crdt {
namespace {

bool all_answered(const std::set<Bytes>& peers, const std::set<Bytes>& answered) {
  return std::includes(answered.begin(), answered.end(), peers.begin(), peers.end());
}

// Writes the leaves that `document` does not cover into it, with new dots of `self`.
void salvage(Document& document, const std::vector<Leaf>& leaves, ReplicaId self) {
  Delta delta{document.version(), {}, {}, {}};
  std::uint64_t counter = document.version().of(self);
  for (const Leaf& leaf : leaves) {
    if (document.version().covers(leaf.dot)) continue;
    delta.written.push_back(leaf);
    delta.written.back().dot = Dot{self, ++counter};
  }
  if (delta.written.empty()) return;
  delta.advance.advance(self, counter);
  CHECK(document.apply(delta) == Applied::kApplied);
}

}  // namespace

void Repairer::receive_document(Transaction& txn, const std::string& key, const Bytes& peer,
                                const std::set<Bytes>& peers, const Fragment* copy) {
  if (!corruption_.documents().contains(key)) return;
  // A partial copy answers a request from before the corruption was detected.
  if (corruption_.is_unreadable(key) && copy != nullptr && !copy->requester.empty()) return;
  corruption_.add_answer(txn, key, peer, copy);
  advance_document(txn, key, peers);
}

void Repairer::receive_record_miss(Transaction& txn, const Bytes& key, const Bytes& peer,
                                   const std::set<Bytes>& peers) {
  if (!corruption_.records().contains(key)) return;
  corruption_.add_record_answer(key, peer);
  if (all_answered(peers, corruption_.records().at(key))) give_up_record(txn, key);
}

void Repairer::reconsider(Transaction& txn, const std::set<Bytes>& peers) {
  std::vector<std::string> documents;
  for (const auto& [key, state] : corruption_.documents()) documents.push_back(key);
  for (const std::string& key : documents) advance_document(txn, key, peers);
  std::vector<Bytes> records;
  for (const auto& [key, answered] : corruption_.records()) {
    if (all_answered(peers, answered)) records.push_back(key);
  }
  for (const Bytes& key : records) give_up_record(txn, key);
}

void Repairer::advance_document(Transaction& txn, const std::string& key,
                                const std::set<Bytes>& peers) {
  const CorruptDocument& state = corruption_.documents().at(key);
  const bool last_answer = all_answered(peers, state.answered);
  if (!state.repaired) {
    const VersionVector& gathered = state.gathered.version();
    const bool complete = gathered.covers(state.known) && !gathered.empty();
    if (!complete && !last_answer) return;
    if ((!complete || state.header_lost) && state.found_in == epochs_.current()) {
      epochs_.request_new();
      return;
    }
    rebuild_document(txn, key, complete);
  }
  if (last_answer) corruption_.stop_tracking(txn, key);
}

void Repairer::rebuild_document(Transaction& txn, const std::string& key, bool complete) {
  const DocumentRemains remains = read_document_remains(txn, key);
  Document document = corruption_.take_gathered(key);
  salvage(document, remains.intact, epochs_.current());
  documents_.rewrite(txn, key, document, log_.head() + 1);
  if (expiry_.follow(key, document)) digest_.invalidate(txn);
  if (document.empty()) {
    digest_.remove_corrupt(txn, keyspace::document_begin(key));
  } else {
    digest_.replace_corrupt(txn, keyspace::document_begin(key), document_hash(key, document));
    log_.append(txn, LogRow{{}, {key}, {}, digest_.digest(), {}});
  }
  corruption_.document_repaired(txn, key, complete, remains.lost_groups);
}

void Repairer::give_up_record(Transaction& txn, const Bytes& key) {
  const Bytes row = keyspace::record(key);
  txn.erase(row);
  digest_.remove_corrupt(txn, row);
  corruption_.record_lost(key);
}

}  // namespace crdt
