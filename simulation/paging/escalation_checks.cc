#include "simulation/paging/escalation_checks.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "simulation/paging/alert_story.h"
#include "simulation/paging/rota.h"
#include "simulation/plan/paging.h"

namespace simulation {
namespace {

// Peers take turns of a second to raise the alert, and the sixth peer's turn is the last.
constexpr Duration kHeartbeatFiresWithin = 7s;
// A peer that was cut off for this long waits as long for what it has missed.
constexpr Duration kSynchronizesWithin = 5s;
constexpr Duration kHangLasts = 10s;
constexpr Duration kLongestRun = 2 * kPagingStepWait;  // Of any policy.
constexpr Duration kLongestRound = kLongestRun + kRepeatAfter;
constexpr Duration kHeldAfter = 2s;  // A shorter window may pass unnoticed.
// The documented pauses of a storm.
constexpr std::ptrdiff_t kCalmMessages = 5;
constexpr Duration kStormPauseMax = 5s;
constexpr Duration kPausePerPage = 100ms;

// A role and a label. Without a role, it is anyone.
using PagedContact = std::pair<std::optional<PagedRole>, std::string>;

struct DueMessage {
  PagedContact contact;
  Time at{};
  Time last{};  // The previous message, if it counts.
  Check check = Check::kDuePageIsSent;
};

// Follows one alert through the run.
class Escalation {
 public:
  // `real` has the faults, even if `ledger` does not.
  Escalation(const AlertStory& story, const PagingLedger& ledger, const PagingLedger& real,
             const std::vector<Rota>& rotas, Coverage& coverage)
      : story_(story),
        ledger_(ledger),
        real_(real),
        rotas_(rotas),
        coverage_(coverage),
        peers_(ledger.moments.front().peers.size()) {}

  std::optional<Failure> check() {
    if (story_.first_sent() == Time::max()) return std::nullopt;
    const std::size_t first = ledger_.moment_index(story_.first_sent());
    for (std::size_t index = first; index < ledger_.moments.size() && !failure_; ++index) {
      moment_ = &ledger_.moments[index];
      follow_rota(rotas_[index]);
      if (story_.maybe_outside_hours(*moment_)) closed_until_ = now();
      for (NodeIndex peer = 0; peer < peers_.size(); ++peer) follow(peer, rotas_[index]);
      take_messages();
      for (NodeIndex peer = 0; peer < peers_.size(); ++peer) {
        if (peers_[peer].owed_since) check_peer(peer);
      }
    }
    return failure_;
  }

 private:
  struct Peer {
    std::optional<SureFiring> firing{};
    Time fires_at{};
    std::optional<Time> owed_since{};
    Time counts_from{};  // Earlier messages do not count.
    std::optional<Time> held_since{};
    Time window_until{};  // The last time that a window may have covered the alert.
    Time reaches_since{};
    std::ptrdiff_t commands = 0;  // How many of the alert's it has.
    const PagingAttempt* handover = nullptr;
  };

  [[nodiscard]] Time now() const { return moment_->at; }

  void follow_rota(const Rota& rota) {
    for (std::size_t i = 0; i < kPagedRoles; ++i) {
      const auto role = static_cast<PagedRole>(i);
      if (!rota.surely_staffed(role)) gap_until_.at(i) = now();
      ever_staffed_.at(i) |= rota.maybe_staffed(role);
    }
    const PagedPolicies policies = rota.policies_of(story_.team(), story_.is_critical(now()));
    // A running page keeps its policy until that has run out.
    for (std::size_t i = 0; i < policies.size(); ++i) {
      if (policies == policies_ || !policies_[i]) continue;
      routed_at_ = std::max<Time>(routed_at_, now() + kPagingStepWait * kPagedPolicies.at(i).size);
    }
    policies_ = policies;
  }

  void follow(NodeIndex index, const Rota& rota) {
    Peer& peer = peers_[index];
    const PeerMoment& state = moment_->peers[index];
    if (state.provider != ProviderState::kWorks) peer.reaches_since = now() + kMomentEvery;
    const bool able = state.works(now()) && rota.configured[index] && policies_.any();
    const auto firing = able ? story_.firing(*moment_, index) : std::nullopt;
    if (std::exchange(peer.firing, firing) != firing) {
      peer.owed_since.reset();
      peer.fires_at = now();
      if (story_.is_heartbeat()) peer.fires_at += kBeatSilenceMax + kHeartbeatFiresWithin;
      peer.counts_from = firing ? std::max(firing->began, firing->renewed) : Time{};
    }
    if (!firing) return peer.held_since.reset();
    const bool in_window = story_.maybe_in_window(*moment_, index);
    const bool answered = story_.maybe_answered(*moment_, index, *firing);
    if (in_window) peer.window_until = now();
    // A quiet page that has reached someone is over, so a window has nothing to hold.
    if (in_window && now() >= peer.fires_at && !story_.is_quiet(now()) &&
        story_.shares_zone_with_group() && story_.surely_in_window(*moment_, index, now())) {
      peer.held_since = peer.held_since.value_or(now());
      if (now() >= *peer.held_since + kHeldAfter) peer.counts_from = *peer.held_since;
    } else {
      peer.held_since.reset();
    }
    if (const auto* answer =
            answered ? story_.sure_answer(*moment_, index, now(), nullptr) : nullptr)
      peer.counts_from = std::max(peer.counts_from, answer->sent);
    follow_commands(index);
    if (in_window || answered || story_.maybe_muted(*moment_) || now() < peer.fires_at ||
        story_.maybe_snoozed(*moment_, index) || story_.maybe_outside_hours(*moment_) ||
        shares_page(index)) {
      peer.owed_since.reset();
    } else if (!peer.owed_since) {
      peer.owed_since = now();
    }
  }

