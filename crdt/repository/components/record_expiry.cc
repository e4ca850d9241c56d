#include "crdt/repository/components/record_expiry.h"

#include <algorithm>

#include "crdt/repository/document_rows.h"
#include "crdt/repository/keyspace.h"

namespace crdt {

void RecordExpiry::open(Transaction& txn) {
  const Result<LoadedDocument> loaded = read_document(txn, std::string(kCutoffKey));
  if (loaded) cutoff_.join(RetentionCutoff(loaded->document));
}

bool RecordExpiry::follow(const std::string& key, const Document& document) {
  return key == kCutoffKey && cutoff_.join(RetentionCutoff(document));
}

bool RecordExpiry::expired(BytesView key, BytesView value) const {
  if (cutoff_.empty() || !origin_of_) return false;
  const std::optional<RecordOrigin> origin = origin_of_(key, value);
  return origin && cutoff_.has_expired(*origin);
}

void RecordExpiry::purge(Transaction& txn, const std::vector<Bytes>& keys) {
  for (const Bytes& key : keys) txn.erase(keyspace::record(key));
  purged_ += keys.size();
}

void RecordExpiry::lower(std::optional<WallTime>& oldest, BytesView key, BytesView value) const {
  const auto origin = origin_of_ ? origin_of_(key, value) : std::nullopt;
  if (origin) oldest = std::min(oldest.value_or(origin->made), origin->made);
}

}  // namespace crdt
