#include "node/telemetry/telemetry.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/node/s3/fake_store.h"
#include "tests/node/telemetry/spool_files.h"

namespace {

using slack::Metric;
using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

class TelemetryTest : public testing::Test {
 protected:
  void start() { telemetry.emplace(io, config, s3.get(), *log); }
  void start_exporting() {
    config.s3_export = {"bucket", "p/", "cluster/peer"};
    start();
  }
  void record(const std::vector<slack::Sample>& samples) { telemetry->record(samples); }
  bool await_metric(const std::string& line) {
    return tests::run_loop_until(io, [&] { return telemetry->to_prometheus().contains(line); });
  }
  [[nodiscard]] std::vector<std::string> files(const char* stream) const {
    return tests::spool_files(folder.path() / stream);
  }

  tests::TemporaryFolder folder;
  tests::FakeObjectStore store;
  boost::asio::io_context io;
  std::unique_ptr<node::Log> log =
      node::Log::open({.file = folder.path() / "log", .copied = true}).value();
  std::unique_ptr<node::S3Client> s3 = node::S3Client::open(io, store.config()).value();
  node::TelemetryConfig config{.spool_dir = folder.path()};
  std::optional<node::Telemetry> telemetry;
};

TEST_F(TelemetryTest, AGaugeIsCurrentWhenItIsEnabledLater) {
  config.disabled.set();
  start();
  record({{Metric::kQueueSize, 3}});
  EXPECT_THAT(telemetry->to_prometheus(), Not(HasSubstr("queue_size")));
  config.disabled.reset();
  telemetry->reconfigure(config);
  EXPECT_THAT(telemetry->to_prometheus(), HasSubstr("muster_inbound_request_queue_size 3\n"));
  EXPECT_THAT(files("metrics"), IsEmpty());
}

TEST_F(TelemetryTest, WritesAllEightMetricsAsCsv) {
  start();
  record({{Metric::kRequestLifecycle, 500},
          {Metric::kEventParsing, 0.042},
          {Metric::kQueueSize, 3},
          {Metric::kDeadLetterQueueSize, 0},
          {Metric::kPictureFetch, 12.5},
          {Metric::kSlackApiLatency, 80},
          {Metric::kOnboardedUsers, 10'000},
          {Metric::kDatastoreSize, 5e9}});
  const char* const expected =
      "metric_name,timestamp,value,units\n"
      "request_lifecycle_duration,[0-9]{10},500,ms\n"
      "event_parsing_latency,[0-9]{10},0.042,ms\n"
      "inbound_request_queue_size,[0-9]{10},3,count\n"
      "dead_letter_queue_size,[0-9]{10},0,count\n"
      "picture_fetch_latency,[0-9]{10},12.5,ms\n"
      "slack_api_latency,[0-9]{10},80,ms\n"
      "onboarded_users,[0-9]{10},10000,count\n"
      "datastore_size,[0-9]{10},5000000000,bytes\n";
  EXPECT_THAT(files("metrics"), ElementsAre(testing::MatchesRegex(expected)));
}

TEST_F(TelemetryTest, AggregatesForPrometheusWithoutCsv) {
  config.csv = false;
  start();
  for (const double value : {100.0, 101.0, 400'000.0}) {
    record({{Metric::kSlackApiLatency, value}, {Metric::kQueueSize, value}});
  }
  const std::string text = telemetry->to_prometheus();
  for (const std::string suffix :
       {" histogram\n", "_bucket{le=\"0.05\"} 0\n", "_bucket{le=\"0.1\"} 1\n",
        "_bucket{le=\"300\"} 2\n", "_bucket{le=\"+Inf\"} 3\n", "_sum 400.201\n", "_count 3\n"}) {
    EXPECT_THAT(text, HasSubstr("muster_slack_api_duration_seconds" + suffix));
  }
  EXPECT_THAT(text, HasSubstr(" gauge\nmuster_inbound_request_queue_size 400000\n"));
  EXPECT_THAT(files("metrics"), IsEmpty());
}

TEST_F(TelemetryTest, EachMetricCanBeDisabledInBothFormats) {
  for (std::size_t off = 0; off < node::kMetricCatalog.size(); ++off) {
    config.disabled.reset().set(off);
    start();
    for (std::size_t i = 0; i < node::kMetricCatalog.size(); ++i)
      record({{static_cast<Metric>(i), 1}});
    const std::string csv = files("metrics").back();
    const std::string text = telemetry->to_prometheus();
    for (std::size_t i = 0; i < node::kMetricCatalog.size(); ++i) {
      EXPECT_EQ(!csv.contains(node::kMetricCatalog[i].name), i == off);
      EXPECT_EQ(!text.contains(node::kMetricCatalog[i].prometheus_name), i == off);
    }
  }
}

TEST_F(TelemetryTest, WithoutS3TheCsvRotatesAndTheLogIsNotCopied) {
  config.spool_bytes_max = 16 << 10;
  start();
  log->write(node::Level::kInfo, "a line");
  for (int i = 0; i < 1'000; ++i) record({{Metric::kQueueSize, static_cast<double>(i)}});
  ASSERT_EQ(files("metrics").size(), 4U);
  EXPECT_THAT(files("metrics").back(), testing::EndsWith(",999,count\n"));
  EXPECT_THAT(files("logs"), IsEmpty());
}

TEST_F(TelemetryTest, ExportsLinesLoggedBeforeItStarted) {
  log->write(node::Level::kWarning, "early");
  start_exporting();
  log->write(node::Level::kInfo, "late");
  ASSERT_TRUE(await_metric("uploads_total{stream=\"logs\"} 1"));
  const std::string logged = node::read_text_file(folder.path() / "log").value().text;
  EXPECT_THAT(store.requests(), ElementsAre(AllOf(HasSubstr("PUT /bucket/p/logs/cluster/peer/"),
                                                  testing::EndsWith("\r\n\r\n" + logged))));
  EXPECT_THAT(files("logs"), IsEmpty());
}

TEST_F(TelemetryTest, AFullSpoolKeepsItsFilesAndReportsDrops) {
  config.spool_bytes_max = 16 << 10;
  store.respond_with({"503 Slow Down"});
  start_exporting();
  for (int i = 0; i < 1'000; ++i) record({{Metric::kQueueSize, 1}});
  const std::vector<std::string> kept = files("metrics");
  std::ptrdiff_t dropped = 1'000;
  for (const std::string& text : kept) dropped -= std::ranges::count(text, '\n') - 1;
  const std::string report = "metrics spool since startup: " + std::to_string(dropped);

  ASSERT_TRUE(await_metric("failures_total{stream=\"metrics\"} 1"));
  EXPECT_EQ(files("metrics"), kept);
  EXPECT_THAT(telemetry->export_error(), AllOf(HasSubstr("HTTP 503"), HasSubstr(report)));

  store.respond_with({});
  ASSERT_TRUE(await_metric("uploads_total{stream=\"metrics\"} 4"));
  EXPECT_THAT(files("metrics"), IsEmpty());
  EXPECT_THAT(telemetry->export_error(), Not(HasSubstr("metrics")));
  EXPECT_TRUE(await_metric("dropped_lines_total{stream=\"metrics\"} " + std::to_string(dropped)));
  telemetry.reset();
  EXPECT_THAT(files("logs").back(), HasSubstr(report));
}

TEST_F(TelemetryTest, SkipsAFileThatTheOperatorDeleted) {
  start_exporting();
  record({{Metric::kQueueSize, 1}});
  std::filesystem::remove_all(folder.path() / "metrics");
  ASSERT_TRUE(await_metric("muster_spool_bytes{stream=\"metrics\"} 0"));
  EXPECT_THAT(store.requests(), IsEmpty());
  EXPECT_EQ(telemetry->export_error(), "");
}

}  // namespace
