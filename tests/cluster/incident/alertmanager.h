// A fixture with Debian's Alertmanager on loopback.
#pragma once

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "tests/cluster/cluster.h"

namespace tests {

struct WithAlertmanager : testing::Test {
  using Json = nlohmann::json;
  static constexpr const char* kProgram = "/usr/bin/prometheus-alertmanager";

  void SetUp() final {
    if (!std::filesystem::exists(kProgram) && std::getenv("CI") == nullptr)
      GTEST_SKIP() << "prometheus-alertmanager is not installed";
    set_up_peers();
  }
  virtual void set_up_peers() = 0;

  void start_manager(const Json& config) {
    const std::string file = scratch.path() / "alertmanager.yml";
    node::replace_file(file, config.dump()).value();
    port = node::cli::free_loopback_ports(1).value().front();
    Process& started = manager.emplace(std::vector<std::string>{
        kProgram, "--config.file=" + file, "--storage.path=" + scratch.path().string(),
        "--web.listen-address=" + node::cli::loopback_address(port), "--cluster.listen-address="});
    ASSERT_TRUE(started.read_until("Listening on")) << started.output();
  }
  // It must not go on sending to the ports of stopped peers.
  void TearDown() final { manager.reset(); }

  Json tell_manager(const std::string& method, const std::string& path, const Json& body) const {
    const auto answer =
        node::HttpClient("127.0.0.1", port, kClusterPatience)
            .call({method, "/api/v2" + path, {{"Content-Type", "application/json"}}, body.dump()});
    EXPECT_EQ(answer.value().status, 200) << answer->body;
    return slack::parse_json(answer->body).value_or(nullptr);
  }

  // Reports an alert, as Prometheus does.
  void report(const std::string& name, bool has_ended = false) const {
    Json alert{{"labels", {{"alertname", name}, {"severity", "critical"}, {"team", "db"}}},
               {"annotations", {{"summary", "Only 1% is free"}}},
               {"startsAt", "2020-03-01T14:00:00Z"}};
    if (has_ended) alert["endsAt"] = "2020-03-01T15:00:00Z";
    tell_manager("POST", "/alerts", Json::array({alert}));
  }

  TemporaryFolder scratch;
  std::uint16_t port = 0;
  std::optional<Process> manager;
};

}  // namespace tests
