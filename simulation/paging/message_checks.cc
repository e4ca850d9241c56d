#include "simulation/paging/message_checks.h"

#include <algorithm>
#include <map>

#include "simulation/paging/alert_story.h"
#include "simulation/paging/rota.h"
#include "simulation/plan/paging.h"

namespace simulation {
namespace {

// A request that began during a fault can end this much later, and its receipt must spread.
constexpr Duration kPagingCalmAfter = 15s;
// A peer has only a second to take over, so it cannot wait for changes that are this late.
constexpr Duration kLagLooksLikeFailure = 500ms;
// Without faults, a message leaves this soon after its step began, also in a storm.
constexpr Duration kTurnIsRecentFor = 20s;
constexpr Duration kBeatSpreadsWithin = 3s;  // Without faults.
// Until the last peer has had its turn to end a heartbeat's alert.
constexpr Duration kBeatEndsAlertWithin = kBeatSpreadsWithin + 7s;

// Whether beats have been accepted for some time, without a gap that a peer could take for silence.
bool keeps_arriving(const AlertStory& story, const PagingMoment& moment) {
  const Time since = moment.at - kBeatEndsAlertWithin;
  if (moment.troubled_at >= since) return false;
  const Duration gap_max = kBeatSilenceMax - kBeatSpreadsWithin -
                           std::chrono::ceil<Duration>(moment.clock.high - moment.clock.low);
  Time covered = since;
  for (const PagingAttempt* beat : story.beats()) {
    if (!beat->accepted || beat->done > covered || beat->sent <= moment.troubled_at) continue;
    covered = std::max(covered, beat->sent + gap_max);
  }
  return covered > moment.at + kMomentEvery;
}

// Whether a command, the end of a snooze or the end of a handover can have begun a page in between.
bool is_steered(const AlertStory& story, Time from, Time to) {
  return std::ranges::any_of(story.commands(), [&](const PagingAttempt* command) {
    const Duration acts_for = std::max(command->step.lasts, 2 * kPagingStepWait);
    return command->sent <= to && command->done >= from - acts_for - kPagingCalmAfter;
  });
}

// Whether what has happened explains a value of ListedAttentions.
bool is_true(const std::string& shown, const AlertStory& story, const PagingMoment& moment,
             NodeIndex peer, const Rota& rota) {
  const Time now = moment.at;
  const PagedPolicies policies = rota.policies_of(story.team(), story.is_critical(now));
  if (!rota.configured[peer]) return !shown.empty();
  if (shown == "unattended") return policies.any();
  // An alert that only the fallback can get must raise the alarm.
  if (shown == "escalating") return story.team() != "other" || story.was_passed_on(now);
  if (shown == "acknowledged" || shown == "next_report") return story.was_answered(now);
  if (shown == "snoozed") return story.was_told(PagingAction::kSnooze, now);
  if (shown == "closed") return story.was_closed(now);
  if (shown == "maintenance") return !story.alert().zone.empty();
  if (shown == "stale") return story.maybe_stale(moment, peer) || story.was_answered(now);
  return (shown == "hours" || shown == "not_urgent") && (story.is_quiet(now) || policies.none());
}

class PageMessageChecker {
 public:
  PageMessageChecker(const SentAlerts& alerts, const PagingLedger& ledger, Coverage& coverage)
      : ledger_(ledger),
        stories_(stories_of(alerts, ledger)),
        rotas_(rotas_of(ledger)),
        coverage_(coverage) {}

  std::optional<Failure> check() {
    for (const PageMessage& message : ledger_.messages) {
      if (message.at > ledger_.moments.back().at || verdict_.failure()) break;
      check(message);
    }
    for (const PagingAttempt* answer : ledger_.attempts_of(PagingAction::kAnswer)) {
      const PageMessage& message = ledger_.messages[answer->target];
      if (!answer->accepted || !has_left(message.person, answer->peer, answer->sent, answer->done))
        continue;
      verdict_.fail({Check::kOnlyRightPersonIsPaged,
                     message.person + " has left, and could still answer", answer->done});
    }
    for (const auto& [title, story] : stories_) {
      for (const PagingAttempt* beat : story.beats()) {
        coverage_.ran_unless(!keeps_arriving(story, ledger_.moment_at(beat->sent)),
                             Check::kLiveHeartbeatHasNoAlert);
      }
    }
    return verdict_.failure();
  }

