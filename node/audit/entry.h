// An entry of the audit log, and its stored form. See docs/reference/events.md.
//
// An entry is an immutable record. Its key is kAuditKind and an id of 48 hexadecimal digits: the
// inverted time, the writer's replica id and its inverted log row. Keys therefore sort newest
// first, in the same order on every peer. The value is a JSON object, to which later releases may
// add members. Retention and `forget` do not apply to this kind of record, in any release.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>

#include "crdt/base/instant.h"
#include "crdt/document/dot.h"
#include "crdt/document/record.h"

namespace node {

inline constexpr char kAuditKind = 'a';

struct AuditEntry {
  std::string id;
  crdt::WallTime time;        // On the clock of the peer that made the change.
  std::string peer;           // That peer's name.
  std::string request;        // The UUID in the request's log lines.
  std::string actor;          // A token's name or a Slack user id.
  std::string actor_type;     // "token" or "slack".
  std::string reported_user;  // The client's claim, which is not authenticated. May be empty.
  std::string action;
  std::string target;
  std::map<std::string, std::string> details;

  bool operator==(const AuditEntry&) const = default;
};

// `row` is the log row that the entry will get on the replica `writer`.
[[nodiscard]] std::string audit_id(crdt::WallTime time, crdt::ReplicaId writer, std::uint64_t row);
// Returns nothing unless `id` has the form of a result of audit_id().
[[nodiscard]] std::optional<crdt::WallTime> audit_time(std::string_view id);

[[nodiscard]] crdt::Record audit_record(const AuditEntry& entry);
// Returns nothing if the record is malformed, which only an edited import can cause.
[[nodiscard]] std::optional<AuditEntry> read_audit_record(crdt::BytesView key,
                                                          crdt::BytesView value);

// The entry as GET /audit returns it, and the inverse, which keeps the time's whole seconds.
[[nodiscard]] nlohmann::json describe_audit_entry(const AuditEntry& entry);
[[nodiscard]] AuditEntry audit_entry_from(const nlohmann::json& described);

}  // namespace node
