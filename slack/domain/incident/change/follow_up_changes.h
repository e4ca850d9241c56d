// Gives tasks a due date, and asks for their tickets.
#pragma once

#include <string>
#include <string_view>

#include "slack/domain/incident/change/draft.h"

namespace slack::incident {

void set_due(Draft& draft, const SetDue& command);

// Differs whenever the task's ticket would show something else. `title` is the incident's.
[[nodiscard]] std::string ticket_digest(const Task& task, std::string_view title);

// The tickets feature then creates the ticket. Text that may be private needs `is_confirmed`.
void request_tickets(Draft& draft, const CreateTickets& command);

}  // namespace slack::incident
