// Pages through a Telegram bot.
#include "slack/domain/oncall/contacts/provider_settings.h"
#include "tests/node/replica/paging/pager.h"

namespace tests::paging {
namespace {

class TelegramTeam : public Pager {
 public:
  explicit TelegramTeam(const std::string& chat = "1001", const std::string& token = "7:bot-token")
      : Pager(ann_has(R"([{"telegram": )" + chat + "}]"), [token](slack::AppSettings& app) {
          app.of<slack::oncall::PagingSettings>().providers["telegram"] = {
              .url = "https://telegram.test", .secret = token};
        }) {}

  // Posts an update as Telegram does, to the registered address.
  node::HttpReply update(const json& body, const std::optional<std::string>& secret = {}) {
    const json& webhook = last("registration").fields;
    node::HttpRequest request{.method = "POST",
                              .target = first_match(webhook["url"], "https://page.test(.+)")};
    request.body = body.dump();
    request.other_headers.emplace_back("x-telegram-bot-api-secret-token",
                                       secret.value_or(webhook.value("secret_token", "")));
    return cluster.ask(1, request);
  }

  [[nodiscard]] json press() const {
    return {
        {"callback_query",
         {{"id", "9"}, {"data", "ack"}, {"message", {{"text", last("telegram").fields["text"]}}}}}};
  }
};

TEST(Telegram, TheButtonAcknowledgesOnAnyPeer) {
  TelegramTeam team;
  const std::string hostile = "*bold* <b>x</b> /paging/ack?t=forged";
  const std::string incident = team.fire("checkout", 0, {{"alertname", hostile}});
  team.wait(1s);
  const json message = team.last("telegram").fields;
  EXPECT_THAT(message.value("text", ""), HasSubstr(hostile));
  EXPECT_FALSE(message.contains("parse_mode"));
  EXPECT_EQ(message["reply_markup"]["inline_keyboard"][0][0]["text"], "Acknowledge");
  EXPECT_EQ(team.update(team.press(), "guessed").status, 403);
  EXPECT_EQ(team.update(team.press(), "").status, 403);
  EXPECT_EQ(team.state_of(incident), "escalating");
  const json answer = json::parse(team.update(team.press()).body);
  EXPECT_EQ(answer["method"], "answerCallbackQuery");
  EXPECT_THAT(answer.value("text", ""), HasSubstr("Acknowledged"));
  team.wait(1s);
  EXPECT_EQ(team.state_of(incident), "acknowledged");
}

TEST(Telegram, TheBotTellsAPersonTheirNumberAndIgnoresGroups) {
  TelegramTeam team;
  const auto say = [&](const char* text, int chat) {
    return team.update({{"message", {{"text", text}, {"chat", {{"id", chat}}}}}}).body;
  };
  EXPECT_THAT(say("/start", 1001), HasSubstr("contact in Muster: 1001"));
  EXPECT_THAT(say("ack", 1001), HasSubstr("acknowledges nothing"));
  EXPECT_THAT(say("/start", -5), Not(HasSubstr("method")));
  EXPECT_THAT(team.update({{"callback_query", {{"id", "9"}}}}).body, HasSubstr("too old"));
  for (const char* wrong : {"@ann", "-1001"}) {
    const json contacts{{"contacts", json::array({{{"telegram", wrong}}})}};
    EXPECT_THAT(team.call("PUT", "/people/U1/contacts", contacts).reply.body, HasSubstr("/start"));
  }
}

TEST(Telegram, APersonWhoHasNotStartedTheBotIsPassedOver) {
  TelegramTeam team("1002");
  team.fire();
  team.wait(3s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy bob"));
  EXPECT_THAT(team.warning("failing-contact"), HasSubstr("has not started the bot"));
}

TEST(Telegram, AWrongTokenIsReportedBeforeAnyPageAndIsNotLogged) {
  TelegramTeam team("1001", "7:mistyped");
  team.wait(1min);
  EXPECT_EQ(team.count("registration"), 3);
  EXPECT_THAT(team.warning("failing-provider"), HasSubstr("credentials were refused"));
  EXPECT_THAT(json(team.cluster.notices(0)).dump(), Not(HasSubstr("mistyped")));
}

TEST(Telegram, APageHasNoButtonWhileTheAddressForAnswersIsRefused) {
  Pager team(ann_has(R"([{"telegram": 1001}])"), [](slack::AppSettings& app) {
    auto& paging = app.of<slack::oncall::PagingSettings>();
    paging.public_url = "https://page.test:8081";
    paging.providers["telegram"] = {.url = "https://telegram.test", .secret = "7:bot-token"};
  });
  team.fire();
  team.wait(2s);
  EXPECT_FALSE(team.last("telegram").fields.contains("reply_markup"));
  EXPECT_THAT(team.warning("failing-provider"), HasSubstr("only on ports"));
}

}  // namespace
}  // namespace tests::paging
