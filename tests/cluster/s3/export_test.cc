// A real peer against MinIO, which verifies signatures, payload hashes and session tokens.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <ctime>

#include "node/demo/harness/serve_process.h"
#include "node/demo/prompt/slack.h"
#include "slack/workspace/inbound/signature.h"
#include "tests/cluster/cluster.h"
#include "tests/cluster/s3/minio.h"

namespace {

using testing::HasSubstr;
using testing::Not;
using tests::Minio;
using tests::poll_until;

class S3Peer : public testing::Test {
 protected:
  void SetUp() override {
    if (const std::string reason = Minio::install(); !reason.empty()) GTEST_SKIP() << reason;
    minio.emplace();
    write("identity", std::string(64, '1'));
    write("signing-secret", "signing");
    write("bot-token", node::cli::kDemoToken);
    write("s3-secret", Minio::kSecret);
    const auto address = [&](int i) { return node::cli::loopback_address(ports[i]); };
    config = {{"name", "a"}, {"letter", "a"}, {"data_dir", "store"}, {"identity_file", "identity"}};
    config["slack"] = {{"listen", address(0)},
                       {"signing_secret_file", "signing-secret"},
                       {"bot_token_file", "bot-token"},
                       {"api_url", fake_slack->url()},
                       {"workspaces", {"T1"}}};
    config["admin"]["listen"] = address(1);
    config["peers"] = {{"listen", address(2)}, {"cluster", "test"}};
    config["log"] = {{"file", "log"}, {"level", "debug"}};
    config["s3"] = {{"endpoint", minio->endpoint()},
                    {"bucket", Minio::kBucket},
                    {"access_key_id", Minio::kKeyId},
                    {"secret_access_key_file", "s3-secret"},
                    {"export_seconds", 1}};
  }

  [[nodiscard]] std::string path(const char* name) const { return folder.path() / name; }
  void write(const char* name, const std::string& text) const {
    node::replace_file(path(name), text).value();
  }
  [[nodiscard]] std::string local_log() const {
    return node::read_text_file(path("log")).value().text;
  }

  // Kills the peer first if it is running.
  void start() {
    peer.reset();
    write("config.json", config.dump());
    peer = node::cli::start_serving(tests::muster_binary(), path("config.json"), path("output"),
                                    tests::Process::kPatience)
               .value();
  }

  [[nodiscard]] node::cli::AdminClient admin() const {
    return node::cli::AdminClient::open({.data = path("store")}).value();
  }
  [[nodiscard]] std::string export_error() const {
    return admin().ask("GET", "/status").value().at("system").value("export_error", "");
  }
  [[nodiscard]] std::string await_export_error() const {
    poll_until([this] { return !export_error().empty(); });
    return export_error();
  }

  // Each event adds one event_parsing_latency row.
  void send_events(int count) const {
    const std::string body = R"({"type":"url_verification","challenge":"c"})";
    const std::chrono::seconds now(std::time(nullptr));
    const node::HttpHeaders headers = {{"Content-Type", "application/json"},
                                       {"X-Slack-Request-Timestamp", std::to_string(now.count())},
                                       {"X-Slack-Signature", slack::sign("signing", now, body)}};
    node::HttpClient client("127.0.0.1", ports[0], tests::Process::kPatience);
    for (int i = 0; i < count; ++i) {
      ASSERT_EQ(client.call({"POST", "/slack/events", headers, body}).value().status, 200);
    }
  }

  [[nodiscard]] int exported_rows(const std::string& metric) const {
    int rows = 0;
    for (const auto& [key, csv] : minio->objects("muster/metrics/test/a/")) {
      EXPECT_TRUE(csv.starts_with("metric_name,timestamp,value,units\n")) << key;
      for (auto at = csv.find(metric); at != std::string::npos; at = csv.find(metric, at + 1))
        ++rows;
    }
    return rows;
  }

