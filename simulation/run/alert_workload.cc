#include "simulation/run/alert_workload.h"

#include <algorithm>
#include <exception>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/calendar.h"

namespace simulation {
namespace {

constexpr Duration kAlertRetryPause = 1s;
// Covers the last retries, and several repairs in a row by a peer that is not the owner.
constexpr Duration kAlertsSettle = 1min;

// A limit that some runs reach, and no reminders, which would keep the cluster from becoming quiet.
constexpr std::string_view kAlertConfig = R"({
  "alerts": {"storm": {"max_incidents": 3, "minutes": 1}},
  "settings": {"reminders":
      {"no_lead_minutes": 0, "overdue_update_minutes": 0, "stale_task_minutes": 0}}})";

// The label "instance" names the firing, for the checker. The fingerprint recurs.
nlohmann::json delivery_body(const AlertStep& step) {
  const auto time_at = [](std::int64_t second) {
    return slack::timestamp_text(kRunBegins + std::chrono::seconds(second));
  };
  nlohmann::json alerts = nlohmann::json::array();
  for (const PlannedAlert& alert :
       parse_planned_alerts(step.text).value_or(std::vector<PlannedAlert>())) {
    alerts.push_back({{"status", alert.end ? "resolved" : "firing"},
                      {"labels",
                       {{"alertname", "Alert"},
                        {"instance", firing_name(step.group, alert)},
                        {"severity", std::to_string(severity_of(alert))}}},
                      {"fingerprint", alert.instance},
                      {"startsAt", time_at(alert.start)},
                      {"endsAt", time_at(alert.end.value_or(0))}});
  }
  return {{"groupKey", step.group}, {"groupLabels", {{"group", step.group}}}, {"alerts", alerts}};
}

AdminClient::Question alert_question(const AlertStep& step, const std::string& incident) {
  if (step.action == AlertAction::kDeliver) {
    return {"POST", "/api/v1/alerts/alertmanager", delivery_body(step)};
  }
  AdminClient::Question question{
      "PATCH", "/api/v1/incidents/" + incident, {{"phase", "resolved"}, {"confirm", true}}};
  question.idempotency_key = step.text;
  if (step.action == AlertAction::kRename) question.body = {{"title", step.text}};
  if (step.action == AlertAction::kAdd) {
    question.method = "POST";
    question.target += "/tasks";
    question.body = {{"text", step.text}};
  }
  return question;
}

}  // namespace

void AlertWorkload::schedule() {
  if (plan_.options.alerts == 0) return;
  scheduler_.at(kAlertRetryPause, [this] { configure(0); });
  sign_ins_.schedule();
  for (const AlertStep& step : plan_.alerts) {
    scheduler_.at(step.at, [this, &step] { perform(step, 0); });
  }
}

void AlertWorkload::configure(NodeIndex peer) {
  admin_.ask(peer, {"POST", "/apply", nlohmann::json::parse(kAlertConfig)},
             [this, peer](const AdminClient::Response& answer) {
               if (answer.status == 200) return;
               scheduler_.after(kAlertRetryPause,
                                [this, peer] { configure((peer + 1) % machines_.size()); });
             });
}

void AlertWorkload::perform(const AlertStep& step, std::size_t attempt) {
  const bool delivers = step.action == AlertAction::kDeliver;
  const std::string incident =
      delivers ? "" : targets_.try_emplace(step.text, newest_[step.group]).first->second;
  if (!delivers && incident.empty()) return;
  const NodeIndex peer = placement_.route(step.peers[attempt]);
  const auto on_answer = [this, &step, attempt, delivers, incident, peer](const auto& answer) {
    if (delivers) note_delivery(step, answer.status);
    if (step.action == AlertAction::kResolve) note_resolution(incident, peer, answer.status);
    // A peer does not find an incident that has not reached it yet.
    if (answer.status == 0 || answer.status == 503 || (answer.status == 404 && !delivers)) {
      coverage_.excused(Check::kAlertRequestIsServed);
      if (attempt + 1 == step.peers.size()) return;
      return scheduler_.after(kAlertRetryPause,
                              [this, &step, attempt] { perform(step, attempt + 1); });
    }
    coverage_.ran(Check::kAlertRequestIsServed);
    if (answer.status / 100 != 2) {
      return verdict_.fail({Check::kAlertRequestIsServed,
                            description_of(step) + ": " + answer.error_text(), scheduler_.now()});
    }
    acknowledged_.push_back({step, incident});
    const std::string named = slack::string_at(answer.body, "incident");
    if (delivers && !named.empty()) newest_[step.group] = named;
  };
  if (delivers) note_delivery(step, std::nullopt);
  admin_.ask(peer, alert_question(step, incident), on_answer);
}

// `status` is absent when the request is sent. A paused peer may handle it long after a timeout.
// Peers that have not heard from each other can only order two deliveries by their clocks.
void AlertWorkload::note_delivery(const AlertStep& step, std::optional<int> status) {
  const ClockRange clock = clock_range_of(machines_, scheduler_.now());
  for (const PlannedAlert& alert :
       parse_planned_alerts(step.text).value_or(std::vector<PlannedAlert>())) {
    const std::string name = firing_name(step.group, alert);
    if (alert.end) {
      crdt::WallTime& ended = ended_at_.try_emplace(name, clock.low).first->second;
      ended = std::min(ended, clock.low);
    } else if (status) {
      reported_until_[name] =
          std::max(reported_until_[name], status == 0 ? crdt::WallTime::max() : clock.high);
    }
  }
}

void AlertWorkload::note_resolution(const std::string& incident, NodeIndex peer, int status) {
  if (status == 404) return;
  AlertResolution& resolution = resolutions_.emplace_back(AlertResolution{incident});
  if (status != 200 || !machines_[peer].running()) return;
  try {
    for (const AlertIncident& stored : read_alert_incidents(machines_[peer].store())) {
      if (stored.names.contains(incident)) resolution.shown = stored.fired;
    }
  } catch (const std::exception&) {
    machines_[peer].store().abort();  // It is corrupt, so what it showed is unknown.
  }
}

void AlertWorkload::audit(const HealedCluster& healed) {
  if (plan_.options.alerts == 0) return;
  healed.pass(kAlertsSettle);
  sign_ins_.audit(healed.pass);
  const bool clocks_jump = std::ranges::any_of(plan_.faults, [](const Fault& fault) {
    return fault.kind == FaultKind::kClockStep || fault.kind == FaultKind::kFarClock;
  });
  const auto incidents = read_alert_incidents(machines_[healed.peers.front()].store());
  std::set<std::string> late;
  for (const auto& [name, ended] : ended_at_) {
    if (reported_until_[name] >= ended) late.insert(name);
  }
  auto failure = check_alert_incidents(incidents, acknowledged_, coverage_, clocks_jump, late);
  if (!failure) failure = check_resumed_alerts(incidents, late, coverage_);
  if (!failure)
    failure = check_firing_alerts(incidents, acknowledged_, resolutions_, coverage_, clocks_jump);
  if (!failure) return;
  failure->at = scheduler_.now();
  verdict_.fail(*std::move(failure));
}

}  // namespace simulation
