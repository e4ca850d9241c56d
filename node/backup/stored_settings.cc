#include "node/backup/stored_settings.h"

#include "crdt/repository/keyspace.h"
#include "crdt/repository/repository.h"
#include "node/admin/config_key.h"
#include "node/backup/file.h"
#include "node/disk/store_marker.h"
#include "node/engine/memory_store.h"
#include "node/state/stored_documents.h"
#include "slack/runtime/derived/settings_copy.h"
#include "slack/runtime/feature/documents.h"

namespace node {

crdt::Result<SettingsInBackup> read_settings_in_backup(const NamedFile& file) {
  MemoryStore store;
  crdt::Transaction& txn = store.begin();
  const crdt::Bytes prefix = crdt::keyspace::documents().append(slack::documents::kShared.prefix);
  const auto summary = read_backup(file, [&](crdt::BytesView key, crdt::BytesView value) {
    if (key.starts_with(prefix)) txn.put(key, value);
    return crdt::Result<void>();
  });
  if (!summary) return summary.error();
  if (const auto known = check_store_format(file.name, summary->header.store_format); !known)
    return known.error();
  crdt::Repository repository;
  repository.use(txn);
  if (const auto opened = repository.open(); !opened) return opened.error();
  StoredDocuments documents(repository);
  const auto settings = slack::stored_settings(documents);
  if (!settings) return crdt::Error(file.name + ": " + settings.error().message);
  return SettingsInBackup{summary->header.made_at, **settings};
}

}  // namespace node
