// SocketModeClient between the fake Slack and a test that plays the replica.
#include "node/socket/client.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/asio/post.hpp>
#include <deque>

#include "node/demo/harness/socket_site.h"
#include "node/socket/offer.h"
#include "tests/node/net/run_until.h"

namespace {

using node::SocketState;

class SocketClientTest : public testing::Test, private node::Intake {
 protected:
  SocketClientTest() {
    options.api = {.url = "http://" + site.listen().value() + "/api/", .app_token = "xapp-secret"};
    options.tick = options.backoff_max = options.refusal_wait = std::chrono::milliseconds(5);
    options.hello_timeout = std::chrono::minutes(1);
  }

  void TearDown() override {
    EXPECT_THAT(site.violations(), testing::IsEmpty());
    EXPECT_THAT(logged, testing::Not(testing::AnyOf(testing::HasSubstr("xapp-"),
                                                    testing::HasSubstr("ticket"))));
  }

  void open() { client = node::SocketModeClient::open(io, options, *this).value(); }
  bool until(const std::function<bool()>& condition) {
    return tests::run_loop_until(io, condition);
  }
  bool reaches(SocketState state) {
    return until([&] { return node::socket_state_in(client->metrics()) == state; });
  }
  bool connects() {
    open();
    return reaches(SocketState::kConnected);
  }
  bool history_has(const std::string& entry) {
    return until([&] { return std::ranges::contains(site.history(), entry); });
  }

  // Delivers an envelope and waits until the replica has it.
  std::pair<std::string, node::HttpRequest> deliver(std::string_view type, int retry_attempt = 0) {
    const std::size_t before = requests.size();
    std::string id = site.deliver(type, {{"n", 1}}, retry_attempt);
    EXPECT_TRUE(until([&] { return requests.size() > before; }));
    return {std::move(id), requests.at(before)};
  }
  nlohmann::json ack_of(const std::string& id) {
    return until([&] { return site.acks().contains(id); }) ? site.acks().at(id) : nullptr;
  }
  // Afterwards the fake Slack has received every earlier acknowledgement.
  void flush() {
    const auto [id, request] = deliver("events_api");
    client->reply({request.exchange});
    ack_of(id);
  }

  boost::asio::io_context io{1};
  node::cli::SocketSite site{io, "xapp-secret", [](const auto&) { return std::nullopt; }};
  node::SocketOptions options;
  std::unique_ptr<node::SocketModeClient> client;
  bool ready = true;
  int probes = 0;
  std::vector<std::string> probe_timestamps;
  std::deque<node::HttpRequest> requests;
  std::string logged;

 private:
  bool submit(node::Event event) override {
    const auto& request = std::get<node::HttpRequest>(event);
    if (request.method == "POST") {
      requests.push_back(request);
      return true;
    }
    ++probes;
    if (!request.timestamps.empty()) probe_timestamps = request.timestamps;
    boost::asio::post(io,
                      [this, id = request.exchange] { client->reply({id, ready ? 200 : 503}); });
    return true;
  }
  node::ExchangeId next_exchange() override { return {++exchanges_}; }
  gossip::LinkId next_link() override { return {}; }
  node::Uuid next_uuid() override { return {}; }
  void note(node::LogLine notice) override { logged += notice.text + "\n"; }

