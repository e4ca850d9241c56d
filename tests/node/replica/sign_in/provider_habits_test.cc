// The ways in which identity providers and mail scanners differ from the standard case.
#include "slack/base/text/base64.h"
#include "slack/features/sign_on/oidc.h"
#include "tests/node/replica/sign_in/team.h"

namespace tests::sign_in {
namespace {

TEST(ProviderHabits, ASecretIsSentUnencodedAfterARefusal) {
  SignInTeam team(ann_with_mail(), {"https://id.test", "muster", "Zm9v+YmFy/eg=="});
  team.identity_provider = [usual = team.identity_provider](const slack::HttpCall& call) {
    const std::pair<std::string, std::string> login{
        "Authorization", "Basic " + slack::to_base64("muster:Zm9v+YmFy/eg==")};
    const bool is_known = call.method == "GET" || std::ranges::contains(call.headers, login);
    return is_known ? usual(call) : slack::HttpResult{401, {}, {}, R"({"error":"invalid_client"})"};
  };
  EXPECT_EQ(team.access_level(team.by_provider("ann@example.com")), "member");
}

TEST(ProviderHabits, EntraVerifiesWithItsOwnClaimOrSendsAnotherForTheAddress) {
  SignInTeam team(ann_with_mail(), true);
  EXPECT_EQ(team.by_provider("ann@example.com", {{"email_verified", nullptr}, {"xms_edov", false}}),
            "");
  EXPECT_NE(team.by_provider("ann@example.com", {{"email_verified", nullptr}, {"xms_edov", true}}),
            "");
  SignInTeam other(ann_with_mail(), {"https://id.test", "muster", "s", "", true, "upn"});
  EXPECT_NE(other.by_provider("", {{"upn", "ann@example.com"}}), "");
  EXPECT_EQ(other.by_provider("ann@example.com"), "");
}

TEST(ProviderHabits, UserinfoCanBeSigned) {
  SignInTeam team(ann_with_mail(), true);
  team.identity_provider = [usual = team.identity_provider](const slack::HttpCall& call) {
    slack::HttpResult result = usual(call);
    if (call.url.ends_with("/userinfo")) {
      const json claims{{"sub", "1"}, {"email", "ann@example.com"}, {"email_verified", true}};
      result.body = "e30." + slack::to_base64url(claims.dump()) + ".c2ln";
    } else if (call.method == "GET") {
      result.body.insert(1, R"("userinfo_endpoint": "https://id.test/userinfo",)");
    }
    return result;
  };
  EXPECT_NE(team.by_provider("", {{"email", nullptr}}), "");
}

TEST(ProviderHabits, OnlyGooglesIssuerMayLackItsScheme) {
  for (const std::string host : {"accounts.google.com", "id.test"}) {
    const json claims{{"iss", host}, {"sub", "1"}, {"aud", "c"}, {"nonce", "n"}, {"exp", 1}};
    const auto read = slack::sign_on::read_id_token(
        "e30." + slack::to_base64url(claims.dump()) + ".c2ln", {"https://" + host, "c", "n", {}});
    EXPECT_EQ(read.has_value(), host != "id.test");
  }
}

TEST(ApiOperatorLinks, AreNotUsedUpByLoadingTheConsole) {
  SignInTeam team;
  const std::string url = team.write("POST", "/sign-ins", {{"user", "U1"}})["url"];
  const json loaded{{"link", url.substr(url.rfind('/') + 1)}, {"automatic", true}};
  EXPECT_EQ(team.call("POST", "/session", loaded, {""}).status, 409);
  EXPECT_EQ(team.access_level(team.by_url(url)), "member");
}

}  // namespace
}  // namespace tests::sign_in
