#include "simulation/long_run/check/silence_checker.h"

#include <algorithm>

#include "crdt/base/duration.h"
#include "simulation/long_run/check/excuses.h"
#include "slack/base/json/json_reader.h"

namespace simulation::long_run {
namespace {

constexpr std::chrono::minutes kAskAgainAfter{20};
constexpr std::chrono::hours kAskAfterBreach{12};

bool is_in_a_step(const std::string& responder, const Staff& staff) {
  return std::ranges::any_of(staff.policies, [&](const auto& policy) {
    return std::ranges::any_of(policy.second.steps, [&](const Step& step) {
      return std::ranges::contains(step.responders, responder);
    });
  });
}

}  // namespace

void SilenceChecker::note(const std::string& problem, const Message& message) {
  const std::string responder = ledger_.staff.owner_of(message.contact());
  const bool is_post = message.provider == kAnnouncement || responder.starts_with("room/");
  if (is_post) posts_[{problem, responder.empty() ? kAnnouncement : responder}] = message.at;
  if (message.volume == Message::Volume::kQuiet ||
      (is_post && !is_in_a_step(responder, ledger_.staff)))
    return;
  const Contact* contact = ledger_.staff.contact(message.contact());
  Watch& watch = watches_[problem];
  watch.tried_at = message.at;
  watch.has_cap = contact != nullptr && contact->has_cap();
  watch.was_late = false;
}

void SilenceChecker::look() {
  const Time now = peer_.now();
  for (auto& [problem, watch] : watches_) {
    if (watch.owed_since && !ledger_.broken.contains(problem)) watch = {.tried_at = watch.tried_at};
  }
  for (const std::string& problem : ledger_.broken) {
    const AlertFacts& alert = ledger_.known.alerts.at(problem);
    Watch& watch = watches_[problem];
    // A peer that has started gives a heartbeat five minutes.
    const bool is_owed =
        now > ledger_.impaired_until + 5min && is_owed_a_ring(problem, alert, ledger_, now);
    if (!is_owed || watch.firing != alert.version.firing)
      watch = {.firing = alert.version.firing, .tried_at = watch.tried_at};
    if (is_owed) look_at(problem, alert, watch);
  }
}

bool SilenceChecker::is_staffed(const AlertFacts& alert) {
  const auto has_duty = [&](const std::string& name) { return !rota_.duties(name, true).empty(); };
  return std::ranges::any_of(alert.route_now.policies, has_duty) ||
         has_duty(ledger_.intent.fallback);
}

void SilenceChecker::look_at(const std::string& problem, const AlertFacts& alert, Watch& watch) {
  const Time now = peer_.now();
  const Time since = watch.owed_since.value_or(now);
  watch.owed_since = since;
  watch.staffed_since =
      is_staffed(alert) ? std::optional(watch.staffed_since.value_or(now)) : std::nullopt;
  const bool has_rung = watch.tried_at >= since;
  const Time due = (has_rung ? watch.tried_at + ledger_.extremes.wait_max : since) + kTolerance;
  if (now < std::max(due, watch.asks_at)) return;
  const std::vector<ListedAlert> alerts = list_alerts(peer_);
  const ListedAlert* listed = find_alert(alerts, ledger_.story.subject_of(problem));
  watch.asks_at = now + kAskAfterBreach;
  if (listed == nullptr) return explain_absence(problem, alert, watch);
  const std::string by = ledger_.staff.name_with_id(listed->by);
  if (listed->attention.empty()) {
    fail(Promise::kUrgentAlertHasARoute, problem, watch, "it is not meant to page");
  } else if (!listed->is_urgent) {
    fail(Promise::kUrgentAlertHasARoute, problem, watch, "it is not urgent");
  } else if (listed->attention == "acknowledged") {
    fail(Promise::kAcknowledgementEnds, problem, watch, by + " has acknowledged it");
  } else if (listed->attention == "muted") {
    fail(Promise::kMuteEnds, problem, watch, "it is muted" + (by.empty() ? "" : " by " + by));
  } else {
    // The API can be ahead of a message that is due at this moment, so it takes a second look.
    const bool was_late = std::exchange(watch.was_late, is_late(alert, *listed, watch));
    watch.asks_at = watch.was_late && !was_late ? now + 1s : now + kAskAgainAfter;
    if (watch.was_late && was_late)
      fail(Promise::kEscalationGoesOn, problem, watch, "it is " + listed->attention);
    if (listed->attention == "unattended" && std::exchange(watch.unattended_since, now) > now)
      check_loudness(problem, alert, *listed);
  }
}

void SilenceChecker::explain_absence(const std::string& problem, const AlertFacts& alert,
                                     const Watch& watch) {
  const std::vector<ListedAlert> closed = list_alerts(peer_, "closed");
  if (find_alert(closed, ledger_.story.subject_of(problem)) == nullptr)
    return fail(Promise::kAlertKeepsItsIdentity, problem, watch, "no such alert fires");
  fail(Promise::kNothingEndsUnheard, problem, watch,
       alert.first_told_at ? "it is closed" : "it is closed, although nobody was ever told of it");
}

bool SilenceChecker::is_late(const AlertFacts& alert, const ListedAlert& listed,
                             const Watch& watch) const {
  const Time now = peer_.now();
  const Extremes& extremes = ledger_.extremes;
  // Only an alert that has had a round waits for the next.
  const bool is_untried = std::max(watch.tried_at, alert.touched_at) < alert.fired_at;
  const bool waits_for_round = listed.attention == "unattended" && !is_untried;
  const auto& repeat_after = ledger_.intent.repeat_after;
  if (!watch.staffed_since || (waits_for_round && !repeat_after)) return false;
  // Other alerts can have used up the cap of a later step's only contact.
  const auto is_capped = [&](const Contact& one) {
    return ledger_.may_be_capped(one, watch.tried_at);
  };
  bool has_cap = watch.has_cap;
  for (const std::string& policy : alert.policies) {
    for (const Duty& step : rota_.duties(policy, true))
      has_cap |= std::ranges::all_of(step.contacts, is_capped);
  }
  const Duration pause = extremes.wait_max + (waits_for_round ? *repeat_after : Duration()) +
                         (has_cap ? kCapPeriod : Duration());
  // A step that is under way can have been for other people.
  const Time due = std::max(watch.tried_at + pause,
                            std::max(*watch.staffed_since, ledger_.changed_at) + extremes.wait_max);
  return now > due + kTolerance;
}

void SilenceChecker::check_loudness(const std::string& problem, const AlertFacts& alert,
                                    const ListedAlert& listed) {
  const auto complain = [&](const std::string& what) {
    verdict_.add({Promise::kUnattendedIsLoud, peer_.now(), problem,
                  ledger_.story.subject_of(problem) + " is unattended, and " + what + '.'});
  };
  const auto was_told = [&](const std::string& place) {
    const auto post = posts_.find({problem, place});
    return post != posts_.end() && post->second >= alert.urgent_since - kReturnWithin;
  };
  if (!peer_.call("GET", "/api/v1/on-call/warnings").text.contains("unattended"))
    complain("`doctor` does not say so");
  if (alert.route.is_private) return;
  const nlohmann::json& file = ledger_.intent.file();
  const nlohmann::json& service = slack::child(slack::child(file, "services"), alert.route.service);
  for (const nlohmann::json& room : slack::child(service, "rooms")) {
    if (!was_told("room/" + room.get<std::string>()))
      complain("its service's room " + room.get<std::string>() + " has not been told");
  }
  // An incident's summary can have the title of another alert.
  const bool has_channel = slack::child(file, "settings").contains("announcements");
  if (ledger_.story.has_slack && has_channel && listed.incident.empty() && !was_told(kAnnouncement))
    complain("the announcements channel has no post about it");
}

void SilenceChecker::fail(Promise promise, const std::string& problem, const Watch& watch,
                          const std::string& because) {
  const Time now = peer_.now();
  const Duration silence = now - std::max(watch.owed_since.value_or(now), watch.tried_at);
  verdict_.add({promise, now, problem,
                problem + " is broken and urgent, and has rung nobody for " +
                    crdt::duration_text(silence) + " without a reason. Muster says that " +
                    because + '.'});
}

}  // namespace simulation::long_run
