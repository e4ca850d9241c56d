// The on-call file as people keep it: its size, its spellings, `config dump` and `apply --check`.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "node/os/text_file.h"
#include "tests/cluster/cluster.h"

namespace tests::settings_file {
namespace {

using testing::AllOf;
using testing::HasSubstr;

constexpr const char* kCasualFile = R"(---
x-week: &week 1 week
people:
  ann: {name: "Ann: #1", contacts: [{sms: "+44 20 7946 0958", after: 5 mins}]}
  bob: {email: bob@example.com}
schedules:
  24x7:
    zone: america/los_angeles
    layers:
      - start: 2026-01-05T09:00
        period: *week
        participants: [ann, bob]
        restrictions: [{days: [mon-fri], from: 09:00, to: 17:00}]
    overrides: [{user: bob, start: 2027-01-04, end: 2027-01-05T09:00}]
services:
  shop: {policy: 24x7, keys: [0123456789abcdef0123456789abcdef]}
---
)";

struct SettingsFile : testing::Test {
  std::string muster(std::vector<std::string> words, int expected = 0, int peer = 1) {
    words.insert(words.end(), {"--config", cluster[peer].config()});
    return run_muster(words, expected);
  }

  std::string apply(const std::string& text) {
    EXPECT_TRUE(node::replace_file(path, text));
    return muster({"apply", path, "--yes", "--wait", "all", "--timeout", "60s"});
  }

  std::string check(const std::string& text, int expected) {
    EXPECT_TRUE(node::replace_file(path, text));
    return muster({"apply", "--check", path}, expected);
  }

  TemporaryFolder folder;
  std::string path = folder.path() / "muster.yaml";
  LocalCluster cluster = start_listed();
};

TEST_F(SettingsFile, IsReadAsMeantAndItsDumpAppliesWithoutChanges) {
  check(kCasualFile, 1);
  apply(kCasualFile);
  const std::string dump = muster({"config", "dump"}, 0, 2);
  EXPECT_THAT(dump, AllOf(HasSubstr("zone: America/Los_Angeles"),
                          HasSubstr("days: [mon, tue, wed, thu, fri]"),
                          HasSubstr("2027-01-04T08:00:00Z"), HasSubstr("2027-01-05T17:00:00Z"),
                          testing::Not(HasSubstr("0123456789abcdef0123"))));
  check(dump, 0);
  std::string from_notepad = "\xEF\xBB\xBF";
  std::string from_powershell = "\xFF\xFE";
  for (const char c : std::string_view(kCasualFile)) {
    from_notepad += c == '\n' ? "\r\n" : std::string{c};
    from_powershell += c == '\n' ? std::string("\r\0\n\0", 4) : std::string{c, '\0'};
  }
  for (const std::string& text : {from_notepad, from_powershell}) check(text, 0);
  apply("people: {bob: {name: Bob, email: bob@example.com}}");
  EXPECT_THAT(check(dump, 1), HasSubstr("people.bob"));
  EXPECT_TRUE(node::replace_file(path, "schedules: {a: {zone: , layers: []}}"));
  EXPECT_THAT(muster({"apply", path}, 2), HasSubstr("Europe/Berlin"));
}

TEST_F(SettingsFile, HoldsACompanyOf2000PeopleAnd200Teams) {
  std::ostringstream people("people:\n", std::ios::ate);
  std::ostringstream teams("teams:\n", std::ios::ate);
  std::ostringstream schedules("schedules:\n", std::ios::ate);
  std::ostringstream services("services:\n", std::ios::ate);
  for (int team = 0; team < 200; ++team) {
    std::string members;
    for (int i = team * 10; i < team * 10 + 10; ++i) {
      people << "  person-" << i << ": {name: Person Number " << i << ", email: person" << i
             << "@example.com, zone: Europe/Berlin, contacts: [{sms: \"+" << 15'005'550'000 + i
             << "\"}, {voice: \"+" << 15'005'550'000 + i << "\", after: 5m}]}\n";
      members += "person-" + std::to_string(i) + ", ";
    }
    teams << "  team-" << team << ": {members: [" << members << "]}\n";
    for (const char* role : {"first", "second"}) {
      schedules << "  " << role << '-' << team << ": {team: team-" << team
                << ", layers: [{start: 2026-01-05T09:00, period: 1 week, participants: [" << members
                << "]}]}\n";
    }
    services << "  service-" << team << ": {policy: first-" << team << "}\n";
  }
  ASSERT_TRUE(
      node::replace_file(path, people.str() + teams.str() + schedules.str() + services.str()));
  // On a slow machine, a peer can stall for long enough to start a new epoch, which ends a --wait.
  EXPECT_THAT(muster({"apply", path, "--yes"}), HasSubstr("Applied 2800 changes"));
  ASSERT_EQ(settle(cluster), "");
  const std::string dump = muster({"config", "dump"}, 0, 3);
  EXPECT_THAT(dump, AllOf(HasSubstr("person-1999:"), HasSubstr("second-199:")));
  check(dump, 0);
}

}  // namespace
}  // namespace tests::settings_file
