// What each channel sends, and how it is answered.
#include "slack/workspace/outbound/rate_budget.h"
#include "slack/workspace/outbound/web_api.h"
#include "tests/node/replica/paging/pager.h"

namespace tests::paging {
namespace {

TEST(PageChannels, ALinkShowsAButtonAndOnlyAPostAcknowledges) {
  Pager team;
  const std::string incident = team.fire();
  team.wait(1s);
  const std::string link = team.last("ntfy").link();
  EXPECT_THAT(team.open("GET", link, 1).body,
              AllOf(HasSubstr("<button>Acknowledge"), HasSubstr("checkout")));
  std::string forged = link;
  forged[forged.size() - 21] ^= 1;  // The last 16 characters only sign in.
  for (const std::string& wrong :
       {forged, link.substr(0, link.size() - 4), std::string("/paging/ack")}) {
    EXPECT_EQ(team.open("POST", wrong, 1).status, 404);
  }
  EXPECT_EQ(team.state_of(incident), "escalating");
  const api::Answer pressed = team.call("POST", '/' + link, {}, {.who = "", .peer = 1});
  EXPECT_EQ(pressed.status, 200);
  EXPECT_EQ(app::header_of(pressed.reply, "Access-Control-Allow-Origin"), "*");
  team.wait(1s);
  EXPECT_EQ(team.state_of(incident), "acknowledged");
  EXPECT_THAT(team.open("GET", link, 2).body,
              AllOf(HasSubstr("Acknowledged by"), Not(HasSubstr("<button>Acknowledge"))));
  team.open("POST", link, 2);
  EXPECT_EQ(team.only(2).mentions("acknowledged the page for checkout"), 1);
}

TEST(PageChannels, TheButtonInSlackAcknowledges) {
  Pager team;
  const std::string incident = team.fire();
  team.wait(2s);
  ASSERT_THAT(team.posts("page", "DU1"), SizeIs(1));
  team.act(team.slack.client().press_in_channel(team.now(), "U1", "Acknowledge", "DU1"), 1);
  EXPECT_EQ(team.state_of(incident), "acknowledged");
  EXPECT_THAT(team.last_ephemeral("U1"), HasSubstr("Acknowledged"));
}

TEST(PageChannels, AUserWhomSlackDoesNotKnowIsTriedOnce) {
  Pager team(json::parse(R"({"services": {"shop": {"policy": "typo"}},
      "policies": {"typo": {"steps": [{"notify": [{"person": "U99"}], "wait": "10m"}]}}})"));
  const std::uint64_t before = team.slack.calls("chat.postMessage");
  team.write("POST", "/services/shop/test-alert", json::object());
  team.wait(2min);
  EXPECT_EQ(team.slack.calls("chat.postMessage") - before, 1);
}

// A page calls Slack by the workspace's id, and as the default one once its incident has a channel.
TEST(PageChannels, RetryAfterHoldsASingleWorkspaceUnderBothNames) {
  const crdt::Instant until(20s);
  for (const auto& [refused, next] : {std::pair("T1", "default"), {"default", "T1"}}) {
    slack::RateBudget budget;
    budget.refused(refused, slack::kPostMessage, until);
    EXPECT_EQ(budget.next({}, next, slack::kPostMessage, "U1"), until) << refused;
  }
  slack::RateBudget shared;
  shared.spend({}, "T2", slack::kPostMessage, "U2");
  shared.refused("T1", slack::kPostMessage, until);
  EXPECT_EQ(shared.next({}, "default", slack::kPostMessage, "U1"), crdt::Instant());
}

TEST(PageChannels, AReplyToATextAcknowledgesOnlyThePageThatItNames) {
  Pager team(ann_has(R"([{"sms": "+1 (500) 555-0001"}])"));
  const std::string first = team.fire("first");
  team.wait(1s);
  const std::string code = first_match(team.last("sms").fields["Body"], R"(ACK (\d+))");
  const std::string second = team.fire("second");
  team.wait(1s);
  const auto reply = [&](const std::string& from, const std::string& body,
                         const std::string& token) {
    return team.from_twilio("/paging/twilio/sms", {{"From", from}, {"Body", body}}, 1, token);
  };
  EXPECT_EQ(reply("+15005550001", "ack", "guessed").status, 403);
  EXPECT_THAT(reply("+15005550007", "ack", "twilio-token").body, Not(HasSubstr("<Message>")));
  EXPECT_THAT(reply("+15005550001", "what?", "twilio-token").body, HasSubstr("Not acknowledged"));
  EXPECT_EQ(team.state_of(first), "escalating");
  EXPECT_THAT(reply("+15005550001", " Ack " + code + ".\n", "twilio-token").body,
              HasSubstr("Acknowledged"));
  EXPECT_EQ(team.state_of(first), "acknowledged");
  EXPECT_EQ(team.state_of(second), "escalating");
  reply("+15005550001", "OK", "twilio-token");
  EXPECT_EQ(team.state_of(second), "acknowledged");
}

TEST(PageChannels, AlertTextStaysTextInEveryChannel) {
  Pager team(ann_has(R"([{"ntfy": "ann"}, {"pushover": "annkey"}, {"email": "ann@example.com"},
                         {"sms": "+15005550001"}, {"voice": "+15005550001"}, {"webhook": true}])"));
  const std::string hostile =
      "Größe\r\nBcc: eve@example.com\r\n\r\n</Say><Dial>1</Dial> <!channel> &";
  team.fire("checkout", 0, {{"alertname", hostile}, {"detail", std::string(9000, 'x')}});
  team.wait(2s);
  ASSERT_THAT(team.received(), SizeIs(6));
  const std::string mail = team.last("email").call.body;
  const std::string head = mail.substr(0, mail.find("\r\n\r\n"));
  EXPECT_THAT(head, AllOf(HasSubstr("\r\nSubject: =?UTF-8?B?"),
                          HasSubstr("Content-Transfer-Encoding"), Not(HasSubstr("Bcc"))));
  EXPECT_THAT(
      team.last("voice").fields.value("Twiml", ""),
      AllOf(HasSubstr("SEV1: Größe"), HasSubstr("&#60;Dial&#62;"), Not(HasSubstr("<Dial>"))));
  for (const char* push : {"ntfy", "pushover"}) {
    const json& fields = team.last(push).fields;
    EXPECT_THAT(fields.value("title", ""),
                AllOf(HasSubstr("Größe"), HasSubstr("<Dial>"), Not(HasSubstr("\n"))));
    EXPECT_FALSE(fields.contains("markdown") || fields.contains("html"));
  }
  EXPECT_THAT(team.posts("page", "DU1"), ElementsAre(Not(HasSubstr("<!channel>"))));
  EXPECT_THAT(team.open("GET", team.last("ntfy").link()).body, Not(HasSubstr("<Dial>")));
}

TEST(PageContacts, APersonEditsAndTestsOnlyTheirOwn) {
  Pager team;
  const api::Via bob{team.sign_in_from_slack("U2")};
  const json contacts =
      json::parse(R"({"contacts": [{"pushover": "unknown"}, {"ntfy": "bob-2"}]})");
  EXPECT_EQ(team.call("GET", "/people/U1/contacts", {}, bob).status, 403);
  EXPECT_EQ(team.call("PUT", "/people/U1/contacts", contacts, bob).status, 403);
  EXPECT_EQ(team.call("POST", "/people/U1/test-page", {}, bob).status, 403);
  EXPECT_THAT(
      team.call("PUT", "/people/me/contacts", R"({"contacts": [{"sms": "555"}]})", bob).reply.body,
      HasSubstr("country code"));
  team.write("PUT", "/people/me/contacts", contacts, bob);
  team.apply(json::parse(R"({"people": {"U2": {"contacts": [{"ntfy": "bob"}]}}})"));
  EXPECT_EQ(team.read("/people/U2/contacts")["contacts"][1]["ntfy"], "bob-2");

  const json results = team.test_page("/people/me", bob)["results"];
  EXPECT_THAT(results[0].value("error", ""),
              HasSubstr("HTTP 400, the user key is invalid: \"user identifier"));
  EXPECT_EQ(results[1]["error"], nullptr);
  EXPECT_THAT(team.open("POST", team.last("ntfy").link(), 1).body, HasSubstr("The test worked"));
  EXPECT_EQ(team.call("POST", "/people/me/test-page", {}, bob).status, 429);
  team.write("PUT", "/people/U3/contacts", {{"contacts", json::array()}});
  EXPECT_EQ(team.write("POST", "/people/U3/test-page", {})["results"][0]["slack"], true);
}

TEST(PageContacts, OwnOnesLastUntilTheFileChangesThemOrRemovesThePerson) {
  Pager team;
  const auto edit = [&] {
    team.write("PUT", "/people/U2/contacts", json::parse(R"({"contacts": [{"ntfy": "own"}]})"));
  };
  const auto contacts_after = [&](const char* entry) {
    team.apply({{"people", {{"U2", json::parse(entry)}}}});
    team.wait(1s);
    return team.read("/people/U2/contacts", {.peer = 1})["contacts"].dump();
  };
  edit();
  EXPECT_THAT(
      contacts_after(R"({"contacts": [{"ntfy": "bob"}], "deactivated": "2040-01-01T00:00:00Z"})"),
      HasSubstr("own"));
  EXPECT_THAT(contacts_after(R"({"contacts": [{"ntfy": "new"}]})"), HasSubstr("new"));
  EXPECT_THAT(contacts_after(R"({"contacts": [{"ntfy": "bob"}]})"), HasSubstr("bob"));
  edit();
  EXPECT_EQ(contacts_after("null"), "[]");
  EXPECT_THAT(contacts_after(R"({"contacts": [{"ntfy": "bob"}]})"), HasSubstr("bob"));
  EXPECT_THAT(
      team.call("POST", "//apply", R"({"people": {"U2": {"contacts": [{"sms": 5005550001}]}}})")
          .reply.body,
      HasSubstr("country code"));
}

TEST(PageContacts, ReachNoReaderEventOrLog) {
  Pager team(ann_has(R"([{"ntfy": "secret-topic"}, {"sms": "+15005550009"}])"));
  const std::string incident = team.fire();
  team.wait(30s);
  std::string seen = team.read(incident).dump() + team.read(incident + "/timeline").dump();
  for (const char* path : {"//config", "//config/incident/people/U1", "//status", "/cluster",
                           "/on-call/warnings", "/policies", "/people", "/people/U1/contacts"}) {
    seen += team.call("GET", path, {}, {kReader}).reply.body;
  }
  seen += team.call("GET", "//audit").reply.body;
  for (std::size_t peer = 0; peer < 3; ++peer) seen += json(team.cluster.notices(peer)).dump();
  EXPECT_THAT(seen, AllOf(HasSubstr("page.sent"), Not(HasSubstr("secret-topic")),
                          Not(HasSubstr("5550009"))));
}

TEST(PageContacts, AreHiddenInThePlanOfAnApply) {
  Pager team;
  const std::string plan =
      team.apply(json::parse(R"({"people": {"U1": {"contacts": [{"ntfy": "secret", "after": "5m"}]},
                                            "U9": {"contacts": [{"telegram": 1001}]}}})"))
          .dump();
  EXPECT_THAT(plan, AllOf(HasSubstr("(hidden)"), HasSubstr("5m"), Not(HasSubstr("secret")),
                          Not(HasSubstr("\"ann\"")), Not(HasSubstr("1001"))));
}

TEST(PageChannels, ALargeBundleFitsIntoAPushForApple) {
  Pager team;
  team.fault = [](const Request&) { return slack::HttpResult{503}; };
  for (int i = 0; i < 20; ++i)
    team.fire("group" + std::to_string(i), 0, {{"alertname", std::string(100, 'x')}});
  team.wait(10s);
  team.fault = {};
  team.wait(5s);
  EXPECT_THAT(team.last("ntfy").fields.value("title", ""), HasSubstr(" pages, starting"));
  EXPECT_LT(team.last("ntfy").call.body.size(), 3600);  // ntfy adds its own fields.
}

TEST(Contacts, ABodyWithoutAListErasesNothing) {
  Pager team;
  const json before = team.read("/people/U1/contacts");
  for (const char* body : {"{}", "null", R"({"contacts": null})", "[]", " "}) {
    EXPECT_EQ(team.call("PUT", "/people/U1/contacts", body).status, 400) << body;
    EXPECT_EQ(team.read("/people/U1/contacts"), before) << body;
  }
  EXPECT_THAT(team.write("PUT", "/people/U1/contacts", {{"contacts", json::array()}})["contacts"],
              IsEmpty());
}

}  // namespace
}  // namespace tests::paging
