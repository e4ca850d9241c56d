// Texts through an HTTP gateway. tests/interop has Kannel.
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
  team.open("POST", simulation::acknowledgement_link_in(text));
  EXPECT_EQ(team.state_of(incident), "acknowledged");
  EXPECT_EQ(team.count("sms"), 0U);
  team.write("PATCH", "/providers/sms_gateway?wait=all", {{"success", "OK"}});
  EXPECT_THAT(team.test_page("/people/U1").dump(), HasSubstr("lacks the text"));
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
