// Routes the product's recent alerts through the imported file, and compares whom they notify.
#pragma once

#include "node/migrate/report.h"

namespace node::migrate {

// The verdict fails only if an alert that woke someone would now wake nobody. Other differences can
// come from past overrides and edits, which are not imported.
[[nodiscard]] Verdict replay_alerts(Account& account);

}  // namespace node::migrate
