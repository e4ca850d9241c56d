// What of a private incident reaches the tracker, and who reads the tracker's answers.
#include "tests/node/replica/tickets/ticket_team.h"

namespace tests::tickets {
namespace {

struct PrivateTickets : testing::Test {
  PrivateTickets() {
    team.slack.directory().add({"C2", "secret", true, {slack::fake::kBotUserId, "U1"}});
    type("declare Breach\nadd Rotate the key");
    team.run();
    team.link.run();
    team.path = "/incidents/T1/C2";
  }
  std::string type(const std::string& text) { return team.ir(text, "U1", 0, "C2"); }
  void send_it(const std::string& question) {
    team.act(team.slack.client().press(team.now(), "U1", question, "Send it to Gitea", "C2"));
    team.link.run();
  }
  // Only the request that creates a ticket fails.
  void fail_with(const slack::HttpResult& result) {
    team.link.answer = [this, result](std::size_t, const slack::HttpCall& call) {
      return creates_ticket(call) ? result : team.link.serve(call);
    };
  }

  app::OnePeer one_peer;
  TicketTeam team;
  std::string public_path = team.path;
};

TEST_F(PrivateTickets, AChangeWhileTheRequestWaitsNeedsANewConfirmation) {
  const std::string task = team.path + "/tasks/1";
  for (const auto& [path, change] :
       std::vector<std::pair<std::string, json>>{{task, {{"text", "Dismiss Mallory"}}},
                                                 {team.path, {{"title", "Mallory's breach"}}},
                                                 {task, {{"assign", {"U2"}}}},
                                                 {task, {{"due", "2099-03-01"}}}}) {
    fail_with({503});
    send_it(type("ticket 1"));
    EXPECT_EQ(team.ticket()["state"], "waiting");
    team.write("PATCH", path, change);
    team.link.answer = nullptr;
    team.link.run(100s);
    ASSERT_THAT(team.tracker.issues, IsEmpty()) << change;
    EXPECT_THAT(team.ticket()["reason"].dump(), HasSubstr("nobody has confirmed"));
  }
  fail_with({503});
  send_it(type("ticket 1"));
  team.write("PATCH", task, {{"status", "red"}});  // The status does not leave.
  team.link.answer = nullptr;
  team.link.run(100s);
  ASSERT_EQ(team.tracker.issues.size(), 1);
  EXPECT_EQ(team.tracker.issues[0].title, "Dismiss Mallory");
}

TEST_F(PrivateTickets, AButtonConfirmsOnlyTheTextThatItsQuestionShowed) {
  const std::string question = type("ticket 1");
  team.write("PATCH", team.path + "/tasks/1", {{"text", "Dismiss Mallory"}});
  send_it(question);
  EXPECT_THAT(team.tracker.issues, IsEmpty());
  EXPECT_THAT(team.last_ephemeral("U1"),
              AllOf(HasSubstr("Dismiss Mallory"), HasSubstr("Send it to Gitea")));
}

TEST_F(PrivateTickets, TheTrackersWordsAppearOnlyOnTheirTask) {
  const std::string quote = R"({"message": "cannot store Rotate the key"})";
  fail_with({.status = 500, .body = quote});
  send_it(type("ticket 1"));
  const std::string private_path = std::exchange(team.path, public_path);
  team.follow_up();
  team.link.run(240s);
  EXPECT_THAT(team.doctor("failing-tracker"), AllOf(HasSubstr("500"), Not(HasSubstr("Rotate"))));
  EXPECT_THAT(team.ticket()["reason"].dump(), AllOf(HasSubstr("500"), Not(HasSubstr("Rotate"))));
  EXPECT_THAT(testing::PrintToString(team.cluster.notices(0)),
              AllOf(HasSubstr("HTTP 500"), Not(HasSubstr("Rotate"))));

  fail_with({.status = 422, .body = quote});
  team.link.run(300s);
  team.path = private_path;
  EXPECT_THAT(team.ticket()["reason"].dump(), HasSubstr("cannot store Rotate the key"));
}

TEST_F(PrivateTickets, AFailedReadQuotesNothing) {
  send_it(type("ticket 1"));
  team.link.answer = [](std::size_t, const slack::HttpCall&) {
    return slack::HttpResult{.status = 403, .body = R"({"message": "Rotate the key is locked"})"};
  };
  team.link.run(200s);
  EXPECT_THAT(team.doctor("failing-tracker"), AllOf(HasSubstr("403"), Not(HasSubstr("Rotate"))));
  EXPECT_THAT(testing::PrintToString(team.cluster.notices(0)),
              AllOf(HasSubstr("HTTP 403"), Not(HasSubstr("Rotate"))));
}

}  // namespace
}  // namespace tests::tickets
