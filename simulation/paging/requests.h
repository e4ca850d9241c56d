// The alerts of a plan, and the request for each step of the paging workload.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "simulation/operators/admin_client.h"

namespace simulation {

// One alert as its sender sees it. The first step that reports it sets its labels.
struct SentAlert {
  PagingStep first;
  std::string title;
  std::string host;  // Empty unless it is in a group.
  std::string zone;
};
using SentAlerts = std::map<std::string, SentAlert>;  // By title.

[[nodiscard]] SentAlerts sent_alerts_of(const Plan& plan);
// Returns the titles of the alerts that a sender's step is about.
[[nodiscard]] std::vector<std::string> titles_of(const PagingStep& step);

// When a window or an override begins, if the request says so. It is a whole second.
[[nodiscard]] crdt::WallTime planned_start(const PagingStep& step);

// `target` is the id of the window, the incident or the alert that the step changes, or the link
// that it presses.
[[nodiscard]] AdminClient::Question paging_request(const SentAlerts& alerts, const PagingStep& step,
                                                   const std::string& target,
                                                   const std::string& declared);

}  // namespace simulation
