// Starts and stops pages. The paging feature runs their steps.
#pragma once

#include <functional>
#include <string>

#include "slack/domain/incident/change/draft.h"
#include "slack/domain/incident/grammar/command.h"
#include "slack/domain/incident/model/pages.h"
#include "slack/domain/incident/vocabulary/home.h"

namespace slack::incident {

// Returns the id of the page that a request starts.
[[nodiscard]] std::string page_id(const Home& home, const crdt::RequestId& request,
                                  const std::string& target);
// Sets the time, the generation and, unless it continues a request, the author. Of the pages that
// have ended, it removes the oldest unless they are needed.
void start_page(Draft& draft, PageStart start,
                const std::function<bool(const Page&)>& is_needed = &Page::has_alerts);
// A page that the settings ask for.
struct PresetPage {
  std::string target;       // May be empty.
  std::string reason;       // Such as "the playbook major".
  crdt::RequestId cause{};  // If set, the page's id derives from it, and not from the request.
  bool is_paged_by_alerts = true;  // A change that an alert makes then starts no page of its own.
};

inline constexpr std::string_view kGuestPagesNobody =
    "Only members of the team can page, so nobody was paged. Please ask one of them.";

// A closed incident pages nobody. It refuses a guest's draft, so that a member's can still page.
void page_for_setting(Draft& draft, const PresetPage& page);
void run_page_command(Draft& draft, const StartPage& command);

// See PageStop::answered_by.
void stop_page(Draft& draft, const Page& page, const std::string& answered_by = {});
void remove_page(crdt::Edit& edit, const std::string& page);

// Returns a warning in markup if a page's target is a person who is away, or else "".
[[nodiscard]] std::string absence_text(const Situation& situation, const std::string& target);

}  // namespace slack::incident
