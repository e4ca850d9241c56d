// Reads one page of the audit log.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/result.h"
#include "crdt/repository/read_view.h"
#include "node/audit/entry.h"
#include "slack/base/text/form.h"

namespace node {

inline constexpr std::size_t kAuditPageDefault = 100;
inline constexpr std::size_t kAuditPageMax = 1'000;
// Records that one request examines, so that a rare actor or action does not stall the peer.
inline constexpr std::size_t kAuditScanMax = 2'000;

struct AuditQuery {
  crdt::WallTime since{};
  std::string actor{};   // Matches the actor or the reported user, in any case.
  std::string action{};  // An action, or the part before or after its dot.
  std::string after{};   // AuditPage::next of the previous page.
  std::size_t limit = kAuditPageDefault;
};

struct AuditPage {
  std::vector<AuditEntry> entries;  // Newest first.
  std::string next;                 // Empty on the last page. Other pages can have no entries.
};

// Parses a date, an RFC 3339 time or Unix seconds.
[[nodiscard]] std::optional<crdt::WallTime> parse_audit_time(std::string_view text);
// Reads the parameters since, actor, action, after and limit. Empty ones count as absent.
[[nodiscard]] crdt::Result<AuditQuery> parse_audit_query(const slack::Form& parameters);

// Returns an error while a record on the page is corrupt.
[[nodiscard]] crdt::Result<AuditPage> read_audit_page(crdt::ReadView& repository,
                                                      const AuditQuery& query);

}  // namespace node
