// Records in the alerts' histories why a page began, and whom each step chose.
//
// Each alert's history has the page's start. Only the first alert's has the rest, so that a step
// costs the same for any number of alerts.
#pragma once

#include <set>
#include <string>

#include "slack/domain/alert/decide/attention.h"
#include "slack/domain/alert/history.h"
#include "slack/domain/oncall/setup.h"
#include "slack/features/paging/scope.h"

namespace slack::paging {

// These do nothing for a page without alerts.
void note_for_page(FeatureContext& context, const Page& page, alerts::HistoryEvent event);
// `page` does not have the step yet. Without `people`, the step has been skipped.
void note_step(FeatureContext& context, const Page& page, const Policy& policy,
               const std::set<std::string>& people, OnCallSetup& setup, crdt::WallTime time);
void note_newcomers(FeatureContext& context, const Page& page, const Policy& policy,
                    const std::set<std::string>& people, OnCallSetup& setup);

// Whether the record's last page is the first since a return, and the alert has had such a page
// before it ended or fell.
[[nodiscard]] bool is_back(FeatureContext& context, const alerts::AlertRecord& record);
// REQUIRES that the record's last page is the one for `need`.
void note_page_start(FeatureContext& context, const alerts::AlertRecord& record,
                     const alerts::PageNeed& need, const PageAlerts& named);

// Says why the page has gone to the reader, in markup. `verb` is "are" or "were".
[[nodiscard]] std::string why_paged(FeatureContext& context, const Page& page,
                                    const std::string& reader, std::string_view verb);

}  // namespace slack::paging
