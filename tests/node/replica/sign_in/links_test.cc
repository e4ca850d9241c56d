// Sign-in links: in pages, on request, and from an operator.
#include "slack/base/text/form.h"
#include "slack/features/paging/front/sign_in_links.h"
#include "tests/node/replica/sign_in/team.h"

namespace tests::sign_in {
namespace {

TEST(ApiPageLink, SignsANewcomerInOnAnotherPeerWhileSlackIsDown) {
  SignInTeam team;
  team.outage = true;
  const std::string incident = team.fire();
  team.wait(2s);
  EXPECT_THAT(team.message(), HasSubstr("Sign in: https://page.test/paging/sign-in?t="));
  const std::size_t sender = team.last("email").peer;
  team.cluster.crash(sender);
  const std::string url = team.follow(team.token(), (sender + 1) % 3);
  EXPECT_THAT(url, testing::EndsWith('?' + slack::form_encode("next", incident)));
  const api::Via ann{team.by_url(url, (sender + 2) % 3), (sender + 1) % 3};
  EXPECT_EQ(team.read("/session", ann)["user"],
            json::parse(R"({"id": "U1", "name": "Ann", "role": "responder", "guest": false})"));
  team.write("POST", incident + "/commands", {{"text", "ack"}}, ann);
  EXPECT_EQ(team.read(incident, ann)["pages"][0]["state"], "acknowledged");
}

TEST(ApiPageLink, IsNotUsedUpByAMailScannerOrAnAcknowledgement) {
  SignInTeam team;
  const std::string token = team.page();
  for (std::size_t peer = 0; peer < 3; ++peer) {
    const node::HttpReply shown = team.open("GET", "/paging/sign-in?t=" + token, peer);
    EXPECT_THAT(shown.body, AllOf(HasSubstr("<button>Sign in"), Not(HasSubstr("/link/"))));
    EXPECT_EQ(app::header_of(shown, "Location") + app::header_of(shown, "Set-Cookie"), "");
  }
  EXPECT_THAT(team.open("POST", "/paging/ack?t=" + token).body, HasSubstr("action=\"sign-in?t="));
  EXPECT_EQ(team.access_level(team.by_token(token)), "member");
}

TEST(ApiPageLink, WorksOnceAndForAnHour) {
  SignInTeam team;
  const std::string used = team.page();
  const std::string timely = team.page();
  const std::string late = team.page();
  std::string forged = used;
  forged[2] = forged[2] == 'A' ? 'B' : 'A';
  EXPECT_EQ(team.by_token(forged), "");
  EXPECT_EQ(team.access_level(team.by_token(used)), "member");
  for (std::size_t peer = 0; peer < 3; ++peer) EXPECT_EQ(team.by_token(used, peer), "") << peer;
  EXPECT_THAT(team.follow(used), HasSubstr("/ui/#/link/?next="));
  team.skip(58min);
  EXPECT_EQ(team.by_token(used), "");
  EXPECT_EQ(team.access_level(team.by_token(timely)), "member");
  team.skip(2min);
  EXPECT_EQ(team.by_token(late), "");
  EXPECT_EQ(team.open("POST", "/paging/ack?t=" + late).status, 200);
}

TEST(ApiPageLink, EndsWithARevocationAsDoAllUnusedLinks) {
  SignInTeam team;
  const std::string paged = team.page();
  const std::string followed = team.follow(team.page());
  team.ask_for_link("ann@example.com");
  const std::string requested = team.token();
  const std::string printed = team.write("POST", "/sign-ins", {{"user", "U1"}})["url"];
  team.write("DELETE", "/sign-ins/user-U1?wait=all", {});
  EXPECT_EQ(team.by_token(paged, 1), "");
  EXPECT_EQ(team.by_token(requested, 1), "");
  EXPECT_EQ(team.by_url(followed, 1), "");
  EXPECT_EQ(team.by_url(printed, 1), "");
  team.wait(2s);
  EXPECT_EQ(team.access_level(team.by_token(team.page())), "member");
}

TEST(ApiPageLink, StartsNoSessionThatOutlivesARevocationAcrossAPartition) {
  SignInTeam team;
  const std::string token = team.page();
  team.split_off(2);
  team.write("DELETE", "/sign-ins/user-U1", {});
  team.wait(5s);
  const std::string cookie = team.by_token(token, 2);
  ASSERT_EQ(team.access_level(cookie, 2), "member");
  team.rejoin();
  EXPECT_EQ(team.access_level(cookie, 2), "nobody");
}

TEST(ApiPageLink, SignsInOnlyThroughAPersonalContact) {
  const std::string secret_topic = R"({"ntfy": "ann-0123456789abcdef"})";
  const std::vector<std::tuple<std::string, std::string, std::string>> cases = {
      {"ntfy", R"({"ntfy": "ann-0123456789abcde"})", "nobody"},
      {"webhook", R"({"webhook": "a-label-of-more-than-twenty-letters"})", "nobody"},
      {"voice", R"({"voice": "+15005550001"})", "nobody"},
      {"ntfy", secret_topic, "member"},
      {"pushover", R"({"pushover": "annkey"})", "member"},
      {"sms", R"({"sms": "+15005550001"})", "member"}};
  SignInTeam team;
  for (const auto& [channel, contact, expected] : cases) {
    team.apply(listing("U1", '[' + contact + ']'));
    const std::string token = team.page(channel);
    EXPECT_EQ(team.access_level(team.by_token(token)), expected) << contact;
    team.open("POST", "/paging/ack?t=" + token);
  }
  team.apply(listing("U1", '[' + secret_topic + ']'));
  team.cluster.submit(0, team.request("POST", "/people/U1/test-page", {}, {}));
  team.wait(1s);
  ASSERT_THAT(team.message("ntfy"), HasSubstr("test"));
  EXPECT_EQ(team.by_token(team.token("ntfy")), "");
}

TEST(ApiPageLink, IsNotInTheAddressOfADeliveryReport) {
  SignInTeam team(listing("U1", R"([{"sms": "+15005550001"}])"));
  const std::string token = team.page("sms");
  const std::string report = team.last("sms").fields.at("StatusCallback");
  const std::size_t start = report.find("?t=") + 3;
  EXPECT_EQ(team.by_token(report.substr(start, report.find('&') - start)), "");
  EXPECT_EQ(team.access_level(team.by_token(token)), "member");
}

TEST(ApiPageLink, SignsNobodyInThroughAnAddressThatIsListedForSeveralPeople) {
  json shared = listing("U1", R"([{"email": "team@example.com"}])");
  shared.merge_patch(listing("U2", R"([{"email": "Team@example.com"}])"));
  SignInTeam team(shared);
  team.ask_for_link("team@example.com");
  EXPECT_THAT(team.received(), IsEmpty());
  EXPECT_EQ(team.by_token(team.page()), "");
}

TEST(ApiPageLink, FollowsWhetherAnAddressIsListedForSomeoneElse) {
  SignInTeam team;
  EXPECT_EQ(team.access_level(team.by_token(team.page())), "member");
  team.apply(listing("U2", R"([{"email": "Ann@example.com"}])"));
  EXPECT_EQ(team.by_token(team.page()), "");
  team.apply(listing("U2", R"([{"email": "bob@example.com"}])"));
  EXPECT_EQ(team.access_level(team.by_token(team.page())), "member");
}

TEST(ApiLinkRequest, IgnoresContactsThatWereChosenBeforeARevocation) {
  SignInTeam team;
  const std::string contacts =
      R"({"contacts": [{"email": "ann@example.com"}, {"email": "eve@example.com"}]})";
  team.write("PUT", "/people/U1/contacts", contacts);
  EXPECT_THAT(team.read("//audit?action=contacts.set")["entries"], SizeIs(1));
  team.wait(2s);
  team.write("DELETE", "/sign-ins/user-U1?wait=all", {});
  team.wait(2s);
  team.ask_for_link("eve@example.com");
  team.ask_for_link("ann@example.com");
  EXPECT_THAT(team.received(), ElementsAre("email ann@example.com"));
  team.write("PUT", "/people/U1/contacts", contacts);
  team.ask_for_link("eve@example.com");
  EXPECT_THAT(team.received(), Contains("email eve@example.com"));
}

TEST(ApiLinkRequest, HasOneResponseWhetherOrNotALinkIsSent) {
  SignInTeam team(listing("U1", R"([{"email": "ann@example.com"}, {"ntfy": "ann"},
                                  {"webhook": "a-label-of-more-than-twenty-letters"}])"));
  team.outage = true;
  const api::Answer known = team.ask_for_link("ann@example.com", 1);
  EXPECT_EQ(known.status, 202);
  for (const char* address : {"eve@example.com", "ann", "a-label-of-more-than-twenty-letters"}) {
    const node::HttpReply other = team.ask_for_link(address, 1).reply;
    EXPECT_EQ(std::tie(other.status, other.body, other.headers),
              std::tie(known.reply.status, known.reply.body, known.reply.headers));
  }
  EXPECT_THAT(team.received(), ElementsAre("email ann@example.com"));
  EXPECT_THAT(team.message(), AllOf(HasSubstr("within 15 minutes"), Not(HasSubstr("Acknowledge"))));
  for (const std::string& invalid : {std::string(" "), std::string(321, 'a')}) {
    EXPECT_EQ(team.ask_for_link(invalid).status, 400);
  }
  EXPECT_EQ(team.read("/sign-in", {""}),
            json::parse(R"({"email": true, "sms": true, "push": true, "oidc": null})"));
}

TEST(ApiLinkRequest, SendsALinkThatWorksOnceAndForFifteenMinutes) {
  SignInTeam team(listing("U1", R"([{"email": "Ann@example.com"}, {"voice": "+15005550001"},
                                  {"pushover": "annkey"}, {"ntfy": "ann-0123456789abcdef"}])"));
  const std::pair<const char*, const char*> typed[] = {{" ann@EXAMPLE.com\n", "email"},
                                                       {"+1 (500) 555-0001", "sms"},
                                                       {"001 500.555.0001", "sms"},
                                                       {"annkey", "pushover"},
                                                       {"ann-0123456789abcdef", "ntfy"}};
  for (const auto& [address, channel] : typed) {
    team.requests.clear();
    team.ask_for_link(address);
    ASSERT_THAT(team.received(), ElementsAre(testing::StartsWith(channel))) << address;
    EXPECT_THAT(team.message(channel), Not(HasSubstr("/paging/ack")));
    EXPECT_EQ(team.access_level(team.by_token(team.token(channel), 1)), "member") << address;
    EXPECT_EQ(team.by_token(team.token(channel), 2), "");
  }
  team.ask_for_link("ann@example.com");
  team.skip(15min);
  EXPECT_EQ(team.by_token(team.token()), "");
}

TEST(ApiLinkRequest, FollowsChangesOfContacts) {
  SignInTeam team;
  team.ask_for_link("cy@example.com");
  team.write("PUT", "/people/U3/contacts", R"({"contacts": [{"email": "cy@example.com"}]})");
  team.apply(listing("U1", R"([{"email": "new@example.com"}])"));
  for (const char* name : {"cy", "ann", "new"})
    team.ask_for_link(name + std::string("@example.com"));
  EXPECT_THAT(team.received(), ElementsAre("email cy@example.com", "email new@example.com"));
}

TEST(ApiLinkRequest, IsLimitedAcrossPeersAndTakesNothingFromPages) {
  SignInTeam team(listing("U1", R"([{"sms": "+15005550001"}])"));
  for (std::size_t i = 0; i < 6; ++i)
    EXPECT_EQ(team.ask_for_link("15005550001", i % 3).status, 202);
  EXPECT_THAT(team.received(), SizeIs(3));
  team.open("POST", "/paging/ack?t=" + team.page("sms"));
  EXPECT_THAT(team.received(), SizeIs(4));
  team.skip(15min);
  team.ask_for_link("15005550001");
  EXPECT_THAT(team.received(), SizeIs(5));

  const auto status_for = [&](std::size_t number) {
    return team.call("POST", "/sign-in/link", {{"address", std::to_string(number)}}, {""}).status;
  };
  for (std::size_t i = 1; i <= slack::paging::LinkRequests::kWaitingMax; ++i) {
    ASSERT_EQ(status_for(i), 202);
  }
  EXPECT_EQ(status_for(0), 429);
  team.wait(1s);
  EXPECT_EQ(status_for(0), 202);
}

TEST(ApiOperatorLink, FindsAUserByIdNameOrAddressWhileSlackIsDown) {
  SignInTeam team;
  team.outage = true;
  for (const char* typed : {"U1", "user-U1", " ann ", "@Ann", "an", "ANN@example.com"}) {
    EXPECT_EQ(team.read("/session", {team.by_operator(typed)})["user"]["id"], "U1") << typed;
  }
  const auto refusal = [&](const std::string& typed) {
    const api::Answer answer = team.call("POST", "/sign-ins", {{"user", typed}});
    return std::to_string(answer.status) + ' ' + answer.body.value("error", "");
  };
  EXPECT_THAT(refusal("U404"), HasSubstr("404 Muster knows no user"));
  EXPECT_THAT(refusal("eve@example.com"), HasSubstr("404 no known person"));
  EXPECT_THAT(refusal(" "), HasSubstr("400 "));
  team.apply(listing("U2", R"([{"email": "ann@example.com"}])"));
  EXPECT_THAT(refusal("ann@example.com"), HasSubstr("404 several"));
  const json entries = team.read("//audit?action=signin.link")["entries"];
  ASSERT_THAT(entries, SizeIs(6));
  EXPECT_EQ(entries[0]["target"], "user-U1");
}

}  // namespace
}  // namespace tests::sign_in
