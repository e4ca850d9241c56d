// The shipped HAProxy configuration in front of persona events, OAuth and /onboard.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <thread>

#include "node/demo/harness/event_sender.h"
#include "tests/cluster/balancer.h"
#include "tests/cluster/persona/driver.h"
#include "tests/support/case_count.h"
#include "tests/support/loopback_server.h"

namespace tests {
namespace {

class PersonaProxy : public testing::Test {
 protected:
  void SetUp() override {
    if (!Balancer::missing().empty()) GTEST_SKIP() << Balancer::missing();
  }

  void start_proxy(const std::vector<std::uint16_t>& ports) {
    proxy = Balancer::start(ports, static_cast<int>(ports.size()), folder.path()).value();
  }

  // Starts one backend that is always ready, and passes other requests to `serve`.
  void start_scripted(const std::function<void(int socket)>& serve) {
    scripted.emplace([this, serve](int socket, int) {
      const std::string head = read_until(socket, "\r\n\r\n");
      if (head.empty() || head.starts_with("GET /readyz")) return respond(socket, "200 OK");
      ++attempts;
      serve(socket);
    });
    start_proxy({scripted->port()});
  }

  static void respond(int socket, const std::string& status) {
    write_all(socket, "HTTP/1.1 " + status +
                          "\r\nContent-Type: application/json\r\n"
                          "Content-Length: 2\r\nConnection: close\r\n\r\n{}");
  }

  node::HttpAnswer send(const node::HttpCall& call) const {
    return node::HttpClient("127.0.0.1", proxy->port(), Process::kPatience).call(call).value();
  }

  // Returns the status of an event's delivery, and " no retry" if Slack must not send it again.
  std::string outcome(const std::string& event, std::size_t retry) const {
    const auto answer = send(node::cli::signed_body(event, kSigningSecret, retry));
    return std::to_string(answer.status) +
           (answer.header("x-slack-no-retry") == "1" ? " no retry" : "");
  }

