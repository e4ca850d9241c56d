// Repository's half that takes apart what one run wrote twice (crdt/document/fork.h).
//
// Laws     afterwards the store is one that was rolled back to what peers know, and on which
//          another run wrote since: tests/gossip/peer/compare_test.cc.
#include <tuple>
#include <utility>

#include "crdt/base/checksum.h"
#include "crdt/document/fork.h"
#include "crdt/repository/keyspace.h"
#include "crdt/repository/repository.h"

namespace crdt {

void Repository::ascribe(const std::map<std::string, std::uint64_t>& behind, std::uint64_t since,
                         ReplicaId anew) {
  walk_.reset();  // What it has counted moves.
  // A record of a run's own has its id behind the kind.
  const Bytes id = big_endian(run_.value);
  std::vector<Bytes> own;
  std::ignore = scan_log(since - 1, [&](std::uint64_t, const LogRow& row) {
    for (const Bytes& key : row.records) {
      if (key.size() > id.size() && key.compare(1, id.size(), id) == 0) own.push_back(key);
    }
    return true;
  });
  for (const auto& [key, counter] : behind) ascribe(key, counter, anew);
  for (const Bytes& key : own) ascribe_record(key, anew);
}

void Repository::ascribe(const std::string& key, std::uint64_t behind, ReplicaId anew) {
  const Result<Cached*> loaded = load(key);
  if (!loaded || (*loaded)->document.context().of(run_) <= behind) return;
  Cached& cached = **loaded;
  const std::uint64_t before = digest_of(key, cached.document);
  cached.document = ascribed(cached.document, run_, behind, anew);
  cached.seq = head_ + 1;
  cached.previous = {};
  replace(key, cached);
  account(keyspace::document_begin(key), before, digest_of(key, cached.document));
  append(LogRow{{}, {key}, {}, {}});
}

void Repository::ascribe_record(const Bytes& key, ReplicaId anew) {
  const Result<std::optional<Bytes>> value = record(key);
  if (!value || !*value) return;
  const Bytes id = big_endian(anew.value);
  const Bytes renamed = Bytes(key).replace(1, id.size(), id);
  txn_->put(keyspace::record(renamed), seal_value(**value));
  txn_->erase(keyspace::record(key));
  account(keyspace::record(key), digest_of(key, **value), 0);
  account(keyspace::record(renamed), 0, digest_of(renamed, **value));
  append(LogRow{{}, {}, {renamed}, {}});
}

void Repository::disown_run(BytesView witness) { txn_->put(keyspace::put_back(), witness); }

// Whether the run that begins is the first after one that was disowned.
bool Repository::take_disowned() {
  const auto witness = txn_->get(keyspace::put_back());
  witness_ = witness.value_or("");
  if (!witness) return false;
  txn_->erase(keyspace::put_back());
  for (const auto& [peer, cursor] : cursors()) txn_->erase(keyspace::cursor(peer));
  return true;
}

}  // namespace crdt
