#include "gossip/recovery/repairer.h"

#include <utility>

namespace gossip {

void Repairer::request(Link& link) {
  if (repairs_.documents().empty() && repairs_.records().empty()) return;
  const crdt::Bytes peer = link.store_key();
  Requests& open = states_[link.id];
  Want want;
  for (const auto& [key, corruption] : repairs_.documents()) {
    if (open.documents.size() >= kRequestsMax) break;
    if (corruption.answered.contains(peer) || open.documents.contains(key)) continue;
    crdt::VersionVector version;  // Empty while nothing of the document can be trusted.
    if (corruption.repaired) {
      const auto document = repository_.document(key);
      if (!document) continue;  // It is corrupt again. The next batch requests it.
      version = (*document)->version();
    }
    want.documents.push_back({key, std::move(version)});
    open.documents.insert(key);
  }
  for (const auto& [key, lacking] : repairs_.records()) {
    if (!lacking.contains(peer) && open.records.insert(key).second) want.records.push_back(key);
  }
  link.request(std::move(want));
}

void Repairer::on_document(const Link& link, const std::string& key,
                           const crdt::Fragment* fragment) {
  states_[link.id].documents.erase(key);
  repairs_.receive_document(key, link.store_key(), sources(), fragment);
}

void Repairer::on_merge_failed(const Link& link, const std::string& key) {
  states_[link.id].documents.erase(key);
  repairs_.ask_again(key, link.store_key());
}

bool Repairer::on_record(const Link& link, const crdt::Bytes& key) {
  return states_[link.id].records.erase(key) > 0;
}

void Repairer::on_record_lacking(const Link& link, const crdt::Bytes& key) {
  if (on_record(link, key)) repairs_.receive_record_miss(key, link.store_key(), sources());
}

bool Repairer::unreadable(const std::string& key) const {
  const auto corruption = repairs_.documents().find(key);
  return corruption != repairs_.documents().end() && !corruption->second.repaired;
}

std::set<crdt::Bytes> Repairer::sources() const {
  std::set<crdt::Bytes> keys;
  for (const RemotePeer* peer : peers_.neighbors()) keys.emplace(view_of(peer->key().bytes));
  return keys;
}

}  // namespace gossip
