// Imports large accounts. It also prints the figures of docs/design/performance.md.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/resource.h>

#include <iostream>

#include "node/os/text_file.h"
#include "tests/node/migrate/fake_api.h"
#include "tests/support/places.h"
#include "tests/support/process.h"

namespace tests::migrate {
namespace {

// Each schedule has a weekly layer of five people, and a daily one for the nights.
void import_company(int people) {
  FakeApi api("pagerduty");
  api.step = absl::Hours(6);
  const auto id = [](int number) { return 'U' + std::to_string(number); };
  for (int i = 0; i < people; ++i) {
    api.add_user(id(i), "user" + std::to_string(i) + "@example.com");
    api.lists["/users/" + id(i) + "/notification_rules"] = json::array(
        {json{{"urgency", "high"},
              {"contact_method",
               {{"type", "sms_contact_method"}, {"address", std::to_string(5'005'550'000 + i)}}}}});
  }
  for (int i = 0; i < people; i += 5) {
    const Rota week{Civil(2026, 1, 5, 6, 0),
                    {{id(i)}, {id(i + 1)}, {id(i + 2)}, {id(i + 3)}, {id(i + 4)}}};
    api.add_schedule(
        "Rota" + id(i),
        {Kind::kLayers, "UTC", {{week.anchor, week.people, 24, {{0, 18 * 60, 12 * 60}}}, week}});
  }
  const TemporaryFolder folder;
  ASSERT_TRUE(node::replace_file(folder.path() / "key", kApiKey));
  const absl::Time start = absl::FromChrono(std::chrono::system_clock::now());
  Process process({muster_binary(), "migrate", "pagerduty", "--url", api.listen(), "--token-file",
                   folder.path() / "key", "--to", folder.path() / "muster.yaml"});
  EXPECT_EQ(process.finish(), 0);
  const std::string count = std::to_string(people / 5);
  EXPECT_THAT(process.output(),
              testing::HasSubstr(count + " of " + count + " schedules have the same"));
  rusage usage{};
  ::getrusage(RUSAGE_CHILDREN, &usage);
  std::cout << people << " people: " << absl::FromChrono(std::chrono::system_clock::now()) - start
            << ", " << usage.ru_maxrss / 1024 << " MiB\n";
}

TEST(MigratedCompany, MatchesWithUpTo2000PeopleAnd400Schedules) {
  for (const int people : {500, 1000, 2000}) import_company(people);
}

}  // namespace
}  // namespace tests::migrate
