// Texts and calls: Twilio's reports, its errors and its kinds of accounts.
#include <regex>

#include "slack/domain/oncall/contacts/provider_settings.h"
#include "tests/node/replica/paging/pager.h"

namespace tests::paging {
namespace {

using Fields = std::map<std::string, std::string>;

const json kAnnHasSms = ann_has(R"([{"sms": "+15005550001"}])");
const json kAnnHasVoice = ann_has(R"([{"voice": "+15005550001"}])");
const Fields kUnregistered{{"MessageStatus", "undelivered"}, {"ErrorCode", "30034"}};

std::string report_path(const Request& request) {
  return first_match(request.fields["StatusCallback"], "https://page.test(.+)");
}

void send_report(Pager& team, const std::string& channel, const Fields& form,
                 std::size_t peer = 0) {
  EXPECT_EQ(team.from_twilio(report_path(team.last(channel)), form, peer).status, 200);
  team.wait(2s);
}

std::string key_path(const std::string& twiml) {
  return std::regex_replace(first_match(twiml, "action=\"https://page.test([^\"]+)\""),
                            std::regex("&#38;|&amp;"), "&");
}

json anns_status(Pager& team) { return team.read("/people/U1/contacts")["statuses"][0]; }

std::string text_back(Pager& team, const std::string& body, const char* from = "+15005550001") {
  return team.from_twilio("/paging/twilio/sms", {{"From", from}, {"Body", body}}).body;
}

auto with_twilio(const std::function<void(slack::oncall::ProviderSettings&)>& change) {
  return [change](slack::AppSettings& app) {
    change(app.of<slack::oncall::PagingSettings>().providers["twilio"]);
  };
}

TEST(TwilioReports, AreAcceptedAtTheSiteForWhichTheyWereSigned) {
  Pager team(kAnnHasSms, [](slack::AppSettings& app) {
    app.of<slack::oncall::PagingSettings>().public_url = "https://shared.test";
  });
  const auto [body, signature] = slack::fake::twilio_callback(
      "/paging/twilio/sms", {{"From", "+15005550001"}, {"Body", "ack"}}, "twilio-token");
  node::HttpRequest reply{.method = "POST",
                          .target = "/paging/twilio/sms",
                          .body = body,
                          .other_headers = {{"x-twilio-signature", signature}}};
  reply.host = "other.test";
  EXPECT_EQ(team.cluster.ask(0, reply).status, 403);
  reply.host = "page.test";
  EXPECT_EQ(team.cluster.ask(0, reply).status, 200);
}

TEST(TwilioReports, ABlockedTextShowsEverywhereAndEndsTheStepDespiteTheDirectMessage) {
  Pager team(kAnnHasSms);
  team.fire();
  team.wait(5s);
  EXPECT_EQ(anns_status(team)["state"], "accepted");
  send_report(team, "sms", kUnregistered);
  EXPECT_THAT(team.posts("page", "DU1"), SizeIs(1));
  EXPECT_THAT(team.received(), ElementsAre("sms +15005550001", "ntfy bob"));
  EXPECT_EQ(team.only().mentions("by sms: Twilio reported undelivered, error 30034 (the number"),
            1);
  EXPECT_EQ(anns_status(team)["state"], "failed");
  EXPECT_THAT(team.warning("failing-contact"), AllOf(HasSubstr("10DLC"), Not(HasSubstr("555"))));
  EXPECT_THAT(team.metrics(), HasSubstr(R"(undelivered_total{provider="sms"} 1)"));
  EXPECT_THAT(json(team.cluster.notices(0)).dump(), HasSubstr("to U1 by sms did not arrive"));
}

TEST(TwilioReports, OnlyADeliveryShowsThatAContactWorksAgain) {
  Pager team(kAnnHasSms);
  const json tested = team.test_page("/people/U1");
  EXPECT_EQ(tested["results"][0]["awaits_report"], true);
  send_report(team, "sms", kUnregistered, 1);
  EXPECT_EQ(anns_status(team)["sent_at"], tested["sent_at"]);
  team.fire();
  team.wait(2s);
  EXPECT_THAT(team.warning("failing-contact"), HasSubstr("30034"));
  for (int repeat = 0; repeat < 2; ++repeat)
    send_report(team, "sms", {{"MessageStatus", "delivered"}});
  EXPECT_EQ(team.warning("failing-contact"), "");
  EXPECT_EQ(anns_status(team)["state"], "delivered");
  EXPECT_EQ(team.only().mentions("the page by sms has reached <@U1>"), 1);
}

TEST(TwilioReports, OneThatComesBeforeTheAnswerOrAtAPeerWithoutThePageCounts) {
  Pager team(kAnnHasSms);
  team.split_off(2);
  team.fault = [&](const Request& request) -> std::optional<slack::HttpResult> {
    if (request.channel == "sms") team.from_twilio(report_path(request), kUnregistered, 2);
    return std::nullopt;
  };
  team.fire();
  team.wait(3s);
  team.cluster.heal();
  team.wait(20s);
  EXPECT_THAT(team.received(), ElementsAre("sms +15005550001", "ntfy bob"));
  EXPECT_EQ(team.only().mentions("error 30034"), 1);
  EXPECT_EQ(anns_status(team)["state"], "failed");
}

TEST(TwilioReports, AnotherContactThatWorksKeepsTheStepWaiting) {
  Pager team(ann_has(R"([{"sms": "+15005550001"}, {"ntfy": "ann"}])"));
  team.fire();
  team.wait(2s);
  send_report(team, "sms", kUnregistered);
  team.wait(45s);
  EXPECT_THAT(team.received(), Not(Contains("ntfy bob")));
}

TEST(TwilioCalls, AnUnansweredCallIsMadeOnceMoreAndThenEndsTheStep) {
  Pager team(kAnnHasVoice);
  team.fire();
  team.wait(2s);
  send_report(team, "voice", {{"CallStatus", "completed"}});
  EXPECT_EQ(team.only().mentions("perhaps in voicemail"), 1);
  EXPECT_THAT(team.received(), ElementsAre("voice +15005550001", "voice +15005550001"));
  team.wait(35s);
  EXPECT_THAT(team.received(), SizeIs(2));
  send_report(team, "voice", {{"CallStatus", "no-answer"}}, 1);
  EXPECT_THAT(team.received(), ElementsAre("voice +15005550001", "voice +15005550001", "ntfy bob"));
  EXPECT_EQ(anns_status(team)["state"], "unanswered");
  EXPECT_EQ(team.warning("failing-contact"), "");
}

TEST(TwilioCalls, AWrongKeyIsAskedAgainAndOnlyOneAcknowledges) {
  Pager team(kAnnHasVoice);
  const std::string incident = team.fire();
  team.wait(1s);
  const auto press = [&](const std::string& twiml, const char* key) {
    return team.from_twilio(key_path(twiml), {{"Digits", key}}).body;
  };
  const std::string second = press(team.last("voice").fields["Twiml"], "5");
  EXPECT_THAT(press(press(second, "2"), "3"),
              AllOf(HasSubstr("was not acknowledged"), Not(HasSubstr("<Gather"))));
  EXPECT_EQ(team.state_of(incident), "escalating");
  EXPECT_THAT(press(second, "1"), HasSubstr("<Say>Acknowledged"));
  send_report(team, "voice", {{"CallStatus", "completed"}});
  EXPECT_EQ(team.state_of(incident), "acknowledged");
  EXPECT_EQ(team.only().mentions("voicemail"), 0);
  EXPECT_EQ(anns_status(team)["state"], "delivered");
}

TEST(TwilioCalls, TheCapEndsTheStepDespiteTheDirectMessage) {
  Pager team(kAnnHasVoice, with_twilio([](auto& twilio) { twilio.more["max_calls"] = "1"; }));
  const std::string first = team.fire("first");
  team.wait(1s);
  team.write("POST", first + "/commands", {{"text", "ack"}});
  team.fire("second");
  team.wait(35s);
  EXPECT_THAT(team.received(), ElementsAre("voice +15005550001", "ntfy bob"));
}

TEST(TwilioTexts, AReplyToATestIsAnswered) {
  Pager team(ann_has(R"([{"sms": "+44 (0)7700 900123"}])"));
  team.test_page("/people/U1");
  EXPECT_EQ(team.last("sms").to, "+447700900123");
  EXPECT_EQ(team.last("sms").fields["SmartEncoded"], "true");
  const std::string reply = first_match(team.last("sms").fields["Body"], R"((ACK \d+))");
  EXPECT_THAT(text_back(team, reply), Not(HasSubstr("<Message>")));
  EXPECT_THAT(text_back(team, reply, "+447700900123"), HasSubstr("The test worked"));
  EXPECT_EQ(anns_status(team)["state"], "delivered");
}

TEST(TwilioTexts, StopIsRecordedUntilStart) {
  Pager team(kAnnHasSms);
  team.fire();
  team.wait(2s);
  EXPECT_THAT(text_back(team, " Stop "), Not(HasSubstr("<Message>")));
  EXPECT_THAT(team.warning("failing-contact"), HasSubstr("has replied STOP"));
  team.wait(2s);
  text_back(team, "START");
  EXPECT_EQ(team.warning("failing-contact"), "");
}

TEST(TwilioTexts, CommonErrorsAreNamedAndReachDoctorAlsoFromATest) {
  Pager stopped(ann_has(R"([{"sms": "+15005550004"}])"));
  stopped.test_page("/people/U1");
  EXPECT_THAT(stopped.warning("failing-contact"), HasSubstr("unsubscribed recipient"));
  Pager team(kAnnHasSms, with_twilio([](auto& twilio) { twilio.from = "+15005550007"; }));
  team.test_page("/people/U1");
  EXPECT_THAT(team.warning("failing-provider"), HasSubstr("not a valid message-capable"));
}

TEST(TwilioTexts, ARefusedPublicUrlIsLeftOut) {
  Pager team(kAnnHasSms, [](slack::AppSettings& app) {
    app.of<slack::oncall::PagingSettings>().public_url = "http://localhost:8080";
  });
  team.fire();
  team.wait(2s);
  EXPECT_THAT(team.received(), ElementsAre("sms +15005550001"));
  EXPECT_THAT(team.last("sms").fields.value("Body", ""), Not(HasSubstr("Reply ACK")));
  EXPECT_THAT(json(team.cluster.notices(team.last("sms").peer)).dump(), HasSubstr("error 21609"));
}

TEST(TwilioTexts, AnApiKeyAndAMessagingServiceAreEnough) {
  Pager team(ann_has(R"([{"sms": "+15005550001"}, {"voice": "+15005550001"}])"),
             with_twilio([](auto& twilio) {
               twilio = {.url = twilio.url,
                         .user = "AC1",
                         .more = {{"api_key_sid", "SK1"}, {"messaging_service_sid", "MG1"}},
                         .secrets = {{"api_key_sid", "key-secret"}}};
             }));
  team.fire();
  team.wait(2s);
  EXPECT_THAT(team.received(), ElementsAre("sms +15005550001"));
  EXPECT_FALSE(team.last("sms").fields.contains("StatusCallback"));
  EXPECT_THAT(team.warning("missing-provider"), HasSubstr("voice"));
  EXPECT_EQ(team.from_twilio("/paging/twilio/sms", {{"Body", "ack"}}, 0, "").status, 403);
}

TEST(TwilioTexts, AReplyCanEscalate) {
  Pager team(kAnnHasSms);
  team.fire();
  team.wait(2s);
  EXPECT_THAT(text_back(team, "Escalate!"), Not(HasSubstr("Not acknowledged")));
  team.wait(3s);
  EXPECT_THAT(team.received(), Contains("ntfy bob"));
}

}  // namespace
}  // namespace tests::paging
