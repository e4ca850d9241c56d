// A team of four in a weekly rotation with a backup, without Slack.
#pragma once

#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "tests/node/replica/services/shop.h"

namespace tests::paging {

// Lou's week began on the hour a day ago. Mia follows, and then Ned and Oli. Each has an ntfy
// topic. The service pages whoever is on call, and after a minute the backup.
struct RotaOfFour : testing::Test {
  RotaOfFour() {
    json file = json::parse(R"({
      "teams": {"pay": {"members": ["lou", "mia", "ned", "oli"]}},
      "policies": {"pay": {"steps": [{"notify": [{"schedule": "days"}], "wait": "1m"},
                                     {"notify": [{"next": "days"}], "wait": "1m"}]}},
      "services": {"shop": {"policy": "pay"}}})");
    for (const std::string name : {"Lou", "Mia", "Ned", "Oli"}) {
      const std::string handle = slack::to_lower(name);
      file["people"][handle] = {{"name", name}, {"contacts", {{{"ntfy", handle}}}}};
    }
    file["schedules"] = rotation({"lou", "mia", "ned", "oli"})["schedules"];
    team.apply(file);
    first_notices = told();
  }

  [[nodiscard]] json rotation(const std::vector<std::string>& people) const {
    const json layer{
        {"start", day(0).substr(0, 16)}, {"period", "1 week"}, {"participants", people}};
    return {
        {"schedules", {{"days", {{"name", "Payments"}, {"team", "pay"}, {"layers", {layer}}}}}}};
  }

  // Counts from the start of Lou's week.
  [[nodiscard]] crdt::WallTime time_of(int days) const { return began + days * 24h; }
  [[nodiscard]] std::string day(int days) const { return slack::timestamp_text(time_of(days)); }

  api::Via as(const std::string& person, std::size_t peer = 0) {
    const std::string url = team.write("POST", "/sign-ins", {{"user", person}}).at("url");
    api::Via via{team.sign_in({{"link", url.substr(url.rfind('/') + 1)}})};
    via.peer = peer;
    team.wait(1s);
    return via;
  }

  json away(const std::string& person, int from, int to, bool asks = false) {
    json added = team.write("POST", "/people/" + person + "/away",
                            {{"start", day(from)}, {"end", day(to)}, {"ask_for_cover", asks}});
    team.wait(1s);
    return added;
  }

  // Returns "<recipient> <text>" for each notice since the last call.
  std::vector<std::string> told(std::chrono::seconds wait = 50s) {
    team.wait(wait);
    std::vector<std::string> texts;
    for (const Request& one : std::exchange(team.notices, {}))
      texts.push_back(crdt::concat(one.to, " ", one.text()));
    return texts;
  }

  static auto to(const char* who, const std::string& text) {
    return AllOf(testing::StartsWith(who), HasSubstr(text));
  }

  // Returns "<text> <first day>-<last day>" for each duty of the next four weeks.
  std::vector<std::string> duties(const std::string& person, std::size_t peer = 0) {
    std::vector<std::string> texts;
    const json listed = team.read("/people/" + person + "/duties?to=" + day(28), {.peer = peer});
    for (const json& duty : listed["duties"]) {
      const auto number = [&](const char* key) {
        return std::to_string((*slack::parse_rfc3339(slack::string_at(duty, key)) - began) / 24h);
      };
      texts.push_back(crdt::concat(slack::string_at(duty, "text"), " ", number("start"), "-",
                                   number("end"), duty["away"] == true ? " away" : ""));
    }
    return texts;
  }

  // Returns the report as CSV.
  std::string hours(int from, int to, std::size_t peer = 0) {
    return team
        .call("GET", "/on-call/hours?from=" + day(from) + "&to=" + day(to), nullptr, {.peer = peer})
        .reply.body;
  }

  std::string calendar_of(const std::string& person) {
    const std::string url =
        team.write("POST", "/people/me/calendar", json::object(), as(person))["url"];
    return team.open("GET", url.substr(url.find("/paging/"))).body;
  }

  Shop team;
  crdt::WallTime began = std::chrono::floor<std::chrono::hours>(team.now()) - 24h;
  std::vector<std::string> first_notices;
};

}  // namespace tests::paging
