#include "node/backup/token_check.h"

#include "crdt/base/checksum.h"
#include "crdt/repository/keyspace.h"
#include "crdt/repository/repository.h"
#include "node/state/keyring.h"
#include "slack/runtime/feature/documents.h"
#include "slack/workspace/feature/sealed_values.h"
#include "slack/workspace/feature/token_store.h"

namespace node {

void TokenCheck::read(crdt::BytesView key, crdt::BytesView value) {
  if (key.starts_with(crdt::keyspace::records()) &&
      crdt::keyspace::tail_of(key).starts_with(gossip::kShareKind)) {
    const auto content = crdt::verify_checksum(value);
    if (auto share = content ? gossip::share_from_value(*content) : std::nullopt)
      shares_.push_back(*std::move(share));
  }
  if (bytes_ > kSampleBytesMax || !key.starts_with(crdt::keyspace::documents()) ||
      !slack::documents::kSlackToken.has(crdt::keyspace::tail_of(key))) {
    return;
  }
  const std::string document(crdt::keyspace::document_of(key));
  if (!crdt::keyspace::valid_document_key(document)) return;
  txn_.put(key, value);
  documents_.insert(document);
  bytes_ += key.size() + value.size();
}

TokenCount TokenCheck::count(const gossip::Config& keys) {
  gossip::Keyring keyring(keys);
  for (const crdt::Record& share : shares_) keyring.add(share);
  std::set<gossip::SecretId> locked;
  for (const crdt::Record& share : shares_) {
    if (const auto id = gossip::secret_id_of(share); !keyring.contains(id)) locked.insert(id);
  }
  const slack::Vault vault = vault_of(keyring, keys);
  crdt::Repository repository;
  repository.use(txn_);
  TokenCount count{.locked_secrets = locked.size()};
  if (!repository.open()) return count;
  for (const std::string& key : documents_) {
    const auto document = repository.document(key);
    if (!document) continue;
    // See slack/workspace/feature/token_store.cc.
    for (const crdt::Leaf* leaf : slack::sealed_values(**document, "token")) {
      if (leaf->value.empty()) continue;
      ++count.stored;
      if (vault.decrypt(key, leaf->value)) ++count.decrypted;
    }
  }
  return count;
}

}  // namespace node
