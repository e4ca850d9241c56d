#include "slack/domain/alert/index.h"

#include "slack/domain/incident/model/incident.h"

namespace slack::alerts {
namespace {

constexpr std::string_view kIndexCompleteRow = "complete";

std::string row_prefix(const std::string& incident) { return "i " + incident + ' '; }

}  // namespace

void AlertIndex::add(const Row& row) const {
  context_.local_rows().put(row_prefix(row.incident) + row.key, "");
}

void AlertIndex::remove(const Row& row) const {
  context_.local_rows().erase(row_prefix(row.incident) + row.key);
}

std::vector<AlertIndex::Row> AlertIndex::rows_of(const ChannelId& incident) const {
  std::vector<ChannelId> parts;
  if (!incident.is_service()) {
    if (const auto document = context_.document(incident.incident_key()))
      parts = sources_of(**document);
  }
  parts.push_back(incident);
  std::vector<Row> rows;
  for (const ChannelId& part : parts) {
    const std::string name = part.name();
    const std::string prefix = row_prefix(name);
    context_.local_rows().scan(prefix, {}, [&](crdt::BytesView key, const auto&) {
      rows.push_back({name, std::string(key.substr(prefix.size()))});
      return true;
    });
  }
  return rows;
}

std::vector<std::string> AlertIndex::next_unindexed() {
  if (complete_) return {};
  const auto marked = context_.local_rows().get(kIndexCompleteRow);
  complete_ = marked && *marked;
  if (complete_) return {};
  std::vector<std::string> keys = scan_.next(context_);
  complete_ = scan_.done();
  has_keys_ |= !keys.empty();
  if (complete_ && has_keys_) context_.local_rows().put(kIndexCompleteRow, "");
  return keys;
}

}  // namespace slack::alerts