 private:
  struct Copies {
    const PageMessage* first = nullptr;
    std::size_t count = 0;
  };

  void fail(Check check, const PageMessage& message, const std::string& why) {
    std::string titles;
    for (const auto& [title, ids] : message.alerts) {
      if (titles.size() < 80) titles.append(titles.empty() ? "" : ", ").append(title);
    }
    verdict_.fail({check,
                   names_of({message.sender}) + " paged " + message.person + " (" + message.label +
                       ") for [" + titles + "], although " + why,
                   message.at});
  }

  // The sender decided on the message after this moment.
  [[nodiscard]] const PagingMoment& moment_before(const PageMessage& message) const {
    std::size_t index = ledger_.moment_index(message.at - 1us);
    while (index > 0 && !ledger_.moments[index].peers[message.sender].idle) --index;
    return ledger_.moments[index];
  }

  [[nodiscard]] bool has_left(const std::string& person, NodeIndex peer, Time from, Time to) const {
    for (std::size_t i = ledger_.moment_index(from); i <= ledger_.moment_index(to); ++i) {
      if (!rotas_[i].gone[index_of_person(person)] || !rotas_[i].configured[peer]) return false;
    }
    return true;
  }

  void check(const PageMessage& message) {
    std::vector<const AlertStory*> named;
    for (const auto& [title, ids] : message.alerts) {
      const auto story = stories_.find(title);
      if (story == stories_.end() || story->second.first_sent() > message.at) {
        return fail(Check::kOnlyRightPersonIsPaged, message, "nobody has sent " + title);
      }
      named.push_back(&story->second);
    }
    if (named.empty()) return fail(Check::kPageStopsWithItsAlerts, message, "that is nothing");
    check_person(message, named);
    if (moment_before(message).peers[message.sender].misreads ||
        ledger_.moment_at(message.at + kMomentEvery).peers[message.sender].misreads) {
      for (const Check check : {Check::kPageStopsWithItsAlerts, Check::kNoPageAfterAcknowledgement,
                                Check::kNoPageDuringWindow, Check::kNoPageWhileSnoozed}) {
        coverage_.excused(check);
      }
    } else {
      check_need(message, named);
    }
    check_quiet(message, named);
    check_cut_off(message);
    if (message.delivered) check_once(message, named);
  }

  void check_cut_off(const PageMessage& message) {
    const PagingMoment& before = moment_before(message);
    const PagingMoment& after = ledger_.moment_at(message.at + kMomentEvery);
    const PeerMoment& sender = after.peers[message.sender];
    const Time since = before.at - kPagingCalmAfter;
    const bool is_alone = sender.alone_since < since && sender.works(since);
    if (!is_alone && after.troubled_at >= since) return;
    coverage_.ran(Check::kCutOffPeerSaysSo);
    if (message.says_cut_off == is_alone) return;
    fail(Check::kCutOffPeerSaysSo, message,
         is_alone ? "it did not say that it is cut off" : "it wrongly said that it is cut off");
  }

