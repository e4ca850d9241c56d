// Large deliveries of alerts, and the commands for trying rules, against real peers.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "node/os/clock.h"
#include "node/os/text_file.h"
#include "slack/base/text/calendar.h"
#include "tests/cluster/cluster.h"

namespace {

using testing::AllOf;
using testing::HasSubstr;

struct AlertCommands : testing::Test {
  std::string file(const std::string& name) { return cluster[1].folder() / name; }

  std::string muster(std::vector<std::string> words, int exit_code = 0) {
    words.insert(words.end(), {"--config", file("config.json")});
    return tests::run_muster(std::move(words), exit_code);
  }

  tests::LocalCluster cluster = tests::start_listed();
};

TEST_F(AlertCommands, AGrantedSenderDeliversMegabytesAndDoctorNamesARefusal) {
  muster({"admins", "grant", "grafana", "--role", "alerts", "--to", file("token"), "--wait", "all",
          "--timeout", "60s"});
  const std::string token = node::read_text_file(file("token")).value().text;
  const auto deliver = [&](int peer, std::size_t message_bytes) {
    nlohmann::json body{{"groupKey", "g"}, {"message", std::string(message_bytes, 'm')}};
    for (int i = 0; i < 200; ++i) {
      body["alerts"].push_back({{"labels", {{"alertname", "Slow"}, {"pod", std::to_string(i)}}},
                                {"startsAt", slack::timestamp_text(node::read_clock().wall)}});
    }
    const auto answer =
        node::HttpClient("127.0.0.1", cluster[peer].admin_port(), tests::kClusterPatience)
            .call({"POST",
                   "/api/v1/alerts/grafana?wait=all&timeout=60s",
                   {{"Authorization", "Bearer " + token.substr(0, token.find('\n'))}},
                   body.dump()});
    return answer ? answer->status : 0;
  };
  EXPECT_EQ(deliver(2, 3 << 20), 200);
  tests::await(cluster, "the incident",
               [&] { return muster({"ir", "list", "--since", "7d"}).contains("Slow"); });
  EXPECT_THAT(muster({"events", "--since", "7d"}), HasSubstr("alert.fired"));
  EXPECT_NE(deliver(1, 16 << 20), 200);
  EXPECT_THAT(muster({"doctor"}, 1), AllOf(HasSubstr("refused-alerts"), HasSubstr("token grafana"),
                                           HasSubstr("16777216 bytes")));
}

TEST_F(AlertCommands, RulesInYamlAndUtf16CanBeTried) {
  std::string utf16 = "\xFF\xFE";
  for (const char c : std::string("rules:\r\n  - match: {team: sec*}\r\n    private: true\r\n"
                                  "    lead: U012AB3CD\r\n")) {
    utf16.append({c, '\0'});
  }
  node::replace_file(file("rules.yaml"), utf16).value();
  muster({"config", "set", "incident/alerts", "--file", file("rules.yaml")});
  EXPECT_THAT(muster({"alerts", "test", "team=security", "severity=critical"}),
              AllOf(HasSubstr("rules[0]"), HasSubstr("SEV1"), HasSubstr("channel: private"),
                    HasSubstr("would open a new incident")));
  EXPECT_THAT(muster({"alerts", "test", "team=db"}), HasSubstr("none matches"));
  node::replace_file(file("a.eml"), "Subject: Critical: Disk full\n\nSince 03:10\n").value();
  EXPECT_THAT(muster({"alerts", "test", "--source", "email", "--file", file("a.eml")}),
              AllOf(HasSubstr("Disk full"), HasSubstr("SEV1")));
  EXPECT_THAT(muster({"alerts", "test", "team"}, 2), HasSubstr("NAME=VALUE"));
  EXPECT_THAT(muster({"ir", "list"}), HasSubstr("No incident"));
  EXPECT_THAT(muster({"config", "set", "incident/setings", "{}"}), HasSubstr("incident/settings?"));
}

TEST_F(AlertCommands, ABodyIsTriedAsTheRouteReadsIt) {
  for (const char* body : {"{\"title\": \"Café: C:\\Data\",}", R"(title=Café: C:\Data)",
                           R"(title: 'Café: C:\Data')"}) {
    node::replace_file(file("body"), body).value();
    EXPECT_THAT(muster({"alerts", "test", "--source", "generic", "--file", file("body")}),
                HasSubstr(R"(Café: C:\Data (firing))"));
  }
}

TEST(HelpAndVersion, AreAlsoCommands) {
  EXPECT_EQ(tests::run_muster({"help"}), tests::run_muster({"--help"}));
  EXPECT_EQ(tests::run_muster({"help", "ir", "list"}), tests::run_muster({"ir", "list", "--help"}));
  EXPECT_EQ(tests::run_muster({"version"}), tests::run_muster({"--version"}));
}

}  // namespace