  // Expects the bucket to receive the whole log so far and one row per event, without duplicates.
  void expect_complete_export(int events) const {
    const std::string logged = local_log();
    std::string exported;
    poll_until([&] {
      exported.clear();
      for (const auto& object : minio->objects("muster/logs/test/a/")) exported += object.second;
      return exported.size() >= logged.size() && exported_rows("event_parsing_latency") >= events;
    });
    EXPECT_THAT(exported, testing::StartsWith(logged));
    EXPECT_THAT(exported, Not(HasSubstr(Minio::kSecret)));
    EXPECT_EQ(exported_rows("event_parsing_latency"), events);
    EXPECT_TRUE(poll_until([this] { return export_error().empty(); }));
  }

  tests::TemporaryFolder folder;
  const std::unique_ptr<node::cli::DemoSlack> fake_slack =
      node::cli::DemoSlack::open({"T1"}).value();
  std::optional<Minio> minio;
  const std::vector<std::uint16_t> ports = node::cli::free_loopback_ports(3).value();
  nlohmann::json config;
  std::optional<node::ChildProcess> peer;
};

TEST_F(S3Peer, LosesNothingInAnOutageAndACrash) {
  start();
  send_events(3);
  expect_complete_export(3);

  minio->kill();
  send_events(4);
  EXPECT_THAT(await_export_error(), HasSubstr("S3 request failed"));
  tests::Process doctor({tests::muster_binary(), "doctor", "--config", path("config.json")});
  EXPECT_EQ(doctor.finish(), 1);
  EXPECT_THAT(doctor.output(), HasSubstr("failed-export"));

  start();
  send_events(5);
  minio->start();
  expect_complete_export(12);
  EXPECT_TRUE(
      poll_until([this] { return std::filesystem::is_empty(path("store/spool/metrics")); }));
}

TEST_F(S3Peer, AssumesARoleOnceItsSecretIsRight) {
  config["s3"].update({{"role_arn", "arn:aws:iam::123456789012:role/muster"},
                       {"endpoint", minio->endpoint("localhost")},
                       {"path_style", false}});
  write("s3-secret", "wrong");
  start();
  send_events(2);
  EXPECT_THAT(await_export_error(), HasSubstr("STS returned HTTP 403"));
  EXPECT_THAT(minio->objects(""), testing::IsEmpty());

  write("s3-secret", Minio::kSecret);
  start();
  expect_complete_export(2);
}

TEST_F(S3Peer, ExportsTheLatencyOfSlackCallsWithoutTheLog) {
  config["s3"]["export_logs"] = false;
  start();
  const node::cli::SlashCommand add{.team_id = "T1", .text = "add post a board", .trigger_id = "1"};
  node::HttpClient client("127.0.0.1", ports[0], tests::Process::kPatience);
  ASSERT_EQ(client.call(node::cli::signed_call(add, "signing")).value().status, 200);
  EXPECT_TRUE(poll_until([this] { return exported_rows("slack_api_latency") > 0; }));
  EXPECT_THAT(minio->objects("muster/logs/"), testing::IsEmpty());
}

TEST_F(S3Peer, OnboardsAPictureFromABucket) {
  const std::string one_pixel_gif =
      crdt::from_hex("47494638396101000100800000ff0000ffffff2c00000000010001000002024401003b");
  minio->put("U1/été 1+1=2.gif", one_pixel_gif);
  start();
  nlohmann::json users;
  users["U1"][":tea:"]["picture"] = "s3://archive/U1/été 1+1=2.gif";
  users["U1"][":x:"]["picture"] = "s3://archive/U1/absent.png";
  admin().ask("POST", "/onboard?team=T1", {{"users", users}}).value();

  nlohmann::json pairs;
  ASSERT_TRUE(poll_until([&] {
    pairs = admin().ask("GET", "/personas?team=T1").value().at("users").at(0).at("pairs");
    return !pairs.dump().contains("fetching");
  })) << pairs;
  EXPECT_THAT(pairs[":tea:"].value("picture", ""), testing::StartsWith("muster:")) << pairs;
  EXPECT_THAT(pairs[":x:"].value("picture_error", ""), HasSubstr("NoSuchKey"));
  EXPECT_THAT(admin().call("GET", "/metrics").value().body,
              HasSubstr("\nmuster_picture_fetch_duration_seconds_count 1\n"));
  for (const char* metric : {"picture_fetch_latency", "onboarded_users", "datastore_size"}) {
    EXPECT_TRUE(poll_until([&] { return exported_rows(metric) > 0; })) << metric;
  }
}

}  // namespace
