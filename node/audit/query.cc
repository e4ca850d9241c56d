#include "node/audit/query.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <utility>

#include "crdt/base/parse_integer.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/comma_list.h"

namespace node {
namespace {

// A mistyped filter must not look like an empty log.
constexpr std::string_view kAuditActions[] = {
    "config.apply",      "config.delete",   "config.set",      "contacts.set",   "data.import",
    "forget.alert",      "forget.before",   "forget.channel",  "key.rotate",     "maintenance.end",
    "maintenance.start", "model.replay",    "override.add",    "override.end",   "peer.activate",
    "peer.approve",      "peer.drain",      "peer.invite",     "peer.remove",    "peer.update",
    "peer.withdraw",     "persona.onboard", "persona.picture", "persona.remove", "provider.remove",
    "provider.set",      "settings.remove", "settings.set",    "signin.link",    "signin.revoke",
    "token.grant",       "token.revoke"};

// `filter` is an action or the part before or after its dot.
bool selects_action(std::string_view filter, std::string_view action) {
  const std::size_t dot = action.find('.');
  return action == filter || action.substr(0, dot) == filter || action.substr(dot + 1) == filter;
}

bool selects_entry(const AuditQuery& query, const AuditEntry& entry) {
  if (!query.action.empty() && !selects_action(query.action, entry.action)) return false;
  const std::string actor = slack::to_lower(query.actor);
  return actor.empty() || actor == slack::to_lower(entry.actor) ||
         actor == slack::to_lower(entry.reported_user);
}

}  // namespace

std::optional<crdt::WallTime> parse_audit_time(std::string_view text) {
  constexpr std::uint64_t kSecondsMax = 253'402'300'799;  // The end of the year 9999.
  const auto seconds = crdt::parse_integer<std::uint64_t>(text);
  if (!seconds) return slack::parse_rfc3339(text);
  if (*seconds > kSecondsMax) return std::nullopt;
  return crdt::WallTime(std::chrono::seconds(static_cast<std::int64_t>(*seconds)));
}

crdt::Result<AuditQuery> parse_audit_query(const slack::Form& parameters) {
  const auto text = [&](std::string_view name) { return slack::trim(parameters.at(name)); };
  AuditQuery query{.actor = std::string(text("actor")),
                   .action = slack::to_lower(text("action")),
                   .after = std::string(text("after"))};
  if (!text("since").empty()) {
    const auto since = parse_audit_time(text("since"));
    if (!since) return crdt::Error("\"since\" must be a date, an RFC 3339 time or Unix seconds");
    query.since = *since;
  }
  if (!text("limit").empty()) {
    query.limit = crdt::parse_integer<std::size_t>(text("limit")).value_or(0);
    if (query.limit == 0 || query.limit > kAuditPageMax) {
      return crdt::Error("\"limit\" must be a number from 1 to " + std::to_string(kAuditPageMax));
    }
  }
  if (!query.after.empty() && !audit_time(query.after)) {
    return crdt::Error("\"after\" must be the \"next\" of the previous page");
  }
  if (query.action.ends_with(".*")) query.action.resize(query.action.size() - 2);
  const auto selected = [&](auto action) { return selects_action(query.action, action); };
  if (!query.action.empty() && std::ranges::none_of(kAuditActions, selected)) {
    return crdt::Error("unknown action; the actions are " + slack::comma_list(kAuditActions));
  }
  return query;
}

crdt::Result<AuditPage> read_audit_page(crdt::ReadView& repository, const AuditQuery& query) {
  AuditPage page;
  std::size_t examined = 0;
  std::string last;  // The id of the last entry that this page covers.
  const auto visit = [&](crdt::BytesView key, crdt::BytesView value) {
    auto entry = read_audit_record(key, value);
    if (!entry || entry->id == query.after) return true;
    if (entry->time < query.since) return false;
    const bool selected = selects_entry(query, *entry);
    if (++examined > kAuditScanMax || (selected && page.entries.size() == query.limit)) {
      page.next = last;
      return false;
    }
    last = entry->id;
    if (selected) page.entries.push_back(*std::move(entry));
    return true;
  };
  const auto scanned = repository.scan_records(crdt::record_key(kAuditKind, {}), visit,
                                               crdt::record_key(kAuditKind, query.after));
  if (!scanned) return scanned.error();
  return page;
}

}  // namespace node
