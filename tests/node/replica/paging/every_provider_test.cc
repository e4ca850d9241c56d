// Every provider in the table, with every kind of message.
#include "node/admin/settings/provider_form.h"
#include "node/admin/settings/sections.h"
#include "slack/features.h"
#include "tests/node/replica/paging/pager.h"
#include "tests/node/replica/workspace.h"

namespace tests::paging::every_provider {
namespace {

using slack::oncall::Notification;
using slack::oncall::Provider;

std::string sample_address(const Provider& provider) {
  const std::map<std::string_view, std::string> addresses{
      {"slack", ""},           {"ntfy", "ann"},
      {"pushover", "ann"},     {"email", "ann@example.com"},
      {"sms", "+14155550123"}, {"voice", "+14155550123"},
      {"webhook", "ann"},      {"pagerduty", "shop"},
      {"telegram", "1001"}};
  return provider.is_room ? crdt::concat("https://rooms.test/", provider.name, "/ops")
                          : addresses.at(provider.name);
}

void set_all_providers(slack::AppSettings& app, bool has_gateway) {
  auto& paging = app.of<slack::oncall::PagingSettings>() = slack::fake::fake_provider_settings();
  paging.providers["telegram"] = {.url = "https://telegram.test", .secret = "7:bot-token"};
  if (!has_gateway) return;
  paging.providers["sms_gateway"] =
      node::read_provider_form(node::find_provider_section("sms_gateway").value(),
                               {{"url", "https://gateway.test/?to=${to}&text=${text}"}})
          .value();
}

// Includes the kinds that nothing sends through this provider today.
std::map<std::string, Notification> messages_for(const Provider& provider) {
  const Notification test{.id = "m1",
                          .user = "U1",
                          .contact = {&provider, sample_address(provider)},
                          .title = "Title",
                          .text = "Text",
                          .base_url = "https://page.test",
                          .token = "token",
                          .markup = {"Title", "Text"}};
  Notification page = test;
  page.subjects = {{"T1/C1", "p1"}};
  page.incident_url = "https://page.test/ui/";
  Notification renewal = test;
  renewal.notice = "reminder";
  renewal.is_urgent = false;
  std::map<std::string, Notification> all{{"test", test}, {"page", page}, {"renewal", renewal}};
  (all["page without an incident"] = page).subjects = {{"", "p1", "shop"}};
  (all["quiet page"] = page).is_urgent = false;
  (all["page that signs in"] = page).signs_in = true;
  (all["bundle"] = page).subjects.push_back({"", "p2", "shop"});
  (all["ended page"] = page).endings = {"Resolved"};
  (all["notice"] = renewal).token.clear();
  (all["sign-in link"] = test).signs_in = true;
  return all;
}

using SendErrors = std::map<std::string, std::string>;  // By provider and kind.

class SendsEverything final : public slack::Feature, private slack::work::Ticker {
 public:
  SendsEverything(const bool& is_ready, SendErrors& errors)
      : is_ready_(is_ready), errors_(errors) {}

  slack::Manifest manifest() const override { return {.name = "sender"}; }
  void start(slack::FeatureContext& context) override { context_ = &context; }
  slack::work::Workers workers() override { return {this}; }

  std::optional<crdt::Instant> tick() override {
    if (!is_ready_ || !errors_.empty()) return {};
    for (const Provider& provider : slack::oncall::providers()) {
      for (const auto& [kind, message] : messages_for(provider)) {
        std::string& error = errors_[crdt::concat(provider.name, ": ", kind)] = "no result";
        provider.send(*context_, message,
                      [&error](const slack::oncall::SendResult& result) { error = result.error; });
      }
    }
    return {};
  }

