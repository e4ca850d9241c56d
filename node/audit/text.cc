#include "node/audit/text.h"

#include <cstdint>

#include "crdt/base/bytes.h"
#include "slack/base/text/utf8.h"

namespace node {
namespace {

// C0 and C1 controls, zero-width characters, line separators and bidirectional controls.
bool affects_terminal(std::uint32_t point) {
  return point < 0x20 || (point >= 0x7f && point <= 0x9f) || point == 0x61c ||
         (point >= 0x200b && point <= 0x200f) || (point >= 0x2028 && point <= 0x202e) ||
         (point >= 0x2066 && point <= 0x2069);
}

}  // namespace

std::string audit_word(std::string_view text) {
  std::string escaped;
  for (std::string_view rest = text; !rest.empty();) {
    const slack::CodePoint point = slack::first_code_point(rest);
    rest.remove_prefix(point.bytes);
    if (affects_terminal(point.value)) {
      escaped.append("\\u").append(crdt::to_hex(crdt::big_endian(point.value)).substr(12));
      continue;
    }
    if (point.value == '"' || point.value == '\\') escaped += '\\';
    slack::append_code_point(escaped, point.value);
  }
  const bool plain = !text.empty() && escaped.find_first_of(" =\\") == std::string::npos;
  return plain ? escaped : '"' + escaped + '"';
}

std::string audit_details_text(const AuditEntry& entry) {
  std::string text;
  for (const auto& [name, value] : entry.details) {
    text.append(text.empty() ? "" : " ").append(audit_word(name)).append("=");
    text.append(audit_word(value));
  }
  return text;
}

std::string audit_log_line(const AuditEntry& entry) {
  std::string line = "audit: action=" + audit_word(entry.action) +
                     " target=" + audit_word(entry.target) + " actor=" + audit_word(entry.actor);
  if (!entry.reported_user.empty()) line += " reported_user=" + audit_word(entry.reported_user);
  if (!entry.details.empty()) line += ' ' + audit_details_text(entry);
  return line;
}

}  // namespace node
