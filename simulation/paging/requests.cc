#include "simulation/paging/requests.h"

#include "simulation/plan/on_call.h"
#include "simulation/plan/paging.h"
#include "slack/base/text/calendar.h"

namespace simulation {
namespace {

using nlohmann::json;

std::string whole_seconds_text(Duration time) { return std::to_string(time / 1s) + 's'; }

json paged_labels(const SentAlert& alert, bool critical) {
  json labels{{"alertname", alert.first.name},
              {"team", alert.first.team},
              {"severity", critical ? "critical" : "warning"}};
  if (!alert.host.empty()) labels["instance"] = alert.host;
  if (!alert.zone.empty()) labels["zone"] = alert.zone;
  return labels;
}

json paged_group_body(const SentAlerts& alerts, const PagingStep& step) {
  json body{{"groupKey", step.name}, {"alerts", json::array()}};
  for (const std::string& title : titles_of(step)) {
    const auto found = alerts.find(title);
    if (found == alerts.end()) continue;
    const SentAlert& alert = found->second;
    json one{{"status", "firing"},
             {"labels", paged_labels(alert, alert.first.critical)},
             {"startsAt", slack::timestamp_text(kRunBegins + alert.first.at)}};
    if (step.action == PagingAction::kClear) {
      one["status"] = "resolved";
      one["endsAt"] = slack::timestamp_text(kRunBegins + step.at);
    }
    body["alerts"].push_back(std::move(one));
  }
  return body;
}

json paged_event_body(const SentAlerts& alerts, const PagingStep& step) {
  json body{{"key", step.name}, {"title", step.name}, {"status", "resolved"}};
  if (step.action == PagingAction::kResolve) return body;
  body["status"] = "firing";
  body["labels"] = paged_labels(alerts.at(step.name), step.critical);
  return body;
}

// The storm limit is one that some runs reach.
json paging_rules(std::string_view web_policy) {
  json rules = json::array({{{"match", {{"team", "web"}}}, {"page", web_policy}}});
  for (const PagedPolicy& policy : kPagedPolicies) {
    if (policy.size > 0)
      rules.push_back({{"match", {{"team", policy.team}}}, {"page", policy.name}});
  }
  for (const PagedService& service : kPagedServices)
    rules.push_back({{"match", {{"team", service.name}}}, {"service", service.name}});
  rules.push_back({{"match", {{"team", "both"}}}, {"page", "team"}, {"playbook", "also"}});
  return {{"rules", rules}, {"storm", {{"max_incidents", 10}, {"minutes", 1}}}};
}

json paging_step_json(const char* kind, std::string_view name) {
  return {{"notify", json::array({json{{kind, name}}})},
          {"wait", whole_seconds_text(kPagingStepWait)}};
}

json team_policy_json(std::string_view second) {
  return {{"steps", {paging_step_json("schedule", "days"), paging_step_json("person", second)}},
          {"ack_timeout", whole_seconds_text(kAckTimeout)}};
}

json paged_person_json(std::string_view person) {
  json contacts = json::array({{{"webhook", "first"}}});
  if (role_of(person) == PagedRole::kNights) {
    contacts.push_back({{"webhook", "later"},
                        {"after", whole_seconds_text(kLaterContactAfter)},
                        {"urgent_only", true}});
  }
  return {{"contacts", contacts}};
}

json paged_schedule_json(const PagedSchedule& schedule) {
  std::string start = slack::timestamp_text(kRunBegins + schedule.handoff - 1h);
  start.pop_back();  // A local time has no zone.
  json layer{{"start", start}, {"period", {{"hours", 1}}}};
  for (const std::string_view person : schedule.participants) {
    layer["participants"].push_back(person.empty() ? json() : json(person));
  }
  return {{"layers", json::array({layer})}};
}

json paged_service_json(const PagedService& service) {
  const auto time_of_day = [](Time time) {
    const std::string text = slack::timestamp_text(kRunBegins + time);
    return text.substr(text.find('T') + 1, std::string_view("00:00:00").size());
  };
  json value{{"policy", service.policy.name},
             {"hours",
              {{"zone", "UTC"},
               {"from", time_of_day(service.opens)},
               {"to", time_of_day(service.closes)}}}};
  if (!service.opens_incidents) value["incident"] = json::array();
  return value;
}

// Reminders are off, because they would keep the cluster from becoming quiet.
json initial_paging_settings(const SentAlerts& alerts) {
  json config = json::parse(R"({"settings": {"reminders":
      {"no_lead_minutes": 0, "overdue_update_minutes": 0, "stale_task_minutes": 0}}})");
  config["alerts"] = paging_rules("team");
  config["safeguards"] = {{"fallback", "managers"},
                          {"repeat_after", whole_seconds_text(kRepeatAfter)},
                          {"mute_after_resolve", whole_seconds_text(kMuteAfterResolve)}};
  config["playbooks"]["also"] = {{"page", "twice"}};
  json& policies = config["policies"];
  policies["team"] = team_policy_json("U4");
  policies["solo"]["steps"].push_back(paging_step_json("schedule", "nights"));
  policies["twice"]["steps"].push_back(paging_step_json("person", "U8"));
  policies["twice"]["repeat"] = 1;
  policies["managers"]["steps"].push_back(paging_step_json("person", "U9"));
  for (const std::string_view person : kPagedPeople) {
    if (!person.empty()) config["people"][std::string(person)] = paged_person_json(person);
  }
  for (const PagedSchedule& schedule : kPagedSchedules) {
    config["schedules"][std::string(schedule.name)] = paged_schedule_json(schedule);
  }
  for (const PagedService& service : kPagedServices)
    config["services"][std::string(service.name)] = paged_service_json(service);
  for (const auto& [title, alert] : alerts) {
    if (alert.first.action != PagingAction::kBeat) continue;
    config["heartbeats"][title] = {{"every", whole_seconds_text(kBeatEvery)},
                                   {"grace", whole_seconds_text(kBeatSilenceMax - kBeatEvery)},
                                   {"title", title},
                                   {"labels", paged_labels(alert, alert.first.critical)}};
  }
  return config;
}

