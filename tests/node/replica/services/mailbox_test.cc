// Which peer reads the mailbox, and what happens if none can. tests/interop has a real server.
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

class MailShop : public Shop {
 public:
  MailShop() {
    imap = [this](const Request& request) { return serve(request); };
    write("PATCH", "/providers/mailbox",
          {{"url", "imaps://mail.test"},
           {"user", "alerts"},
           {"password", "hunter2"},
           {"every", "1s"},
           {"service", "shop"}});
    wait(2s);
  }

  std::map<std::string, std::string> inbox;  // By UID.
  std::set<std::size_t> cut_off;
  std::size_t reader = 0;
  bool crashes_reader = false;  // When it has fetched a message.

 private:
  slack::HttpResult serve(const Request& request) {
    if (cut_off.contains(request.peer)) return {.status = 401, .error = "the login was refused"};
    reader = request.peer;
    const std::string& command = request.call.body;
    if (command.empty()) {
      if (std::exchange(crashes_reader, false)) cluster.crash(reader);
      return {.status = 200, .body = inbox.at(first_match(request.call.url, R"(;UID=(\d+))"))};
    }
    if (command.starts_with("STATUS"))
      return {.status = 200,
              .body = "* STATUS INBOX (UIDVALIDITY 7 MESSAGES " + std::to_string(inbox.size()) +
                      ")\r\n"};
    if (command.starts_with("UID SEARCH")) {
      std::string found = "* SEARCH";
      for (const auto& [uid, message] : inbox) found += ' ' + uid;
      return {.status = 200, .body = found + "\r\n"};
    }
    has_folder_ |= command.starts_with("CREATE");
    if (!has_folder_) return {404};
    std::erase_if(inbox, [&](const auto& one) { return command.find(one.first) != command.npos; });
    return {200};
  }

  bool has_folder_ = false;
};

TEST(Mailboxes, AMessageOutlastsThePeerThatHasFetchedIt) {
  MailShop team;
  team.crashes_reader = true;
  team.inbox["1"] = "Subject: On battery\r\n\r\n";
  team.wait(20s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  team.inbox["2"] = "Subject: OK: On battery\r\n\r\n";
  team.inbox["3"] = "No headers";
  team.wait(10s);
  EXPECT_EQ(team.listed("On battery", team.reader)["state"], "resolved");
  EXPECT_THAT(team.last("ntfy").text(), HasSubstr("No headers (unreadable alert)"));
  EXPECT_THAT(team.inbox, IsEmpty());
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
  team.wait(5s);
  EXPECT_EQ(team.listed("Muster cannot read its mailbox")["state"], "resolved");
  EXPECT_EQ(team.read("/mailbox")["error"], nullptr);
  EXPECT_THAT(team.read("/providers").dump(), Not(HasSubstr("hunter2")));
}

}  // namespace
}  // namespace tests::paging
