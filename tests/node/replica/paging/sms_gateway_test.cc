// Texts through an HTTP gateway, and what providers say when they refuse one. tests/interop
// has Kannel.
#include "tests/node/replica/paging/pager.h"

namespace tests::paging {
namespace {

TEST(SmsGateway, EscapesEachPlaceholderForItsPlaceAndKeepsTheLinkWhole) {
  Pager team(ann_has(R"([{"sms": "+15005550001"}])"));
  team.write("PATCH", "/providers/sms_gateway?wait=all",
             {{"url", "https://gateway.test/${digits}?to=${to}&key=${secret}"},
              {"body", R"({"text": "${text}"})"},
              {"header", "X-Key: ${secret}"},
              {"secret", "a&b c"}});
  const std::string incident =
      team.fire("checkout", 0, {{"alertname", R"(", "to": "${secret} )" + std::string(500, 'x')}});
  team.wait(1s);
  const slack::HttpCall call = team.last("gateway").call;
  EXPECT_EQ(call.url, "https://gateway.test/15005550001?to=%2B15005550001&key=a%26b%20c");
  EXPECT_THAT(call.headers, ElementsAre(testing::Pair("X-Key", "a&b c")));
  const std::string text = json::parse(call.body)["text"];
  EXPECT_THAT(text, AllOf(HasSubstr(R"(", "to": "${secret})"), SizeIs(testing::Le(459U))));
  team.open("POST", slack::fake::acknowledgement_link_in(text));
  EXPECT_EQ(team.state_of(incident), "acknowledged");
  EXPECT_EQ(team.count("sms"), 0U);
  team.write("PATCH", "/providers/sms_gateway?wait=all", {{"success", "OK"}});
  EXPECT_THAT(team.test_page("/people/U1").dump(), HasSubstr("lacks the text"));
}

void set_gateway(Pager& team, json settings) {
  settings.update({{"url", "https://gateway.test/?to=${to}"}, {"body", R"({"text": "${text}"})"}});
  team.write("PATCH", "/providers/sms_gateway?wait=all", settings);
}

std::vector<std::string> texts_at_gateway(const Pager& team) {
  std::vector<std::string> texts;
  for (const Request& one : team.requests) {
    if (one.channel == "gateway") texts.push_back(json::parse(one.call.body)["text"]);
  }
  return texts;
}

TEST(SmsGateway, ALinkThatLeavesNoRoomGetsATextOfItsOwn) {
  Pager team(ann_has(R"([{"sms": "+15005550001"}])"));
  set_gateway(team, {{"max_length", 160}});
  const std::string incident = team.fire();
  team.wait(1s);
  const std::vector<std::string> texts = texts_at_gateway(team);
  EXPECT_THAT(texts, AllOf(ElementsAre(HasSubstr("HighErrorRate"), HasSubstr("/paging/ack")),
                           testing::Each(SizeIs(testing::Le(160U)))));
  team.open("POST", slack::fake::acknowledgement_link_in(texts.at(1)));
  EXPECT_EQ(team.state_of(incident), "acknowledged");
  EXPECT_THAT(team.test_page("/people/U1").dump(), Not(HasSubstr("max_length")));
  set_gateway(team, {{"max_length", 120}});
  team.wait(5s);
  EXPECT_THAT(team.test_page("/people/U1").dump(), HasSubstr("set `max_length` to"));
}

TEST(SmsGateway, ATextForSeveralPagesHasALinkForTheFirst) {
  Pager team(ann_has(R"([{"sms": "+15005550001"}])"));
  set_gateway(team, {{"max_length", 160}, {"max_texts", 50}});
  for (int i = 0; i < 8; ++i) team.fire("group-" + std::to_string(i));
  team.wait(40s);
  const std::vector<std::string> texts = texts_at_gateway(team);
  const auto bundle =
      std::ranges::find_if(texts, [](const std::string& one) { return one.contains(" pages, "); });
  ASSERT_NE(bundle, texts.end());
  EXPECT_EQ(team.open("POST", slack::fake::acknowledgement_link_in(texts.back())).status, 200);
}

TEST(SmsGateway, ARefusalWithTheStatus200IsRetriedSoonAndThenRarely) {
  Pager team(ann_has(R"([{"sms": "+15005550001"}])"));
  set_gateway(team, {{"success", R"("status":"0")"}});
  int refusals = 4;  // More than one for each peer.
  team.fault = [&](const Request& request) -> std::optional<slack::HttpResult> {
    if (request.channel != "gateway") return std::nullopt;
    const json message = refusals-- > 0
                             ? json{{"status", "1"}, {"error-text", "Throughput Rate Exceeded"}}
                             : json{{"status", "0"}};
    return slack::HttpResult{.status = 200, .body = json{{"messages", {message}}}.dump()};
  };
  team.fire();
  team.wait(15s);
  EXPECT_EQ(refusals, -1);
  refusals = 1000;
  EXPECT_THAT(team.test_page("/people/U1").dump(), HasSubstr("Throughput Rate Exceeded"));
  team.fire("other");
  team.wait(2min);
  refusals = 1000;
  team.wait(4min);
  EXPECT_GE(refusals, 1000 - 9);
}

TEST(Reasons, ReachTheTestAndDoctorWithoutTheNumberOrThePage) {
  Pager team(ann_has(R"([{"sms": "+15005550009"}])"));
  EXPECT_THAT(team.test_page("/people/U1").dump(),
              HasSubstr("'To' number (hidden) is not a valid mobile number"));
  team.write("PATCH", "/providers/sms_gateway?wait=all",
             {{"url", "https://gateway.test/?to=${digits}&pw=${secret}&text=${text}"},
              {"secret", "letmein"}});
  team.fault = [](const Request& request) -> std::optional<slack::HttpResult> {
    if (request.channel != "gateway") return std::nullopt;
    return slack::HttpResult{
        .status = 402,
        .body = "No credit for 15005550009, letmein, SEV1: HighErrorRate on checkout"};
  };
  team.fire();
  team.wait(20s);
  EXPECT_THAT(team.doctor("failing-provider"),
              AllOf(HasSubstr("HTTP 402: \"No credit for (hidden), (hidden)"),
                    Not(HasSubstr("HighError"))));
}

TEST(Reasons, ATwilioTrialAccountSaysThatItCannotSendItsOwnText) {
  Pager team(ann_has(R"([{"sms": "+15005550001"}])"), [](slack::AppSettings& app) {
    app.of<slack::oncall::PagingSettings>().providers["twilio"].secret = "trial-token";
  });
  EXPECT_THAT(team.test_page("/people/U1").dump(),
              AllOf(HasSubstr("error 572006"), HasSubstr("Trial accounts can only use")));
}

TEST(SmsGateway, NamesMistakesInItsSettings) {
  Pager team;
  for (const auto& [url, cause] : std::map<std::string, std::string>{
           {"https://gateway.test/?to=&text=", "single quotes"},
           {"https://gateway.test/?to=${number}", "placeholders are"},
           {"https://${to}.test/${text}", "the host"},
           {"http://gateway.test/${to}/${text}", "allow_http"},
           {"https://gateway.test/${to}/${text}/${secret}", "secret: is missing"}})
    EXPECT_THAT(team.call("PATCH", "/providers/sms_gateway", {{"url", url}}).reply.body,
                HasSubstr(cause));
}

}  // namespace
}  // namespace tests::paging