  // Whether the page about another heartbeat stands for this one, which has had none of its own.
  [[nodiscard]] bool shares_page(NodeIndex index) const {
    const PeerMoment& state = moment_->peers[index];
    if (!story_.is_heartbeat() || state.cut_off_until < now() - kSynchronizesWithin ||
        last_told({}, peers_[index].fires_at - kHeartbeatFiresWithin))
      return false;
    const auto is_other_heartbeat = [&](const auto& named) {
      return named.first != story_.alert().title &&
             !ledger_.attempts_of(PagingAction::kBeat, named.first).empty();
    };
    return std::ranges::any_of(ledger_.messages, [&](const PageMessage& message) {
      return message.delivered && message.says_cut_off && message.at >= state.cut_off_from &&
             message.at <= now() && std::ranges::any_of(message.alerts, is_other_heartbeat);
    });
  }

  // Returns the time for which the peer may have waited for synchronization since `since`.
  [[nodiscard]] Duration wait_after_return(NodeIndex index, Time since) const {
    for (std::size_t i = ledger_.moment_index(since) + 1; i <= ledger_.moment_index(now()); ++i) {
      const PeerMoment& state = ledger_.moments[i].peers[index];
      const bool has_links =
          state.cut_off_until == ledger_.moments[i - 1].peers[index].cut_off_until;
      if (has_links && state.cut_off_until >= since - kSynchronizesWithin &&
          state.cut_off_until >= state.cut_off_from + kSynchronizesWithin)
        return kSynchronizesWithin;
    }
    return {};
  }

  // Each command begins the escalation anew, from when it reaches the peer.
  void follow_commands(NodeIndex index) {
    Peer& peer = peers_[index];
    const auto commands = std::ranges::count_if(
        story_.commands(), [&](const PagingAttempt* one) { return moment_->has(index, *one); });
    if (std::exchange(peer.commands, commands) != commands) peer.owed_since.reset();
    peer.handover = story_.sure_handover(*moment_, index);
    for (const auto* last : {peer.handover, story_.sure_snooze(*moment_, index, now())}) {
      if (last != nullptr) peer.counts_from = std::max(peer.counts_from, last->sent);
    }
  }

  // The check that demands a peer's first message.
  [[nodiscard]] Check first_check(const Peer& peer) const {
    if (peer.window_until + 1s >= peer.owed_since.value_or(now()) && peer.window_until > Time{})
      return Check::kHeldPageIsReleased;
    return story_.is_heartbeat() ? Check::kMissedHeartbeatHasAlert : Check::kDuePageIsSent;
  }

  void take_messages() {
    const auto& messages = story_.delivered();
    for (; taken_ < messages.size() && messages[taken_]->at <= now(); ++taken_) {
      const PageMessage& message = *messages[taken_];
      if (!message.urgent && !story_.is_quiet(message.at)) continue;
      const PagedContact contact(role_of(message.person), message.label);
      const auto peer =
          std::ranges::find_if(peers_, [](const Peer& one) { return one.firing.has_value(); });
      if (peer != peers_.end() && &ledger_ == &real_) count(*peer, contact);
      told_[contact] = told_[{}] = message.at;
    }
  }

