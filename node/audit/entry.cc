#include "node/audit/entry.h"

#include <algorithm>
#include <chrono>
#include <nlohmann/json.hpp>

#include "crdt/base/bytes.h"
#include "crdt/base/parse_integer.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/calendar.h"

namespace node {
namespace {

constexpr std::size_t kAuditIdDigits = 48;
constexpr std::size_t kAuditValueBytesMax = 64 << 10;              // Far above what a peer writes.
constexpr std::int64_t kAuditMicrosMax = 253'402'300'799'000'000;  // The end of the year 9999.

nlohmann::json stored_audit_fields(const AuditEntry& entry) {
  return {{"peer", entry.peer},
          {"request", entry.request},
          {"actor", entry.actor},
          {"actor_type", entry.actor_type},
          {"reported_user", entry.reported_user},
          {"action", entry.action},
          {"target", entry.target},
          {"details", entry.details}};
}

}  // namespace

std::string audit_id(crdt::WallTime time, crdt::ReplicaId writer, std::uint64_t row) {
  const auto micros = std::clamp<std::int64_t>(time.time_since_epoch().count(), 0, kAuditMicrosMax);
  return crdt::to_hex(crdt::big_endian(~static_cast<std::uint64_t>(micros)) +
                      crdt::big_endian(writer.value) + crdt::big_endian(~row));
}

std::optional<crdt::WallTime> audit_time(std::string_view id) {
  if (id.size() != kAuditIdDigits || id.find_first_not_of("0123456789abcdef") != id.npos) {
    return std::nullopt;
  }
  const std::uint64_t micros =
      ~crdt::parse_integer<std::uint64_t>(id.substr(0, 16), 16).value_or(0);
  if (micros > static_cast<std::uint64_t>(kAuditMicrosMax)) return std::nullopt;
  return crdt::WallTime(std::chrono::microseconds(static_cast<std::int64_t>(micros)));
}

crdt::Record audit_record(const AuditEntry& entry) {
  return {crdt::record_key(kAuditKind, entry.id), slack::json_text(stored_audit_fields(entry))};
}

std::optional<AuditEntry> read_audit_record(crdt::BytesView key, crdt::BytesView value) {
  if (!key.starts_with(kAuditKind) || value.size() > kAuditValueBytesMax) return std::nullopt;
  const auto time = audit_time(key.substr(1));
  const auto fields = time ? slack::parse_json(value) : std::nullopt;
  if (!time || !fields) return std::nullopt;
  AuditEntry entry = audit_entry_from(*fields);
  if (entry.action.empty()) return std::nullopt;
  entry.id = key.substr(1);
  entry.time = *time;
  return entry;
}

nlohmann::json describe_audit_entry(const AuditEntry& entry) {
  nlohmann::json described = stored_audit_fields(entry);
  described["id"] = entry.id;
  described["time"] = slack::timestamp_text(entry.time);
  return described;
}

AuditEntry audit_entry_from(const nlohmann::json& described) {
  const auto text = [&](std::string_view name) { return slack::string_at(described, name); };
  AuditEntry entry{text("id"),
                   slack::parse_rfc3339(text("time")).value_or(crdt::WallTime()),
                   text("peer"),
                   text("request"),
                   text("actor"),
                   text("actor_type"),
                   text("reported_user"),
                   text("action"),
                   text("target"),
                   {}};
  const nlohmann::json& details = slack::child(described, "details");
  if (!details.is_object()) return entry;
  for (const auto& item : details.items()) {
    if (item.value().is_string()) entry.details[item.key()] = item.value().get<std::string>();
  }
  return entry;
}

}  // namespace node
