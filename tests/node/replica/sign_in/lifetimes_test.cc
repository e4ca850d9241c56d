// Access ends with its reason, and does not come back.
#include "tests/node/replica/sign_in/company.h"

namespace tests::sign_in {
namespace {

class Lifetimes : public testing::Test {
 protected:
  static constexpr const char* kKim = R"({"email": "kim@example.com", "operator": true})";
  static constexpr const char* kLeft = R"({"deactivated": "2020-01-01T00:00:00Z"})";

  Lifetimes() { set_kim(kKim); }

  json set_kim(const char* entry, std::size_t peer = 0) {
    json answer =
        team.write("POST", "//apply", {{"people", {{"kim", json::parse(entry)}}}}, {.peer = peer});
    team.wait(1s);
    return answer;
  }
  // Returns the token in the mail.
  std::string invite(std::size_t peer = 0) {
    team.cluster.submit(peer, team.request("POST", "/people/kim/invitation", json::object(), {}));
    team.wait(1s);
    return team.token();
  }
  std::string feed(std::size_t peer = 0) {
    const std::string url =
        team.write("POST", "/people/kim/calendar", json::object(), {.peer = peer})["url"];
    return url.substr(url.find("/paging/"));
  }
  void choose_phone(std::size_t peer = 0) {
    team.write("PUT", "/people/kim/contacts", json::parse(R"({"contacts": [{"ntfy": "old"}]})"),
               {.peer = peer});
  }

  Company team;
};

TEST_F(Lifetimes, SomeoneWhoReturnsMustSignInAnew) {
  const std::string cookie = team.by_operator("kim");
  const std::string invitation = invite();
  const std::string calendar = feed();
  choose_phone();
  set_kim(kLeft);
  set_kim(kKim);
  EXPECT_EQ(team.access_level(cookie), "nobody");
  EXPECT_EQ(team.by_token(invitation), "");
  EXPECT_EQ(team.open("GET", calendar).status, 404);
  EXPECT_EQ(team.access_level(team.by_token(invite())), "member");
  EXPECT_EQ(team.open("GET", feed()).status, 200);
  EXPECT_EQ(team.read("/people/kim/contacts")["contacts"][0]["ntfy"], "old");
}

TEST_F(Lifetimes, AnOrdinaryChangeEndsNothing) {
  const std::string cookie = team.by_operator("kim");
  const std::string invitation = invite();
  const std::string calendar = feed();
  set_kim(R"({"email": "Kim@example.com", "zone": "UTC", "deactivated": "2090-01-01T00:00:00Z"})");
  EXPECT_EQ(team.access_level(cookie), "member");
  EXPECT_NE(team.by_token(invitation), "");
  EXPECT_EQ(team.open("GET", calendar).status, 200);
}

TEST_F(Lifetimes, DeletingASlackUserEndsTheSessionAndGrantsNothing) {
  set_kim(R"({"slack": "U4"})");
  const std::string cookie = team.by_operator("kim");
  const std::string calendar = feed();
  team.write("DELETE", "//config/incident/people/kim", {});
  EXPECT_EQ(team.access_level(cookie), "nobody");
  EXPECT_EQ(team.open("GET", calendar).status, 404);
  set_kim(R"({"slack": "U4", "deactivated": "2020-01-01T00:00:00Z"})");
  set_kim("null");
  EXPECT_EQ(team.by_operator("U4"), "");
  set_kim(R"({"slack": "U4"})");
  EXPECT_NE(team.by_operator("U4"), "");
}

TEST_F(Lifetimes, ANewPersonInheritsNothingFromTheOtherSideOfAPartition) {
  choose_phone();
  team.wait(1s);
  team.split_off(2);
  set_kim("null");
  set_kim(R"({"email": "new@example.com"})");
  EXPECT_EQ(team.read("/people/kim/contacts")["contacts"][0]["email"], "new@example.com");
  const std::string cookie = team.by_token(invite(2), 2);
  ASSERT_EQ(team.access_level(cookie, 2), "member");
  const std::string calendar = feed(2);
  choose_phone(2);
  set_kim(R"({"operator": true, "zone": "UTC"})", 2);
  team.rejoin();
  for (std::size_t peer = 0; peer < 3; ++peer) {
    EXPECT_EQ(team.access_level(cookie, peer), "nobody");
    EXPECT_EQ(team.open("GET", calendar, peer).status, 404);
    EXPECT_EQ(team.read("/people/kim/contacts", {.peer = peer})["contacts"][0]["email"],
              "new@example.com");
  }
  EXPECT_EQ(team.read("/session", team.as("kim"))["user"]["role"], "responder");
  EXPECT_THAT(team.doctor("concurrent-values"), HasSubstr("incident/people/kim"));
  set_kim(R"({"email": "new@example.com"})");
  EXPECT_EQ(team.doctor("concurrent-values"), "");
}

TEST_F(Lifetimes, ALinkEndsWithTheAddressThatItWasSentTo) {
  const std::string invitation = invite();
  team.ask_for_link("kim@example.com");
  const std::string requested = team.token();
  set_kim(R"({"email": "kim@example.org"})");
  EXPECT_EQ(team.by_token(invitation), "");
  EXPECT_EQ(team.by_token(requested), "");
  EXPECT_THAT(team.read("/sign-ins")["invitations"], IsEmpty());
}

TEST_F(Lifetimes, InvitationsAreListedUntilOneOfThemIsUsed) {
  const std::string first = invite();
  const std::string second = invite();
  const json listed = team.read("/sign-ins")["invitations"];
  ASSERT_THAT(listed, SizeIs(2));
  EXPECT_EQ(listed[0]["user"]["role"], "operator");
  EXPECT_NE(team.by_token(first), "");
  EXPECT_EQ(team.by_token(second), "");
  EXPECT_THAT(team.read("/sign-ins")["invitations"], IsEmpty());
}

TEST_F(Lifetimes, ApplyAndDoctorNameTheTokensOfALeaver) {
  team.write("POST", "/tokens", {{"name", "laptop"}, {"role", "operator"}}, team.as("kim"));
  for (const char* name : {"kim.v2", "deploy"}) team.grant(name, "operator");
  EXPECT_EQ(team.warning("leaver-token"), "");
  EXPECT_THAT(
      set_kim(kLeft)["warnings"].dump(),
      AllOf(HasSubstr("token laptop"), HasSubstr("token kim.v2"), Not(HasSubstr("deploy"))));
  set_kim("null");
  for (const std::string name : {"kim.v2", "laptop"}) {
    EXPECT_THAT(team.warning("leaver-token"), HasSubstr("may still have the token"));
    team.write("POST", "//admins/revoke", {{"name", name}});
  }
  EXPECT_EQ(team.warning("leaver-token"), "");
}

}  // namespace
}  // namespace tests::sign_in
