// During a partition, every shipped proxy file sends all routes to one side.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "node/os/clock.h"
#include "slack/base/text/calendar.h"
#include "tests/cluster/proxy/proxied_team.h"
#include "tests/support/case_count.h"

namespace {

using testing::HasSubstr;

class SplitBehindProxy : public testing::TestWithParam<std::string> {
 protected:
  using Cut = tests::ProxiedTeam::Cut;
  using Peers = tests::ProxiedTeam::Peers;

  void start(int peers) { team = std::make_unique<tests::ProxiedTeam>(GetParam(), peers); }

  void await_side(const Peers& peers) { team->await_traffic_within(side = peers); }

  void await(const std::string& what, const std::function<bool()>& condition) const {
    tests::await(team->cluster, what, condition);
  }

  [[nodiscard]] std::string body_of(const node::HttpAnswer& answer) const {
    EXPECT_EQ(answer.status, 200) << answer.body;
    EXPECT_THAT(side, testing::Contains(team->proxy->peer_of(answer)));
    return answer.body;
  }

  nlohmann::json api(const std::string& path, const nlohmann::json& body = nullptr) const {
    return nlohmann::json::parse(
        body_of(team->proxy->to_console(team->api_call("/api/v1" + path, body))));
  }

  // On a busy machine, a reply can come before the side's other peer has the change.
  void await_replication() const {
    await("equal states", [&] {
      return tests::hash_on(team->cluster[*side.begin()]) ==
             tests::hash_on(team->cluster[*side.rbegin()]);
    });
  }

  [[nodiscard]] std::string ir(const std::string& channel, const std::string& text,
                               int who = 0) const {
    await_replication();
    return body_of(team->type(channel, text, who));
  }

  // Waits until the newest open incident has a channel.
  [[nodiscard]] std::string open_channel() {
    nlohmann::json open;
    await("the incident's channel", [&] {
      open = api("/incidents?state=open")["incidents"];
      return !open.empty() && open[0]["channel"].is_object();
    });
    EXPECT_EQ(open.size(), 1U);
    return *channels.insert(open[0]["channel"].value("id", "")).first;
  }

  [[nodiscard]] std::ptrdiff_t boards_in(const std::string& channel) const {
    return std::ranges::count(team->slack->messages(channel), true,
                              &slack::fake::ChannelMessage::pinned);
  }

  void resolve(const std::string& channel) const {
    await("the board", [&] { return boards_in(channel) > 0; });
    EXPECT_THAT(ir(channel, "resolve"), HasSubstr("esolved"));
    await_replication();
    EXPECT_EQ(api("/incidents?state=open")["incidents"].size(), 0U);
    for (const std::string& each : channels) EXPECT_EQ(boards_in(each), 1) << each;
  }

  // Slack allows a side one new channel in 5 to 10 seconds. Only a full run therefore opens an
  // incident for each alert.
  void handle_twenty_alerts() {
    const int per_incident = tests::kFullCounts ? 1 : 20;
    for (int round = 0; round < 20 && !HasFailure(); ++round, ++alerts) {
      const std::string title = "Disk" + std::to_string(alerts) + 'x';
      const std::string person = tests::ProxiedTeam::person(round);
      const std::string group = std::to_string(alerts / per_incident);
      nlohmann::json delivery{{"groupKey", group}, {"groupLabels", {{"job", group}}}};
      delivery["alerts"][0]["labels"] = {
          {"alertname", title}, {"severity", "critical"}, {"for", person}};
      delivery["alerts"][0]["startsAt"] = slack::timestamp_text(node::read_clock().wall);
      api("/alerts/alertmanager", delivery);
      team->phone.await(person, title);
      const std::string channel = open_channel();
      EXPECT_THAT(ir(channel, "ack", round),
                  HasSubstr("You acknowledged the page for policy-" + std::to_string(round)));
      EXPECT_THAT(ir(channel, "add fix " + title), HasSubstr(title));
      const int task = round % per_incident + 1;
      EXPECT_THAT(ir(channel, "done " + std::to_string(task)), HasSubstr(title));
      delivery["alerts"][0]["status"] = "resolved";
      delivery["alerts"][0]["endsAt"] = slack::timestamp_text(node::read_clock().wall);
      api("/alerts/alertmanager", delivery);
      await_replication();
      EXPECT_THAT(api("/alerts?state=firing")["alerts"].dump(), testing::Not(HasSubstr("Disk")));
      if (task == per_incident) resolve(channel);
    }
  }

