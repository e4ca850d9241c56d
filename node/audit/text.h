// Formats audit entries for a log or a terminal, where clients' text must stay text.
#pragma once

#include <string>
#include <string_view>

#include "node/audit/entry.h"

namespace node {

// Returns a plain word unchanged. Quotes anything else, and escapes quotes, backslashes, control
// characters and the characters that change the direction of text.
[[nodiscard]] std::string audit_word(std::string_view text);

// "file=models.json message="Add a model"".
[[nodiscard]] std::string audit_details_text(const AuditEntry& entry);

// "audit: action=config.set target=oncall actor=operator reported_user=ann".
[[nodiscard]] std::string audit_log_line(const AuditEntry& entry);

}  // namespace node
