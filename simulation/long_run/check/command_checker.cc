#include "simulation/long_run/check/command_checker.h"

#include <algorithm>

#include "simulation/long_run/check/excuses.h"

namespace simulation::long_run {

// A message that a cap holds back reaches no provider. In a storm's summary, a page belongs to
// everyone whom its policy names.
CommandChecker::Sent CommandChecker::sent_to_author(const AlertFacts& alert) const {
  const std::string& author = command_.who;
  const auto told = alert.told.find(author);
  const bool was_told =
      told != alert.told.end() && told->second.version.series == alert.version.series;
  if (was_told && told->second.is_alone && alert.follows_route() && alert.policies.size() <= 1 &&
      std::max({alert.touched_at, rota_.changed_at()}) < alert.fired_at)
    return Sent::kSurely;
  const auto names_author = [&](const std::string& policy) {
    return rota_.named_by(policy, alert.urgent_since, command_.at).contains(author);
  };
  const bool is_in_chain = !alert.follows_route() || alert.holders.contains(author) ||
                           names_author(ledger_.intent.fallback) ||
                           std::ranges::any_of(alert.policies, names_author);
  const bool may_have_missed_it =
      is_storm_ ||
      std::ranges::any_of(ledger_.staff.responders.at(author).contacts, &Contact::has_cap);
  return was_told || (is_in_chain && may_have_missed_it) || alert.hearers.failed.contains(author) ||
                 std::ranges::contains(alert.holds, author, &Hold::who)
             ? Sent::kMaybe
             : Sent::kNo;
}

void CommandChecker::begin(const Event& command) {
  command_ = command;
  ringing_.clear();
  policies_.clear();
  if (!ledger_.staff.responders.contains(command.who)) return;
  const std::vector<ListedAlert> alerts = list_alerts(peer_);
  const ListedAlert* meant = find_alert(alerts, ledger_.story.subject_of(command.what));
  incident_ = command.via == "incident" && meant != nullptr ? meant->incident : "";
  is_storm_ = !incident_.empty() &&
              peer_.call("GET", "/api/v1/incidents/" + incident_).text.contains("\"Alert storm");
  for (const ListedAlert& listed : alerts) {
    if (!listed.is_urgent || !listed.is_unanswered() || listed.is_about_muster) continue;
    Ringing alert{listed.id, "", !incident_.empty() && listed.incident == incident_};
    for (const std::string& problem : ledger_.problems_in(listed.title)) {
      const AlertFacts& facts = ledger_.known.alerts.at(problem);
      if (!facts.is_firing) continue;
      alert.problem = problem;
      alert.sent = std::max(alert.sent, sent_to_author(facts));
      if (alert.is_in_incident && facts.holds.empty() && facts.follows_route() &&
          is_owed_a_ring(problem, facts, ledger_, peer_.now()))
        policies_.insert(facts.policies.begin(), facts.policies.end());
    }
    if (!alert.problem.empty()) ringing_.push_back(std::move(alert));
  }
}

void CommandChecker::end() {
  if (ringing_.empty() || command_.via == "alert") return;
  const std::vector<ListedAlert> alerts = list_alerts(peer_);
  for (const Ringing& alert : ringing_) {
    const auto after = std::ranges::find(alerts, alert.id, &ListedAlert::id);
    const bool is_meant = alert.is_in_incident || command_.via == "own" || command_.via == "slack";
    if (after == alerts.end() || !after->is_unanswered()) {
      check_silenced(alert);
    } else if (command_.with == "ack" && is_meant && alert.sent == Sent::kSurely) {
      complain(Promise::kCommandIsForOwnPages, alert.problem, "goes on, although it rang them");
    }
  }
}

void CommandChecker::check_silenced(const Ringing& alert) {
  if (command_.with == "resolve")
    return complain(Promise::kAnswerForOthersIsChosen, alert.problem, "ends without a question");
  if (alert.sent != Sent::kNo) return;
  const bool has_own_page = std::ranges::any_of(
      ringing_, [](const Ringing& one) { return one.is_in_incident && one.sent == Sent::kSurely; });
  if (command_.with == kConfirmedResolution) {
    if (is_storm_)
      complain(Promise::kNothingEndsUnheard, alert.problem, "ends with a storm of other alerts");
  } else if (!alert.is_in_incident || has_own_page) {
    complain(Promise::kCommandIsForOwnPages, alert.problem,
             "is silent, although it never rang them");
  } else if (policies_.size() > 1) {
    complain(Promise::kAnswerForOthersIsChosen, alert.problem,
             "is silent, although several policies were ringing");
  }
}

void CommandChecker::check(const Message& message, const std::vector<std::string>& problems) {
  if (message.volume != Message::Volume::kRing ||
      ledger_.staff.owner_of(message.contact()) != command_.who)
    return;
  // On several peers, a step can fall due while the command is on its way. A command that
  // silences an alert cannot be the cause of a ring about it.
  for (Ringing& alert : ringing_) {
    if (std::ranges::contains(problems, alert.problem))
      alert.sent = std::max(alert.sent, Sent::kMaybe);
  }
  if (command_.with != "escalate" || message.at > command_.at + 2s || problems.size() != 1) return;
  const AlertFacts& alert = ledger_.known.alerts.at(problems.front());
  const bool has_anyone_else =
      std::ranges::any_of(rota_.present_in(ledger_.intent.fallback),
                          [&](const std::string& name) { return name != command_.who; });
  if (has_anyone_else && ledger_.failed_at < command_.at && alert.touched_at >= command_.at &&
      alert.fired_at < command_.at)
    complain(Promise::kCommandIsForOwnPages, problems.front(), "rings them");
}

void CommandChecker::complain(Promise promise, const std::string& problem,
                              const std::string& what) {
  verdict_.add({promise, peer_.now(), problem,
                crdt::concat("After `", command_.with, "` by ", command_.who, ", ", problem, " ",
                             what, ".")});
}

}  // namespace simulation::long_run
