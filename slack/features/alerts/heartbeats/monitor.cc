#include "slack/features/alerts/heartbeats/monitor.h"

#include <algorithm>
#include <utility>

#include "crdt/base/deadline.h"
#include "crdt/base/duration.h"
#include "crdt/base/injected_bugs.h"
#include "slack/domain/alert/collect.h"
#include "slack/domain/alert/decide/attention.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/oncall/entries/values.h"
#include "slack/domain/people/people_list.h"
#include "slack/features/alerts/self/uptime.h"
#include "slack/features/alerts/show/demands.h"
#include "slack/features/alerts/store/events.h"
#include "slack/runtime/feature/documents.h"

namespace slack::alerts {
namespace {

// For changes of the clock and the rules, and for what other peers did with the alert.
constexpr std::chrono::seconds kHeartbeatRecheckEvery{30};
// Beats could not arrive while the cluster was down, so senders get this long after a start.
constexpr std::chrono::seconds kGraceAfterStartMax{300};
constexpr std::chrono::seconds kHeartbeatTurn{1};
constexpr std::size_t kHeartbeatTurnsMax = 5;

}  // namespace

HeartbeatMonitor::HeartbeatMonitor(IntakeSetup& setup)
    : setup_(setup),
      context_(setup.context()),
      queue_(context_, {.items_per_pass = 16, .rests = true}) {}

work::Prefixes HeartbeatMonitor::follows() const {
  return {documents::kHeartbeat.prefix, kHeartbeatConfigPrefix};
}

bool HeartbeatMonitor::changed(const work::Change& change) {
  examine_soon(std::string(change.key.substr(change.key.rfind('/') + 1)));
  return true;
}

std::optional<crdt::Instant> HeartbeatMonitor::tick() {
  if (!started_) {
    started_ = context_.now().steady;
    started_at_ = context_.cluster_time();
    for (const std::string& name : heartbeat_names(context_)) examine_soon(name);
  }
  const auto config = [this]() -> const AlertConfig* {
    const auto loaded = setup_.config();
    return loaded ? *loaded : nullptr;
  };
  for (const std::string& name : cut_off_page_.review(config)) examine_soon(name);
  auto deadline = queue_.run([this](const std::string& name) { examine(name); });
  keep_earliest(deadline, cut_off_page_.review_at());
  return deadline;
}

// The silence also ends by the monotonic clock, in case the last beat was dated in the future.
bool HeartbeatMonitor::is_missing(const std::string& name, const HeartbeatState& state) {
  using Duration = crdt::WallClock::duration;
  const crdt::Instant now = context_.now().steady;
  Watch& watch = queue_.at(name);
  if (!watch.since || watch.beat != state.beat || watch.declared_at != state.declared_at) {
    if (watch.since && watch.beat != state.beat) cut_off_page_.beat_arrived();
    watch = {state.beat, state.declared_at, now};
  }
  if (!state.heartbeat) return false;
  if (state.has_failed) return true;
  const std::chrono::seconds silence = state.heartbeat->silence_max();
  const Duration left = std::clamp<Duration>(
      state.due(users::view_of(context_).utc_offset) - context_.cluster_time(), {}, silence);
  const crdt::Instant due =
      std::min<crdt::Instant>(now + left, watch.since.value_or(now) + silence);
  const crdt::Instant settled = started_.value_or(now) + std::min(silence, kGraceAfterStartMax);
  return queue_.reached(name, std::max(due, settled));
}

// Muster is the sender here. It reports the alert again if an edit has made it page someone else,
// and when one that a person has closed would page.
bool HeartbeatMonitor::is_due_again(const AlertEvent& event, const std::string& service,
                                    const AlertRecord& alert) {
  const auto loaded = setup_.config();
  if (!loaded || !alert.details) return false;
  const AlertConfig* config = *loaded;
  const crdt::WallTime began = alert.routed_at();
  const Routing declared = config->route(alert_of(event, "heartbeat").labels, service, began);
  const Routing stored = routing_of(*alert.details, *config, began);
  // The second case is an alert that was silent before an upgrade.
  if (declared.silence ||
      (declared.policies.empty() && routing_of(alert, *config).silence && !stored.silence))
    return false;
  AlertRecord collected = alert;
  collect(collected, closures_of(context_), *config, context_.cluster_time());
  const std::optional<Closure>& closure = collected.closure;
  if (!closure || collected.state() != AlertState::kClosed) {
    return !std::ranges::includes(stored.policies, declared.policies) ||
           is_more_severe(config->settings, declared.severity, alert.details->severity);
  }
  const auto left = closure->at + config->safeguards.mute_after_resolve - context_.cluster_time();
  // A longer wait comes from a wrong clock. The alert is then muted from this report on.
  return left > config->safeguards.mute_after_resolve ||
         queue_.reached(event.key, context_.now().steady + left);
}

// An outage of all peers is recorded only if it is long.
std::optional<crdt::WallTime> HeartbeatMonitor::came_back_at() const {
  if (context_.cluster().peers == 1) return started_at_;
  const auto outage = recent_outage(context_);
  return outage ? std::optional(outage->until) : std::nullopt;
}

AlertEvent HeartbeatMonitor::missing_event(const std::string& name,
                                           const HeartbeatState& state) const {
  const Heartbeat heartbeat = state.heartbeat.value_or(Heartbeat());
  AlertEvent event = heartbeat.alert;
  event.key = name;
  event.source = state.has_failed ? SourceKind::kEvents : SourceKind::kOnce;
  if (event.title.empty())
    event.title =
        "The heartbeat " + name + (state.has_failed ? " reports a failure" : " is missing");
  add_heartbeat_labels(event.labels, name);
  std::string text =
      "It is expected every " + crdt::compact_duration(heartbeat.every) +
      (state.beat == crdt::WallTime() ? ", and has never arrived."
                                      : ", and last arrived at " + absolute_time(state.beat) + '.');
  if (state.has_failed) {
    text = "Its job reported a failure at " + absolute_time(state.beat) +
           (state.output.empty() ? "." : ": " + state.output);
  } else if (const auto back = came_back_at();
             back && state.beat != crdt::WallTime() &&
             *back >
                 state.beat + heartbeat.every - std::min(heartbeat.grace, heartbeat.every / 10)) {
    text += " Muster itself was down until " + absolute_time(*back) +
            ", so the job may have run, and its beat was lost.";
  } else if (const ClusterView cluster = context_.cluster(); cluster.partitioned()) {
    text += " It may have gone to a peer that is out of reach (" +
            std::to_string(cluster.peers - cluster.reachable) + " of " +
            std::to_string(cluster.peers) + ").";
  }
  if (cut_off_page_.has(name)) text.insert(0, cut_off_page_.text());
  event.description = text + (event.description.empty() ? "" : " ") + event.description;
  return event;
}

AlertEvent HeartbeatMonitor::event_to_raise(const std::string& name, const HeartbeatState& state,
                                            const AlertRecord& alert) const {
  AlertEvent event = missing_event(name, state);
  // Only the alert still has the job's output.
  if (state.has_failed && state.output.empty() && alert.firing() && alert.details)
    event.description = label_value(alert.details->alert.annotations, "description");
  return event;
}

bool HeartbeatMonitor::shares_page(const std::string& name, const HeartbeatState& state) {
  const auto config = setup_.config();
  if (!config) return false;
  const Labels labels = alert_of(missing_event(name, state), "heartbeat").labels;
  cut_off_page_.add(
      name, (*config)->route(labels, state.heartbeat.value().service, context_.cluster_time()));
  return cut_off_page_.holds_back(name);
}

// The alert names the heartbeats that it stands for now. A change of its text pages nobody.
void HeartbeatMonitor::update_description(const std::string& name, const HeartbeatState& state) {
  const std::string preface = cut_off_page_.has(name) ? cut_off_page_.text() : "";
  if (std::exchange(queue_.at(name).preface, preface) == preface) return;
  AlertEvent event = missing_event(name, state);
  event.action = EventAction::kAmend;
  if (const auto config = setup_.config()) report(**config, state.heartbeat.value().service, event);
}

// A job can fail again, or after its heartbeat went missing, while the alert fires.
void HeartbeatMonitor::add_job_output(const std::string& name, const HeartbeatState& state) {
  const auto config = setup_.config();
  if (!config) return;
  AlertEvent event = missing_event(name, state);
  event.action = EventAction::kAmend;
  if (report(**config, state.heartbeat.value().service, event)) drop_job_output(context_, name);
}

bool HeartbeatMonitor::report(const AlertConfig& config, const std::string& service,
                              const AlertEvent& event) {
  const auto receipt = receive_event({{context_, config.settings, event_actor("heartbeat")},
                                      config,
                                      "",
                                      service,
                                      nullptr,
                                      &setup_.turns()},
                                     event);
  if (!receipt) context_.warn("the heartbeat " + event.key + ": " + receipt.error().message);
  return receipt.has_value();
}

// Whether an alert is current depends on the beat that it was raised for, and not on a clock. Peers
// with different clocks therefore do not raise and resolve it in turns.
void HeartbeatMonitor::examine(const std::string& name) {
  const crdt::Instant now = context_.now().steady;
  const auto state = load_heartbeat(context_, name);
  if (state && !state->was_declared) return;
  if (!state || state->heartbeat) queue_.wait_until(name, now + kHeartbeatRecheckEvery);
  const auto alert = view_record(context_, heartbeat_record_key(name));
  if (!state || !alert) return;
  const bool missing = is_missing(name, *state);
  const std::string service = state->heartbeat ? state->heartbeat->service : "";
  const bool reported = state->missed.contains(state->beat);
  missing_.erase(name);
  if (missing || (reported && state->heartbeat)) missing_.insert(name);
  if (!missing || state->has_failed) {
    cut_off_page_.remove(name);
  } else if (reported) {
    cut_off_page_.note_alert(name);
    if (alert->firing()) update_description(name, *state);
  } else if (shares_page(name, *state)) {
    return;
  }
  // Each failure of a job is a report.
  const bool fails_again = state->has_failed && alert->firing() &&
                           state->beat > alert->pattern().arrived && !queue_.at(name).is_raised;
  const bool raises =
      missing &&
      (!(reported && alert->firing()) || fails_again ||
       is_due_again(missing_event(name, *state), service, *alert)) &&
      !(crdt::injected(crdt::Bug::kHeartbeatAlertsOnce) && !alert->listings.empty());
  const bool resolves = !missing && alert->firing() && !(reported && state->heartbeat);
  std::optional<crdt::Instant>& wrong_since = queue_.at(name).wrong_since;
  if (!raises && missing && state->has_failed && !state->output.empty())
    add_job_output(name, *state);
  if (!raises && !resolves) return wrong_since.reset();
  const crdt::Instant since = wrong_since.value_or(now);
  wrong_since = since;
  const std::size_t ahead =
      std::min(context_.owner_rank(documents::kHeartbeat.key(name)).index, kHeartbeatTurnsMax);
  // Other heartbeats wait for the alert of a cut-off peer, and so do the pages of a returning one.
  const bool takes_turns = !cut_off_page_.has(name) && !context_.isolation().is_returning;
  if (takes_turns && !queue_.reached(name, since + kHeartbeatTurn * ahead)) return;
  queue_.wait_until(name, now + kHeartbeatRecheckEvery);
  const auto config = setup_.config();
  if (!config || (raises && !reported && !store_missed(context_, name, state->beat))) return;
  const AlertEvent event =
      raises ? event_to_raise(name, *state, *alert) : AlertEvent{EventAction::kResolve, name};
  if (!report(**config, service, event)) return;
  queue_.at(name).is_raised = raises;
  if (!state->output.empty()) drop_job_output(context_, name);
}

}  // namespace slack::alerts
