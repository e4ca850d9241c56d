#include "simulation/long_run/actors/monitors.h"

#include <algorithm>

#include "crdt/base/check.h"
#include "crdt/base/duration.h"
#include "gossip/crypto/noise_keys.h"
#include "node/core/admin_token.h"
#include "simulation/long_run/actors/deliveries.h"
#include "slack/base/json/json_reader.h"

namespace simulation::long_run {
namespace {

constexpr std::chrono::minutes kSenderRetriesAfter{1};
// Starts that are closer can come from two replicas of Prometheus.
constexpr std::chrono::minutes kStartsDifferBy{2};

}  // namespace

Monitors::Monitors(Ledger& ledger, Peer& peer)
    : ledger_(ledger), story_(ledger.story), peer_(peer) {
  for (const auto& [name, sender] : story_.senders) tokens_[name] = {name};
  for (const auto& [name, problem] : story_.problems) {
    Topic& topic = topic_of(name);
    topic.problems.push_back(name);
    if (story_.sender_of(name).format == Format::kHeartbeat) topic.due = 1min;
  }
}

Monitors::Topic& Monitors::topic_of(const std::string& problem) {
  const Problem& own = story_.problems.at(problem);
  const auto found = std::ranges::find_if(
      topics_, [&](const Topic& one) { return one.sender == own.sender && one.key == own.key; });
  return found != topics_.end() ? *found : topics_.emplace_back(Topic{own.sender, own.key});
}

// A key belongs to the service that lists it now.
std::string Monitors::service_of(const std::string& name) const {
  const Sender& sender = story_.senders.at(name);
  for (const auto& [service, entry] : slack::child(ledger_.intent.file(), "services").items()) {
    if (std::ranges::contains(slack::child(entry, "keys"), nlohmann::json(sender.key)))
      return service;
  }
  return sender.service;
}

Reply Monitors::grant(const std::string& sender, const std::string& name) {
  const std::string secret = name + ".secret";
  nlohmann::json body{{"name", name},
                      {"role", "alerts"},
                      {"hash", crdt::to_hex(gossip::view_of(node::hash_token(secret)))}};
  if (!service_of(sender).empty()) body["service"] = service_of(sender);
  Reply reply = peer_.call("POST", "/admins/grant", body);
  if (reply.is_ok()) tokens_.at(sender) = {name, secret, tokens_.at(sender).version};
  return reply;
}

void Monitors::grant_tokens() {
  for (const auto& [name, sender] : story_.senders) {
    if (sender.key.empty()) static_cast<void>(grant(name, std::string(tokens_.at(name).name)));
  }
}

// The guide says to grant NAME.v2. Someone who has not read it tries the old name, and then follows
// the advice of the error.
std::string Monitors::replace_token(const Event& event) {
  const std::string old = tokens_.at(event.what).name;
  if (!story_.senders.at(event.what).key.empty()) return "";
  if (!peer_.call("POST", "/admins/revoke", {{"name", old}}).is_ok()) return "";
  const std::string stem = old.substr(0, old.rfind(".v"));
  std::string name = stem + ".v" + std::to_string(++tokens_.at(event.what).version);
  const std::string advice = slack::string_at(grant(event.what, old).body(), "error");
  if (const std::size_t at = advice.find("such as "); event.via == "advice" && at != advice.npos)
    name = advice.substr(at + 8, advice.find_first_of(" ,;", at + 8) - at - 8);
  CHECK(grant(event.what, name).is_ok());
  return "The operator replaces the token " + old + " with " + name +
         (event.via == "advice" ? ", as Muster's error suggests." : ".");
}

std::string Monitors::act(const Event& event) {
  const Time now = peer_.now();
  const std::string length = crdt::duration_text(event.length);
  if (event.verb == Verb::kStall) {
    stalled_until_[event.what] = now + event.length;
    return event.what + " stops working for " + length + '.';
  }
  State& state = states_[event.what];
  Topic& topic = topic_of(event.what);
  const Sender& sender = story_.sender_of(event.what);
  if (event.verb == Verb::kSilence) {
    state.silenced_until = now + event.length;
    topic.due = std::min(topic.due, state.silenced_until);
    return event.what + " is silenced in " + topic.sender + " for " + length + '.';
  }
  if (event.verb == Verb::kRecover) {
    if (ledger_.broken.erase(event.what) == 0) return "";
    state.owes_resolution = event.via != "lost" && now >= state.silenced_until;
    if (state.owes_resolution) topic.due = now;
    return event.what +
           (state.owes_resolution ? " recovers." : " recovers. No resolution is sent.");
  }
  const bool is_new = ledger_.broken.insert(event.what).second;
  // In Alertmanager, another severity makes another alert.
  if (!is_new && (event.with == state.severity || has_groups(sender.format))) return "";
  if (is_new) state.since = now;
  state.severity = sender.format == Format::kUptimeKuma ? "error" : event.with;
  state.owes_resolution = false;
  if (sender.format == Format::kHeartbeat) return event.what + " breaks, and its beats stop.";
  topic.due = now;
  return event.what + (is_new ? " breaks. " : " changes. ") + topic.sender + " reports it " +
         (state.severity.empty() ? "without a severity" : "as " + state.severity) +
         (sender.repeat > 0s ? ", every " + crdt::duration_text(sender.repeat) + '.' : ", once.");
}

Time Monitors::next_due() const {
  Time due = Time::max();
  for (const Topic& topic : topics_) due = std::min(due, topic.due);
  return due;
}

void Monitors::send_due() {
  for (Topic& topic : topics_) {
    if (topic.due > peer_.now()) continue;
    topic.due = stalled_until_[topic.sender];
    if (topic.due <= peer_.now()) send(topic);
  }
}

void Monitors::send(Topic& topic) {
  const Time now = peer_.now();
  const Sender& sender = story_.senders.at(topic.sender);
  std::vector<ReportedProblem> listed;
  std::vector<std::string> firing;
  topic.due = Time::max();
  for (const std::string& name : topic.problems) {
    const State& state = states_[name];
    const bool is_broken = ledger_.broken.contains(name);
    if (is_broken && now < state.silenced_until) {
      topic.due = std::min(topic.due, state.silenced_until);
    } else if (is_broken || (state.owes_resolution && state.reported)) {
      listed.push_back(
          {name, story_.problems.at(name).labels, state.severity, state.since, is_broken});
      if (is_broken) firing.push_back(name);
    }
  }
  const bool is_heartbeat = sender.format == Format::kHeartbeat;
  if (sender.repeat > 0s && (is_heartbeat || !firing.empty()))
    topic.due = std::min(topic.due, now + sender.repeat);
  if (is_heartbeat ? !firing.empty() : listed.empty()) return;
  const Delivery delivery = delivery_of(sender.format, topic.key, listed, now);
  const std::string& secret = sender.key.empty() ? tokens_.at(topic.sender).secret : sender.key;
  const Reply reply = peer_.call("POST", delivery.target, delivery.body, "Bearer " + secret);
  if (reply.status == 0 || reply.status >= 500) topic.due = now + kSenderRetriesAfter;
  if (reply.is_ok()) record(topic, firing);
}

void Monitors::record(const Topic& topic, const std::vector<std::string>& firing) {
  const Time now = peer_.now();
  const Format format = story_.senders.at(topic.sender).format;
  // A delivery that has only new alerts could be from a second Alertmanager with the same token.
  const bool has_known_alert = std::ranges::any_of(topic.problems, [&](const std::string& name) {
    const State& state = states_[name];
    return state.reported && !ledger_.known.alerts.at(name).was_dropped &&
           (state.owes_resolution || std::ranges::contains(firing, name));
  });
  for (const std::string& name : topic.problems) {
    State& state = states_[name];
    AlertFacts& alert = ledger_.known.alerts.at(name);
    const bool was_resolved = std::exchange(state.owes_resolution, false) && state.reported;
    if (std::ranges::contains(firing, name)) {
      const bool has_dates = format == Format::kAlertmanager || format == Format::kUptimeKuma;
      const bool is_dated_anew = has_dates && state.since > alert.dated + kStartsDifferBy;
      // Alertmanager gives a group in PagerDuty's format the severity "error" by default.
      const bool has_default = format == Format::kAlertmanagerToPagerDuty && state.severity.empty();
      ledger_.report(name, has_default ? "error" : state.severity, service_of(topic.sender),
                     is_dated_anew, now);
      state.reported = true;
      alert.dated = state.since;
    } else if (format == Format::kAlertmanager && !was_resolved) {
      Time& doubted_until = doubted_until_[topic.sender];
      if (alert.is_firing && !alert.group_ended_at && !has_known_alert) doubted_until = now + 72h;
      alert.was_dropped = true;
      if (firing.empty() && !alert.group_ended_at && now > doubted_until)
        alert.group_ended_at = now;
    } else {
      ledger_.resolve(name, now);
      state.reported = false;
      if (format == Format::kHeartbeat) alert.beat_at = now;
    }
  }
}

}  // namespace simulation::long_run
