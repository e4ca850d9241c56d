#include "tests/work/company.h"

#include <string>

#include "slack/base/text/calendar.h"

namespace tests::work {
namespace {

using namespace std::chrono_literals;
using nlohmann::json;

// These grow with the scale.
constexpr int kTeams = 20;
constexpr int kPlaybooks = 10;
constexpr int kPastIncidents = 300;
constexpr int kPastAlerts = 3000;
constexpr int kFiringAlerts = 50;
constexpr int kTasks = 30;
// These are for each team.
constexpr int kMembers = 10;
constexpr int kServices = 3;
constexpr int kAbsences = 3;
constexpr int kOverrides = 5;

std::string numbered(const std::string& name, int number) { return name + std::to_string(number); }
std::string in_days(int days) { return slack::timestamp_text(kFirstMoment + days * 24h); }

// The first member of each team is its manager, and is on call.
void add_team(json& file, int number, const std::string& remark) {
  const std::string team = numbered("t", number);
  const std::string schedule = numbered("rota", number);
  const std::string policy = numbered("p", number);
  json members;
  for (int member = 0; member < kMembers; ++member) {
    const int person = number * kMembers + member;
    const std::string handle = numbered("u", person);
    json& entry = file["people"][handle] = {{"name", numbered("Person ", person) + remark},
                                            {"email", handle + "@example.com"},
                                            {"contacts", {{{"webhook", true}}}}};
    if (person < kSlackUsers) entry["slack"] = slack_id_of(person);
    if (member >= kMembers - kAbsences)
      entry["away"] = {{{"start", in_days(member)}, {"end", in_days(member + 7)}}};
    members.push_back(handle);
  }
  file["teams"][team] = {{"name", numbered("Team ", number) + remark},
                         {"members", members},
                         {"managers", {members[0]}}};
  file["schedules"][schedule] = {
      {"name", numbered("Rota ", number) + remark},
      {"team", team},
      {"zone", "Europe/Berlin"},
      {"layers",
       {{{"start", "2026-03-02T09:00"}, {"period", "1 week"}, {"participants", members}}}}};
  json& steps = (file["policies"][policy] = {{"name", numbered("Policy ", number) + remark},
                                             {"team", team}})["steps"];
  for (const json& step :
       {json{{"schedule", schedule}}, json{{"next", schedule}}, json{{"team", team}}})
    steps.push_back({{"notify", json::array({step})}, {"wait", "2h"}});
  for (int service = number * kServices; service < (number + 1) * kServices; ++service) {
    file["services"][numbered("s", service)] = {
        {"name", numbered("Service ", service) + remark}, {"team", team}, {"policy", policy}};
  }
}

json company_file(int scale, const std::string& remark) {
  json file = json::parse(R"({"alerts": {"rules": [{"service": {"label": "service"}}]},
                              "safeguards": {"fallback": "p1"}})");
  for (int team = 0; team < kTeams * scale; ++team) add_team(file, team, remark);
  for (int playbook = 0; playbook < kPlaybooks * scale; ++playbook) {
    file["playbooks"][numbered("book", playbook)] = {
        {"match", {{"service", numbered("s", playbook)}}},
        {"tasks", {"Find the cause" + remark, "Tell the customers"}}};
  }
  return file;
}

void add_overrides(Site& site, int scale) {
  for (int team = 0; team < kTeams * scale; ++team) {
    for (int day = 1; day <= kOverrides; ++day) {
      site.call("POST", numbered("/api/v1/schedules/rota", team) + "/overrides",
                {{"person", numbered("u", team * kMembers + day)},
                 {"start", in_days(day + 20)},
                 {"end", in_days(day + 21)}});
    }
    site.pass(100ms);
  }
}

void add_past_incidents(Site& site, int scale) {
  for (int number = 0; number < kPastIncidents * scale; ++number) {
    const json opened =
        site.call("POST", "/api/v1/incidents",
                  {{"title", numbered("Outage ", number)},
                   {"service", numbered("s", number % (kTeams * kServices * scale))}});
    const std::string id = opened.value("incident", opened)["id"];
    site.call("PATCH", "/api/v1/incidents/" + id, {{"phase", "resolved"}, {"confirm", true}});
    site.pass(100ms);
  }
}

// Each service has had one group of them.
void add_past_alerts(Site& site, int scale) {
  constexpr int kGroupSize = kPastAlerts / (kTeams * kServices);
  for (int service = 0; service < kTeams * kServices * scale; ++service) {
    const std::string began = slack::timestamp_text(site.now().wall);
    for (const std::string status : {"firing", "resolved"}) {
      json alerts;
      for (int host = 0; host < kGroupSize; ++host) {
        json& alert = alerts.emplace_back(json{{"status", status}, {"startsAt", began}});
        alert["labels"] = {{"alertname", "Disk"},
                           {"severity", "error"},
                           {"instance", numbered("host", host)},
                           {"service", numbered("s", service)}};
        if (status == "resolved") alert["endsAt"] = slack::timestamp_text(site.now().wall);
      }
      site.call("POST", "/api/v1/alerts/alertmanager",
                {{"groupKey", numbered("disk", service)}, {"alerts", alerts}});
      site.pass(1s);
    }
  }
}

// The first team's is the last, so that $page_token is for its manager.
void add_firing_alerts(Site& site, int scale) {
  for (int service = kFiringAlerts * scale - 1; service >= 0; --service) {
    site.call("POST", "/api/v1/alerts/generic",
              {{"key", numbered("errors", service)},
               {"title", numbered("Errors ", service)},
               {"severity", "error"},
               {"labels", {{"service", numbered("s", service)}}}});
    site.pass(100ms);
  }
}

}  // namespace

void build_company(Site& site, int scale) {
  for (int person = 0; person < kSlackUsers; ++person)
    site.slack.users().add({.id = slack_id_of(person), .name = numbered("u", person)});
  for (const char* channel : {"C1", "C2"})
    site.slack.directory().add(
        {.id = channel, .members = {slack::fake::kBotUserId}, .has_everyone = true});
  const json file = company_file(scale, "");
  site.variables["$company"] = file.dump();
  site.variables["$edited_company"] = company_file(scale, " again").dump();
  site.call("POST", "/apply", file);
  add_overrides(site, scale);
  add_past_incidents(site, scale);
  add_past_alerts(site, scale);
  site.pass(2h);
  site.restart(true);
  site.pass(15min);
  for (const auto& [ir, tasks] :
       {std::pair("/ir ", kTasks), std::pair("#C2 /ir ", kTasks * scale)}) {
    site.run(ir + std::string("declare Checkout is down"));
    for (int task = 0; task < tasks; ++task) site.run(ir + numbered("add check part ", task));
  }
  add_firing_alerts(site, scale);
  site.pass(5s);
  site.variables["$link"] = site.variables.at("$page_token");
}

}  // namespace tests::work
