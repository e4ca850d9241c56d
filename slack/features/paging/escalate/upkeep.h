// Closes alerts that have gone silent, and keeps documents of pages small.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "slack/features/paging/pages/alert_watch.h"

namespace slack::paging {

// An alert that names a page, with the acknowledgement or the mute that holds for it.
struct PageUse {
  const WatchedAlert* alert = nullptr;
  std::optional<Answer> answer{};
};

using PageUses = std::map<std::string, std::vector<PageUse>>;  // By page.

// All of these REQUIRE alerts that have been assessed.

// Returns when the alert's service closes it, unless it is reported before. Returns nothing while
// Muster holds its page back, and for an urgent alert of which nobody has heard.
[[nodiscard]] std::optional<crdt::WallTime> closes_at(const WatchedAlert& alert,
                                                      const alerts::Assessment& assessment);
// `running_for` is the time since this peer started.
void close_silent_alerts(FeatureContext& context, const std::vector<WatchedAlert*>& silent,
                         crdt::Instant::duration running_for);

// Removes a service's pages that ended more than `keep` ago. If there are too many pages, it also
// removes the oldest that have no further step. Returns when to call it again. REQUIRES that the
// records have stored what they have collected.
[[nodiscard]] std::optional<crdt::WallTime> remove_old_pages(FeatureContext& context,
                                                             const alerts::IncidentFacts& home,
                                                             const PageUses& uses,
                                                             std::chrono::seconds keep);

}  // namespace slack::paging