  const node::HttpCall callback{"GET", "/slack/oauth/callback?code=1&state=2"};
  const node::HttpCall onboard{"POST", "/onboard"};
  TemporaryFolder folder;
  std::atomic<int> attempts = 0;
  std::optional<LoopbackServer> scripted;
  std::unique_ptr<Balancer> proxy;
  std::unique_ptr<node::cli::DemoSlack> slack = node::cli::DemoSlack::open().value();
};

TEST_F(PersonaProxy, FullQueuesReachSlackAs503) {
  constexpr std::size_t kSize = 10;
  const LocalCluster cluster = start_with_oauth(
      *slack, {{"personas", {{"queue_size", kSize}, {"dead_letter_size", kSize}}}});
  start_proxy(cluster.slack_ports());
  await_convergence(cluster);
  PersonaDriver driver(cluster, *slack);
  driver.own_photo = driver.away_photo = "";
  const auto user = [](std::size_t number) { return "U" + std::to_string(number); };
  for (std::size_t i = 0; i <= 2 * kSize; ++i) driver.enroll(kThreePeers[i % 3], user(i));
  const auto next_event = [&](std::size_t i) {
    await_convergence(cluster);
    return slack->status_event(user(i), PersonaDriver::kAway);
  };

  slack->with([](auto& api) { api.refuse("users.profile.set", "ratelimited"); });
  for (std::size_t i = 0; i < kSize; ++i) ASSERT_EQ(outcome(next_event(i), 0), "200") << i;
  for (std::size_t i = kSize; i < 2 * kSize; ++i) {
    const std::string event = next_event(i);
    ASSERT_EQ(outcome(event, 0), "503") << i;
    ASSERT_EQ(outcome(event, 1), "200") << i;
  }
  const std::string last = next_event(2 * kSize);
  EXPECT_EQ(outcome(last, 0), "503 no retry");
  EXPECT_EQ(outcome(last, 1), "503 no retry");
  for (std::size_t i = 0; i < 2 * kSize; ++i) {
    EXPECT_EQ(driver.entry(2, user(i))["queue"], i < kSize ? "request" : "dead_letter") << i;
  }

  slack->with([](auto& api) { api.refuse("users.profile.set", ""); });
  if (!kFullCounts) return;  // Rate limits make the rest take half a minute.
  for (std::size_t i = 0; i < 2 * kSize; ++i) driver.await_away(user(i));
}

TEST_F(PersonaProxy, OAuthAndOnboardingArePublicAndTheCodeIsNotLogged) {
  const LocalCluster cluster = start_with_oauth(*slack);
  start_proxy(cluster.slack_ports());
  await_convergence(cluster);
  PersonaDriver driver(cluster, *slack);
  driver.add_user("UANN", true);
  driver.add_user("UBOB");
  node::cli::DemoSlack::consent("UBOB", {proxy->port(), proxy->port()}).value();

  const auto onboard_as = [&](const std::string& user) {
    std::string bearer;
    slack->with([&](auto& api) { bearer = api.bearer(api.oauth().user_token(user)); });
    // The padding makes the body arrive in many pieces.
    const std::string file = std::string(500'000, ' ') + R"({"UBOB": {":x:": {"name": "Out"}}})";
    return send({"POST",
                 "/onboard",
                 {{"Authorization", bearer}, {"Content-Type", "application/json"}},
                 file});
  };
  EXPECT_EQ(send(onboard).status, 401);
  EXPECT_EQ(onboard_as("UBOB").status, 403);
  ASSERT_EQ(onboard_as("UANN").status, 200);
  await_convergence(cluster);
  EXPECT_EQ(driver.entry(1, "UBOB")["state"], "active");
  EXPECT_EQ(driver.entry(1, "UBOB")["pairs"][":x:"]["name"], "Out");
  EXPECT_EQ(send({"GET", "/personas"}).status, 404);

  const std::string log = file_bytes(folder.path() / "haproxy.log");
  EXPECT_THAT(log, testing::HasSubstr("\"GET /slack/oauth/callback HTTP/1.1\""));
  EXPECT_THAT(log, testing::Not(testing::ContainsRegex("code=|state=|xox")));
}

TEST_F(PersonaProxy, AnUnfitPeers503StaysA503UnlessAUserReadsIt) {
  start_scripted([](int socket) { respond(socket, "503 Service Unavailable"); });
  EXPECT_EQ(send(callback).status, 503);
  EXPECT_EQ(send(onboard).status, 503);
  EXPECT_EQ(attempts, 2);
  EXPECT_EQ(send({"POST", "/slack/events", {{"Content-Type", "application/json"}}}).status, 503);
  EXPECT_GT(attempts, 3) << "an event is retried first";
  EXPECT_EQ(send({"POST", "/slack/interactions"}).status, 200);
}

TEST_F(PersonaProxy, TheLargestFormThatAPeerTakesIsRepeated) {
  constexpr std::size_t kFormBytes = 1 << 20;
  start_scripted([this](int socket) {
    const bool is_whole = read_some(socket, kFormBytes).size() == kFormBytes;
    respond(socket, attempts > 1 && is_whole ? "200 OK" : "503 Service Unavailable");
  });
  std::string form = "payload=";
  form.resize(kFormBytes, 'x');
  EXPECT_EQ(send({"POST", "/slack/interactions", {}, form}).status, 200);
  EXPECT_GT(attempts, 1);
}

TEST_F(PersonaProxy, LimitsOneClientsCallbacksButNotSlacksRequests) {
  start_scripted([](int socket) { respond(socket, "200 OK"); });
  int served = 0;
  while (served < 200 && send(callback).status == 200) ++served;
  EXPECT_GE(served, 60);
  EXPECT_EQ(send(onboard).status, 429);
  EXPECT_EQ(send({"POST", "/slack/interactions"}).status, 200);
}

TEST_F(PersonaProxy, AnUnansweredCallbackIsNotSentAgain) {
  start_scripted([](int) {});
  EXPECT_EQ(send(callback).status, 502);
  EXPECT_EQ(attempts, 1);
}

TEST_F(PersonaProxy, RoutesThatCallSlackMayOutlastTheTimeoutForCommands) {
  start_scripted([](int socket) {
    std::this_thread::sleep_for(std::chrono::milliseconds(1'100));  // A slow Slack API.
    respond(socket, "200 OK");
  });
  for (const node::HttpCall& call : {callback, onboard}) {
    ASSERT_TRUE(proxy->wait_until_all_up());  // The delay also fails health checks.
    EXPECT_EQ(send(call).status, 200) << call.target;
  }
}

}  // namespace
}  // namespace tests
