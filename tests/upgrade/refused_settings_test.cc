// What release 0.6.0 has stored keeps paging, also if a new setting may no longer have it.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/support/webhook_phone.h"
#include "tests/upgrade/fixture.h"

namespace tests {
namespace {

constexpr const char* kFileWithMistakes = R"(
people: {ann: {contacts: [{webhook: true}]}}
policies: {web: {steps: [{notify: [{person: ann}]}]}}
alerts: {rules: [{match: {env: "dev, test"}, ignore: true}, {service: shop, severity: SEV9}]}
services:
  shop:
    policy: web
    urgent: [SEV2]
    incident: [SEV9]
    routes: [{match: {severity: high}, notify: false}]
)";

TEST_F(Upgrade, SettingsThatAreNowRefusedStillPageAndCanBeAppliedAgain) {
  const WebhookPhone phone;
  const std::string mail_server = "imap" + phone.url().substr(4);  // No login succeeds there.
  const std::string file = cluster[1].file("mistakes.yaml");
  node::replace_file(file, kFileWithMistakes).value();
  const auto set_everything = [&] {
    api(1, "PATCH", "/providers/webhook", {{"url", phone.url()}});
    api(1, "PATCH", "/providers/mailbox",
        {{"url", mail_server}, {"user", "alerts"}, {"password", "secret"}});
    return checked_output({cluster[1].binary, "apply", file, "--config", cluster[1].config()});
  };
  await_convergence(cluster);
  set_everything();
  const nlohmann::json own{{"url", mail_server}, {"user", "own"}, {"password_file", "password"}};
  node::replace_file(cluster[3].file("password"), "secret").value();
  cluster[3].merge_settings({{"paging", {{"mailbox", own}}}}).value();
  for (const int peer : kThreePeers) upgrade(peer);

  EXPECT_THAT(set_everything(), testing::HasSubstr("No changes"));
  api(2, "POST", "/alerts/generic", {{"title", "Disk full"}, {"severity", "error"}});
  EXPECT_EQ(phone.await("P-ann", "Disk full").at("urgent"), true);
}

}  // namespace
}  // namespace tests
