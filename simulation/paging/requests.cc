#include "simulation/paging/requests.h"

#include "simulation/plan/paging.h"
#include "slack/base/text/calendar.h"

namespace simulation {
namespace {

std::string whole_seconds_text(Duration time) { return std::to_string(time / 1s) + 's'; }

nlohmann::json paged_labels(const std::string& name, const std::string& zone) {
  nlohmann::json labels{{"alertname", name}, {"team", "ops"}};
  if (!zone.empty()) labels["zone"] = zone;
  return labels;
}

// The group has one alert in each of its zones, or one without a zone.
nlohmann::json paged_group_body(const PagingStep& step) {
  nlohmann::json body{{"groupKey", step.name}};
  for (const std::string& zone : step.zones.empty() ? std::vector<std::string>{""} : step.zones) {
    body["alerts"].push_back({{"status", "firing"},
                              {"labels", paged_labels(step.name, zone)},
                              {"startsAt", slack::timestamp_text(kRunBegins + step.at)}});
  }
  return body;
}

AdminClient::Question window_request(const PagingStep& step) {
  AdminClient::Question question{
      "POST",
      "/api/v1/maintenance",
      {{"match", {{"zone", step.zones}}}, {"duration", whole_seconds_text(step.lasts)}}};
  if (step.delay > 0us) {
    question.body["start"] = slack::timestamp_text(kRunBegins + step.at + step.delay);
  }
  question.idempotency_key = step.name;
  return question;
}

}  // namespace

AdminClient::Question paging_settings_request(const Plan& plan) {
  nlohmann::json config = nlohmann::json::parse(R"({
    "alerts": {"rules": [{"match": {"team": "ops"}, "page": "team"}],
               "storm": {"max_incidents": 100, "minutes": 1}},
    "settings": {"reminders":
        {"no_lead_minutes": 0, "overdue_update_minutes": 0, "stale_task_minutes": 0}}})");
  for (const char* person : kPagedPeople) {
    for (const auto& [label, after] : kPagedContacts) {
      config["people"][person]["contacts"].push_back(
          {{"webhook", label}, {"after", whole_seconds_text(after)}});
    }
    const nlohmann::json notify = nlohmann::json::array({nlohmann::json{{"person", person}}});
    config["policies"]["team"]["steps"].push_back(
        {{"notify", notify}, {"wait", whole_seconds_text(kPagingStepWait)}});
  }
  for (const auto& [name, zone] : zones_by_name(plan, PagingAction::kBeat)) {
    config["heartbeats"][name] = {{"every", whole_seconds_text(kBeatEvery)},
                                  {"grace", whole_seconds_text(kBeatSilenceMax - kBeatEvery)},
                                  {"title", name},
                                  {"labels", paged_labels(name, zone)}};
  }
  return {"POST", "/apply", config};
}

AdminClient::Question paging_request(const Plan& plan, const PagingStep& step,
                                     const std::string& window) {
  switch (step.action) {
    case PagingAction::kFire:
      return {"POST", "/api/v1/alerts/alertmanager", paged_group_body(step)};
    case PagingAction::kBeat:
      return {"POST", "/api/v1/alerts/heartbeats/" + step.name, nullptr};
    case PagingAction::kStart:
      return window_request(step);
    case PagingAction::kEnd:
      return {"DELETE", "/api/v1/maintenance/" + window, nullptr};
    default:
      const std::string zone = zones_by_name(plan, PagingAction::kTrigger)[step.name];
      return {"POST",
              "/api/v1/alerts/generic",
              {{"key", step.name},
               {"title", step.name},
               {"status", step.action == PagingAction::kTrigger ? "firing" : "resolved"},
               {"labels", paged_labels(step.name, zone)}}};
  }
}

}  // namespace simulation
