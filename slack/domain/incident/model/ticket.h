// A task's ticket in the team's tracker. The tickets feature creates it.
//
//   t/<id>/ticket/wanted       a TicketRequest
//   t/<id>/ticket/confirmed    the ticket_digest() of the text that may leave a private incident
//   t/<id>/ticket/attempt      a TicketAttempt
//   t/<id>/ticket/failed       a TicketFailure
//   t/<id>/ticket/link/<hash>  a TicketLink. Each side of a partition can write one.
//   t/<id>/ticket/closed       the status that closing the ticket has given the task
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "crdt/document/document.h"
#include "slack/runtime/feature/packed.h"

namespace slack::incident {

struct TicketRequest {
  std::string id;  // Of the request that asked.
  std::string by;
  crdt::WallTime at;
  bool is_confirmed = false;  // The text may leave although the incident is private.

  static auto fields(auto& self) { return std::tie(self.id, self.by, self.at, self.is_confirmed); }
};

struct TicketFailure {
  std::string request;    // See TicketRequest::id.
  std::string reason;     // Plain text.
  bool is_final = false;  // Muster tries again only if someone asks again.

  static auto fields(auto& self) { return std::tie(self.request, self.reason, self.is_final); }
};

struct TicketLink {
  std::string url;
  std::string name;       // Plain text, such as "#12" or "OPS-7".
  std::string tracker{};  // Identifies the tracker and the project.
  std::string id{};       // In the tracker's API.

  static auto fields(auto& self) { return std::tie(self.url, self.name, self.tracker, self.id); }
};

// Recorded before the request that creates a ticket is sent.
struct TicketAttempt {
  std::string marker;    // The word in the ticket by which it is found.
  std::string tracker;   // See TicketLink::tracker.
  crdt::WallTime since;  // When the first request for the ticket was made.
  std::string open_id;   // Unique to the attempt. Empty once it is known to have created nothing.

  static auto fields(auto& self) {
    return std::tie(self.marker, self.tracker, self.since, self.open_id);
  }
  bool operator==(const TicketAttempt&) const = default;
};

struct Ticket {
  enum class State { kNone, kWaiting, kRefused, kCreated };

  std::optional<TicketRequest> request{};
  std::optional<TicketFailure> failure{};  // Only one of `request`.
  std::vector<TicketLink> links{};         // The oldest first.

  [[nodiscard]] State state() const;
  // Whether this is the latest request, and has neither a ticket nor a final failure.
  [[nodiscard]] bool waits_for(std::string_view request_id) const;
};

// `part` is a name from the list above, such as "wanted".
[[nodiscard]] std::string ticket_path(std::string_view task, std::string_view part);
// Each link has a path of its own, because a merge of incidents copies one value for each path.
[[nodiscard]] std::string ticket_link_path(std::string_view task, const TicketLink& link);
// Returns the ids of the tasks that have a TicketRequest.
[[nodiscard]] std::vector<std::string> tasks_with_tickets(const crdt::Document& document);
[[nodiscard]] Ticket read_ticket(const crdt::Document& document, std::string_view task);

}  // namespace slack::incident
