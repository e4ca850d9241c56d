// Which peer reads the mailbox, and what happens if none can. tests/interop has a real server.
#include "tests/node/replica/services/fake_imap.h"

namespace tests::paging {
namespace {

// Returns the error, or null.
json try_mailbox_settings(MailShop& team) {
  const auto exchange = team.cluster.submit(0, team.request("POST", "/mailbox/test", {}, {}));
  team.wait(2s);
  const node::HttpReply* reply = team.cluster.reply(0, exchange);
  if (reply == nullptr) return "there was no answer";
  api::log_exchange("POST", "/mailbox/test", {}, *reply);
  return json::parse(reply->body).at("error");
}

TEST(Mailboxes, AMessageOutlastsThePeerThatHasFetchedIt) {
  MailShop team;
  team.crashes_reader = true;
  team.server.deliver("Subject: On battery\r\n\r\n");
  team.wait(20s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  team.server.deliver("Subject: OK: On battery\r\n\r\n");
  team.server.deliver("No headers");
  team.wait(10s);
  EXPECT_EQ(team.listed("On battery", team.reader)["state"], "resolved");
  EXPECT_THAT(team.last("ntfy").text(), HasSubstr("No headers (unreadable alert)"));
  EXPECT_THAT(team.server.folders["INBOX"], IsEmpty());
}

TEST(ApiMailboxes, AnotherPeerTakesOverAndAnOutageOfAllPages) {
  MailShop team;
  team.cut_off = {team.reader};
  team.wait(20s);
  EXPECT_FALSE(team.cut_off.contains(team.reader));
  EXPECT_THAT(team.news(), IsEmpty());
  team.cut_off = {0, 1, 2};
  team.wait(20s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  EXPECT_THAT(team.doctor("failing-mailbox"), HasSubstr("login was refused"));
  team.cut_off.clear();
  team.wait(20s);  // The pause after refusals is at most as long as they have lasted.
  EXPECT_EQ(team.listed("Muster cannot read its mailbox")["state"], "resolved");
  EXPECT_EQ(team.read("/mailbox")["error"], nullptr);
  EXPECT_THAT(team.read("/providers").dump(), Not(HasSubstr("hunter2")));
}

TEST(Mailboxes, MailThatArrivesLaterIsReadOverTheSameConnection) {
  MailShop team;
  team.server.deliver("Subject: On battery\r\n\r\n");
  team.wait(2s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  EXPECT_EQ(team.server.logins, 1);
}

FakeImap with_refused_problem(int refusals) {
  FakeImap server;
  server.failing_fetches[server.deliver("Subject: Problem: Disk\r\n\r\n")] = refusals;
  return server;
}

TEST(Mailboxes, ARecoveryWaitsForTheRefusedMessageBeforeIt) {
  FakeImap server = with_refused_problem(3);
  server.deliver("Subject: Resolved: Disk\r\n\r\n");
  MailShop team(server);
  team.wait(12s);
  EXPECT_THAT(team.read("/alerts?state=resolved")["alerts"], SizeIs(1));
  EXPECT_THAT(team.read("/alerts?state=firing")["alerts"], IsEmpty());
}

TEST(Mailboxes, AMessageThatIsAlwaysRefusedIsPassedOverAndReported) {
  MailShop team(with_refused_problem(1000));
  team.server.deliver("Subject: Later\r\n\r\n");
  team.wait(15s);
  EXPECT_EQ(team.listed("Later")["state"], "firing");
  EXPECT_EQ(team.listed("Muster cannot read its mailbox")["state"], "firing");
  EXPECT_THAT(team.doctor("failing-mailbox"), HasSubstr("UID 1"));
  team.server.failing_fetches.clear();
  team.wait(5s);
  EXPECT_THAT(team.server.folders["Muster"], SizeIs(2));
}

TEST(Mailboxes, FoldersGetTheServersPrefixUnlessTheyExistWithoutIt) {
  for (const auto& [given, actual] : {std::pair("INBOX", "INBOX"),
                                      {"Alerts", "INBOX.Alerts"},
                                      {"INBOX.Alerts", "INBOX.Alerts"},
                                      {"shared.ops", "shared.ops"}}) {
    FakeImap server;
    server.prefix = "INBOX.";
    server.deliver("Subject: Disk\r\n\r\n", actual);
    MailShop team(server, {{"folder", given}});
    team.wait(2s);
    EXPECT_THAT(team.server.folders["INBOX.Muster"], SizeIs(1)) << given;
  }
}

TEST(Mailboxes, MessagesMoveWithoutTheCommandMoveAndAfterTheirFolderWasDeleted) {
  FakeImap server;
  server.has_move = false;
  MailShop team(server);
  team.server.folders.erase("Muster");
  team.server.deliver("Subject: Disk\r\n\r\n");
  team.wait(6s);
  EXPECT_THAT(team.server.folders["INBOX"], IsEmpty());
  EXPECT_THAT(team.server.folders["Muster"], SizeIs(1));
}

TEST(Mailboxes, RefusedLoginsBecomeRareAndStillPageInTime) {
  MailShop team({}, {{"password", "wrong"}, {"every", "10s"}});
  team.wait(130s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  team.wait(10min);
  team.server.logins = 0;
  team.wait(5min);
  EXPECT_EQ(team.server.logins, 3);  // One from each peer.
  team.write("PATCH", "/providers/mailbox", {{"password", "hunter2"}});
  team.wait(2s);
  EXPECT_EQ(team.listed("Muster cannot read its mailbox")["state"], "resolved");
}

TEST(ApiMailboxes, WrongSettingsShowBeforeTheFirstMessage) {
  FakeImap server;
  server.may_create = false;
  MailShop team(server);
  EXPECT_THAT(team.doctor("failing-mailbox"), HasSubstr("refuses to create"));
  EXPECT_EQ(try_mailbox_settings(team),
            R"(the server refuses to create the folder "Muster": "[CANNOT] Operation failed")");
  team.server.deliver("Subject: Disk\r\n\r\n");
  team.wait(3s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  team.server.folders["Muster"] = {};
  EXPECT_EQ(try_mailbox_settings(team), nullptr);
  team.write("PATCH", "/providers/mailbox", {{"service", "shpo"}});
  EXPECT_EQ(try_mailbox_settings(team), "its service shpo does not exist");
  team.write("PATCH", "/providers/mailbox", {{"folder", "Typo"}});
  team.server.refusal = "User is authenticated but not connected.";
  EXPECT_EQ(
      try_mailbox_settings(team),
      R"(the server cannot open the folder "Typo": "User is authenticated but not connected.")");
  team.write("PATCH", "/providers/mailbox", {{"password", "letmein"}});
  team.server.login_refusal = "[ALERT] Application-specific password required, not letmein";
  EXPECT_EQ(
      try_mailbox_settings(team),
      R"x(the login was refused: "[ALERT] Application-specific password required, not (hidden)")x");
  team.write("DELETE", "/providers/mailbox", {});
  EXPECT_EQ(try_mailbox_settings(team), "it is not configured");
}

}  // namespace
}  // namespace tests::paging
