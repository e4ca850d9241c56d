// Finds a page in the store, and records what happens to it.
#pragma once

#include <compare>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "slack/domain/incident/change/draft.h"
#include "slack/domain/incident/model/pages.h"
#include "slack/domain/incident/vocabulary/home.h"
#include "slack/domain/oncall/contacts/contact.h"
#include "slack/features/paging/scope.h"

namespace slack::paging {

// A message that could not be sent within this time is dropped.
inline constexpr std::chrono::hours kMessageLifetime{24};

struct PageRef {
  Home incident;
  std::string page;

  auto operator<=>(const PageRef&) const = default;
};

// One contact of one person.
struct Recipient {
  std::string user;
  Contact contact;
  // Those of the person's contacts that can wake them, and have a shorter delay.
  std::vector<std::string> earlier_routes{};

  // The name under which a page stores the outcomes: "<user> <provider> <hash of the contact>".
  [[nodiscard]] std::string route() const;
};

// Returns the console's page for an incident, or for a service's alerts.
[[nodiscard]] inline std::string console_path_of(const Home& home) {
  return home.is_service() ? "/alerts?service=" + home.service() : "/incidents/" + home.name();
}

// Returns the <provider> of a Recipient::route().
[[nodiscard]] std::string_view provider_name_in(std::string_view route);

// A page, with what its messages say. Texts are markup.
struct FoundPage {
  Home incident;             // The one that has taken over, after a merge.
  std::optional<Page> page;  // Absent if it has not reached this peer.
  bool is_closed = false;    // The incident is.
  std::string title{};
  std::optional<ChannelId> channel{};
  // AlertWatch::describe() brings these up to date for a page with alerts.
  std::string text{};
  crdt::WallTime began{};
  std::vector<PagedAlert> alerts{};
  std::string call{};         // The address of the incident's call, if it has one.
  crdt::WallTime reported{};  // The latest report of its alerts, or zero.
  std::string names{};        // Of its first alerts, unless the title names all.

  [[nodiscard]] bool waiting() const { return page && page->waiting(); }
  // Like console_path_of(), but a service's page for one alert leads to that alert.
  [[nodiscard]] std::string console_path() const {
    const bool is_alone = incident.is_service() && page && page->alerts.first.size() == 1;
    return is_alone ? "/alerts/" + page->alerts.first.front().id : console_path_of(incident);
  }
};

// Returns the name under which pages show the service. Plain text.
[[nodiscard]] std::string service_label(FeatureContext& context, const std::string& service);

// Whether it may be about a private incident or alert. Anyone can be in a room.
[[nodiscard]] bool is_hidden_from_rooms(FeatureContext& context, const FoundPage& found);

// Returns those of the alerts that the page names whose records have not reached this peer. The
// page must then go on.
[[nodiscard]] std::vector<PagedAlert> unknown_alerts(FeatureContext& context, const Home& incident,
                                                     const Page& page);

// Returns when the last of the routes counts as failed, if all have failed for that many steps.
[[nodiscard]] std::optional<crdt::WallTime> routes_failed_at(const Page& page,
                                                             const std::vector<std::string>& routes,
                                                             std::size_t steps);
// Returns when the step with this index owes the recipient a message, if it does.
[[nodiscard]] std::optional<crdt::WallTime> message_due(const Page& page,
                                                        const Recipient& recipient,
                                                        std::size_t step);
// Returns how many of the page's steps a message to the recipient would account for, or 0 if none
// is owed. A message that is owed for several steps is sent once. Delays are measured against
// `delays_at`, which is later than `now` if a step was dated in the future.
[[nodiscard]] std::uint32_t steps_owed(const Page& page, const Recipient& recipient,
                                       crdt::WallTime now, crdt::WallTime delays_at);
// Returns the `steps` and `repeats` of that message.
[[nodiscard]] PageOutcome attempt_owed(const Page& page, const std::string& route,
                                       std::uint32_t steps);

// The methods that return false could not store the change.
class PageStore {
 public:
  explicit PageStore(FeatureContext& context) : context_(context) {}

  [[nodiscard]] FeatureContext& context() const { return context_; }

  // Fails while the incident's document is corrupt.
  [[nodiscard]] crdt::Result<FoundPage> find(const PageRef& ref);

  // `cause` identifies the change, so that two peers that make it record it as one request.
  [[nodiscard]] static crdt::RequestId request_of(const Home& incident, const std::string& cause);
  bool change(const Home& incident, const std::string& cause, std::string_view actor,
              const std::function<void(Draft&)>& write);

  // These do nothing if the page already has such an outcome.
  bool record_sent(const PageRef& ref, const std::string& route, const PageOutcome& outcome);
  bool record_failure(const PageRef& ref, const std::string& route, const PageOutcome& outcome,
                      const std::string& error);
  bool record_receipt(const PageRef& ref, const PageReceipt& receipt);

  // These also work for a page that has not reached this peer.
  bool record_arrival(const PageRef& ref, const std::string& route, std::uint32_t steps);
  bool record_reported_failure(const PageRef& ref, const std::string& route,
                               const PageOutcome& outcome, const std::string& error);
  bool acknowledge(const PageRef& ref, const std::string& user);

 private:
  // Writes `value` at the page's <part>/<route>, and adds `event` to the timeline.
  bool write_for_route(const Home& incident, const std::string& page, std::string_view part,
                       const std::string& route, const std::string& value, const std::string& cause,
                       std::optional<EventType> event, const std::string& error = {});

  FeatureContext& context_;
};

}  // namespace slack::paging
