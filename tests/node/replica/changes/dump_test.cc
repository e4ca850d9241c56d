// Whatever changes have been accepted, the output of `config dump` applies without a difference.
#include <random>

#include "slack/features.h"
#include "tests/node/replica/paging/pager.h"
#include "tests/support/case_count.h"

namespace tests::paging {
namespace {

// Each % stands for any of a few names, so that entries keep finding and losing each other.
const std::vector<std::pair<std::string, std::string>> kDrawnEntries = {
    {"people", R"({"email": "%@example.com"})"},
    {"people", R"({"slack": "U3"})"},
    {"people", "{}"},
    {"teams", R"({"members": ["%"]})"},
    {"rooms", R"({"discord": "https://discord.test/%"})"},
    {"schedules", R"({"team": "%", "layers": []})"},
    {"schedules", R"({"layers": [{"start": "2026-01-05", "period": "daily",
                                  "participants": ["%"]}]})"},
    {"policies", R"({"steps": [{"notify": [{"schedule": "%"}, {"room": "%"}]}]})"},
    {"policies", R"({"steps": [{"notify": [{"team": "%"}, {"person": "%"}]}]})"},
    {"services", R"({"policy": "%", "rooms": "%", "keys": "a-key-of-a-monitor-%"})"},
    {"services", R"({"policy": "%", "routes": [{"match": {}, "policy": "%"}]})"},
    {"heartbeats", R"({"every": "1 week", "service": "%"})"},
    {"maintenance", R"({"services": ["%"], "hours": {"zone": "utc", "from": "01:00",
                                                     "to": "02:00"}})"},
    {"playbooks", R"({"page": "%", "tasks": [{"text": "t", "assignees": ["%"]}]})"},
    {"alerts", R"({"rules": [{"private": true, "lead": "%", "service": "%"}]})"},
    {"alerts", R"({"rules": [{"roles": {"scribe": "%"}, "page": "%", "playbook": "%"}]})"},
    {"safeguards", R"({"fallback": "%"})"},
    {"settings", R"({"permissions": {"declare": ["%"]}})"},
    {"status_page", R"({"title": "S", "url": "https://s.test", "publishers": "%"})"},
};

// Returns whether the change was accepted.
bool make_random_change(Pager& team, std::mt19937& random) {
  const auto name = [&] { return std::string(1, static_cast<char>('a' + random() % 3)); };
  auto [section, text] = kDrawnEntries[random() % kDrawnEntries.size()];
  while (text.contains('%')) text.replace(text.find('%'), 1, name());
  const bool is_named = !slack::app_hooks().reads("incident/" + section);
  const std::string entry = name();
  const std::string key = "//config/incident/" + section + (is_named ? '/' + entry : "");
  const auto kind = random() % 10;
  json value = kind == 0 ? json() : json::parse(text);
  if (kind == 1) return team.call("DELETE", key).status == 200;
  if (kind == 2) return team.call("PUT", key, {{"value", value}}).status == 200;
  if (kind == 3 || kind == 4) value = {{"renamed_from", name()}};
  return team.call("POST", kind == 5 ? "//apply?prune=true" : "//apply",
                   {{section, is_named ? json{{entry, value}} : value}})
             .status == 200;
}

TEST(ConfigDump, AppliesWithoutADifferenceAfterAnyAcceptedChanges) {
  for (unsigned seed = 1; seed <= case_count(1U, 50U); ++seed) {
    std::mt19937 random(seed);
    Pager team;
    for (int accepted = 0; accepted < 60;) {
      if (!make_random_change(team, random) || ++accepted % 3 != 0) continue;
      json dump;
      for (const slack::SharedKey& shared : slack::app_hooks().shared_keys) {
        const std::string section(shared.section);
        const json value =
            section.empty() ? json() : team.read("/configuration?section=" + section)["value"];
        if (!value.empty()) dump[section] = value;
      }
      const api::Answer answer = team.call("POST", "//apply?prune=true&strict=true", dump);
      ASSERT_EQ(answer.status, 200) << "seed " << seed << ": " << answer.body << dump;
      ASSERT_THAT(answer.body["changes"], IsEmpty()) << "seed " << seed << ": " << answer.body;
    }
  }
}

}  // namespace
}  // namespace tests::paging
