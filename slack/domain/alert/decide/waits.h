// What keeps a page from beginning: a delay, a group's turn, a service's hours or maintenance.
#pragma once

#include <optional>
#include <set>
#include <string>

#include "slack/domain/alert/decide/chain.h"

namespace slack::alerts {

// A first page waits for its policy's delay and its group's turn, and a quiet one for the service's
// hours. Returns nothing if the page is due.
[[nodiscard]] std::optional<Silence> wait_before(AlertCase& alert, const Chain& chain,
                                                 const PageNeed& need);

struct MaintenanceState {
  std::optional<PageHold> hold;         // Set if a window covers the alert.
  std::string by;                       // Empty unless a person has started that window.
  std::set<std::string> ended_windows;  // See Page::ended_windows.
};

[[nodiscard]] MaintenanceState maintenance_of(AlertCase& alert, const Chain& chain);

}  // namespace slack::alerts