  std::uint64_t exchanges_ = 0;
};

TEST_F(SocketClientTest, AcknowledgesOnlyAfterTheReply) {
  ASSERT_TRUE(connects());
  site.broadcast("not JSON");
  const auto [id, request] = deliver("slash_commands");
  EXPECT_EQ(request.listener, node::Listener::kSocket);
  EXPECT_EQ(request.target, "slash_commands");
  EXPECT_EQ(request.body, R"({"n":1})");
  flush();
  EXPECT_FALSE(site.acks().contains(id));
  EXPECT_TRUE(client->reply({.exchange = request.exchange, .body = R"({"text":"hi"})"}));
  EXPECT_EQ(ack_of(id)["payload"]["text"], "hi");
  EXPECT_FALSE(client->reply({request.exchange}));

  const auto [press_id, press] = deliver("interactive");
  client->reply({.exchange = press.exchange, .body = R"({"text":"hi"})"});
  EXPECT_EQ(ack_of(press_id), (nlohmann::json{{"envelope_id", press_id}}));
}

TEST_F(SocketClientTest, LeavesADeclinedEventToSlacksRetry) {
  ASSERT_TRUE(connects());
  const auto [id, request] = deliver("events_api");
  EXPECT_FALSE(request.retry);
  client->reply({request.exchange, 503});
  const auto [retry_id, retry] = deliver("events_api", 1);
  EXPECT_TRUE(retry.retry);
  client->reply(
      {.exchange = retry.exchange, .status = 503, .headers = {{"X-Slack-No-Retry", "1"}}});
  EXPECT_TRUE(ack_of(retry_id).is_object());
  EXPECT_FALSE(site.acks().contains(id));
  EXPECT_THAT(client->metrics(), testing::HasSubstr("unacknowledged_total 1\n"));
}

TEST_F(SocketClientTest, TellsTheUserOfACommandThatGetsNoReply) {
  options.pending_max = 1;
  ASSERT_TRUE(connects());
  const auto [id, request] = deliver("slash_commands");
  EXPECT_THAT(ack_of(site.deliver("slash_commands", {})).dump(), testing::HasSubstr("busy"));
  client->drop_exchanges({request.exchange.value + 1});
  EXPECT_THAT(ack_of(id).dump(), testing::HasSubstr("could not confirm"));
}

TEST_F(SocketClientTest, OpensTheSuccessorAndSettlesBeforeItCloses) {
  ASSERT_TRUE(connects());
  const auto [id, request] = deliver("slash_commands");
  site.disconnect("warning");
  site.disconnect("refresh_requested");
  ASSERT_TRUE(until([&] { return logged.contains("replaced"); }));
  client->reply({request.exchange});
  EXPECT_TRUE(ack_of(id).is_object());
  ASSERT_TRUE(history_has("close 1"));
  EXPECT_THAT(site.history(), testing::ElementsAre("open 1", "open 2", "close 1"));
}

TEST_F(SocketClientTest, TriesANewTokenAtOnceAndKeepsItsConnectionIfThatIsRefused) {
  const std::size_t bytes_max = options.socket.message_bytes_max;
  options.refusal_wait = std::chrono::hours(1);
  ASSERT_TRUE(connects());
  client->reconfigure("xapp-wrong", bytes_max);
  ASSERT_TRUE(until([&] { return logged.contains("invalid_auth"); }));
  EXPECT_THAT(site.history(), testing::ElementsAre("open 1"));
  client->reconfigure("xapp-secret", bytes_max);
  ASSERT_TRUE(history_has("close 1"));
  EXPECT_THAT(site.history(), testing::ElementsAre("open 1", "open 2", "close 1"));
}

TEST_F(SocketClientTest, HoldsAConnectionOnlyWhileReady) {
  ready = false;
  open();
  ASSERT_TRUE(until([&] { return probes > 5; }));
  EXPECT_THAT(site.history(), testing::IsEmpty());
  ready = true;
  ASSERT_TRUE(reaches(SocketState::kConnected));
  ready = false;
  EXPECT_TRUE(history_has("close 1"));
  EXPECT_TRUE(reaches(SocketState::kStandby));
}

TEST_F(SocketClientTest, AnswersPendingEnvelopesBeforeItStops) {
  ASSERT_TRUE(connects());
  const auto [id, request] = deliver("slash_commands");
  bool stopped = false;
  client->stop([&] { stopped = true; });
  EXPECT_FALSE(stopped);
  client->reply({request.exchange});
  EXPECT_TRUE(ack_of(id).is_object());
  EXPECT_TRUE(until([&] { return stopped; }));
}

TEST_F(SocketClientTest, ReconnectsAfterALossAndAfterAnOversizedMessage) {
  options.socket.message_bytes_max = 1'000;
  ASSERT_TRUE(connects());
  site.drop();
  ASSERT_TRUE(history_has("open 2"));
  ASSERT_TRUE(reaches(SocketState::kConnected));
  site.deliver("events_api", std::string(1'000, 'x'));
  EXPECT_TRUE(history_has("open 3"));
  EXPECT_TRUE(requests.empty());
}

TEST_F(SocketClientTest, ReportsRefusalsAndRecoversFromThem) {
  site.refuse("token_revoked");
  open();
  ASSERT_TRUE(reaches(SocketState::kRefusedToken));
  site.refuse("internal_error");
  ASSERT_TRUE(reaches(SocketState::kUnreachable));
  site.refuse("");
  site.set_other_connections(10);
  ASSERT_TRUE(reaches(SocketState::kTooMany));
  site.set_other_connections(9);
  EXPECT_TRUE(reaches(SocketState::kConnected));
}

TEST_F(SocketClientTest, WaitsAfterSocketModeIsTurnedOff) {
  options.refusal_wait = std::chrono::hours(1);
  ASSERT_TRUE(connects());
  site.disconnect("link_disabled");
  ASSERT_TRUE(history_has("close 1"));
  const int before = probes;
  ASSERT_TRUE(until([&] { return probes > before + 10; }));
  EXPECT_TRUE(reaches(SocketState::kDisabled));
  EXPECT_THAT(site.history(), testing::ElementsAre("open 1", "close 1"));
}

TEST_F(SocketClientTest, TakesTheTimeFromSlackAndGivesUpWithoutAHello) {
  std::string address;
  node::cli::HttpResponder silent(io, [&](const auto& request) -> std::optional<node::HttpAnswer> {
    if (request.method != "POST") return std::nullopt;
    return {{200,
             {{"date", "Sun, 09 Sep 2001 01:46:40 GMT"}},
             R"({"ok":true,"url":"ws://)" + address + R"(/link/?ticket=1"})"}};
  });
  address = silent.listen().value();
  options.api.url = "http://" + address + "/api/";
  options.hello_timeout = std::chrono::milliseconds(50);
  open();
  ASSERT_TRUE(until([&] { return !probe_timestamps.empty(); }));
  EXPECT_THAT(probe_timestamps, testing::ElementsAre(testing::StartsWith("1000000")));
  EXPECT_TRUE(reaches(SocketState::kUnreachable));
  EXPECT_THAT(logged, testing::HasSubstr("did not say hello"));
}

TEST(SocketOffer, RefusesAUrlOutsideSlack) {
  const auto offer_of = [](const std::string& url) {
    const nlohmann::json body = {{"ok", true}, {"url", url}};
    return node::read_socket_offer({.status = 200, .body = body.dump()}, "", {});
  };
  EXPECT_TRUE(offer_of("wss://wss-primary.slack.com/link/?ticket=1").url);
  EXPECT_FALSE(offer_of("wss://other.example/link/?ticket=1").url);
  EXPECT_FALSE(offer_of("").url);
}

}  // namespace
