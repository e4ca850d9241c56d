// Describes the state after an answer, from the present assessment of its alerts. Results are
// markup.
#pragma once

#include <string>
#include <vector>

#include "slack/domain/alert/own_pages.h"

namespace slack::alerts {

// Says what follows from an answer that has been stored. `answered` has an entry for each page.
[[nodiscard]] std::string confirmation_of(FeatureContext& context, const Answer& answer,
                                          const std::vector<PageAlerts>& answered);

// Names what the person's ringing pages are about, or returns "". `is_answered` leaves pages out,
// such as those whose answer has not been stored yet.
[[nodiscard]] std::string still_ringing_line(FeatureContext& context,
                                             const PageDirectory& directory,
                                             const std::string& person,
                                             const PageTest& is_answered = nullptr);
// Selects the pages that any of the alerts has had. The records must outlive the result.
[[nodiscard]] PageTest pages_with(const std::vector<AlertRecord>& records);
// Appends still_ringing_line(), and the button that acknowledges those pages.
void add_still_ringing(AlertReply& reply, FeatureContext& context, const PageDirectory& directory,
                       const std::string& person, const PageTest& is_answered = nullptr);

}  // namespace slack::alerts