 private:
  const bool& is_ready_;
  SendErrors& errors_;
  slack::FeatureContext* context_ = nullptr;
};

using EveryProvider = testing::TestWithParam<bool>;

TEST_P(EveryProvider, SendsEveryKindOfMessage) {
  bool is_ready = false;
  SendErrors errors;
  Workspace work(1, 1, [&](std::size_t, node::ReplicaConfig& config) {
    set_all_providers(config.app, GetParam());
    config.make_features = [&is_ready, &errors] {
      slack::Features features = slack::make_features();
      features.push_back(std::make_unique<SendsEverything>(is_ready, errors));
      return features;
    };
  });
  work.slack.users().add({"U1", "Ann"});
  is_ready = true;
  work.cluster.settle();
  std::vector<node::PostCall> posts;
  for (const auto& [peer, effects] : work.cluster.effects())
    posts.insert(posts.end(), effects.posts.begin(), effects.posts.end());
  FakeProviders providers;
  for (const node::PostCall& post : posts) {
    Request request{.call = post.request};
    static_cast<void>(
        work.cluster.driver(0).submit(node::PostAnswer{post.call, providers.serve(request)}));
  }
  work.cluster.pass(20s);
  EXPECT_THAT(errors, SizeIs(10 * slack::oncall::providers().size()));
  for (const auto& [message, error] : errors) EXPECT_EQ(error, "") << message;
}

TEST_P(EveryProvider, SendsAnOperatorsTest) {
  Pager team(json::object(), [](slack::AppSettings& app) { set_all_providers(app, GetParam()); });
  for (const Provider& provider : slack::oncall::providers()) {
    if (provider.section == nullptr) continue;
    const std::string path = crdt::concat("/providers/", provider.name, "/test-page");
    const auto exchange =
        team.cluster.submit(0, team.request("POST", path, {{"to", sample_address(provider)}}, {}));
    team.wait(1s);
    const node::HttpReply* reply = team.cluster.reply(0, exchange);
    ASSERT_NE(reply, nullptr) << path;
    EXPECT_THAT(reply->body, HasSubstr(R"("error":null)")) << path;
  }
  EXPECT_THAT(team.last("pagerduty").call.body, Not(HasSubstr(R"("")")));
}

TEST_P(EveryProvider, ShowsTheWordsOfARefusalWithoutTheSecretsThatItQuotes) {
  for (const int status : {400, 403, 500}) {
    Pager team(json::object(), [](slack::AppSettings& app) {
      set_all_providers(app, GetParam());
      app.of<slack::oncall::PagingSettings>().providers.erase("telegram");
    });
    team.fault = [status](const Request& request) {
      std::string words = "we say no to";
      for (const char* secret : {"quoted_secret", "twilio-token", "pushover-token"}) {
        const bool is_sent = (request.call.url + request.call.body).contains(secret);
        if (is_sent || (secret[0] == 't' && request.channel == "voice"))
          words.append(" ") += secret;
      }
      return slack::HttpResult{.status = status, .body = json{{"message", words}}.dump()};
    };
    team.write("PATCH", "/providers/telegram",
               {{"url", "https://telegram.test"}, {"token", "7:quoted_secret"}});
    team.write("PATCH", "/providers/mailbox",
               {{"url", "imaps://mail.test"},
                {"user", "a"},
                {"senders", "anyone"},
                {"token_url", "https://monitor.test/token"},
                {"client_id", "a"},
                {"client_secret", "quoted_secret"}});
    team.wait(1s);
    for (const Provider& provider : slack::oncall::providers()) {
      if (provider.section == nullptr) continue;
      team.cluster.submit(
          0, team.request("POST", crdt::concat("/providers/", provider.name, "/test-page"),
                          {{"to", sample_address(provider)}}, {}));
    }
    team.wait(1s);
    EXPECT_THAT(team.read("/health").dump() + json(team.cluster.notices(0)).dump(),
                AllOf(HasSubstr("HTTP " + std::to_string(status)), HasSubstr("we say no"),
                      Not(HasSubstr("quoted_secret"))));
    for (const char* secret : {"quoted_secret", "twilio-token", "pushover-token"})
      EXPECT_EQ(team.stores_with(secret), 0) << secret;
  }
}

INSTANTIATE_TEST_SUITE_P(WithAndWithoutGateway, EveryProvider, testing::Bool());

}  // namespace
}  // namespace tests::paging::every_provider
