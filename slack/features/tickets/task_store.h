// Reads and records the ticket of one task, in the incident that has the task now.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "slack/domain/incident/model/ticket.h"
#include "slack/domain/incident/vocabulary/channel_key.h"
#include "slack/features/tickets/text.h"
#include "slack/runtime/feature/context.h"

namespace slack::tickets {

struct TaskName {
  incident::ChannelId incident;
  std::string task;  // Its id.
};

struct StoredTask {
  std::string id;
  std::uint32_t number = 0;
  incident::Ticket ticket;
  std::vector<incident::TicketAttempt> attempts;  // Several if peers made them concurrently.
  bool is_removed = false;
  bool is_watched = false;  // It is open, and waits for its ticket to be closed.
};

// Returns the word in the task's ticket by which Muster recognizes it.
[[nodiscard]] std::string marker_of(const TaskName& name, const StoredTask& task);

// Returns the tasks for which a ticket was requested, by number. A merged incident has none.
[[nodiscard]] crdt::Result<std::vector<StoredTask>> read_asked_tasks(
    FeatureContext& context, const incident::ChannelId& incident);

// The other functions follow merges. An unknown task has an empty ticket.
[[nodiscard]] crdt::Result<StoredTask> read_stored_task(FeatureContext& context,
                                                        const TaskName& name);
// Whether someone has confirmed that the present content may leave a private incident.
[[nodiscard]] bool is_content_confirmed(FeatureContext& context, const TaskName& name);
[[nodiscard]] std::optional<TicketContent> read_content(FeatureContext& context,
                                                        const TaskName& name);

// These return false if the store has refused the change. They are safe to repeat.
bool record_attempt(FeatureContext& context, const TaskName& name,
                    const incident::TicketAttempt& attempt);
bool record_link(FeatureContext& context, const TaskName& name, const incident::TicketLink& link);
// For a ticket that has another address or project now. It records no event.
bool replace_link(FeatureContext& context, const TaskName& name, const incident::TicketLink& former,
                  const incident::TicketLink& link);
// Does nothing unless the failure's request is still waiting.
bool record_failure(FeatureContext& context, const TaskName& name,
                    const incident::TicketFailure& failure);
// Gives the task the status, unless a closed ticket has finished it before.
bool record_closure(FeatureContext& context, const TaskName& name, const incident::TicketLink& link,
                    std::string_view status);

}  // namespace slack::tickets