  void count(const Peer& peer, const PagedContact& contact) {
    const bool first = !last_told({}, peer.counts_from);
    const bool again =
        contact.first == PagedRole::kFallback || last_told(contact, peer.counts_from);
    coverage_.ran(first   ? first_check(peer)
                  : again ? Check::kUnansweredAlertPagesAgain
                          : Check::kDuePageIsSent);
    const auto reach_if = [&](bool reached, CoveragePoint point) {
      if (reached) coverage_.reach(point);
    };
    const auto nights = static_cast<std::size_t>(PagedRole::kNights);
    reach_if(first && story_.was_answered(now()), CoveragePoint::kPagedAfterAnswer);
    reach_if(first && story_.was_closed(now()), CoveragePoint::kPagedAfterClosing);
    reach_if(first && story_.was_told(PagingAction::kSnooze, now()),
             CoveragePoint::kPagedAfterSnooze);
    reach_if(first && peer.handover != nullptr, CoveragePoint::kPagedAfterHandover);
    reach_if(first && story_.is_quiet(now()) && closed_until_ > Time{},
             CoveragePoint::kPagedAtOpening);
    reach_if(first && story_.is_quiet(story_.first_sent()) && !story_.is_quiet(now()),
             CoveragePoint::kPagedWhenUrgent);
    reach_if(!again && contact.first == PagedRole::kNights && gap_until_.at(nights) > Time{},
             CoveragePoint::kPagedAfterGap);
    reach_if(first && story_.alert().host == "host51", CoveragePoint::kPageBeyondTimeline);
    reach_if(first && moment_->has_dead_peer, CoveragePoint::kPageAfterPeerDied);
  }

  [[nodiscard]] std::optional<Time> last_told(const PagedContact& contact, Time from) const {
    const auto found = told_.find(contact);
    if (found == told_.end() || found->second < from) return std::nullopt;
    return found->second;
  }

  void check_peer(NodeIndex index) {
    const Peer& peer = peers_[index];
    const Time since = peer.owed_since.value_or(now());
    if (!last_told({}, peer.counts_from)) expect(index, {{}, since, {}, first_check(peer)});
    if (peer.handover != nullptr && peer.handover->step.action == PagingAction::kReassign &&
        gap_until_.at(static_cast<std::size_t>(PagedRole::kTwice)) == Time{}) {
      const PagedContact contact(PagedRole::kTwice, "first");
      if (!last_told(contact, peer.handover->sent)) expect(index, {contact, since});
    }
    if (story_.is_quiet(now())) return;
    // With a wrong clock, an earlier firing or a handover, the escalation may be at any point of
    // its round.
    const bool clock_set = moment_->clock_set_at > Time{} &&
                           moment_->clock_set_at + kLongestRound >= story_.first_sent();
    const Time resumed = clock_set ? std::max(since, moment_->clock_set_at) : since;
    if (policies_.count() == 1) {
      std::size_t policy = 0;
      while (!policies_[policy]) ++policy;
      return check_steps(
          index, kPagedPolicies.at(policy), std::max(resumed, routed_at_),
          clock_set || peer.firing.value_or(SureFiring()).continues || story_.was_passed_on(now()));
    }
    if (story_.maybe_stale(*moment_, index)) return;
    const Time last = last_told({}, peer.counts_from).value_or(since);
    expect(index,
           {{}, std::max(last, resumed) + kLongestRound, last, Check::kUnansweredAlertPagesAgain});
  }

  void check_steps(NodeIndex index, const PagedPolicy& policy, Time start, bool anywhere) {
    const Time counts_from = peers_[index].counts_from;
    const Duration run = kPagingStepWait * policy.size;
    const Duration round = std::max(run, kPagingStepWait) + kRepeatAfter;
    Duration offset{};
    std::optional<Time> previous;  // The latest message of the previous step.
    for (std::size_t step = 0; step <= policy.size; ++step) {
      const PagedRole role = step < policy.size ? policy.steps.at(step) : PagedRole::kFallback;
      const Time gap_until = gap_until_.at(static_cast<std::size_t>(role));
      const bool repeats = step == 1 && role == policy.steps.front();
      const Time from = repeats
                            ? std::max(counts_from, story_.first_sent() + offset - moment_->drift)
                            : counts_from;
      if (anywhere && role != PagedRole::kFallback && story_.maybe_stale(*moment_, index)) continue;
      Time due = start + (anywhere ? round : offset);
      // After a gap, the policy first runs out, and then starts again.
      if (gap_until > Time{}) {
        due = std::max<Time>(due, gap_until + kMomentEvery + run - kPagingStepWait + offset);
      }
      for (const bool later : {false, true}) {
        if (gap_until == now() || (later && role != PagedRole::kNights)) continue;
        DueMessage message{{role, later ? "later" : "first"},
                           due + (later ? kLaterContactAfter : 0s)};
        const std::optional<Time> last = last_told(message.contact, from);
        if (last) message.at = std::max(message.at, (message.last = *last) + round);
        // The wait runs from the start of the previous step, which may have been late.
        if (previous) {
          message.at =
              std::clamp<Time>(*previous + kPagingStepWait, message.at, message.at + bound(now()));
        }
        if (last && story_.maybe_stale(*moment_, index)) continue;
        if (last || offset > 0us || later) message.at += moment_->drift;
        if (last || role == PagedRole::kFallback) message.check = Check::kUnansweredAlertPagesAgain;
        expect(index, message);
      }
      previous = last_told({role, "first"}, counts_from);
      if (ever_staffed_.at(static_cast<std::size_t>(role))) offset += kPagingStepWait;
    }
  }

