// What the web page behind a page's link says about it: what is wrong, why, and its state now.
#pragma once

#include <string>
#include <vector>

#include "slack/features/paging/pages/alert_watch.h"
#include "slack/features/paging/pages/page_store.h"
#include "slack/runtime/feature/web_page.h"

namespace slack::paging {

struct PageBriefing {
  WebPage page{};  // Without buttons.
  bool needs_answer = false;
  bool can_escalate = false;
  bool is_held = false;  // By a maintenance window.
};

// REQUIRES found.page.
[[nodiscard]] PageBriefing briefing_of(AlertWatch& watch, const FoundPage& found,
                                       const std::string& reader);

// Whether the person or the room that has a link to the page may see it now.
[[nodiscard]] bool may_read_page(FeatureContext& context, const FoundPage& found,
                                 const std::string& reader);

}  // namespace slack::paging