  // Whether the person may have had a turn for the alert since `from`. With `timely`, the waits of
  // the earlier steps must be over too.
  [[nodiscard]] bool had_turn(const PageMessage& message, const AlertStory& story, Time from,
                              bool timely) const {
    const std::optional<PagedRole> role = role_of(message.person);
    if (!role) return false;
    if (role == PagedRole::kTwice && story.was_told(PagingAction::kReassign, message.at))
      return true;
    PagedPolicies policies;
    std::array<bool, kPagedRoles> gaps{};
    std::array<PagedPeople, kPagedRoles> had_role{};
    bool on_call = false;
    for (std::size_t i = ledger_.moment_index(story.first_sent());
         i <= ledger_.moment_index(message.at); ++i) {
      const Rota& rota = rotas_[i];
      const bool recent = ledger_.moments[i].at + kMomentEvery >= from;
      if (rota.unknown && recent && ledger_.moments[i].at >= kBeatEvery) return true;
      policies |= rota.policies_of(story.alert().first.team, story.is_critical(message.at));
      on_call |= recent && rota.of(*role)[index_of_person(message.person)];
      // Nobody waits for a person who has left, even if their shift has ended since the page.
      for (std::size_t r = 0; r < kPagedRoles; ++r) {
        had_role.at(r) |= rota.people.at(r);
        gaps.at(r) |= rota.people.at(r)[0] || (had_role.at(r) & rota.leavers).any();
      }
    }
    // The rest of a wait is rounded down to whole seconds each time that an escalation continues.
    const Duration age = message.at - story.first_sent() + ledger_.moment_at(message.at).drift +
                         1s * story.times_ended();
    for (std::size_t i = 0; i < policies.size() && on_call; ++i) {
      const PagedPolicy& policy = kPagedPolicies.at(i);
      bool skips = !timely || story.was_told(PagingAction::kEscalate, message.at);
      for (std::size_t step = 0; step <= policy.size && policies[i]; ++step) {
        const PagedRole turn = step < policy.size ? policy.steps.at(step) : PagedRole::kFallback;
        if (turn == role && (skips || age + kMomentEvery >= kPagingStepWait * step)) return true;
        skips |= gaps.at(static_cast<std::size_t>(turn));
      }
    }
    return false;
  }

  void check_person(const PageMessage& message, const std::vector<const AlertStory*>& named) {
    const Check check = Check::kOnlyRightPersonIsPaged;
    if (has_left(message.person, message.sender, moment_before(message).at, message.at)) {
      return fail(check, message, "that person has left");
    }
    Time oldest = message.at;
    for (const AlertStory* story : named) {
      oldest = std::min(oldest, story->first_sent());
      if (had_turn(message, *story, Time{}, false)) continue;
      return fail(check, message, "that person has had no turn for " + story->alert().title);
    }
    coverage_.ran(check);
    const PagingMoment& moment = ledger_.moment_at(message.at);
    const Time recently = message.at - kTurnIsRecentFor;
    const Time from = moment.troubled_at < recently ? recently : Time{};
    const bool timely = moment.clock_set_at == Time{};
    if (std::ranges::none_of(
            named, [&](const auto* one) { return had_turn(message, *one, from, timely); })) {
      fail(check, message, "it is not that person's turn");
    }
  }

  void check_need(const PageMessage& message, const std::vector<const AlertStory*>& named) {
    const PagingMoment& before = moment_before(message);
    const NodeIndex peer = message.sender;
    std::optional<Check> reason;
    bool needed = false;
    bool clock_set = false;
    for (const AlertStory* story : named) {
      const std::string& title = story->alert().title;
      if (story->surely_ended(before, peer, message.at)) {
        return fail(Check::kPageStopsWithItsAlerts, message, title + " has ended");
      }
      if (keeps_arriving(*story, ledger_.moment_at(message.at))) {
        return fail(Check::kLiveHeartbeatHasNoAlert, message, title + " keeps arriving");
      }
      if (story->sure_answer(before, peer, message.at, &message) != nullptr) {
        reason = Check::kNoPageAfterAcknowledgement;
      } else if (story->sure_snooze(before, peer, message.at) != nullptr) {
        reason = Check::kNoPageWhileSnoozed;
      } else if (story->surely_closed(before, peer, message.at)) {
        reason = Check::kPageStopsWithItsAlerts;
      } else if (story->surely_in_window(before, peer, message.at)) {
        reason = Check::kNoPageDuringWindow;
        clock_set |= before.clock_set_at > story->first_sent();
      } else {
        needed = true;
      }
    }
    coverage_.ran(Check::kPageStopsWithItsAlerts);
    coverage_.ran(Check::kNoPageAfterAcknowledgement);
    coverage_.ran(Check::kNoPageWhileSnoozed);
    if (!coverage_.runs_unless(!needed && clock_set, Check::kNoPageDuringWindow) || needed) return;
    fail(reason.value_or(Check::kNoPageDuringWindow), message,
         "it knew that each was answered, snoozed, closed or in a window");
  }

