// Checks that no message is needless, or goes to the wrong person. These hold for each request to
// the provider, whether or not it is delivered.
//
// 1. The recipient has had a turn in the policy of each alert since that fired, and is not known to
//    have left. Without faults, the turn was recent, and the waits of the earlier steps are over.
// 2. The message names no alert whose end its sender has, and no heartbeat that keeps arriving.
// 3. It names an alert for which its sender has no answer, snooze, closing or window. A window does
//    not count if a clock was set since the alert fired, because a page can be dated after its end.
// 4. Without a fault in the preceding 15 s, it is not delivered twice. Nor does the end of a window
//    then page a contact twice for one firing in one incident. A peer that is more than half a
//    second behind the first sender cannot tell that from a failure, and may deliver it again.
//    Under any faults, there are no more copies than peers plus one. A copy whose answer the
//    provider has lost does not count.
// 5. A peer that knows that a person has left refuses their link.
// 6. A message that names a quiet alert is not urgent, and does not go to a contact for urgent
//    pages. Without faults or a gap, it goes to the first step.
// 7. A quiet alert has been within its service's hours since it fired. Without faults, that was
//    recent.
// 8. It says that its sender is cut off if that has been alone for 15 s, and does not say so
//    without a fault in that time.
//
// A peer that cannot read all of its store pages when in doubt, so 2 and 3 do not apply to it.
// Nor do 6 and 7 apply to an alert while any peer may have lacked its service. An alert that a
// person has passed on can page any step at once, at any hour.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "simulation/core/coverage.h"
#include "simulation/core/failure.h"
#include "simulation/paging/ledger.h"
#include "simulation/paging/requests.h"

namespace simulation {

// Returns the earliest failure.
[[nodiscard]] std::optional<Failure> check_page_messages(const SentAlerts& alerts,
                                                         const PagingLedger& ledger,
                                                         Coverage& coverage);

// By title: the reason of an alert's silence, or without one its attention.
using ListedAttentions = std::map<std::string, std::string>;

// `listed` has the titles that `peer` lists as firing at the end of the ledger, after healing. An
// alert is listed if its sender's last word is that it fires, and not if that is a resolution. It
// is undecided if the order of the two is unknown, or if a lost disk may have had the only copy.
[[nodiscard]] std::optional<Failure> check_listed_alerts(const SentAlerts& alerts,
                                                         const PagingLedger& ledger, NodeIndex peer,
                                                         const ListedAttentions& listed,
                                                         Coverage& coverage);

}  // namespace simulation
