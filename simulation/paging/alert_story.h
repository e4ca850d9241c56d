// What was done about one alert, and what follows from that for a peer at a moment.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "simulation/paging/ledger.h"
#include "simulation/paging/paged_alert.h"
#include "simulation/paging/requests.h"
#include "simulation/plan/on_call.h"

namespace simulation {

struct SureFiring {
  Time began{};    // Earlier messages, and the answers to them, were about another firing.
  Time renewed{};  // A person closed it then. Earlier messages do not count.
  // It may continue an earlier firing's escalation, and so need not begin with the first step.
  bool continues = false;
  const PagingAttempt* beat = nullptr;  // For a heartbeat: the last one. It fires some time later.

  bool operator==(const SureFiring&) const = default;
};

class AlertStory {
 public:
  // All arguments must outlive this object. With `part`, one of kTeamsOfBoth, the story has only
  // what may concern that team's policy.
  AlertStory(const SentAlert& alert, const SentAlerts& all, const PagingLedger& ledger,
             std::string_view part = {});

  [[nodiscard]] std::string_view team() const { return part_.empty() ? alert_.first.team : part_; }

  [[nodiscard]] const SentAlert& alert() const { return alert_; }
  [[nodiscard]] bool is_heartbeat() const { return alert_.first.action == PagingAction::kBeat; }
  // It cannot have fired earlier. Time::max() if it was never reported.
  [[nodiscard]] Time first_sent() const;
  [[nodiscard]] bool is_critical(Time now) const { return raised_ <= now; }
  [[nodiscard]] const PagedService* service() const { return paged_service_of(alert_.first.team); }
  [[nodiscard]] bool is_quiet(Time now) const { return service() != nullptr && !is_critical(now); }
  [[nodiscard]] const PagingAttempts& commands() const { return commands_; }
  [[nodiscard]] bool was_told(PagingAction command, Time now) const;
  [[nodiscard]] bool was_passed_on(Time now) const {
    return was_told(PagingAction::kEscalate, now) || was_told(PagingAction::kReassign, now);
  }
  [[nodiscard]] const std::vector<const PageMessage*>& delivered() const { return delivered_; }
  [[nodiscard]] const PagingAttempts& beats() const { return beats_; }
  [[nodiscard]] std::size_t times_ended() const {
    return ends_.size() + closes_.size() + summary_closes_.size() + moves_.size();
  }
  [[nodiscard]] bool was_closed(Time now) const;
  [[nodiscard]] bool was_answered(Time now) const;
  [[nodiscard]] PagedAlert summary() const;

  // --- Whether it must page ---
  [[nodiscard]] std::optional<SureFiring> firing(const PagingMoment& moment, NodeIndex peer) const;
  [[nodiscard]] bool maybe_answered(const PagingMoment& moment, NodeIndex peer,
                                    const SureFiring& firing) const;
  [[nodiscard]] bool maybe_snoozed(const PagingMoment& moment, NodeIndex peer) const;
  [[nodiscard]] bool maybe_outside_hours(const PagingMoment& moment) const;
  [[nodiscard]] bool maybe_muted(const PagingMoment& moment) const;
  // Whether its sender has repeated it regularly, and then stopped. It need not begin a new round.
  [[nodiscard]] bool maybe_stale(const PagingMoment& moment, NodeIndex peer) const;
  [[nodiscard]] bool maybe_in_window(const PagingMoment& moment, NodeIndex peer) const;
  // Returns the escalation or the reassignment that is the last word on this firing, or nullptr.
  [[nodiscard]] const PagingAttempt* sure_handover(const PagingMoment& moment,
                                                   NodeIndex peer) const;

  // --- Whether it must not. Each holds from `moment` until `until`. ---
  [[nodiscard]] bool surely_ended(const PagingMoment& moment, NodeIndex peer, Time until) const;
  [[nodiscard]] bool surely_closed(const PagingMoment& moment, NodeIndex peer, Time until) const;
  [[nodiscard]] bool surely_in_window(const PagingMoment& moment, NodeIndex peer, Time until) const;
  [[nodiscard]] bool surely_outside_hours(const PagingMoment& moment, Time until) const;
  // Returns the snooze, or nullptr.
  [[nodiscard]] const PagingAttempt* sure_snooze(const PagingMoment& moment, NodeIndex peer,
                                                 Time until) const;
  // Returns the answer, or nullptr. If `message` is set, the answer must cover what that names.
  [[nodiscard]] const PagingAttempt* sure_answer(const PagingMoment& moment, NodeIndex peer,
                                                 Time until, const PageMessage* message) const;
  // Whether the sender's last word is a resolution, once all peers have all requests.
  [[nodiscard]] bool finally_ended(const PagingMoment& moment, NodeIndex peer) const;
  // Whether a window that covers it also covers the rest of its group, and so holds their page.
  [[nodiscard]] bool shares_zone_with_group() const { return shares_zone_; }

 private:
  struct Window {
    const PagingAttempt* start;
    PagingAttempts ends;
  };

  [[nodiscard]] bool is_later(const PagingAttempt& one, const PagingAttempt& other) const;
  [[nodiscard]] bool ends_all_before(const PagingAttempt& end) const;
  // Whether the peer has a command that was given after the answer or command.
  [[nodiscard]] bool is_replaced(const PagingAttempt& answer, const PagingMoment& moment,
                                 NodeIndex peer) const;
  // Returns the command that follows all other answers and commands until `until`, or nullptr.
  [[nodiscard]] const PagingAttempt* last_command(const PagingMoment& moment, NodeIndex peer,
                                                  Time until) const;
  [[nodiscard]] bool may_concern_part(const PageMessage& message) const;
  // Whether a partition had kept every report of the alert from the peer that got the request.
  [[nodiscard]] bool was_hidden_from(const PagingAttempt& close) const;
  [[nodiscard]] bool maybe_closed_with_summary(Time now) const;
  [[nodiscard]] bool closes_it(const PagingAttempt& close) const;
  [[nodiscard]] std::optional<SureFiring> firing_of(const PagingAttempt& report,
                                                    const PagingMoment& moment,
                                                    NodeIndex peer) const;
  [[nodiscard]] std::optional<SureFiring> silence(const PagingMoment& moment, NodeIndex peer) const;

  const SentAlert& alert_;
  const PagingLedger& ledger_;
  std::string_view part_;
  PagingAttempts reports_;  // That it fires.
  PagingAttempts ends_;     // By its sender.
  PagingAttempts beats_;
  PagingAttempts closes_;
  PagingAttempts reopenings_;
  PagingAttempts summary_closes_;
  PagingAttempts moves_;
  PagingAttempts answers_;  // To messages that name it.
  PagingAttempts commands_;
  std::vector<Window> windows_;
  std::vector<const PageMessage*> delivered_;
  Time raised_ = Time::max();  // When it was first reported as critical.
  bool shares_zone_ = true;
};

using AlertStories = std::map<std::string, AlertStory>;  // By title.

[[nodiscard]] AlertStories stories_of(const SentAlerts& alerts, const PagingLedger& ledger);

}  // namespace simulation