  // Whether `holds` is true of each moment and its rota, from when the alert fired until `until`.
  template <typename Predicate>
  [[nodiscard]] bool always(const AlertStory& story, Time until, Predicate holds) const {
    for (std::size_t i = ledger_.moment_index(story.first_sent());
         i <= ledger_.moment_index(until + kMomentEvery); ++i) {
      if (!holds(ledger_.moments[i], rotas_[i])) return false;
    }
    return true;
  }

  void check_quiet(const PageMessage& message, const std::vector<const AlertStory*>& named) {
    const Time troubled_at = ledger_.moment_at(message.at + kMomentEvery).troubled_at;
    const Time recently = message.at - kTurnIsRecentFor;
    const auto knows_services = [](const PagingMoment& moment, const Rota& rota) {
      return !rota.unknown && std::ranges::none_of(moment.peers, &PeerMoment::misreads);
    };
    std::size_t closed = 0;
    for (const AlertStory* story : named) {
      if (!story->is_quiet(message.at)) continue;
      const std::string& title = story->alert().title;
      const bool is_doubtful = !always(*story, message.at, knows_services);
      if (!coverage_.runs_unless(is_doubtful, Check::kQuietAlertStaysQuiet)) continue;
      if (message.urgent || message.label == "later")
        return fail(Check::kQuietAlertStaysQuiet, message, title + " is not urgent");
      if (story->was_passed_on(message.at)) continue;
      const PagedRole first = story->service()->policy.steps.front();
      const auto is_staffed = [&](const PagingMoment&, const Rota& rota) {
        return rota.surely_staffed(first);
      };
      if (role_of(message.person) != first &&
          troubled_at + kPagingCalmAfter < story->first_sent() &&
          always(*story, message.at, is_staffed)) {
        return fail(Check::kQuietAlertStaysQuiet, message, title + " needs only the first step");
      }
      coverage_.ran(Check::kNoQuietPageOutsideHours);
      if (story->surely_outside_hours(ledger_.moment_at(story->first_sent()), message.at))
        return fail(Check::kNoQuietPageOutsideHours, message, title + " fired after hours");
      if (troubled_at < recently &&
          story->surely_outside_hours(ledger_.moment_at(recently), message.at))
        ++closed;
    }
    if (closed == named.size())
      fail(Check::kNoQuietPageOutsideHours, message, "the hours are over");
  }

  // Whether the sender lacked a change that `other` had had for some time.
  [[nodiscard]] bool lags_behind(const PageMessage& message, NodeIndex other) const {
    const PagingMoment& before = moment_before(message);
    return !before.peers[message.sender].holdings.includes(
        ledger_.moment_at(before.at - kLagLooksLikeFailure).peers[other].holdings);
  }

  // Returns whether there has been a fault since shortly before the first copy.
  bool check_copies(const PageMessage& message) {
    const PagingMoment& moment = ledger_.moment_at(message.at + kMomentEvery);
    Copies& copies = copies_.try_emplace(message.id, Copies{&message}).first->second;
    const PageMessage& first = *copies.first;
    const bool troubled = moment.troubled_at + kPagingCalmAfter > first.at;
    const std::size_t allowed =
        troubled || lags_behind(message, first.sender) ? moment.peers.size() + 1 : 1;
    if (coverage_.runs_unless(message.is_answer_lost, Check::kPageIsSentOnce) &&
        ++copies.count > allowed) {
      fail(Check::kPageIsSentOnce, message,
           "that was delivered at " + to_text(first.at) + ", and this is copy " +
               std::to_string(copies.count));
    }
    return troubled;
  }

