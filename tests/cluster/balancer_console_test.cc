// The console and the API behind the real HAProxy over TLS, with curl as the browser.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>

#include "node/demo/harness/loopback_port.h"
#include "node/os/text_file.h"
#include "slack/base/text/ascii.h"
#include "tests/cluster/balancer.h"
#include "tests/cluster/cluster.h"
#include "tests/support/npm_packages.h"
#include "tests/support/places.h"
#include "tests/support/webhook_phone.h"

namespace {

void make_certificate(const std::string& pem) {
  tests::Process openssl({"/usr/bin/openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt",
                          "ec_paramgen_curve:P-256", "-nodes", "-subj", "/CN=muster", "-addext",
                          "subjectAltName=IP:127.0.0.1", "-out", pem, "-keyout", pem});
  ASSERT_EQ(openssl.finish(), 0) << openssl.output();
}

struct ConsoleBehindTls : testing::Test {
  void SetUp() override {
    if (!tests::Balancer::missing().empty()) GTEST_SKIP() << tests::Balancer::missing();
    ASSERT_NO_FATAL_FAILURE(make_certificate(pem));
    tests::Balancer::Console console{{}, pem, node::cli::free_loopback_ports(1).value().front()};
    console.admits_only_monitors = admits_only_monitors;
    for (const tests::LocalPeer& peer : cluster) console.admin_ports.push_back(peer.admin_port());
    origin = "https://" + node::cli::loopback_address(console.port);
    auto started = tests::Balancer::start(cluster.slack_ports(), 3, scratch.path(),
                                          tests::Balancer::Channels::kStick, console);
    ASSERT_TRUE(started) << started.error().message;
    proxy = std::move(*started);
    const auto file = node::read_text_file(cluster[1].file("store/operator.token"));
    token = slack::trim(file.value().text);
  }

  // Returns the response's head and body.
  [[nodiscard]] std::string fetch(const std::string& path,
                                  std::vector<std::string> words = {}) const {
    const std::string jar = scratch.path() / "cookies";
    words.insert(words.begin(), {"/usr/bin/curl", "-sSi", "--noproxy", "*", "--path-as-is",
                                 "--cacert", pem, "-b", jar, "-c", jar, origin + path});
    tests::Process curl(words);
    EXPECT_EQ(curl.finish(), 0) << curl.output();
    return curl.output();
  }

  std::string new_routing_key() {
    const nlohmann::json grant{{"name", "pd"}, {"role", "alerts"}, {"routing_key", true}};
    std::string key = cluster[1].admin().ask("POST", "/api/v1/tokens", grant).value()["token"];
    EXPECT_EQ(tests::settle(cluster), "");
    return key;
  }

  static int peer_of(const std::string& response) {
    const std::string name = "x-muster-peer: ";
    const std::size_t at = response.find(name);
    return at == std::string::npos ? 0
                                   : tests::Balancer::peer_named(response.substr(at + name.size()));
  }

