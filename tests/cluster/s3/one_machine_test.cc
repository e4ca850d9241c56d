// The life of a cluster that is set up once: its peers and keys are replaced, and then it is lost.
// Only commands write the peers' files.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <boost/asio/io_context.hpp>
#include <filesystem>
#include <thread>

#include "node/demo/harness/http_responder.h"
#include "node/os/clock.h"
#include "slack/base/text/base64.h"
#include "slack/base/text/form.h"
#include "tests/cluster/persona/driver.h"
#include "tests/cluster/s3/minio.h"
#include "tests/support/webhook_phone.h"

namespace {

using namespace std::chrono_literals;
using nlohmann::json;
using node::cli::loopback_address;
using testing::HasSubstr;
using tests::Minio;

// A webhook receiver, and an OpenID provider at which Ann is signed in.
class CompanyServices {
 public:
  static constexpr const char* kClientSecret = "sign-on-secret";

  ~CompanyServices() { io_.stop(); }

  [[nodiscard]] const std::string& url() const { return url_; }
  [[nodiscard]] bool has_event(const std::string& text) const {
    const std::scoped_lock lock(mutex_);
    return events_.contains(text);
  }

 private:
  node::HttpAnswer answer(const node::HttpRequest& request) {
    if (request.target == "/token") return redeem(request);
    if (request.target == "/events") {
      const std::scoped_lock lock(mutex_);
      events_ += request.body;
      return {200};
    }
    const json discovery{{"issuer", url_},
                         {"authorization_endpoint", url_ + "/authorize"},
                         {"token_endpoint", url_ + "/token"}};
    return {200, {}, discovery.dump()};
  }

  // A code is the nonce of its request.
  [[nodiscard]] node::HttpAnswer redeem(const node::HttpRequest& request) const {
    if (request.authorization !=
        "Basic " + slack::to_base64(std::string("muster:") + kClientSecret))
      return {401, {}, R"({"error": "invalid_client"})"};
    const slack::Form form = slack::Form::parse(request.body).value();
    const json claims{{"iss", url_},
                      {"sub", "1"},
                      {"aud", "muster"},
                      {"exp", (node::read_clock().wall + 1h).time_since_epoch() / 1s},
                      {"nonce", form.at("code")},
                      {"email", "ann@example.com"},
                      {"email_verified", true}};
    return {
        200, {}, json{{"id_token", "e30." + slack::to_base64url(claims.dump()) + ".c2ln"}}.dump()};
  }

  mutable std::mutex mutex_;
  std::string events_;
  boost::asio::io_context io_{1};
  node::cli::HttpResponder responder_{io_, [this](const auto& request) { return answer(request); }};
  std::string url_ = "http://" + responder_.listen().value();
  std::jthread thread_{[this] { io_.run(); }};
};

class OneMachine : public testing::Test {
 protected:
  using Words = std::vector<std::string>;
  static constexpr int kTasksPerChannel = 10;  // They fit one reply.

  void SetUp() override {
    if (const std::string reason = Minio::install(); !reason.empty()) GTEST_SKIP() << reason;
    minio = std::make_unique<Minio>();
  }

  // The operator's own files survive the loss of the peers.
  [[nodiscard]] std::string safe(const std::string& name) const { return cluster.folder() / name; }
  [[nodiscard]] std::string secret(const std::string& name, const std::string& text) const {
    node::replace_file(safe(name), text).value();
    return safe(name);
  }

  static void must(const node::cli::CommandResult& result) {
    if (result.code != 0) throw std::runtime_error(result.output);
  }
  void on(int peer, Words words) const {
    words.insert(words.end(), {"--config", cluster[peer].config()});
    must(run_cli(cluster, words));
  }