  void check_once(const PageMessage& message, const std::vector<const AlertStory*>& named) {
    const PagingMoment& moment = ledger_.moment_at(message.at + kMomentEvery);
    const bool troubled = check_copies(message);
    // Two messages about a window's alert that are less than half a step apart.
    const Time recently = message.at - kPagingStepWait / 2;
    const auto is_released = [&](const AlertStory* story) {
      return story->team() != "both" && story->first_sent() < recently - kPagingStepWait &&
             story->surely_in_window(ledger_.moment_at(recently - kPagingStepWait), message.sender,
                                     recently - kPagingStepWait) &&
             !story->maybe_in_window(moment, message.sender);
    };
    if (!std::ranges::all_of(named, is_released)) return;
    if (!coverage_.runs_unless(troubled, Check::kWindowHoldsAlertOnce)) return;
    // The end of each window pages, and a message also names the incident's unanswered alerts.
    const auto held_until = [&](const AlertStory* story) {
      std::size_t index = ledger_.moment_index(message.at - 1us);
      while (index > 0 && !story->maybe_in_window(ledger_.moments[index], message.sender)) --index;
      return ledger_.moments[index].at;
    };
    // A new firing pages at once, so both messages must surely be about the same one.
    const auto is_repeated = [&](const AlertStory* story) {
      const std::optional<SureFiring> firing = story->firing(moment, message.sender);
      return firing && std::ranges::any_of(story->delivered(), [&](const PageMessage* other) {
               return other < &message && other->at > recently && other->person == message.person &&
                      other->label == message.label && other->alerts == message.alerts &&
                      other->homes == message.homes && !is_steered(*story, other->at, message.at) &&
                      !std::ranges::includes(other->pages, message.pages) &&
                      held_until(story) < other->at + kMomentEvery &&
                      held_until(story) == held_until(named.front()) &&
                      story->firing(ledger_.moment_at(other->at), message.sender) == firing;
             });
    };
    if (std::ranges::all_of(named, is_repeated)) {
      fail(Check::kWindowHoldsAlertOnce, message, "the end of their window has already done that");
    }
  }

  const PagingLedger& ledger_;
  AlertStories stories_;
  std::vector<Rota> rotas_;
  Coverage& coverage_;
  Verdict verdict_;
  std::map<std::string, Copies> copies_;  // By the id of the message.
};

}  // namespace

std::optional<Failure> check_page_messages(const SentAlerts& alerts, const PagingLedger& ledger,
                                           Coverage& coverage) {
  return PageMessageChecker(alerts, ledger, coverage).check();
}

std::optional<Failure> check_listed_alerts(const SentAlerts& alerts, const PagingLedger& ledger,
                                           NodeIndex peer, const ListedAttentions& listed,
                                           Coverage& coverage) {
  const PagingMoment& moment = ledger.moments.back();
  const Rota rota = rotas_of(ledger).back();
  for (const auto& [title, story] : stories_of(alerts, ledger)) {
    if (story.is_heartbeat() || story.first_sent() > moment.at) continue;
    const bool ended = story.finally_ended(moment, peer);
    const Check check = ended ? Check::kResolvedKeyDoesNotFire : Check::kAlertFiresUntilResolved;
    const bool undecided = !ended && !story.firing(moment, peer);
    if (undecided && story.was_closed(moment.at)) continue;
    if (undecided) coverage.reach(CoveragePoint::kKeyUndecided);
    if (coverage.runs_unless(undecided, check) && listed.contains(title) == ended) {
      return Failure{check, title, moment.at};
    }
    const auto shown = listed.find(title);
    if (shown == listed.end() || undecided) continue;
    coverage.ran(Check::kSilenceHasAReason);
    if (!is_true(shown->second, story, moment, peer, rota))
      return Failure{Check::kSilenceHasAReason, title + " is listed as " + shown->second,
                     moment.at};
  }
  return std::nullopt;
}

}  // namespace simulation
