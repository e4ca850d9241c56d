// Providers that are set for the whole cluster.
#include <random>

#include "node/admin/settings/form.h"
#include "node/admin/settings/provider_form.h"
#include "tests/node/replica/paging/pager.h"

namespace tests::paging {
namespace {

// Only the first `count` peers have ntfy in their files.
std::function<void(slack::AppSettings&)> with_ntfy_on(int count) {
  return [left = std::make_shared<int>(count)](slack::AppSettings& app) {
    if (--*left < 0) app.of<slack::oncall::PagingSettings>().providers.erase("ntfy");
  };
}

TEST(ClusterProviders, WorkOnTheLastPeerAndTheirSecretAppearsNowhere) {
  Pager team(json::object(), with_ntfy_on(0));
  const json set = team.write("PATCH", "/providers/ntfy",
                              {{"url", " https://ntfy.test/ "}, {"token", "tk_sealed\n"}});
  team.wait(1s);
  EXPECT_EQ(set["cluster"]["secrets"], json({"token"}));
  EXPECT_THAT(set.dump() + team.read("/providers").dump() + team.read("//audit").dump(),
              Not(HasSubstr("tk_sealed")));
  EXPECT_EQ(team.stores_with("tk_sealed"), 0);
  team.split_off(2);
  team.fire("checkout", 2);
  team.wait(5s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann"));
  EXPECT_THAT(testing::PrintToString(team.last("ntfy").call.headers),
              HasSubstr("Bearer tk_sealed"));

  EXPECT_THAT(team.call("PATCH", "/providers/ntfy", {{"url", "https://other.test"}}).reply.body,
              HasSubstr("is for another server"));
  EXPECT_THAT(team.call("PATCH", "/providers/ntfy", {{"token_file", "x"}}).reply.body,
              HasSubstr("it has url, allow_http, token"));
  team.write("DELETE", "/providers/ntfy", {});
  EXPECT_THAT(team.warning("missing-provider"), HasSubstr("ntfy"));
  EXPECT_EQ(team.write("POST", "/providers/ntfy/test-page", {{"to", "a"}})["results"][0]["error"],
            "it is not configured");
}

TEST(ClusterProviders, AnyPeerNamesThoseThatDifferAndAFileComesFirst) {
  Pager team(json::object(), with_ntfy_on(1));
  team.wait(3s);
  EXPECT_THAT(team.warning("missing-provider"), testing::EndsWith("pages: b, c"));
  EXPECT_THAT(team.read("/health").dump(), HasSubstr("pages: b, c"));
  team.write("PATCH", "/providers/ntfy", json::object());
  team.wait(1s);
  for (const std::size_t peer : {0, 1}) EXPECT_EQ(team.doctor("missing-provider", peer), "");
  team.write("PATCH", "/providers/ntfy", {{"url", "https://ntfy.test/new"}});
  team.wait(1s);
  EXPECT_THAT(team.doctor("different-provider-settings", 2), HasSubstr("the cluster's: a"));
  team.test_page("/people/U1");
  EXPECT_THAT(team.last("ntfy").call.url, Not(HasSubstr("/new")));
}

TEST(ClusterProviders, ARemovalWinsOverAConcurrentChangeWhichIsReported) {
  Pager team(json::object(), with_ntfy_on(0));
  team.write("PATCH", "/providers/ntfy", {{"url", "https://ntfy.test"}});
  team.wait(1s);
  team.split_off(2);
  team.write("DELETE", "/providers/ntfy", {});
  team.write("PATCH", "/providers/ntfy", {{"url", "https://ntfy.test/new"}}, {.peer = 2});
  team.rejoin();
  EXPECT_THAT(team.read("/directory", {.peer = 2})["channels"].dump(), Not(HasSubstr("ntfy")));
  EXPECT_THAT(team.doctor("broken-provider-settings"), HasSubstr("so they are removed"));
  team.write("DELETE", "/providers/ntfy", {});
  EXPECT_EQ(team.doctor("broken-provider-settings"), "");
  const json hook{{"url", "https://hook.test/SECRET"}, {"secret", nullptr}};
  EXPECT_THAT(team.write("PATCH", "/providers/webhook", hook).dump(), Not(HasSubstr("SECRET")));
}

TEST(ProviderForms, ReadBackAsTheyWereAndShowNoSecret) {
  const json values = {nullptr,
                       "",
                       true,
                       3,
                       "3",
                       "https://a.test/x?key=SECRET",
                       "smtp://a.test",
                       "a@a.test",
                       "+15005550006",
                       "AC" + std::string(32, '0'),
                       json::array()};
  const std::vector<std::string> keys{"url",        "from",       "user",        "token",
                                      "password",   "auth_token", "account_sid", "max_texts",
                                      "allow_http", "services.a"};
  for (const auto* section : slack::oncall::provider_sections()) {
    const slack::ConfigSection shared = node::find_provider_section(section->name).value();
    std::mt19937 random(section->name.size());
    json form = json::object();
    for (int i = 0; i < 300; ++i) {
      json changes = json::object();
      for (const std::string& key : keys) {
        if (shared.is_secret(key)) {
          changes[key] = "7:SECRET";
        } else if (section->find(key) != nullptr && random() % 2 == 0) {
          changes[key] = values[random() % values.size()];
        }
      }
      const auto changed = node::changed_form(shared, form, changes);
      if (changed) form = *changed;
      EXPECT_THAT(changed ? node::describe_form(shared, form).dump() : changed.error().message,
                  Not(HasSubstr("7:SECRET")));
      if (!changed) continue;
      EXPECT_THAT(node::describe_form(shared, form)["settings"].value("url", ""),
                  Not(HasSubstr("SECRET")));
      const auto settings = node::read_provider_form(*section, form).value();
      EXPECT_TRUE(
          node::read_provider_form(*section, node::provider_form(*section, settings)).value() ==
          settings)
          << form;
    }
  }
}

TEST(ProviderForms, NoStoredSecretGoesToAnotherHost) {
  const json forms = json::parse(R"({
    "ntfy": {"url": "https://[fd00::1]", "token": "a"},
    "pushover": {"url": "https://a1.test", "token": "a"},
    "email": {"url": "smtp://[fd00::1]:25", "from": "a@a.test", "user": "a", "password": "a"},
    "twilio": {"url": "https://a1.test", "account_sid": "AC00000000000000000000000000000000",
               "from": "+15005550006", "auth_token": "a"},
    "sms_gateway": {"url": "https://a1.test?${to}&${text}", "secret": "a"},
    "webhook": {"url": "https://a1.test", "secret": "whsec_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"},
    "pagerduty": {"url": "https://a1.test", "services.a": "a"},
    "telegram": {"url": "https://a1.test", "token": "7:a"},
    "mailbox": {"url": "imaps://a1.test", "user": "a", "token_url": "https://a1.test/?key=SECRET",
                "client_id": "a", "client_secret": "a", "refresh_token": "a"}})");
  for (const auto* section : slack::oncall::provider_sections()) {
    const slack::ConfigSection shared = node::find_provider_section(section->name).value();
    const json& form = forms.at(section->name);
    const json described = node::describe_form(shared, form);
    EXPECT_THAT(described.dump(), Not(HasSubstr("SECRET")));
    for (const slack::Setting& row : section->settings) {
      const std::string& key = row.name;
      if (!key.ends_with("url")) continue;
      std::string url = form.at(key);
      url.at(url.find('1')) = '2';
      json changes{{key, url}};
      for (const std::string secret : described["secrets"]) {
        EXPECT_FALSE(node::changed_form(shared, form, changes)) << section->name << changes;
        changes[secret] = form[secret];
      }
      EXPECT_TRUE(node::changed_form(shared, form, changes)) << section->name << changes;
    }
  }
}

}  // namespace
}  // namespace tests::paging
