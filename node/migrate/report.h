// What `muster migrate` tells its user. Each text is whole lines.
#pragma once

#include <string>

#include "node/migrate/account.h"

namespace node::migrate {

// Counts the entries.
[[nodiscard]] std::string summary_text(Account& account);
// Lists what could not be carried over.
[[nodiscard]] std::string notes_text(Account& account);

struct Verdict {
  std::string text;
  bool is_proven = false;
};

// Compares the section "schedules" of a file with the account's rendered shifts.
[[nodiscard]] Verdict compare_schedules(Account& account, const nlohmann::json& schedules);

}  // namespace node::migrate
