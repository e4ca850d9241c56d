// A *request* is a page that a person or a playbook has asked for, with the pages that follow it:
// the fallback's, and those after an answer. It has no stored record. One is made from its pages,
// so that assess() decides for it as for an alert. This is rule 10 of docs/reference/alert-life.md.
#pragma once

#include <optional>
#include <vector>

#include "slack/domain/alert/moment.h"

namespace slack::alerts {

using RequestPages = std::vector<const Page*>;  // By their start. Never empty.

[[nodiscard]] std::vector<RequestPages> requests_among(const std::vector<Page>& pages);

// Returns whom the request pages after those whom it names, or "".
[[nodiscard]] std::string fallback_of_request(const PageStart& start, oncall::OnCallSetup& setup);

// Returns nothing if it has been canceled, or has ended with its incident.
[[nodiscard]] std::optional<Assessment> assess_request(Moment& moment, const Home& home,
                                                       const RequestPages& pages);

}  // namespace slack::alerts