  void set_up_first_peer() {
    const tests::LocalPeer& peer = cluster[1];
    const std::map<std::string, std::string> options{
        {"--dir", peer.folder()},
        {"--name", peer.name()},
        {"--cluster", "test"},
        {"--operator-dir", safe("operator")},
        {"--listen", loopback_address(peer.peers_port())},
        {"--slack-listen", loopback_address(peer.slack_port())},
        {"--admin-listen", loopback_address(peer.admin_port())},
        {"--url", tests::kPublicUrl},
        {"--console-url", "https://console.localhost"},
        {"--slack-api-url", slack->url()},
        {"--signing-secret-file", secret("signing", tests::kSigningSecret)},
        {"--bot-token-file", secret("bot", node::cli::kDemoToken)},
        {"--client-id", node::cli::kDemoClientId},
        {"--client-secret-file", secret("client", node::cli::kDemoClientSecret)}};
    Words setup{"setup"};
    for (const auto& [option, value] : options) setup.insert(setup.end(), {option, value});
    must(run_cli(cluster, setup));
    start(1);
    tests::await_convergence(cluster, {1});
    on(1, {"providers", "set", "webhook", "url=" + phone.url()});
    on(1,
       {"settings", "set", "webhooks.tickets", "url=" + services.url() + "/events",
        "include_private=true", "secret_file=" + secret("hook", "whsec_" + std::string(32, 'A'))});
    on(1, {"settings", "set", "oidc", "url=" + services.url(), "client_id=muster",
           "client_secret_file=" + secret("oidc", CompanyServices::kClientSecret)});
    on(1, {"settings", "set", "s3", "endpoint=" + minio->endpoint(),
           std::string("bucket=") + Minio::kBucket, std::string("access_key_id=") + Minio::kKeyId,
           "secret_access_key_file=" + secret("s3", Minio::kSecret), "backup_seconds=2"});
    const json team = json::parse(R"({
        "people": {"ann": {"email": "ann@example.com", "contacts": [{"webhook": true}]}},
        "policies": {"shop": {"steps": [{"notify": [{"person": "ann"}], "wait": "1h"}]}},
        "alerts": {"rules": [{"page": "shop"}]}})");
    cluster[1].admin().ask("POST", "/apply", team).value();
    driver.enroll(1, "UBOB");
  }

  void start(int peer) const {
    // Without it, the peer would send the tokens to Slack itself.
    if (!tests::file_bytes(cluster[peer].config()).contains(slack->url()))
      throw std::runtime_error("the peer lacks the address of the fake Slack");
    cluster[peer].start().value();
  }

  // Also saves the peer's files, as docs/guides/backup.md says.
  void join(int peer, int sponsor) const {
    must(join_with_token(cluster, cluster[peer], new_join_token(cluster, sponsor).value()));
    tests::checked_output({"/bin/tar", "-C", cluster[peer].folder(), "--exclude=./store", "-czf",
                           archive(peer), "."});
    start(peer);
    tests::await(cluster, "the new peer", [&] { return cluster[peer].status().value().ready; });
  }

  [[nodiscard]] std::string archive(int peer) const { return safe(cluster[peer].name() + ".tgz"); }

  void lose_and_restore(int peer, Words words) const {
    cluster[peer].kill();
    std::filesystem::remove_all(cluster[peer].folder());
    std::filesystem::create_directory(cluster[peer].folder());
    tests::checked_output({"/bin/tar", "-C", cluster[peer].folder(), "-xzf", archive(peer)});
    words.insert(words.begin(),
                 {"restore", "--endpoint", minio->endpoint(), "--bucket", Minio::kBucket,
                  "--access-key-id", Minio::kKeyId, "--secret-access-key-file", safe("s3")});
    on(peer, words);
  }

  static std::string channel_of(int task) { return "CT" + std::to_string(task / kTasksPerChannel); }
  static std::string title_of(int task) { return "job " + std::to_string(task) + " of many"; }

  void send_traffic(const std::stop_token& stop) {
    for (; !stop.stop_requested(); ++tasks) {
      ASSERT_TRUE(
          tests::send_balanced(cluster, 1 + tasks, channel_of(tasks), "add " + title_of(tasks)));
      std::this_thread::sleep_for(200ms);
    }
  }

  void expect_every_task(int peer) const {
    EXPECT_GT(tasks, 0);
    for (int task = 0; task < tasks; ++task)
      EXPECT_THAT(tests::reply_on(cluster[peer], channel_of(task), "list"),
                  HasSubstr(title_of(task)));
  }

  void expect_sign_on(int peer) const {
    node::HttpClient browser("127.0.0.1", cluster[peer].admin_port(), tests::kClusterPatience);
    const node::HttpAnswer begun = browser.call({"GET", "/api/v1/oidc/start"}).value();
    const std::string_view location = begun.header("location");
    ASSERT_TRUE(location.starts_with(services.url())) << begun.body;
    const slack::Form query = slack::Form::parse(location.substr(location.find('?') + 1)).value();
    const std::string cookie(begun.header("set-cookie"));
    const node::HttpCall callback{"GET",
                                  crdt::concat("/api/v1/oidc/callback?code=", query.at("nonce"),
                                               "&state=", query.at("state")),
                                  {{"Cookie", cookie.substr(0, cookie.find(';'))}}};
    const node::HttpAnswer ended = browser.call(callback).value();
    EXPECT_TRUE(ended.header("location").starts_with("https://console.localhost/ui/#/link/"))
        << ended.body;
  }

