#include "node/backup/token_check.h"

#include "crdt/repository/keyspace.h"
#include "crdt/repository/repository.h"
#include "slack/workspace/feature/token_store.h"
#include "slack/workspace/feature/vault.h"

namespace node {

void TokenCheck::read(crdt::BytesView key, crdt::BytesView value) {
  if (bytes_ > kSampleBytesMax || !key.starts_with(crdt::keyspace::documents()) ||
      !crdt::keyspace::tail_of(key).starts_with(slack::kTokenKeyPrefix)) {
    return;
  }
  const std::string document(crdt::keyspace::document_of(key));
  if (!crdt::keyspace::valid_document_key(document)) return;
  txn_.put(key, value);
  documents_.insert(document);
  bytes_ += key.size() + value.size();
}

TokenCount TokenCheck::count(crdt::BytesView cluster_secret) {
  const slack::Vault vault(cluster_secret);
  crdt::Repository repository;
  repository.use(txn_);
  TokenCount count;
  if (!repository.open()) return count;
  for (const std::string& key : documents_) {
    const auto document = repository.document(key);
    if (!document) continue;
    for (const crdt::Leaf& leaf :
         (*document)->at("token")) {  // See slack/workspace/feature/token_store.cc.
      ++count.stored;
      if (vault.decrypt(key, leaf.value)) ++count.decrypted;
    }
  }
  return count;
}

}  // namespace node
