#include "simulation/long_run/check/self_checker.h"

#include <algorithm>

#include "simulation/long_run/story/calendar.h"
#include "slack/base/json/json_reader.h"

namespace simulation::long_run {
namespace {

// An outage has 15 minutes, and the peer knows its beginning to within six.
constexpr std::chrono::minutes kReportedStopMin{9};

}  // namespace

void SelfChecker::add(Cause cause, Time at) {
  causes_[cause].insert(std::chrono::floor<std::chrono::minutes>(at));
}

void SelfChecker::note(const Event& event) {
  if (event.verb == Verb::kRestore ||
      (event.verb == Verb::kRestart && event.length >= kReportedStopMin))
    add(Cause::kLongStop, event.at + event.length);
  if (event.verb == Verb::kApply || event.verb == Verb::kRestore)
    add(Cause::kNewCredential, event.at);
  if (event.verb == Verb::kPage) add(Cause::kPersonsPage, event.at);
}

void SelfChecker::note(const Message& message) {
  const Contact* contact = ledger_.staff.contact(message.contact());
  // Once a contact is at its cap, Muster itself refuses the next message. No provider sees that one
  // if its page is answered in the meantime.
  if (contact != nullptr && contact->has_cap()) {
    std::deque<Time>& recent = recent_uses_[contact->key()];
    recent.push_back(message.at);
    while (recent.front() + kCapPeriod + 1min < message.at) recent.pop_front();
    if (recent.size() >= contact->cap(ledger_.story.cap)) add(Cause::kFailedMessage, message.at);
  }
  if (message.result != Message::Result::kDelivered && !is_self_page(message))
    add(Cause::kFailedMessage, message.at);
}

void SelfChecker::look(bool has_warning) {
  const Time now = peer_.now();
  const auto is_empty = [&](const auto& policy) {
    return rota_.duties(policy.first, true, Rota::Absent::kIncluded).empty();
  };
  const auto leaves = [](const auto& one) { return one.second.leaves_at != Time::max(); };
  if (!peer_.peers().are_whole()) add(Cause::kPeerFault, now);
  const bool has_fallback = !rota_.duties(ledger_.intent.fallback, true).empty();
  if (!has_fallback) add(Cause::kNoFallback, now);
  if (has_warning || !has_fallback || std::ranges::any_of(ledger_.staff.policies, is_empty) ||
      std::ranges::any_of(ledger_.staff.responders, leaves))
    add(Cause::kFlawedSetup, now);
}

bool SelfChecker::has_cause(const std::string& code, Time began) {
  const auto within = [&](Cause cause, Duration time) {
    const auto found = causes_[cause].lower_bound(began - time);
    return found != causes_[cause].end() && *found <= began;
  };
  // A person's page is also lost if its whole chain has nobody on call.
  if (code == "lost-pages" && within(Cause::kPersonsPage, 25h) && within(Cause::kNoFallback, 1h))
    return true;
  if (code == "lost-pages" || code == "failing-contact" || code == "failing-provider")
    return within(Cause::kFailedMessage, 25h);
  if (code == "dead-peer" || code == "lone-peer") return within(Cause::kPeerFault, 2min);
  if (code == "nobody-to-page") return within(Cause::kNoFallback, 2min);
  if (code == "recent-outage") return within(Cause::kLongStop, 2min);
  if (code == "refused-sender" || code == "revoked-token")
    return within(Cause::kNewCredential, began);
  static const std::set<std::string> kOfSetup{
      "broken-alert-rule", "deactivated-person", "high-severity-is-quiet", "missing-provider",
      "no-contact",        "route-to-nobody",    "severity-pages-nobody",  "silent-heartbeat",
      "unknown-room",      "unknown-schedule"};
  // A simulated peer runs its health checks only every few hours.
  return kOfSetup.contains(code) && within(Cause::kFlawedSetup, 6h);
}

std::vector<std::string> SelfChecker::check() {
  using slack::string_at;
  std::vector<std::string> titles;
  const nlohmann::json list = peer_.call("GET", "/api/v1/alerts?state=all&service=Muster").body();
  for (const nlohmann::json& one : slack::child(list, "alerts")) {
    const Time began = parse_instant(string_at(one, "started_at")).value();
    if (!checked_.emplace(string_at(one, "id"), began).second) continue;
    const nlohmann::json whole = peer_.call("GET", "/api/v1/alerts/" + string_at(one, "id")).body();
    const std::string code = string_at(whole.at("labels"), "finding");
    const bool may_ring = code == "lost-pages" || code == "nobody-to-page" ||
                          code == "revoked-token" || code == "lone-peer";
    const bool is_too_loud = slack::true_at(one, "urgent") && !may_ring;
    titles.push_back(crdt::concat(code, " at ", moment_text(began), ": ", string_at(one, "title")));
    if (!is_too_loud && has_cause(code, began)) continue;
    verdict_.add({Promise::kSelfAlertHasACause, peer_.now(), "",
                  crdt::concat("Nothing explains ", is_too_loud ? "the urgency of " : "",
                               titles.back(), ".")});
  }
  return titles;
}

}  // namespace simulation::long_run