json paging_settings(const SentAlerts& alerts, const PagingStep& step) {
  json config;
  if (step.action == PagingAction::kRoute) config["alerts"] = paging_rules(step.name);
  if (step.action == PagingAction::kAssign)
    config["policies"]["team"] = team_policy_json(step.name);
  if (step.action == PagingAction::kLeave) {
    json& person = config["people"][step.name] = paged_person_json(step.name);
    person["deactivated"] = slack::timestamp_text(kRunBegins - 24h);  // By every clock.
  }
  return config.is_null() ? initial_paging_settings(alerts) : config;
}

AdminClient::Question planned_request(const PagingStep& step) {
  AdminClient::Question question{"POST", "/api/v1/maintenance", {}};
  json& body = question.body;
  if (step.action == PagingAction::kStart) {
    body = {{"match", {{"zone", step.zones}}}, {"duration", whole_seconds_text(step.lasts)}};
  } else {
    question.target = "/api/v1/schedules/" + step.name + "/overrides";
    body = {{"person", step.person.empty() ? json() : json(step.person)},
            {"end", slack::timestamp_text(planned_start(step) + step.lasts)}};
  }
  if (step.delay > 0us || step.action == PagingAction::kOverride) {
    body["start"] = slack::timestamp_text(planned_start(step));
  }
  question.idempotency_key = step.name;
  return question;
}

}  // namespace

std::vector<std::string> titles_of(const PagingStep& step) {
  if (step.action > PagingAction::kClear) return {step.name};
  std::vector<std::string> titles;
  for (std::uint64_t i = 0; i < step.hosts; ++i) {
    titles.push_back(step.name + " on host" + std::to_string(step.first_host + i));
  }
  return titles;
}

SentAlerts sent_alerts_of(const Plan& plan) {
  SentAlerts alerts;
  for (const PagingStep& step : plan.paging) {
    const bool group = step.action == PagingAction::kFire;
    if (!group && step.action != PagingAction::kTrigger && step.action != PagingAction::kBeat)
      continue;
    std::size_t index = 0;
    for (const std::string& title : titles_of(step)) {
      alerts.try_emplace(
          title, SentAlert{step, title, group ? title.substr(title.rfind(' ') + 1) : "",
                           step.zones.empty() ? "" : step.zones[index++ % step.zones.size()]});
    }
  }
  return alerts;
}

crdt::WallTime planned_start(const PagingStep& step) {
  return std::chrono::floor<std::chrono::seconds>(kRunBegins + step.at + step.delay);
}

AdminClient::Question paging_request(const SentAlerts& alerts, const PagingStep& step,
                                     const std::string& target, const std::string& declared) {
  const auto command = [&](const std::string& text) {
    return AdminClient::Question{
        "POST", "/api/v1/alerts/" + target + "/commands", {{"text", text}}};
  };
  // A token must say which of two policies it answers for.
  const auto answer = [&](const std::string& text) {
    const bool has_two = std::ranges::any_of(alerts, [&](const auto& one) {
      return one.second.first.name == step.name && one.second.first.team == "both";
    });
    return command(has_two ? text + " for team" : text);
  };
  switch (step.action) {
    case PagingAction::kFire:
    case PagingAction::kClear:
      return {"POST", "/api/v1/alerts/alertmanager", paged_group_body(alerts, step)};
    case PagingAction::kTrigger:
    case PagingAction::kResolve:
      return {"POST", "/api/v1/alerts/generic", paged_event_body(alerts, step)};
    case PagingAction::kBeat:
      return {"POST", "/api/v1/alerts/heartbeats/" + step.name, nullptr};
    case PagingAction::kAnswer:
      return {"POST", target, nullptr};
    case PagingAction::kSnooze:
      return answer("snooze page " + whole_seconds_text(step.lasts));
    case PagingAction::kEscalate:
      return answer("escalate");
    case PagingAction::kReassign:
      return answer("reassign twice");
    case PagingAction::kUnack:
      return answer("unack");
    case PagingAction::kDeclare:
      return command("declare");
    case PagingAction::kAttach:
      return command("attach " + declared);
    case PagingAction::kClose:
    case PagingAction::kCloseSummary:
      return {"PATCH", "/api/v1/incidents/" + target, {{"phase", "resolved"}, {"confirm", true}}};
    case PagingAction::kReopen:
      return {"PATCH", "/api/v1/incidents/" + target, {{"phase", "investigating"}}};
    case PagingAction::kStart:
    case PagingAction::kOverride:
      return planned_request(step);
    case PagingAction::kEnd:
      return {"DELETE", "/api/v1/maintenance/" + target, nullptr};
    default:
      return {"POST", "/apply", paging_settings(alerts, step)};
  }
}

}  // namespace simulation
