// Starts and acknowledges pages. The paging feature runs their steps.
#pragma once

#include <string>

#include "slack/domain/incident/change/draft.h"
#include "slack/domain/incident/grammar/command.h"
#include "slack/domain/incident/model/pages.h"

namespace slack::incident {

// Returns the id of the new page. It derives from the draft's request and the target.
std::string start_page(Draft& draft, const std::string& target, const std::string& text);
// For the `page` of a severity or a playbook, which may be empty. A closed incident pages nobody.
void page_for_setting(Draft& draft, const std::string& target);

void run_page_command(Draft& draft, const StartPage& command);

// Does nothing if the actor has already acknowledged it.
void acknowledge_page(Draft& draft, const Page& page);
// Acknowledges every page that awaits an answer.
void acknowledge_pages(Draft& draft);

}  // namespace slack::incident