  bool admits_only_monitors = false;
  tests::LocalCluster cluster = tests::start_listed();
  tests::TemporaryFolder scratch;
  std::string pem = scratch.path() / "muster.pem";
  std::string origin;
  std::string token;
  std::unique_ptr<tests::Balancer> proxy;
};

TEST_F(ConsoleBehindTls, PublishesOnlyTheConsoleAndKeepsASessionThroughTheLossOfItsPeer) {
  using testing::ContainsRegex;
  using testing::StartsWith;
  const std::string bearer = "Authorization: Bearer " + token;
  for (const char* path : {"/status", "/sites", "/uix", "/api/v1", "//status", "/ui/../status",
                           "/api/v1/../../status", "/api/v1/%2e%2E/.%2e/status", "/ui/..%2fstatus",
                           "/ui/..\\status", "/ui/..", "/v2/../status"}) {
    const std::string response = fetch(path, {"-H", bearer});
    EXPECT_THAT(response, StartsWith("HTTP/2 404")) << path;
    EXPECT_EQ(peer_of(response), 0) << path << " reached a peer";
  }
  EXPECT_THAT(fetch("/"), testing::HasSubstr("location: /ui/"));
  EXPECT_THAT(fetch("/api/v1/session", {"--http1.1"}), StartsWith("HTTP/1.1 401"));

  // The browser is now tied to a peer. A local token works only there.
  const std::string page = fetch("/ui/");
  ASSERT_THAT(page, StartsWith("HTTP/2 200"));
  const int first = peer_of(page);
  const auto own = node::read_text_file(cluster[first].file("store/operator.token"));
  const std::string body = nlohmann::json{{"token", own.value().text}}.dump();
  for (const std::string& header : {std::string("Accept: */*"), "Origin: " + origin}) {
    const std::string response =
        fetch("/api/v1/session", {"-H", "X-Muster-CSRF: 1", "-H", header, "--json", body});
    ASSERT_THAT(response, StartsWith("HTTP/2 200"));
    EXPECT_THAT(response, ContainsRegex("set-cookie: [^\r]*HttpOnly; SameSite=Strict; Secure\r"));
  }
  for (int i = 0; i < 3; ++i) EXPECT_EQ(peer_of(fetch("/api/v1/session")), first);

  ASSERT_EQ(tests::settle(cluster), "");
  cluster[first].kill();
  const std::string moved = fetch("/api/v1/session");
  EXPECT_THAT(moved, StartsWith("HTTP/2 200"));
  EXPECT_NE(peer_of(moved), first);
  EXPECT_THAT(moved, ContainsRegex("set-cookie: muster_peer=[^\r]*HttpOnly; Secure"));
  EXPECT_TRUE(proxy->wait_until(first, false));
  for (int i = 0; i < 3; ++i) EXPECT_EQ(peer_of(fetch("/api/v1/session")), peer_of(moved));
}

// A monitor that follows a redirect would take the console's 200 for a delivery.
TEST_F(ConsoleBehindTls, RedirectsOnlyGetAndHead) {
  using testing::AllOf;
  using testing::HasSubstr;
  using testing::StartsWith;
  for (const char* option : {"--get", "--head"}) {
    EXPECT_THAT(fetch("/", {option}), AllOf(StartsWith("HTTP/2 302"), HasSubstr("location: /ui/")));
  }
  const std::string key = new_routing_key();
  for (const char* method : {"POST", "PUT"}) {
    const auto deliver = [&](const std::string& path) {
      return fetch(path, {"-X", method, "-H", "Authorization: GenieKey " + key, "--json",
                          R"({"message": "Backup failed"})"});
    };
    for (const char* path : {"/", "/?apiKey=x"}) {
      EXPECT_THAT(deliver(path), AllOf(StartsWith("HTTP/2 404"), HasSubstr("/api/v1/alerts/")))
          << method << ' ' << path;
    }
    for (const char* path : {"/ui", "/ui/", "/api/v1/", "/v2/", "/alerts"}) {
      EXPECT_THAT(deliver(path), StartsWith("HTTP/2 4")) << method << ' ' << path;
    }
  }
}

TEST_F(ConsoleBehindTls, TakesEventsFromCurlAndFromPagerDutysOwnClient) {
  const std::string key = new_routing_key();
  const std::string body = R"({"title": "Backup failed", "message": "Backup failed"})";
  EXPECT_THAT(fetch("/v2/alerts?apiKey=" + key, {"--json", body}),
              testing::StartsWith("HTTP/2 202"));
  // Like Amazon SNS, curl then sends the password only after a challenge.
  EXPECT_THAT(fetch("/api/v1/alerts/generic", {"--anyauth", "-u", "sns:" + key, "--json", body}),
              testing::AllOf(testing::StartsWith("HTTP/2 401"), testing::HasSubstr("opened")));

  const auto home = tests::npm_packages();
  // One peer takes all events, so that each finds the previous one.
  for (const int peer : {2, 3}) cluster[peer].kill();
  ASSERT_TRUE(proxy->wait_until(2, false) && proxy->wait_until(3, false));
  ASSERT_TRUE(proxy->wait_until(1, true));
  tests::Process client({"/usr/bin/env", "NODE_EXTRA_CA_CERTS=" + pem, "node",
                         tests::source_dir() + "/tests/cluster/incident/pagerduty_client.mjs", home,
                         origin.substr(origin.rfind(':') + 1), key});
  EXPECT_EQ(client.finish(), 0);
  EXPECT_THAT(client.output(), testing::HasSubstr("trigger: opened\ntrigger: repeated\n"
                                                  "acknowledge: repeated\nresolve: updated\n"));
}

struct MonitorsBehindTls : ConsoleBehindTls {
  MonitorsBehindTls() { admits_only_monitors = true; }
};

TEST_F(MonitorsBehindTls, AreAdmittedFromWhereTheConsoleIsNot) {
  const std::string bearer = "Authorization: Bearer " + new_routing_key();
  const std::string body = R"({"title": "Backup failed", "message": "Backup failed"})";
  for (const char* path : {"/api/v1/alerts/generic", "/v2/alerts"})
    EXPECT_THAT(fetch(path, {"-H", bearer, "--json", body}), testing::StartsWith("HTTP/2 20"));
  for (const char* path : {"/ui/", "/api/v1/session", "/api/v1/alerts", "/api/v1/alerts/k1"})
    EXPECT_EQ(peer_of(fetch(path)), 0) << path;
  for (const char* path : {"/api/v1/incidents", "/api/v1/alerts/k1/commands"})
    EXPECT_EQ(peer_of(fetch(path, {"--json", body})), 0) << path;
}

// Two peers that page Ann through a webhook, and that an operator has drained.
struct DrainedBehindBalancer : testing::Test {
  void SetUp() override {
    if (!tests::Balancer::missing().empty()) GTEST_SKIP() << tests::Balancer::missing();
    ASSERT_NO_FATAL_FAILURE(make_certificate(pem));
    cluster[1].merge_settings({{"paging", {{"webhook", {{"url", phone.url()}}}}}}).value();
    cluster.start_all().value();
    const std::string file = scratch.path() / "muster.json";
    std::ofstream(file) << R"({"people": {"U1": {"contacts": [{"webhook": true}]}},
        "policies": {"all": {"steps": [{"notify": [{"person": "U1"}]}]}},
        "alerts": {"rules": [{"page": "all"}]}})";
    const std::string config = "--config=" + cluster[1].config();
    ASSERT_EQ(run_cli(cluster, {"apply", file, config}).code, 0);
    ASSERT_EQ(
        run_cli(cluster, {"admins", "grant", "monitor", "--role=alerts", "--to", token, config})
            .code,
        0);
    auto started = tests::Balancer::start(
        cluster.slack_ports(), 2, scratch.path(), tests::Balancer::Channels::kStick,
        tests::Balancer::Console{{cluster[1].admin_port(), cluster[2].admin_port()}, pem, port});
    ASSERT_TRUE(started) << started.error().message;
    proxy = std::move(*started);
    for (const char* name : {"b", "a"})
      ASSERT_EQ(run_as_operator(cluster, {"peers", "drain", name}).code, 0);
    ASSERT_TRUE(proxy->wait_until(1, false) && proxy->wait_until(2, false));
  }

  tests::WebhookPhone phone;
  tests::LocalCluster cluster = tests::found_cluster(2);
  tests::TemporaryFolder scratch;
  std::string pem = scratch.path() / "muster.pem";
  std::string token = scratch.path() / "monitor.token";
  std::uint16_t port = node::cli::free_loopback_ports(1).value().front();
  std::unique_ptr<tests::Balancer> proxy;
};

TEST_F(DrainedBehindBalancer, TakeAnAlertPageAndTakeTheAnswer) {
  const std::string url = "https://" + node::cli::loopback_address(port) +
                          "/api/v1/alerts/generic?wait=all&timeout=30s&token=" +
                          std::string(slack::trim(node::read_text_file(token).value().text));
  tests::Process curl({"/usr/bin/curl", "-sS", "--noproxy", "*", "--cacert", pem, "--json",
                       R"({"title": "Backup failed"})", url});
  ASSERT_EQ(curl.finish(), 0) << curl.output();
  ASSERT_THAT(curl.output(), testing::HasSubstr(R"("satisfied":true)"));
  const node::HttpCall press =
      tests::WebhookPhone::acknowledgement_of(phone.await("U1", "Backup failed"));
  node::HttpClient client("127.0.0.1", proxy->port(), std::chrono::seconds(5));
  EXPECT_TRUE(tests::poll_until([&] {
    const auto answer = client.call(press);
    return answer && answer->status == 200;
  }));
}

}  // namespace
