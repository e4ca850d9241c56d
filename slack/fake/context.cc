#include "slack/fake/context.h"

#include <algorithm>
#include <cstdlib>

#include "crdt/document/version_hash.h"

namespace slack::fake {

crdt::Result<crdt::DocumentHandle> Context::document(const std::string& key) {
  const auto found = documents.find(key);
  const crdt::Document* stored = found == documents.end() ? &empty_ : &found->second;
  if (borrowed.second != nullptr && borrowed.first == key) stored = borrowed.second;
  return crdt::DocumentHandle(crdt::DocumentHandle(), stored);
}

std::vector<std::string> Context::document_keys(std::string_view prefix, std::string_view after,
                                                std::size_t count) {
  std::vector<std::string> keys;
  for (const auto& [key, stored] : documents) {
    if (key.starts_with(prefix) && key > after && keys.size() < count) keys.push_back(key);
  }
  return keys;
}

// A caller can replace a document with another one of the same version.
crdt::Result<std::uint64_t> Context::version(const std::string& key) {
  const crdt::DocumentHandle stored = document(key).value();
  return crdt::version_hash(stored->version()) + stored->leaf_sum();
}

crdt::Result<std::optional<crdt::Bytes>> Context::record(crdt::BytesView key) {
  const auto found = records.find(crdt::Bytes(key));
  return found == records.end() ? std::nullopt : std::optional(found->second);
}

crdt::Result<void> Context::scan_records(crdt::BytesView prefix, crdt::BytesView first,
                                         const RecordVisitor& visit) {
  auto next = records.lower_bound(crdt::Bytes(std::max(prefix, first)));
  while (next != records.end() && next->first.starts_with(prefix) &&
         visit(next->first, next->second)) {
    ++next;
  }
  return {};
}

crdt::LocalRows Context::local_rows() { std::abort(); }

crdt::Result<crdt::Edit> Context::edit(const std::string& key, const RequestOrigin& origin) {
  return crdt::Edit(**document(key), self, {origin.id, std::string(origin.user)},
                    {origin.signed_at.time_since_epoch().count()},
                    key == borrowed.first ? previous : crdt::VersionVector());
}

bool Context::commit(const crdt::Change& change) {
  for (const auto& [key, delta] : change.deltas) {
    if (key == borrowed.first || documents[key].apply(delta) == crdt::Applied::kGap) return false;
    decoded_->changed(key);
  }
  for (const crdt::Record& added : change.records) records.emplace(added.key, added.value);
  return true;
}

}  // namespace slack::fake