  // `stage` has capital letters only, and names an incident, its channel and an alert.
  void expect_everything_works(int peer, const std::string& stage) {
    SCOPED_TRACE(stage);
    ASSERT_TRUE(tests::send_balanced(cluster, peer, 'C' + stage, "declare Outage " + stage));
    tests::await(cluster, "a board", [&] { return !slack->messages('C' + stage).empty(); });
    tests::await(cluster, "a webhook", [&] { return services.has_event("Outage " + stage); });
    cluster[peer].admin().ask("POST", "/api/v1/alerts/generic", {{"title", stage}}).value();
    const auto press = tests::WebhookPhone::acknowledgement_of(phone.await("P-ann", stage));
    EXPECT_THAT(tests::deliver_to(cluster[peer], press), HasSubstr("Acknowledged"));
    driver.set_status(peer, "UBOB", tests::PersonaDriver::kAway);
    driver.await_away("UBOB");
    driver.set_status(peer, "UBOB", "");
    driver.await_own("UBOB");
    driver.await_idle(peer, "UBOB");
    expect_sign_on(peer);
    const auto now = node::read_clock().wall.time_since_epoch() / 1s;
    tests::await(cluster, "a scheduled backup", [&] {
      const json status = cluster[peer].admin().ask("GET", "/status").value();
      return status.value("/backup/last_success"_json_pointer, 0L) > now;
    });
  }

  std::unique_ptr<Minio> minio;
  CompanyServices services;
  tests::WebhookPhone phone;
  const std::unique_ptr<node::cli::DemoSlack> slack = node::cli::DemoSlack::open().value();
  tests::LocalCluster cluster =
      tests::create_cluster({.peers = 4, .membership = tests::LocalCluster::kCustom});
  tests::PersonaDriver driver{cluster, *slack};
  std::atomic<int> tasks = 0;
};

TEST_F(OneMachine, OutlivesItsFirstPeersItsKeysAndTheLossOfEveryPeer) {
  set_up_first_peer();
  expect_everything_works(1, "ALONE");
  const std::string early = std::string("s3://") + Minio::kBucket + "/early.backup";
  on(1, {"backup", "--to", early});
  {
    const std::jthread traffic([this](const std::stop_token& stop) { send_traffic(stop); });
    join(2, 1);
    join(3, 2);
    must(run_as_operator(cluster, {"keys", "rotate", "operator", "--wait=all", "--timeout=30s"}));
    on(2, {"keys", "rotate", "cluster-secret", "--wait=all", "--timeout=30s"});
    join(4, 3);
    for (const int peer : {1, 2}) {
      must(run_as_operator(cluster, {"peers", "remove", cluster[peer].name()}, 3));
      cluster[peer].kill();
    }
  }
  tests::await_convergence(cluster, {3, 4});
  expect_every_task(4);
  expect_everything_works(4, "REPLACED");

  for (const int peer : {3, 4}) cluster[peer].kill();
  for (const int peer : {3, 4}) lose_and_restore(peer, {"s3://"});
  for (const int peer : {3, 4}) start(peer);
  tests::await_convergence(cluster, {3, 4});
  expect_every_task(3);
  expect_everything_works(3, "RESTORED");

  // This backup is older than both peers, and than both rotations.
  lose_and_restore(3, {early, "--accept"});
  lose_and_restore(4, {early});
  start(3);
  must(run_as_operator(cluster, {"peers", "activate", cluster[3].name()}, 3));
  start(4);
  for (const int peer : {1, 2})
    must(run_as_operator(cluster, {"peers", "remove", cluster[peer].name(), "--force"}, 3));
  tests::await_convergence(cluster, {3, 4});
  EXPECT_THAT(cluster[4].admin().ask("GET", "/api/v1/incidents").value().dump(),
              HasSubstr("Outage ALONE"));
  expect_everything_works(4, "EARLIER");
}

}  // namespace
