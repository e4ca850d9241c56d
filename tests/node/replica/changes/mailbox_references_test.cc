// No change takes the mailbox's alerts from a service unnoticed.
#include "tests/node/replica/services/fake_imap.h"

namespace tests::paging {
namespace {

class MailReferences : public testing::Test {
 protected:
  MailReferences() { team.apply(json::parse(R"({"teams": {"web": {"managers": ["U3"]}}})")); }

  static json new_service(const std::string& name) {
    return {{"services", {{name, {{"team", "web"}, {"policy", "managers"}}}}}};
  }
  api::Answer add_as_manager(const std::string& name) {
    return team.call("POST", "/configuration", new_service(name), {team.sign_in_from_slack("U3")});
  }
  std::string warnings_for(const json& file) {
    return team.write("POST", "//apply?dry_run=true", file)["warnings"].dump();
  }
  void mail(const std::string& to, const std::string& subject) {
    team.server.deliver("To: " + to + "\r\nSubject: " + subject + "\r\n\r\n");
    team.wait(3s);
  }

  MailShop team;
};

TEST_F(MailReferences, TheMailboxsOwnAddressSelectsNoService) {
  mail("monitoring@example.com", "Disk");
  EXPECT_EQ(add_as_manager("monitoring").status, 200);
  mail("monitoring@example.com", "OK: Disk");
  EXPECT_EQ(team.listed("Disk")["state"], "resolved");
  mail("monitoring+monitoring@example.com", "Tagged");
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann", "ntfy cy"));
  EXPECT_EQ(team.doctor("failing-mailbox"), "");
  team.write("PATCH", "/providers/mailbox", {{"service", nullptr}});
  EXPECT_THAT(team.doctor("failing-mailbox"), HasSubstr("service=monitoring"));
}

TEST_F(MailReferences, OnlyAnOperatorAddsAServiceThatWouldTakeRecentMail) {
  mail("noc@example.com", "Alias");
  mail("monitoring+db@example.com", "Tag");
  for (const char* name : {"noc", "db"}) {
    EXPECT_THAT(add_as_manager(name).reply.body, HasSubstr("mail address already uses this name"));
    EXPECT_THAT(warnings_for(new_service(name)), HasSubstr("takes that mail"));
  }
  EXPECT_EQ(team.doctor("unknown-reference"), "");
  team.stop_until(team.now() + std::chrono::days(31));
  EXPECT_THAT(warnings_for(new_service("db")), Not(HasSubstr("takes that mail")));
}

TEST_F(MailReferences, PostedMailCountsToo) {
  team.token = team.grant("relay", "alerts");
  EXPECT_EQ(team.send_body("To: noc@example.com\nSubject: Disk\n\n", "email").status, 200);
  EXPECT_EQ(add_as_manager("noc").status, 403);
}

TEST_F(MailReferences, ADeletionNamesTheMailboxAlsoAfterARename) {
  team.apply(new_service("db"));
  mail("monitoring+db@example.com", "OK: Lag");
  EXPECT_THAT(warnings_for({{"services", {{"db", nullptr}}}}), HasSubstr("mail address"));
  team.apply({{"services", {{"store", {{"renamed_from", "shop"}}}}}});
  EXPECT_THAT(warnings_for({{"services", {{"store", nullptr}}}}), HasSubstr("the mailbox"));
  team.write("PATCH", "/providers/mailbox", {{"service", "later"}});
  EXPECT_THAT(add_as_manager("later").reply.body, HasSubstr("a mailbox already uses this name"));
}

TEST_F(MailReferences, TheOldestOfTooManyNamesIsForgotten) {
  mail("noc@example.com", "OK: Disk");
  for (int name = 0; name < 500;) {
    std::string to;
    for (int i = 0; i < 50; ++i) to += crdt::concat("n", std::to_string(name++), "@example.com, ");
    mail(to, "OK: Disk");
  }
  EXPECT_EQ(add_as_manager("noc").status, 200);
  EXPECT_EQ(add_as_manager("n0").status, 403);
}

}  // namespace
}  // namespace tests::paging
