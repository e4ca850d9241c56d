// Providers that refuse are left alone, and the page goes on without them.
#include "slack/domain/oncall/contacts/provider_settings.h"
#include "tests/node/replica/paging/pager.h"

namespace tests::paging {
namespace {

void refuse_anns(Pager& team, const slack::HttpResult& result) {
  team.fault = [result](const Request& request) {
    return request.to.starts_with("ann") ? std::optional(result) : std::nullopt;
  };
  for (const char* group : {"a", "b", "c"}) team.fire(group);
}

TEST(ProviderPauses, RetryAfterHoldsAllPeersAndTheNextStepBegins) {
  Pager team(json::parse(R"({"people": {"U2": {"contacts": [{"sms": "+15005550002"}]}}})"));
  refuse_anns(team, {429, 300s});
  team.wait(40s);
  EXPECT_EQ(team.count("ntfy"), 1);
  EXPECT_THAT(team.received(), Contains("sms +15005550002"));
  team.fault = {};
  team.wait(255s);
  EXPECT_EQ(team.count("ntfy"), 1);
  team.wait(15s);
  EXPECT_THAT(team.received(), Contains("ntfy ann"));
}

TEST(ProviderPauses, EachPeerTriesAQuotaOrALoginOnceInTwoMinutesAndThenLessOften) {
  const std::pair<const char*, slack::HttpResult> cases[] = {
      {"ntfy", {429, {}, {}, R"({"code":42908,"http":429})"}},
      {"ntfy", {401}},
      {"pushover", {429}},
      {"email", {530, {}, std::string(slack::kMailSenderRefused)}},
      {"email", {550, {}, std::string(slack::kMailLoginRefused)}}};
  for (const auto& [channel, result] : cases) {
    SCOPED_TRACE(std::string(channel) + std::to_string(result.status));
    json file;
    file["people"]["U1"]["contacts"][0][channel] = result.status < 500 ? "ann" : "ann@example.com";
    file["people"]["U2"]["contacts"] = json::array();
    Pager team(file);
    refuse_anns(team, result);
    team.wait(115s);
    EXPECT_EQ(team.count(channel), 3);
    team.wait(4min);
    EXPECT_EQ(team.count(channel), 6);
    EXPECT_THAT(team.warning("failing-provider"), testing::ContainsRegex("quota|refused"));
  }
}

TEST(ProviderPauses, ARateLimitWithoutATimeIsRetriedSoonerAtFirst) {
  Pager team;
  refuse_anns(team, {429});
  team.wait(25s);
  EXPECT_EQ(team.count("ntfy"), 3);
  team.fault = {};
  team.wait(15s);
  EXPECT_THAT(team.received(), Contains("ntfy ann"));
}

TEST(ProviderPauses, OneForbiddenTopicDelaysNoOther) {
  Pager team;
  refuse_anns(team, {403});
  team.wait(40s);
  EXPECT_THAT(team.received(), Contains("ntfy bob"));
  EXPECT_LE(team.count("ntfy"), 3 * 3 + 3);
}

TEST(ProviderPauses, OneRecipientsTroubleDelaysNoOther) {
  for (const auto& [kind, ann, bob, result] :
       {std::tuple("email", "ann@example.com", "bob@example.com", slack::HttpResult{530}),
        {"sms", "+15005550001", "+15005550002", {400, {}, {}, R"({"code": 21212})"}}}) {
    json file;
    file["people"]["U1"]["contacts"][0][kind] = ann;
    file["people"]["U2"]["contacts"][0][kind] = bob;
    Pager team(file);
    team.fault = [ann = std::string(ann), result = result](const Request& request) {
      return request.to == ann ? std::optional(result) : std::nullopt;
    };
    team.fire();
    team.wait(40s);
    EXPECT_THAT(team.received(), ElementsAre(std::string(kind) + ' ' + bob));
  }
}

TEST(ProviderPauses, ATestPageThatWorksEndsThem) {
  for (const slack::HttpResult& result : {slack::HttpResult{401}, {429, 3600s}}) {
    Pager team;
    refuse_anns(team, result);
    team.wait(10s);
    team.fault = {};
    team.test_page("/people/U2");
    team.wait(15s);
    EXPECT_THAT(team.received(), Contains("ntfy ann"));
  }
}

TEST(ProviderSecrets, DoctorNamesThePeerThatHasAnother) {
  EXPECT_EQ(Pager().warning("different-provider-secrets"), "");
  int peers = 0;
  Pager team(json::object(), [&](slack::AppSettings& app) {
    if (++peers == 2)
      app.of<slack::oncall::PagingSettings>().providers["twilio"].secret = "rotated";
  });
  team.wait(5s);
  EXPECT_THAT(team.warning("different-provider-secrets"),
              AllOf(HasSubstr("paging.twilio"), testing::EndsWith(": b")));
  EXPECT_EQ(team.stores_with("rotated"), 0);
}

}  // namespace
}  // namespace tests::paging