  // Counts the peers that have had hanging connections since shortly before `since`.
  [[nodiscard]] Duration bound(Time since) const {
    const std::size_t peers = real_.moments.front().peers.size();
    std::set<NodeIndex> hanging;
    for (Time at = since - kHangLasts; at <= now() && since < now(); at += kMomentEvery) {
      for (NodeIndex peer = 0; peer < peers; ++peer) {
        if (real_.moment_at(at).peers[peer].provider >= ProviderState::kHangs) hanging.insert(peer);
      }
    }
    return send_bound(peers, hanging.size());
  }

  [[nodiscard]] Duration storm_pauses(const DueMessage& due) const {
    std::map<std::string, std::ptrdiff_t> received;
    Duration pause{};
    for (const PageMessage& message : ledger_.messages) {
      if (!message.delivered || message.at > now() || message.at + 1min < due.at) continue;
      if (due.contact.first && due.contact != PagedContact(role_of(message.person), message.label))
        continue;
      if (++received[message.person + message.label] >= kCalmMessages) pause = kStormPauseMax;
    }
    const auto pages = std::ranges::count_if(ledger_.attempts, [&](const PagingAttempt& one) {
      const PagingAction action = one.step.action;
      return (action == PagingAction::kFire || action == PagingAction::kTrigger) &&
             one.sent <= now() && one.sent + 1min >= due.at;
    });
    return pause + std::min<Duration>(kStormPauseMax, kPausePerPage * pages);
  }

  void expect(NodeIndex peer, const DueMessage& due) {
    const Time since = std::max(due.at, peers_[peer].reaches_since);
    if (failure_ || now() <= since + bound(now())) return;
    const auto key = std::tuple(due.contact, due.last, peers_[peer].counts_from);
    if (&ledger_ != &real_ && late_.contains(key)) return;
    const Time deadline = since + bound(since) + wait_after_return(peer, since);
    if (now() <= deadline) return;
    const bool is_new = late_.insert(key).second;
    if (&ledger_ != &real_) return coverage_.excused(due.check);
    if (is_new) coverage_.reach(CoveragePoint::kPageWasPaced);
    if (now() <= deadline + storm_pauses(due)) return;
    constexpr std::array<const char*, kPagedRoles> kRoleNames{
        "the schedule days", "the second step", "the schedule nights", "U8", "the fallback"};
    const auto& [role, label] = due.contact;
    const std::string who =
        role ? kRoleNames.at(static_cast<std::size_t>(*role)) + (" (" + label + ") was not")
             : "nobody was";
    failure_ = Failure{due.check,
                       who + " paged for " + story_.alert().title + ", which was due at " +
                           to_text(due.at) + ", although " + names_of({peer}) +
                           " could send since " + to_text(since),
                       now()};
  }

  const AlertStory& story_;
  const PagingLedger& ledger_;
  const PagingLedger& real_;
  const std::vector<Rota>& rotas_;
  Coverage& coverage_;
  const PagingMoment* moment_ = nullptr;
  std::vector<Peer> peers_;
  // By role, since the alert was first sent.
  std::array<Time, kPagedRoles> gap_until_{};  // The last time that it may have had nobody.
  std::array<bool, kPagedRoles> ever_staffed_{};
  PagedPolicies policies_;
  Time routed_at_{};       // From then on, no earlier policy is running.
  Time closed_until_{};    // The last time that it may have waited for its service's hours.
  std::size_t taken_ = 0;  // How many of the alert's messages are in `told_`.
  std::map<PagedContact, Time> told_;  // The latest message.
  std::set<std::tuple<PagedContact, Time, Time>> late_;
  std::optional<Failure> failure_;
};

}  // namespace

std::optional<Failure> check_escalations(const SentAlerts& alerts, const PagingLedger& ledger,
                                         Coverage& coverage) {
  const PagingLedger ideal = ledger.without_faults();
  std::optional<Failure> earliest;
  for (const PagingLedger* one : {&ledger, &ideal}) {
    const std::vector<Rota> rotas = rotas_of(*one);
    const auto check = [&](const SentAlert& alert, std::string_view part) {
      auto failure = Escalation({alert, alerts, *one, part}, *one, ledger, rotas, coverage).check();
      if (failure && (!earliest || failure->at < earliest->at)) earliest = std::move(failure);
    };
    for (const auto& [title, alert] : alerts) {
      if (alert.first.team != "both") {
        check(alert, {});
        continue;
      }
      for (const std::string_view part : kTeamsOfBoth) check(alert, part);
    }
  }
  return earliest;
}

}  // namespace simulation