  std::unique_ptr<tests::ProxiedTeam> team;
  Peers side;
  std::set<std::string> channels;
  int alerts = 0;
};

TEST_P(SplitBehindProxy, IncidentsWorkWhileEachPeerIsCutOff) {
  start(3);
  for (const int peer : tests::kThreePeers) {
    team->split({peer}, peer == 1 ? Cut::kSilent : Cut::kReset);
    await_side({peer % 3 + 1, (peer + 1) % 3 + 1});
    handle_twenty_alerts();
    team->heal();
  }
}

TEST_P(SplitBehindProxy, IncidentsWorkInASplitOfTwoAndTwo) {
  start(4);
  team->split({1, 3}, Cut::kReset);
  await("one preferred half", [&] { return team->preferred().size() == 2; });
  await_side(team->preferred());
  handle_twenty_alerts();
  if (HasFailure()) return;

  EXPECT_THAT(ir("C0GENERAL", "declare --new Checkout fails"), HasSubstr("You declared"));
  const std::string channel = open_channel();
  EXPECT_THAT(ir(channel, ""), HasSubstr("Checkout fails"));
  EXPECT_THAT(ir(channel, "add roll back"), HasSubstr("roll back"));
  resolve(channel);
}

TEST_P(SplitBehindProxy, OnePeerServesIfNoneIsPreferredAndSoDoesASoleSurvivor) {
  start(3);
  for (const int peer : {1, 2}) team->split({peer}, Cut::kReset);
  await_side({1});
  for (const int peer : {1, 2}) team->cluster[peer].kill();
  await_side({3});
  handle_twenty_alerts();
}

TEST_P(SplitBehindProxy, ALinkGoesToThePeerThatItNamesWhileThatLives) {
  start(3);
  team->split({2}, Cut::kReset);
  await_side({1, 3});
  team->cluster[2].admin().ask("POST", "/api/v1/alerts/generic", {{"title", "Disk"}}).value();
  const node::HttpCall press = tests::WebhookPhone::acknowledgement_of(
      team->phone.await(tests::ProxiedTeam::person(0), "Disk"));
  const auto expect_answer = [&](const node::HttpCall& call) {
    EXPECT_THAT(body_of(team->proxy->to_slack(call)), HasSubstr("cknowledged")) << call.target;
    EXPECT_THAT(body_of(team->proxy->to_console(call)), HasSubstr("cknowledged")) << call.target;
  };
  side = {2};
  expect_answer(press);

  side = {1, 3};
  const std::string link = press.target.substr(0, press.target.rfind('=') + 1);
  for (const std::string& name : std::vector<std::string>{
           "", "peer-9", "peer-22", "%232", "%7Bvars.peer%7D", team->cluster[2].admin().address()})
    expect_answer({"POST", link + name});
  const auto other =
      team->proxy->to_console(team->api_call("/api/v1/session?peer=peer-2", nullptr));
  EXPECT_EQ(other.status, 400);  // It is not a link, so neither the proxy nor the peer takes that.
  EXPECT_THAT(side, testing::Contains(team->proxy->peer_of(other)));
  team->cluster[2].kill();
  expect_answer(press);
}

TEST_P(SplitBehindProxy, TheSmallerSidePagesIfTheLargerReachesNoProvider) {
  start(3);
  team->slack->set_down(true).value();
  const tests::LoopbackServer unanswering([](int, int) {});
  const std::string url = "http://" + node::cli::loopback_address(unanswering.port());
  for (const int peer : {1, 2}) {
    team->cluster[peer].kill();
    team->cluster[peer].merge_settings({{"paging", {{"webhook", {{"url", url}}}}}}).value();
    team->cluster[peer].start().value();
  }
  team->heal();
  team->split({3}, Cut::kReset);
  await_side({1, 2});
  api("/alerts/generic", {{"title", "Disk"}});
  await_side({3});
  api("/alerts/generic", {{"title", "Disk"}});
  team->phone.await(tests::ProxiedTeam::person(0), "Disk");
}

// The rules of compose-haproxy.cfg are those of haproxy.cfg, because both have one template.
INSTANTIATE_TEST_SUITE_P(Shipped, SplitBehindProxy, testing::Values("Caddyfile", "haproxy.cfg"),
                         [](const auto& file) {
                           return file.param.substr(0, file.param.find('.'));
                         });

}  // namespace
