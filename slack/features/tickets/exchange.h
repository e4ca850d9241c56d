// Builds the requests to a tracker from its templates, and reads its answers.
#pragma once

#include <chrono>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <string_view>

#include "crdt/base/instant.h"
#include "slack/domain/incident/model/ticket.h"
#include "slack/domain/incident/settings/tracker.h"
#include "slack/features/tickets/text.h"
#include "slack/features/tickets/tracker.h"
#include "slack/runtime/feature/http_call.h"

namespace slack::tickets {

inline constexpr std::chrono::seconds kTrackerTimeout{15};
inline constexpr std::chrono::seconds kThrottledWaitMax{3'600};

// The configured tracker. A copy stays valid when the settings change.
struct Connection {
  const Tracker* tracker;
  incident::TrackerSettings settings;
  std::string site = settings.url;  // The address of the web pages. See find_site().

  // Returns nothing if no tracker is set.
  [[nodiscard]] static std::optional<Connection> of(const incident::TrackerSettings& settings);
  // Differs between projects, and stays the same when the token changes.
  [[nodiscard]] std::string identity() const;
};

struct TrackerAnswer {
  enum class Kind {
    kOk,
    kRefused,      // Repeating the request would not help.
    kBadToken,     // Refused because the token is wrong or has expired.
    kNoDueDate,    // Refused because the project has no due dates.
    kMissing,      // Refused because the object is deleted or hidden.
    kThrottled,    // No request may follow before `wait` is over.
    kUnavailable,  // The request may have had its effect.
    kUnreachable,  // Like kUnavailable, but another peer may get an answer.
    kUnsent,       // Like kUnreachable, but the request had no effect.
  };

  Kind kind = Kind::kOk;
  std::string error{};  // A sentence without the final period, and without secrets.
  std::chrono::seconds wait{0};
  nlohmann::json value{};  // With kOk, the result that RequestTemplate::at selects.

  [[nodiscard]] bool is_refusal() const {
    return kind == Kind::kRefused || kind == Kind::kBadToken || kind == Kind::kNoDueDate ||
           kind == Kind::kMissing;
  }
  // The error without the tracker's words, which can quote a private ticket. Use it wherever
  // others than the task's readers can see it.
  [[nodiscard]] std::string public_error() const;
};

// Of a task's several tickets, the least state counts. kElsewhere is for a ticket of a former
// project.
enum class TicketState { kOpen, kDone, kCanceled, kMissing, kElsewhere };

// Adds the placeholders of the settings to `values`.
[[nodiscard]] HttpCall call_for(const Connection& connection, const RequestTemplate& request,
                                Values values);
// Returns the placeholders that identify a task's ticket.
[[nodiscard]] Values marker_values(const Connection& connection, const std::string& marker);

// These accept any answer.
// Returns the address for a redirect from `url`, unless that has another scheme, host or port.
[[nodiscard]] std::optional<std::string> redirect_target(std::string_view url,
                                                         std::string_view location);
// `name` is in lower case. Returns "" if there is no such header.
[[nodiscard]] std::string_view header_in(const HttpResult& result, std::string_view name);
[[nodiscard]] TrackerAnswer read_answer(const Connection& connection,
                                        const RequestTemplate& request, const HttpResult& result);
// Returns nothing unless the ticket has an id, a name and a web address that are safe to show.
[[nodiscard]] std::optional<incident::TicketLink> link_in(const Connection& connection,
                                                          const nlohmann::json& ticket);
[[nodiscard]] bool has_marker(const nlohmann::json& ticket, const std::string& marker);
// `list` has the newest ticket first. Returns the oldest that has the marker, because a newer one
// may be a copy.
[[nodiscard]] std::optional<incident::TicketLink> find_marked(const Connection& connection,
                                                              const nlohmann::json& list,
                                                              const std::string& marker);
[[nodiscard]] TicketState state_of(const Connection& connection, const nlohmann::json& ticket);
// Returns the placeholders of the project, or why it cannot take tickets.
[[nodiscard]] crdt::Result<Values> project_in(const Connection& connection,
                                              const nlohmann::json& project);

}  // namespace slack::tickets
