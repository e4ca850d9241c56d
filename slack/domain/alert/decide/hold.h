// Who holds an alert: which answer decides, and for how long it keeps the alert silent. These are
// rules 4 to 7 of docs/reference/alert-life.md.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "slack/domain/alert/decide/alert_case.h"

namespace slack::alerts {

// What the answers for one policy amount to. Each pointer may be null.
//
// A page that begins a chain names the latest answer. That answer and all earlier ones are then
// *spent*, so a hold that has ended never returns, whatever the clocks say.
struct Standing {
  // The latest answer, if it is not spent and its author saw the alert as it is now.
  const RecordedAnswer* deciding = nullptr;
  const RecordedAnswer* latest = nullptr;  // Of all.
  crdt::WallTime spent_until{};

  // Returns `latest`, unless it is spent.
  [[nodiscard]] const RecordedAnswer* unspent() const {
    return latest != nullptr && latest->given.at > spent_until ? latest : nullptr;
  }
};

// `policy` is "" if the alert has none. A policy that replaces another has that one's answers.
[[nodiscard]] Standing standing_of(const AlertRecord& record, const Routing& routing,
                                   const Settings& settings, const std::string& policy);

// Returns the silence that the deciding answer gives the alert, or nothing if the alert must page.
// Adds the reminders of an acknowledgement to `alert`.
[[nodiscard]] std::optional<Silence> hold_of(AlertCase& alert, const RecordedAnswer& deciding,
                                             const std::string& policy);

// Returns whom step 1 also rings now that the answer no longer holds, or "".
[[nodiscard]] std::string former_holder(const AlertCase& alert, const RecordedAnswer& ended);

// Returns RecordedAnswer::policies for an answer to all that the alert pages now.
[[nodiscard]] std::vector<std::string> answered_policies(const Routing& routing);

}  // namespace slack::alerts
