#include "simulation/paging/alert_story.h"

#include <algorithm>

#include "simulation/plan/on_call.h"
#include "simulation/plan/paging.h"

namespace simulation {
namespace {

// The error of a peer's estimate of the majority's clock, and the rounding of times.
constexpr Duration kEventClockError = 300ms;
// Slack waits three seconds for a reply. Its timestamp and the closing each lose up to one.
constexpr Duration kSlackTimeLagMax = 5s;
constexpr Duration kBeatArrivesWithin = 3s;  // Without faults.

bool is_about(const PagingStep& step, const std::string& title) {
  return std::ranges::contains(titles_of(step), title);
}

bool any_sent_by(const PagingAttempts& attempts, Time time) {
  return !attempts.empty() && attempts.front()->sent <= time;
}

// Returns the latest time that any clock shows until `until`.
crdt::WallTime highest_clock(const PagingLedger& ledger, const PagingMoment& moment, Time until) {
  return std::max<crdt::WallTime>(moment.clock.high + (until - moment.at),
                                  ledger.moment_at(until + kMomentEvery).clock.high) +
         kEventClockError;
}

// Only the policy "team" has an ack_timeout. An answer to the fallback takes that of the alert's.
bool surely_expires(const PageMessage& answered, const SentAlert& alert) {
  return role_of(answered.person) <= PagedRole::kSecond ||
         policy_team_of(alert.first.team) == "ops";
}

// Whether `later` follows each other attempt that was sent by `until`.
bool follows_all(const PagingAttempt& later, const PagingAttempts& attempts, Time until) {
  return std::ranges::all_of(attempts, [&](const PagingAttempt* one) {
    return one == &later || one->sent > until || later.follows(*one);
  });
}

// Returns the first pause in the service's hours that ends after `time`.
ClockRange next_pause(const PagedService& service, crdt::WallTime time) {
  const auto days = std::chrono::floor<std::chrono::days>(time - (kRunBegins + service.opens)) +
                    std::chrono::days(1);
  return {kRunBegins + days + service.closes, kRunBegins + days + service.opens};
}

}  // namespace

AlertStory::AlertStory(const SentAlert& alert, const SentAlerts& all, const PagingLedger& ledger,
                       std::string_view part)
    : alert_(alert), ledger_(ledger), part_(part) {
  const std::string& name = alert.first.name;
  const bool group = alert.first.action == PagingAction::kFire;
  const auto about_it = [&](PagingAction action) {
    PagingAttempts found = ledger.attempts_of(action, name);
    std::erase_if(found, [&](const auto* one) { return !is_about(one->step, alert.title); });
    return found;
  };
  reports_ = about_it(group ? PagingAction::kFire : PagingAction::kTrigger);
  ends_ = about_it(group ? PagingAction::kClear : PagingAction::kResolve);
  beats_ = about_it(PagingAction::kBeat);
  closes_ = ledger.attempts_of(PagingAction::kClose, name);
  std::erase_if(closes_, [&](const auto* close) {
    return close->done < first_sent() || was_hidden_from(*close);
  });
  summary_closes_ = ledger.attempts_of(PagingAction::kCloseSummary);
  reopenings_ = ledger.attempts_of(PagingAction::kReopen, name);
  for (const PagingAttempt& attempt : ledger.attempts) {
    if (attempt.sent == Time::max() || attempt.title != alert.title) continue;
    if (moves_alert(attempt.step.action)) {
      moves_.push_back(&attempt);
    } else if (part != "net") {  // A command names the other policy.
      commands_.push_back(&attempt);
    }
  }
  for (const PagingAttempt* answer : ledger.attempts_of(PagingAction::kAnswer)) {
    const PageMessage& message = ledger.messages[answer->target];
    if (message.alerts.contains(alert.title) && may_concern_part(message))
      answers_.push_back(answer);
  }
  for (const PagingAttempt* start : ledger.attempts_of(PagingAction::kStart)) {
    if (!std::ranges::contains(start->step.zones, alert.zone)) continue;
    windows_.push_back({start, ledger.attempts_of(PagingAction::kEnd, start->step.name)});
  }
  for (const PageMessage& message : ledger.messages) {
    if (message.delivered && message.alerts.contains(alert.title) && may_concern_part(message))
      delivered_.push_back(&message);
  }
  if (alert.first.critical) raised_ = Time{};
  for (const PagingAttempt* report : reports_) {
    if (!group && report->step.critical) raised_ = std::min(raised_, report->sent);
  }
  for (const auto& [title, other] : all) {
    shares_zone_ &= other.first.name != name || other.zone == alert.zone;
  }
}

bool AlertStory::may_concern_part(const PageMessage& message) const {
  const std::optional<PagedRole> role = role_of(message.person);
  return part_.empty() || role == PagedRole::kFallback ||
         was_told(PagingAction::kReassign, message.at) ||
         (role == PagedRole::kTwice) == (part_ == "net");
}

bool AlertStory::was_hidden_from(const PagingAttempt& close) const {
  if (reports_.empty() || close.done == Time::max() || ledger_.moments.empty()) return false;
  const auto& peers = ledger_.moment_at(first_sent()).peers;
  if (close.peer >= peers.size() || peers[close.peer].side.empty()) return false;
  const std::vector<bool>& side = peers[close.peer].side;
  for (std::size_t i = ledger_.moment_index(first_sent());
       i <= ledger_.moment_index(close.done + kMomentEvery); ++i) {
    if (ledger_.moments[i].peers[close.peer].side != side) return false;
  }
  return std::ranges::none_of(reports_, [&](const PagingAttempt* report) {
    return report->sent <= close.done && side[report->peer];
  });
}

// Resolving a summary closes only the alerts that have an answer, or that ring nobody.
bool AlertStory::maybe_closed_with_summary(Time now) const {
  if (!any_sent_by(summary_closes_, now) || summary_closes_.back()->done < first_sent())
    return false;
  const auto is_answered = [&](const PagingAttempt* answer) {
    return answer->sent <= now && ledger_.messages[answer->target].alerts.contains(alert_.title);
  };
  return alert_.first.team == "other" || any_sent_by(commands_, now) ||
         std::ranges::any_of(ledger_.attempts_of(PagingAction::kAnswer), is_answered);
}

bool AlertStory::maybe_stale(const PagingMoment& moment, NodeIndex peer) const {
  constexpr int kRepeatsMissed = 3;
  const std::size_t quick_reports = alert_.first.action == PagingAction::kFire ? 4 : 6;
  if (!any_sent_by(reports_, moment.at)) return false;
  const crdt::WallTime first = reports_.front()->clock.low;
  crdt::WallTime latest = first;  // Of the reports that the peer has.
  Duration shortest_gap = 12h;
  // Whether a pause of several intervals has followed that many reports.
  const auto has_stopped = [&](std::size_t count, crdt::WallTime time) {
    return (count >= quick_reports || (count >= 3 && time >= first + 2min)) &&
           time + kEventClockError >= latest + kRepeatsMissed * shortest_gap;
  };
  std::size_t sent = 1;
  for (; sent < reports_.size() && reports_[sent]->sent <= moment.at; ++sent) {
    const PagingAttempt& report = *reports_[sent];
    if (has_stopped(sent, report.clock.high)) return true;
    shortest_gap = std::clamp<Duration>(report.sent - reports_[sent - 1]->done, 0s, shortest_gap);
    if (moment.is_sure(peer, report)) latest = report.clock.low;
  }
  return has_stopped(sent, moment.clock.high) || moment.clock.high >= first + 12h;
}

Time AlertStory::first_sent() const {
  if (is_heartbeat()) return Time{};
  return reports_.empty() ? Time::max() : reports_.front()->sent;
}

bool AlertStory::was_closed(Time now) const { return any_sent_by(closes_, now); }
bool AlertStory::was_answered(Time now) const { return any_sent_by(answers_, now); }

bool AlertStory::was_told(PagingAction command, Time now) const {
  return std::ranges::any_of(commands_, [&](const PagingAttempt* one) {
    return one->step.action == command && one->sent <= now;
  });
}

PagedAlert AlertStory::summary() const {
  PagedAlert paged{alert_.title};
  if (!reports_.empty()) paged.fired = first_sent();
  for (const PageMessage* message : delivered_)
    paged.pages.push_back({message->at, message->person});
  for (const PagingAttempt* answer : answers_) {
    if (!answer->accepted) continue;
    paged.answers.push_back({answer->sent, ledger_.messages[answer->target].person});
  }
  return paged;
}

// The events of a key are ordered by the clocks if their peers did not know of each other. An event
// is dated after those that its peer has seen, so one fast clock affects later events.
bool AlertStory::is_later(const PagingAttempt& one, const PagingAttempt& other) const {
  if (one.follows(other)) return true;
  if (alert_.first.action == PagingAction::kFire || other.done >= one.sent) return false;
  const auto may_be_later = [&](const PagingAttempt* earlier) {
    return earlier->sent <= other.done && earlier->clock.high + kEventClockError >= one.clock.low;
  };
  return std::ranges::none_of(reports_, may_be_later) && std::ranges::none_of(ends_, may_be_later);
}

bool AlertStory::ends_all_before(const PagingAttempt& end) const {
  return end.accepted && std::ranges::all_of(reports_, [&](const PagingAttempt* report) {
           return end.follows(*report) || report->follows(end);
         });
}

bool AlertStory::is_replaced(const PagingAttempt& answer, const PagingMoment& moment,
                             NodeIndex peer) const {
  return std::ranges::any_of(commands_, [&](const PagingAttempt* command) {
    return moment.is_sure(peer, *command) && command->follows(answer);
  });
}

const PagingAttempt* AlertStory::last_command(const PagingMoment& moment, NodeIndex peer,
                                              Time until) const {
  if (team() == "both") return nullptr;  // It covers only one of the policies.
  const auto found = std::ranges::find_if(commands_, [&](const PagingAttempt* command) {
    return moment.is_sure(peer, *command) && follows_all(*command, commands_, until) &&
           follows_all(*command, answers_, until);
  });
  return found == commands_.end() ? nullptr : *found;
}

// After an earlier closing, the alert may be in another incident than the one that is closed. A
// service's quiet alert is in none.
bool AlertStory::closes_it(const PagingAttempt& close) const {
  const bool is_key = alert_.first.action == PagingAction::kTrigger;
  if (service() != nullptr &&
      !(is_key ? ledger_.attempts[close.target].step : alert_.first).critical)
    return false;
  return close.step.at ==
             ledger_.attempts_of(PagingAction::kClose, close.step.name).front()->step.at &&
         std::ranges::contains(reports_, &ledger_.attempts[close.target]) &&
         !any_sent_by(ends_, close.done) && ends_all_before(close);
}

std::optional<SureFiring> AlertStory::firing_of(const PagingAttempt& report,
                                                const PagingMoment& moment, NodeIndex peer) const {
  SureFiring firing{is_critical(moment.at) ? raised_ : Time{}};
  for (const PagingAttempt* end : ends_) {
    if (end->sent > moment.at) break;
    if (!is_later(report, *end) || !moment.has(peer, *end)) return std::nullopt;
    firing.continues = true;
    if (report.follows(*end) && ends_all_before(*end))
      firing.began = std::max(firing.began, end->sent);
  }
  for (const PagingAttempt* close : closes_) {
    if (close->sent > moment.at) break;
    const bool reopened = std::ranges::any_of(reopenings_, [&](const PagingAttempt* reopening) {
      return reopening->follows(*close) && moment.is_sure(peer, *reopening);
    });
    if (!(reopened || report.follows(*close)) || !moment.has(peer, *close)) return std::nullopt;
    firing.continues = true;
    if (!any_sent_by(reopenings_, moment.at) && closes_it(*close) && close == closes_.front())
      firing.renewed = close->sent;
  }
  return firing;
}

// A beat has surely ended the previous alert if the peer got it in time, and could act on it.
std::optional<SureFiring> AlertStory::silence(const PagingMoment& moment, NodeIndex peer) const {
  SureFiring firing{.continues = true};
  for (const PagingAttempt* beat : beats_) {
    if (beat->sent > moment.at) break;
    if (beat->done > moment.at) return std::nullopt;
    firing.beat = beat;
  }
  const PagingAttempt* beat = firing.beat;
  if (beat == nullptr) return firing;
  if (!moment.has(peer, *beat)) return std::nullopt;
  if (moment.peers[peer].works(beat->sent) && moment.clock_set_at < beat->sent &&
      beat->clock.high - beat->clock.low < kBeatSilenceMax / 2 &&
      ledger_.moment_at(beat->done + kBeatArrivesWithin).is_sure(peer, *beat)) {
    firing.began = beat->sent;
  }
  return firing;
}

std::optional<SureFiring> AlertStory::firing(const PagingMoment& moment, NodeIndex peer) const {
  if (maybe_closed_with_summary(moment.at)) return std::nullopt;
  if (is_heartbeat()) return silence(moment, peer);
  const bool is_key = alert_.first.action == PagingAction::kTrigger;
  for (auto report = reports_.rbegin(); report != reports_.rend(); ++report) {
    if (!moment.is_sure(peer, **report)) continue;
    if (is_key && (*report)->step.critical != is_critical(moment.at)) continue;
    // A retry can deliver a warning after the critical report, and the latest word counts.
    const auto may_lower_it = [&](const PagingAttempt* other) {
      return !other->step.critical && other->sent <= moment.at && other->done >= raised_ &&
             !(*report)->follows(*other);
    };
    if (is_key && is_critical(moment.at) && std::ranges::any_of(reports_, may_lower_it)) continue;
    if (const auto found = firing_of(**report, moment, peer)) return found;
  }
  return std::nullopt;
}

bool AlertStory::maybe_answered(const PagingMoment& moment, NodeIndex peer,
                                const SureFiring& firing) const {
  return std::ranges::any_of(answers_, [&](const PagingAttempt* answer) {
    const PageMessage& message = ledger_.messages[answer->target];
    if (answer->sent > moment.at) return false;
    if (message.at < firing.began) return false;
    if (is_replaced(*answer, moment, peer)) return false;
    return !surely_expires(message, alert_) || answer->done > moment.at ||
           moment.clock.low < answer->clock.high + kAckTimeout;
  });
}

// A snooze is dated after the answers that it replaces, which a fast clock may have dated.
bool AlertStory::maybe_snoozed(const PagingMoment& moment, NodeIndex peer) const {
  return std::ranges::any_of(commands_, [&](const PagingAttempt* snooze) {
    if (snooze->step.action != PagingAction::kSnooze || snooze->sent > moment.at) return false;
    if (snooze->done > moment.at) return true;
    if (is_critical(moment.at) != is_critical(snooze->done) || is_replaced(*snooze, moment, peer))
      return false;
    crdt::WallTime dated = snooze->clock.high;
    for (const PagingAttempts* earlier : {&answers_, &commands_}) {
      for (const PagingAttempt* one : *earlier) {
        if (one->sent <= snooze->done) dated = std::max(dated, one->clock.high);
      }
    }
    return moment.clock.low < dated + snooze->step.lasts;
  });
}

bool AlertStory::maybe_outside_hours(const PagingMoment& moment) const {
  return is_quiet(moment.at) &&
         next_pause(*service(), moment.clock.low).low <= moment.clock.high + kMomentEvery;
}

bool AlertStory::surely_outside_hours(const PagingMoment& moment, Time until) const {
  if (!is_quiet(until) || moment.may_misjudge_time ||
      ledger_.moment_at(until + kMomentEvery).clock_set_at >= moment.at) {
    return false;
  }
  const ClockRange pause = next_pause(*service(), moment.clock.low);
  return pause.low + kEventClockError <= moment.clock.low &&
         highest_clock(ledger_, moment, until) < pause.high;
}

const PagingAttempt* AlertStory::sure_handover(const PagingMoment& moment, NodeIndex peer) const {
  const PagingAttempt* last = last_command(moment, peer, moment.at);
  const bool holds = last != nullptr && last->step.action != PagingAction::kSnooze &&
                     !is_heartbeat() && !any_sent_by(ends_, moment.at) &&
                     !any_sent_by(closes_, moment.at) &&
                     is_critical(moment.at) == is_critical(first_sent());
  return holds ? last : nullptr;
}

// It covers a return, up to the severity that its peer had. A later closure replaces it.
const PagingAttempt* AlertStory::sure_snooze(const PagingMoment& moment, NodeIndex peer,
                                             Time until) const {
  const PagingAttempt* last = last_command(moment, peer, until);
  if (last == nullptr || last->step.action != PagingAction::kSnooze ||
      !follows_all(*last, closes_, until) || !follows_all(*last, summary_closes_, until))
    return nullptr;
  const bool is_always_critical = std::ranges::all_of(reports_, [&](const PagingAttempt* report) {
    return report->step.critical || alert_.first.action == PagingAction::kFire;
  });
  const bool had_severity =
      !is_critical(until) || is_always_critical ||
      (!any_sent_by(ends_, last->done) && !any_sent_by(closes_, last->done) &&
       std::ranges::any_of(reports_, [&](const PagingAttempt* report) {
         return report->accepted && report->step.critical && last->follows(*report);
       }));
  const bool lasts = moment.clock_set_at < last->sent &&
                     highest_clock(ledger_, moment, until) < last->clock.low + last->step.lasts;
  return had_severity && lasts ? last : nullptr;
}

bool AlertStory::maybe_muted(const PagingMoment& moment) const {
  return std::ranges::any_of(closes_, [&](const PagingAttempt* close) {
    return close->sent <= moment.at && moment.clock.low < close->clock.high + kMuteAfterResolve;
  });
}

bool AlertStory::maybe_in_window(const PagingMoment& moment, NodeIndex peer) const {
  return std::ranges::any_of(windows_, [&](const Window& window) {
    const PagingAttempt& start = *window.start;
    const bool planned = start.step.delay > 0us;
    if (start.sent > moment.at || (planned && moment.clock.high < planned_start(start.step)))
      return false;
    crdt::WallTime end =
        (planned ? planned_start(start.step) : start.clock.high) + start.step.lasts;
    for (const PagingAttempt* early : window.ends) {
      if (moment.is_sure(peer, *early)) end = std::min(end, early->clock.high);
    }
    return moment.clock.low < end;
  });
}

bool AlertStory::surely_ended(const PagingMoment& moment, NodeIndex peer, Time until) const {
  return std::ranges::any_of(ends_, [&](const PagingAttempt* end) {
    return moment.is_sure(peer, *end) && std::ranges::all_of(reports_, [&](const auto* report) {
             return report->sent > until || end->follows(*report);
           });
  });
}

bool AlertStory::finally_ended(const PagingMoment& moment, NodeIndex peer) const {
  return std::ranges::any_of(ends_, [&](const PagingAttempt* end) {
    return moment.is_sure(peer, *end) && std::ranges::all_of(reports_, [&](const auto* report) {
             return report->sent > moment.at || is_later(*end, *report);
           });
  });
}

// A higher severity pages at once, and so does a person who passes the alert on. A closing is dated
// in whole seconds of Slack's time, which a peer estimates from requests that can be late.
bool AlertStory::surely_closed(const PagingMoment& moment, NodeIndex peer, Time until) const {
  if (closes_.empty() || any_sent_by(reopenings_, until)) return false;
  const PagingAttempt& close = *closes_.front();
  if (!moment.is_sure(peer, close) || !closes_it(close)) return false;
  const bool repeated = std::ranges::any_of(reports_, [&](const PagingAttempt* report) {
    return report->sent <= until && report->follows(close);
  });
  if (!repeated) return true;
  const bool is_requested = std::ranges::any_of(commands_, [&](const PagingAttempt* command) {
    return command->step.action != PagingAction::kSnooze && command->sent <= until &&
           !close.follows(*command);
  });
  if (is_requested) return false;
  return is_critical(until) == is_critical(close.sent) && !any_sent_by(ends_, until) &&
         moment.clock_set_at < close.sent &&
         highest_clock(ledger_, moment, until) < close.clock.low + kMuteAfterResolve -
                                                     kSlackTimeLagMax -
                                                     ledger_.moment_at(close.sent).longest_pause;
}

bool AlertStory::surely_in_window(const PagingMoment& moment, NodeIndex peer, Time until) const {
  return std::ranges::any_of(windows_, [&](const Window& window) {
    const PagingAttempt& start = *window.start;
    if (!moment.is_sure(peer, start) || any_sent_by(window.ends, until)) return false;
    // Each try of the step may have begun it, at a whole second, and the earliest end counts.
    crdt::WallTime earliest = planned_start(start.step);
    crdt::WallTime latest = earliest;
    for (const Window& other : windows_) {
      if (other.start->step.name != start.step.name) continue;
      if (start.step.delay == 0us) earliest = std::min(earliest, other.start->clock.low - 1s);
      latest = std::max(latest, other.start->clock.high);
    }
    return moment.clock.low >= latest &&
           highest_clock(ledger_, moment, until) < earliest + start.step.lasts;
  });
}

// It covers one firing at one severity for one policy, so it is sure only while none has changed.
const PagingAttempt* AlertStory::sure_answer(const PagingMoment& moment, NodeIndex peer, Time until,
                                             const PageMessage* message) const {
  const bool unchanged = !is_heartbeat() && alert_.first.team != "web" &&
                         alert_.first.team != "both" && !any_sent_by(summary_closes_, until) &&
                         !any_sent_by(ends_, until) && !any_sent_by(closes_, until) &&
                         is_critical(until) == is_critical(first_sent());
  for (const PagingAttempt* answer : answers_) {
    if (!moment.is_sure(peer, *answer) || !follows_all(*answer, commands_, until)) continue;
    const PageMessage& answered = ledger_.messages[answer->target];
    if (any_sent_by(ledger_.attempts_of(PagingAction::kLeave, answered.person), until)) continue;
    // A snooze or `unack` asks for another page. Repeating an earlier answer does not undo that.
    const auto is_before_snooze = [&](const PagingAttempt* other) {
      const PageMessage& theirs = ledger_.messages[other->target];
      return other->sent <= answer->done && theirs.person == answered.person &&
             std::ranges::find_first_of(theirs.pages, answered.pages) != theirs.pages.end() &&
             std::ranges::any_of(commands_, [&](const PagingAttempt* one) {
               return (one->step.action == PagingAction::kSnooze ||
                       one->step.action == PagingAction::kUnack) &&
                      one->sent <= until && !other->follows(*one);
             });
    };
    if (std::ranges::any_of(answers_, is_before_snooze)) continue;
    const bool same_page = message != nullptr && !message->pages.empty() &&
                           !any_sent_by(closes_, until) &&
                           std::ranges::includes(answered.pages, message->pages);
    // A link works on a peer that does not have its page, and so cannot tell which alerts that has.
    const bool has_page = moment.peers[peer].holdings.includes(ledger_.holdings_of(answered));
    const bool same_alert = unchanged && has_page &&
                            (message == nullptr ||
                             message->alerts.at(alert_.title) == answered.alerts.at(alert_.title));
    const bool lasts =
        !surely_expires(answered, alert_) && alert_.first.team != "both" &&
        (alert_.first.team != "web" || role_of(answered.person) != PagedRole::kFallback);
    // An answer does not extend the time of an earlier one.
    const bool is_first = std::ranges::none_of(answers_, [&](const PagingAttempt* other) {
      return other != answer && other->sent <= answer->done &&
             other->sent + kAckTimeout + moment.drift > answered.at;
    });
    const bool current = is_first && moment.clock_set_at < answer->sent &&
                         highest_clock(ledger_, moment, until) < answer->clock.low + kAckTimeout;
    if ((same_page || same_alert) && (lasts || current)) return answer;
  }
  return nullptr;
}

AlertStories stories_of(const SentAlerts& alerts, const PagingLedger& ledger) {
  AlertStories stories;
  for (const auto& [title, alert] : alerts) stories.try_emplace(title, alert, alerts, ledger);
  return stories;
}

}  // namespace simulation
