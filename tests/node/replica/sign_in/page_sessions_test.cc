// Pages get forwarded, so a session that begins with one has only a responder's rights.
#include "tests/node/replica/sign_in/team.h"

namespace tests::sign_in {
namespace {

struct PageSession : testing::Test {
  // Ann is an operator, or else only the manager of Bob's team.
  void appoint_ann(bool is_operator) {
    json file = json::parse(R"({
      "people": {"U1": {"contacts": [{"email": "ann@example.com"}]}},
      "teams": {"pay": {"members": ["U2"], "managers": ["U1"]}},
      "services": {"pay": {"team": "pay", "policy": "checkout"}}})");
    file["people"]["U1"]["operator"] = is_operator;
    team.apply(file);
  }

  std::string role_of(const std::string& cookie) {
    return team.read("/session", {cookie})["user"]["role"];
  }

  SignInTeam team;
};

TEST_F(PageSession, CannotUseContactsOrManageAndSaysHowToSignInFully) {
  const json contacts = json::parse(R"({"contacts": [{"email": "eve@example.com"}]})");
  const json away{{"start", "2099-01-01T00:00:00Z"}, {"end", "2099-01-02T00:00:00Z"}};
  const std::vector<std::tuple<std::string, std::string, json>> requests{
      {"GET", "/people/me/contacts", json()},
      {"POST", "/people/me/calendar", json::object()},
      {"GET", "/configuration?section=services&name=pay", json()},
      {"POST", "/configuration", json::parse(R"({"teams": {"pay": {"managers": ["U1", "U3"]}}})")},
      {"GET", "/services/pay/tokens", json()},
      {"POST", "/services/pay/tokens", json::object()},
      {"POST", "/services/pay/tokens/revoke", json{{"name", "pay"}}},
      {"POST", "/people/U2/invitation", json::object()},
      {"POST", "/people/U2/away", away},
      {"POST", "/tokens", json{{"name", "eve"}, {"role", "operator"}}},
      {"PUT", "/people/me/contacts", contacts}};
  for (const bool is_operator : {true, false}) {
    appoint_ann(is_operator);
    const api::Via paged{team.by_token(team.page()), 1};
    EXPECT_EQ(role_of(paged.who), "responder");
    EXPECT_TRUE(team.read("/session", paged).value("from_page", false));
    for (const auto& [method, path, body] : requests) {
      const api::Answer answer = team.call(method, path, body, paged);
      EXPECT_EQ(answer.status, 403) << method << ' ' << path;
      EXPECT_THAT(answer.reply.body, HasSubstr("request a link")) << method << ' ' << path;
    }
    // The results of a test page list the contacts.
    ASSERT_THAT(team.test_page("/people/me", paged).dump(), HasSubstr("request a link"));
    team.write("POST", "/maintenance", {{"match", {{"env", "test"}}}, {"duration", "1h"}}, paged);
  }
}

TEST_F(PageSession, StaysLimitedWhenItIsRenewed) {
  appoint_ann(true);
  const std::string cookie = team.by_token(team.page());
  for (int i = 0; i < 2; ++i) {
    team.skip(24h * 29);
    EXPECT_EQ(role_of(cookie), "responder");
  }
}

TEST_F(PageSession, RequestedLinksAndInvitationsGiveTheFullRole) {
  appoint_ann(true);
  team.ask_for_link("ann@example.com");
  EXPECT_EQ(role_of(team.by_token(team.token())), "operator");
  const std::string url = team.write("POST", "/people/U1/invitation", {{"link", true}})["url"];
  EXPECT_EQ(role_of(team.by_token(url.substr(url.find("?t=") + 3))), "operator");
}

TEST_F(PageSession, DoesNotReplaceThePersonsOwnFullSession) {
  appoint_ann(true);
  const auto follow_page_with = [&](const std::string& cookie) {
    const std::string link = paging::first_match(team.follow(team.page()), "#/link/([^?]+)");
    const api::Answer answer = team.call("POST", "/session", {{"link", link}}, {cookie});
    EXPECT_EQ(team.call("POST", "/session", {{"link", link}}, {""}).status, 401);
    const std::string set = app::header_of(answer.reply, "Set-Cookie");
    return team.read("/session", {set.empty() ? cookie : set.substr(0, set.find(';'))})["user"];
  };
  EXPECT_EQ(follow_page_with(team.by_operator("U1"))["role"], "operator");
  const json after_bob = follow_page_with(team.by_operator("U2"));
  EXPECT_EQ(after_bob["id"], "U1");
  EXPECT_EQ(after_bob["role"], "responder");
}

}  // namespace
}  // namespace tests::sign_in
