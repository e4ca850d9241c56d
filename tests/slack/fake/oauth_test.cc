#include "slack/fake/oauth.h"

#include "tests/slack/fake/fixture.h"

namespace {

class FakeOAuth : public tests::FakeSlackTest {
 protected:
  // Returns the callback's query.
  std::string approve(const std::string& scopes = "&user_scope=users:read") {
    const std::string callback = api.oauth().approve(now, authorize + scopes, "U1").value();
    return callback.substr(callback.find('?') + 1);
  }
  Json access(const std::string& arguments) {
    return form("oauth.v2.access", "client_id=1.2&client_secret=client-secret&" + arguments);
  }

  const std::string redirect = "&redirect_uri=https://app.test/back";
  const std::string authorize = "/oauth/v2/authorize?client_id=1.2&state=s1" + redirect;
};

TEST_F(FakeOAuth, ExchangesACodeOnceForTokensWithTheApprovedScopes) {
  const std::string query = approve("&scope=chat:write&user_scope=users:read");
  EXPECT_TRUE(query.ends_with("&state=s1"));
  Json granted = access(query + redirect);
  const std::string user = granted["authed_user"].value("access_token", "");
  const std::string bot = granted.value("access_token", "");
  EXPECT_EQ(form("auth.test", "", user)["user_id"], "U1");
  EXPECT_EQ(form("users.info", "user=U1", user)["ok"], true);
  EXPECT_EQ(form("users.info", "user=U1", bot)["error"], "missing_scope");
  EXPECT_EQ(access(query + redirect)["error"], "invalid_code");
}

TEST_F(FakeOAuth, RefusesBadRequests) {
  EXPECT_EQ(access(approve())["error"], "bad_redirect_uri");
  EXPECT_EQ(form("oauth.v2.access", "client_id=1.2&" + approve())["error"], "bad_client_secret");
  EXPECT_FALSE(api.oauth().approve(now, authorize, "U1"));
  const std::string query = approve();
  now += std::chrono::minutes(11);
  EXPECT_EQ(access(query + redirect)["error"], "invalid_code");
}

TEST_F(FakeOAuth, RotatesWithSingleUseRefreshTokens) {
  api.setup().token_lifetime = std::chrono::hours(12);
  Json first = access(approve() + redirect)["authed_user"];
  EXPECT_EQ(first["expires_in"], 43'200);
  now += std::chrono::hours(12);
  EXPECT_EQ(form("auth.test", "", first.value("access_token", ""))["error"], "token_expired");
  const std::string refresh =
      "grant_type=refresh_token&refresh_token=" + first.value("refresh_token", "");
  EXPECT_EQ(form("users.info", "user=U1", access(refresh).value("access_token", "-"))["ok"], true);
  EXPECT_EQ(access(refresh)["error"], "invalid_refresh_token");
}

TEST_F(FakeOAuth, AnnouncesRevocationAndUninstall) {
  const std::string token = api.oauth().user_token("U1");
  api.oauth().revoke(now, "U1");
  EXPECT_EQ(form("auth.test", "", token)["error"], "token_revoked");
  EXPECT_EQ(envelopes().at(0)["event"]["tokens"]["oauth"][0], "U1");
  EXPECT_EQ(form("auth.test", "")["ok"], true);
  api.oauth().uninstall(now);
  EXPECT_EQ(form("auth.test", "")["error"], "account_inactive");
  EXPECT_EQ(envelopes().at(1)["event"]["type"], "app_uninstalled");
}

TEST_F(FakeOAuth, InstallsInAnOrganization) {
  api.setup().enterprise = "E1";
  api.setup().organization_install = true;
  Json granted = access(approve() + redirect);
  EXPECT_TRUE(granted["team"].is_null());
  EXPECT_EQ(granted["enterprise"]["id"], "E1");
  api.users().set_name(now, "U1", "x");
  EXPECT_EQ(envelopes().at(0)["authorizations"][0]["is_enterprise_install"], true);
}

}  // namespace
