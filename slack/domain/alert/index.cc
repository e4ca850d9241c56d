#include "slack/domain/alert/index.h"

#include "slack/domain/incident/model/incident.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/token_service.h"

namespace slack::alerts {
namespace {

// A release that adds a kind of row changes this name, so that it reads all records again.
constexpr std::string_view kIndexCompleteRow = "complete 2";

std::string row_prefix(const std::string& incident) { return "i " + incident + ' '; }

std::string group_row_prefix(std::uint64_t source) { return "g " + std::to_string(source) + ' '; }

}  // namespace

std::uint64_t identity_of(std::string_view actor, std::string_view token,
                          std::uint64_t fingerprint) {
  return crdt::request_id_of({"alert", actor, sender_of(token), std::to_string(fingerprint)}).high;
}

void AlertIndex::add(const Row& row) const {
  context_.local_rows().put(row_prefix(row.incident) + row.key, "");
}

void AlertIndex::remove(const Row& row) const {
  context_.local_rows().erase(row_prefix(row.incident) + row.key);
}

std::vector<AlertIndex::Row> AlertIndex::rows_of(const Home& incident) const {
  std::vector<ChannelId> parts;
  if (!incident.is_service()) {
    if (const auto document = context_.document(incident.as_incident().incident_key()))
      parts = sources_of(**document);
  }
  parts.push_back(incident.as_incident());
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

void AlertIndex::set_in_group(std::uint64_t source, const std::string& key, bool is_member) const {
  const std::string row = group_row_prefix(source) + key;
  is_member ? context_.local_rows().put(row, "") : context_.local_rows().erase(row);
}

void AlertIndex::set_in_groups(const AlertRecord& record, bool is_member) const {
  if (!record.details || !documents::kGroupedAlert.has(record.key)) return;
  if (const std::uint64_t source = record.pattern().group_source; source != 0)
    set_in_group(source, record.key, is_member && record.firing());
  const AlertDetails& details = *record.details;
  set_in_group(identity_of(record.current().actor, details.token, details.alert.id.fingerprint),
               record.key, is_member);
}

std::vector<std::string> AlertIndex::keys_in_group(std::uint64_t source,
                                                   std::size_t count_max) const {
  const std::string prefix = group_row_prefix(source);
  std::vector<std::string> keys;
  context_.local_rows().scan(prefix, {}, [&](crdt::BytesView row, const auto&) {
    keys.emplace_back(row.substr(prefix.size()));
    return keys.size() < count_max;
  });
  return keys;
}

std::vector<std::string> AlertIndex::next_unindexed() {
  if (is_marked_) return {};
  if (!complete_) {
    const auto mark = context_.local_rows().get(kIndexCompleteRow);
    is_marked_ = complete_ = mark && *mark;
    if (is_marked_) return {};
  }
  std::vector<std::string> keys = complete_ ? std::vector<std::string>() : scan_.next(context_);
  complete_ = scan_.done();
  // A store without alerts gets its mark with the first one.
  is_marked_ = complete_ && !context_.document_keys(documents::kAlertPrefix, {}, 1).empty();
  if (is_marked_) context_.local_rows().put(kIndexCompleteRow, "");
  return keys;
}

}  // namespace slack::alerts
