#include "simulation/long_run/story/draw_setup.h"

#include <algorithm>

#include "simulation/long_run/story/calendar.h"
#include "slack/base/json/json_reader.h"

namespace simulation::long_run {
namespace {

constexpr std::size_t kDateChars = 10;

using nlohmann::json;

json some_zones() { return {"Europe/Berlin", "America/New_York", "Asia/Kolkata"}; }

// The merge patch that replaces `before` with `after`.
json replacement_of(const json& before, json after) {
  if (!before.is_object() || !after.is_object()) return after;
  for (const auto& [key, value] : before.items())
    after[key] = after.contains(key) ? replacement_of(value, after[key]) : json();
  return after;
}

}  // namespace

std::vector<std::string> entry_names(const json& setup, const char* section) {
  std::vector<std::string> names;
  for (const auto& entry : slack::child(setup, section).items()) names.push_back(entry.key());
  return names;
}

SetupDrawer::SetupDrawer(std::uint64_t seed, bool keeps_defaults, bool has_slack, Duration length)
    : random_(seed, "setup"),
      keeps_defaults_(keeps_defaults),
      has_slack_(has_slack),
      length_(length),
      people_{"ann", "bob", "cy", "dee", "eli", "fay", "gus", "hal", "ida", "jo"} {}

json SetupDrawer::some_people(std::size_t count) {
  std::vector<std::string> chosen = people_;
  random_.shuffle(chosen);
  chosen.resize(count);
  return chosen;
}

std::string SetupDrawer::some_time(Time from, Time to) {
  return instant_text(std::chrono::floor<std::chrono::hours>(random_.between(from, to)));
}

void SetupDrawer::add_owner(json& entry) {
  if (sets(3)) entry["team"] = one_of({"red", "blue"});
}

json SetupDrawer::contact(const std::string& person, const std::string& provider) {
  if (provider == "webhook" || provider == "slack") return {{provider, true}};
  if (provider == "email") return {{provider, person + "@example.com"}};
  if (provider == "telegram") return {{provider, "1001"}};
  if (provider != "sms" && provider != "voice") return {{provider, person + "-phone"}};
  const auto number = std::ranges::find(people_, person) - people_.begin();
  return {{provider, "+1500555010" + std::to_string(number)}};
}

json SetupDrawer::person(const std::string& name) {
  json entry = json::object();
  if (has_slack_ && random_.chance(4, 5)) {
    const auto number = std::ranges::find(people_, name) - people_.begin();
    entry["slack"] = "U0PERSON0" + std::to_string(number);
  }
  if (sets(2)) entry["name"] = name + " Doe";
  if (sets(2)) entry["zone"] = one_of(some_zones());
  if (sets(5) || (keeps_defaults_ && name == "jo")) entry["operator"] = true;
  if (sets(30)) entry["deactivated"] = some_time(24h, std::max<Time>(24h, length_));
  if (sets(3)) entry["email"] = name + "@example.com";
  if (entry.contains("email") && sets(3)) return entry;
  std::string first = one_of({"ntfy", "ntfy", "webhook", "email"});
  if (sets(25)) first = "pushover";
  if (name == "jo" && sets(2)) first = "telegram";  // The fake knows one chat.
  entry["contacts"] = json::array({contact(name, first)});
  if (sets(8)) entry["contacts"][0]["urgent_only"] = true;
  for (const std::string provider : {"sms", "voice", "slack"}) {
    if (!sets(4) || (provider == "slack" && !entry.contains("slack"))) continue;
    json& later = entry["contacts"].emplace_back(contact(name, provider));
    if (random_.chance(3, 4)) later["after"] = one_of({"2m", "5m", "10m"});
    if (sets(6)) later["urgent_only"] = provider == "slack";
  }
  return entry;
}

json SetupDrawer::period() {
  if (sets(4)) return {{"days", {"mon"}}, {"from", "08:00"}, {"to", "18:00"}, {"to_day", "fri"}};
  json entry{{"from", one_of({"07:00", "09:00"})}, {"to", one_of({"17:00", "22:00"})}};
  if (sets(2)) entry["days"] = {"mon-fri"};
  return entry;
}

json SetupDrawer::hours() {
  json entry = sets(3) ? json{{"periods", json::array({period(), period()})}} : period();
  entry["zone"] = one_of(some_zones());
  return entry;
}

json SetupDrawer::layer(bool is_first) {
  json entry{{"start", one_of({"2026-02-23T09:00", "2026-02-26T18:00"})},
             {"period", one_of({"1 week", "1 day", "12 hours"})},
             {"participants", some_people(random_.between(2, 4))}};
  if (sets(3)) entry["period"] = {{one_of({"weeks", "days", "months"}), 1}};
  if (sets(8)) entry["period"] = {{"hours", 8}};
  if (sets(8)) entry["participants"].push_back(nullptr);
  if (sets(8)) entry["participants"].push_back(some_people(2));
  if (sets(is_first ? 6 : 2)) entry["restrictions"] = json::array({period()});
  if (sets(4)) entry["skip_idle_turns"] = true;
  if (sets(10)) entry["lasts"] = "6h";
  if (sets(4)) entry["zone"] = one_of(some_zones());
  if (sets(8)) entry["effective_from"] = "2026-03-04T00:00";
  if (sets(8)) entry["end"] = "2026-03-25T00:00";
  if (!is_first && sets(2)) entry["with_previous"] = true;
  if (is_first && sets(2)) entry["name"] = "base";
  if (sets(4))
    entry["edits"] =
        json::array({{{"at", some_time(0h, length_)}, {"participants", some_people(3)}}});
  return entry;
}

json SetupDrawer::schedule() {
  json entry{{"layers", json::array({layer(true)})}};
  if (sets(3)) entry["layers"].push_back(layer(false));
  if (sets(2)) entry["zone"] = one_of(some_zones());
  if (sets(6)) entry["persona"] = ":pager:";
  if (has_slack_ && sets(6)) entry["slack_group"] = "oncall";
  if (sets(10)) entry["deactivated"][random_.pick(people_)] = some_time(0h, length_);
  add_owner(entry);
  if (!sets(2)) return entry;
  const Time start = random_.between(0h, length_);
  json listed{{"user", sets(4) ? json() : json(random_.pick(people_))},
              {"start", some_time(start, start)},
              {"end", some_time(start + 2h, start + 48h)}};
  if (!listed["user"].is_null() && sets(3)) {
    listed["adds"] = true;
  } else if (sets(3)) {
    listed["replaces"] = entry["layers"][0]["participants"][0];
  }
  if (entry["layers"][0].contains("name") && sets(2)) listed["layer"] = "base";
  if (sets(4)) listed["order"] = {1, "imported"};
  entry["overrides"] = json::array({listed});
  return entry;
}

json SetupDrawer::step(const json& setup, bool is_first) {
  json target{{"schedule", random_.pick(entry_names(setup, "schedules"))}};
  if (random_.chance(is_first ? 1 : 3, 5)) target = {{"person", random_.pick(people_)}};
  if (sets(6)) target = {{"team", one_of({"red", "blue"})}};
  json entry{{"notify", json::array({target})}};
  if (sets(6)) entry["notify"].push_back({{"person", random_.pick(people_)}});
  if (sets(10)) entry["notify"].push_back({{"room", "on-call"}});
  if (!is_first && sets(12)) entry["notify"] = json::array({{{"pagerduty", "shop"}}});
  if (target.contains("team") && sets(2)) entry["take_turns"] = true;
  if (sets(2)) entry["wait"] = one_of({"3m", "10m", "15m"});
  return entry;
}

json SetupDrawer::policy(const json& setup) {
  json entry{{"steps", json::array({step(setup, true)})}};
  for (std::uint64_t more = random_.below(3); more > 0; --more)
    entry["steps"].push_back(step(setup, false));
  if (sets(3)) entry["repeat"] = random_.between(1, 2);
  if (sets(5)) entry["delay"] = one_of({"2m", "10m"});
  if (sets(3)) entry["ack_timeout"] = one_of({"30m", "4h", "12h"});
  add_owner(entry);
  return entry;
}

json SetupDrawer::environment_test() {
  return one_of(json::parse(R"(["staging", ["stag*", "dev"], {"is": "staging"}, {"not": "prod"},
                                {"regex": "sta.+"}, {"not_regex": "pr.*"}])"));
}

json SetupDrawer::service(const json& setup, const std::string& name) {
  const std::vector<std::string> policies = entry_names(setup, "policies");
  json entry{{"policy", random_.pick(sets(6) ? entry_names(setup, "schedules") : policies)}};
  if (sets(3)) {
    json route{{"match", {{"env", environment_test()}}}};
    sets(2) ? route["notify"] = false : route["policy"] = random_.pick(policies);
    entry["routes"] = json::array({route});
  }
  if (sets(3)) entry["keys"] = {name + "-key-of-monitor-1", name + "-key-of-monitor-2"};
  if (sets(12)) entry["trial"] = true;
  if (has_slack_ && sets(2)) entry["channel"] = "CSERVICE01";
  if (sets(3)) entry["rooms"] = {"news"};
  if (sets(4)) entry["urgent"] = sets(2) ? json{"SEV1"} : json{"SEV1", "SEV2", "SEV3"};
  if (sets(3)) entry["incident"] = sets(2) ? json::array() : json{"SEV1", "SEV2"};
  if (sets(3)) entry["hours"] = hours();
  if (entry.contains("hours") && sets(3)) entry["hours"]["hold_urgent"] = true;
  if (sets(3)) entry["close_after"] = one_of({"10m", "2h", "1d"});
  add_owner(entry);
  return entry;
}

json SetupDrawer::rules(const json& setup) {
  const std::vector<std::string> policies = entry_names(setup, "policies");
  json list = json::array();
  if (sets(4)) {
    list.push_back({{"match", {{"team", "billing"}}}, {"private", true}, {"lead", "ann"}});
    if (sets(2)) list.back()["roles"] = {{"scribe", "bob"}};
    if (sets(2)) list.back()["page"] = random_.pick(policies);
  }
  if (sets(2)) {
    const bool ignores = random_.chance(1, 2);
    list.push_back({{"match", {{"env", "dev"}}}, {ignores ? "ignore" : "notify", ignores}});
  }
  if (sets(2)) {
    json& rule = list.emplace_back(json{{"match", {{"env", environment_test()}}}});
    if (sets(2)) rule["severity"] = one_of({"SEV1", "SEV3"});
    if (sets(2)) rule["playbook"] = "triage";
    if (sets(2)) rule["lead"] = {{"schedule", random_.pick(entry_names(setup, "schedules"))}};
    if (has_slack_ && sets(2)) rule["workspace"] = "T1";
    if (sets(2)) rule["service"] = random_.pick(entry_names(setup, "services"));
    if (sets(2)) rule["page"] = random_.pick(policies);
  }
  // The two setups of the guides.
  list.push_back(random_.chance(2, 3) ? json{{"service", {{"label", "team"}}}}
                                      : json{{"match", {{"severity", "critical"}}},
                                             {"page", random_.pick(policies)}});
  json entry{{"rules", list}};
  if (sets(2)) entry["storm"] = {{"max_incidents", random_.between(1, 3)}, {"minutes", 30}};
  return entry;
}

json SetupDrawer::heartbeat(const json& setup, const std::string& name) {
  json entry{{"every", one_of({"1h", "6h", "1d"})}};
  if (random_.chance(2, 3)) entry["service"] = random_.pick(entry_names(setup, "services"));
  if (sets(2)) entry["grace"] = one_of({"10m", "2h"});
  if (sets(2)) entry["severity"] = one_of({"critical", "warning"});
  if (sets(3)) entry["title"] = name + " has not run";
  if (sets(3)) entry["description"] = "Look at its log.";
  if (sets(3)) entry["url"] = "https://wiki.test/jobs";
  if (sets(3)) entry["labels"] = {{"env", "prod"}, {"team", "shop"}};
  return entry;
}

json SetupDrawer::window(const json& setup) {
  json entry = json::object();
  sets(3) ? entry["match"] = {{"team", "search"}}
          : entry["services"] = {random_.pick(entry_names(setup, "services"))};
  if (sets(2)) entry["comment"] = "Planned work";
  const Time start = random_.between(0h, length_);
  sets(2) ? entry.update({{"hours", hours()}})
          : entry.update(
                {{"start", some_time(start, start)}, {"end", some_time(start + 2h, start + 48h)}});
  return entry;
}

json SetupDrawer::safeguards(const json& setup) {
  json entry = json::object();
  if (!keeps_defaults_ && random_.chance(2, 3))
    entry["fallback"] = random_.pick(entry_names(setup, sets(4) ? "schedules" : "policies"));
  if (!entry.contains("fallback") && sets(2)) entry["fallback"] = "never";
  if (sets(2)) entry["repeat_after"] = one_of({"30m", "4h", "never"});
  if (sets(2)) entry["ack_timeout"] = one_of({"4h", "3d", "never"});
  if (sets(3)) entry["mute_after_resolve"] = one_of({"2m", "1h"});
  if (sets(3)) entry["keep_ended"] = one_of({"1h", "7d"});
  if (sets(4)) entry["alerts_per_hour"] = 1000;
  return entry;
}

json SetupDrawer::settings(const json& setup) {
  json entry = json::object();
  if (has_slack_) entry["announcements"] = kAnnouncementsChannel;
  if (!sets(4)) return entry;
  for (const std::string name : {"1", "2", "3", "4"})
    entry["severities"].push_back({{"name", name}, {"label", "SEV" + name}});
  entry["severities"][0]["page"] = random_.pick(entry_names(setup, "policies"));
  return entry;
}

json SetupDrawer::further_route(const json& setup) {
  json route = sets(2) ? json{{"hours", hours()}} : json{{"match", {{"env", environment_test()}}}};
  if (sets(3)) {
    route["service"] = random_.pick(entry_names(setup, "services"));
    return route;
  }
  route["policy"] = random_.pick(entry_names(setup, "policies"));
  if (sets(3)) route["close_after"] = one_of({"10m", "2h"});
  return route;
}

void SetupDrawer::add_holidays(json& value) {
  if (!value.is_structured()) return;
  for (json& part : value) add_holidays(part);
  if (!value.contains("/hours/zone"_json_pointer) || !sets(2)) return;
  for (std::uint64_t left = random_.between(1, 8); left > 0; --left)
    value["hours"]["holidays"].push_back(some_time(0h, length_).substr(0, kDateChars));
}

void SetupDrawer::add_rarer_keys(json& setup) {
  for (json& policy : setup["policies"]) {
    if (sets(4))
      policy["steps"].back()["notify"][0] = {
          {"next", random_.pick(entry_names(setup, "schedules"))}};
  }
  for (json& service : setup["services"]) {
    if (service.contains("/routes/0/notify"_json_pointer) && sets(2))
      service["routes"][0]["confirmed"] = false;
    if (sets(3)) service["routes"].push_back(further_route(setup));
    if (sets(3)) service["group_by"] = sets(2) ? json::array() : json{"env"};
    if (service.contains("group_by") && sets(2)) service["group_interval"] = one_of({"0s", "30m"});
    if (sets(20)) service["urgent"] = json::array();
  }
  if (setup.contains("heartbeats") && sets(2))
    setup["heartbeats"].front().update(
        {{"days", {"mon", "wed", "thu"}}, {"zone", one_of(some_zones())}});
  for (json& person : setup["people"]) {
    if (!sets(4)) continue;
    const Time start = random_.between(0h, length_);
    const std::size_t chars = sets(2) ? kDateChars : std::string::npos;
    person["away"].push_back({{"start", some_time(start, start).substr(0, chars)},
                              {"end", some_time(start + 2h, start + 14 * 24h).substr(0, chars)}});
  }
  add_holidays(setup);
}

json SetupDrawer::setup() {
  json file;
  for (const std::string& name : people_) file["people"][name] = person(name);
  if (!keeps_defaults_) {
    for (const std::string name : {"red", "blue"}) {
      json& team = file["teams"][name] = {{"members", some_people(3)}};
      if (sets(2)) team.update({{"name", "Team " + name}, {"managers", some_people(1)}});
    }
    for (const std::string name : {"on-call", "news"}) {
      const std::string kind = one_of({"teams", "mattermost", "discord", "google_chat"});
      file["rooms"][name][kind] = std::string("https://rooms.test/").append(kind) + '/' + name;
    }
    file["playbooks"]["triage"]["tasks"] = {"Find the cause"};
  }
  for (const char* name : {"primary", "secondary"}) file["schedules"][name] = schedule();
  for (const char* name : {"web", "data", "managers"}) file["policies"][name] = policy(file);
  for (const char* name : kDrawnServices) file["services"][name] = service(file, name);
  file["alerts"] = rules(file);
  if (random_.chance(1, 2)) file["heartbeats"]["nightly-job"] = heartbeat(file, "nightly-job");
  if (sets(2)) file["maintenance"]["planned"] = window(file);
  if (json entry = safeguards(file); !entry.empty()) file["safeguards"] = std::move(entry);
  if (json entry = settings(file); !entry.empty()) file["settings"] = std::move(entry);
  SetupDrawer(*this).add_rarer_keys(file);  // A copy leaves the draws of later edits as they are.
  return file;
}

json SetupDrawer::edit(const json& setup, Time at) {
  const auto patch = [&](const char* section, const auto& change) -> json {
    const std::string name = random_.pick(entry_names(setup, section));
    const json& before = setup.at(section).at(name);
    return {{section, {{name, replacement_of(before, change(name, before))}}}};
  };
  const auto without_first_step = [](const std::string&, json entry) {
    if (entry["steps"].size() > 1) entry["steps"].erase(0);
    return entry;
  };
  const auto with_other_policy = [&](const std::string&, json entry) {
    entry["policy"] = random_.pick(entry_names(setup, "policies"));
    return entry;
  };
  const auto deactivated = [&](const std::string&, json entry) {
    entry.emplace("deactivated", instant_text(at));
    return entry;
  };
  const auto deleted = [](const std::string&, const json&) { return json(); };
  switch (random_.below(9)) {
    case 0:
      return patch("people", deactivated);
    case 1:
      return patch("schedules", [&](const std::string&, const json&) { return schedule(); });
    case 2:
      return patch("policies", [&](const std::string&, const json&) { return policy(setup); });
    case 3:
    case 4:
      return patch("policies", without_first_step);
    case 5:
      return patch("services", with_other_policy);
    case 6:
      return {{"alerts", replacement_of(setup.at("alerts"), rules(setup))}};
    case 7:
      return setup.at("policies").size() > 2 ? patch("policies", deleted) : json::object();
    default:
      return setup.at("services").size() > 2 ? patch("services", deleted) : json::object();
  }
}

}  // namespace simulation::long_run
