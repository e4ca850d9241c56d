// An operator who runs the self-test, and the network between Slack, the peers and their addresses.
#pragma once

#include "slack/base/json/json_reader.h"
#include "tests/node/replica/services/shop.h"

namespace tests::paging {

inline constexpr const char* kWithUserGroup =
    R"({"schedules": {"solo": {"slack_group": "oncall", "layers": [{"participants": ["U1"],
        "start": "2026-01-05T09:00", "period": {"weeks": 1}}]}}})";

class Tester : public Shop {
 public:
  using Shop::Shop;

  void start(const json& body = {{"user", "U1"}}) {
    slack.setup().own_events = true;
    own_address = [this](const Request& one) { return proxy(one); };
    write("POST", "/selftest", body);
  }

  json report(std::size_t peer = 0) { return read("/selftest", {.peer = peer}).at("run"); }

  // Lets a second pass. Slack delivers its events, and Ann follows the prompt.
  void step(std::size_t peer = 0) {
    wait(1s);
    for (const std::string& event : take_events()) {
      if (is_delivered(event)) deliver_from_slack(event);
    }
    const std::string prompt = slack::string_at(report(peer), "prompt");
    if (!is_present || prompt == std::exchange(prompt_, prompt)) return;
    if (prompt.starts_with("Open #"))
      act_in(slack.directory().named(first_match(prompt, "#(\\S+)"))->id);
    if (prompt.starts_with("Acknowledge")) acknowledge();
  }

  json finish(std::size_t peer = 0) {
    for (int second = 0; second < 900 && report(peer).at("state") == "running"; ++second)
      step(peer);
    return report(peer);
  }

  json run_selftest(const json& body = {{"user", "U1"}}) {
    start(body);
    return finish();
  }

  // The names of the channels that the test has created and not archived.
  std::vector<std::string> open_channels() {
    std::vector<std::string> names;
    for (int i = 1; i <= 9; ++i) {
      const auto& channel = slack.directory().at("CNEW" + std::to_string(i));
      if (channel.name.starts_with("muster-selftest") && !channel.archived)
        names.push_back(channel.name);
    }
    return names;
  }

  bool is_present = true;
  std::function<bool(const std::string& body)> is_delivered = [](const auto&) { return true; };
  std::function<void(node::HttpRequest&)> alter = [](node::HttpRequest&) {};
  std::function<void()> acknowledge = [this] { open("POST", last("ntfy").link(), 1); };
  std::function<slack::HttpResult(const Request&)> proxy = [this](const Request& one) {
    const std::string& url = one.call.url;
    node::HttpRequest http{
        .method = one.call.method, .target = url.substr(url.find('/', 8)), .body = one.call.body};
    if (url.starts_with("https://console.test")) http.listener = node::Listener::kAdmin;
    for (const auto& [name, value] : one.call.headers) http.authorization = value;
    const node::HttpReply reply = cluster.ask(cluster.size() - 1, http);
    if (http.target.starts_with("/api/v1/"))
      api::log_exchange(http.method, http.target.substr(7), json::parse(http.body), reply);
    return slack::HttpResult{.status = reply.status, .body = reply.body};
  };

 private:
  // Like a load balancer, it gives each request to the next peer.
  void deliver_from_slack(const std::string& body) {
    while (!cluster.running(++deliveries % cluster.size())) continue;
    node::HttpRequest http = cluster.request(cluster.sign(body));
    if (body.starts_with('{')) http.content_type = "application/json";
    alter(http);
    static_cast<void>(cluster.ask(deliveries % cluster.size(), http));
  }

  void act_in(const std::string& channel) {
    const auto act = [this](const crdt::Result<std::string>& body) {
      if (body && is_delivered(*body)) deliver_from_slack(*body);
      wait(1s);
    };
    const std::string ts = slack.messages(channel).back().ts;
    act(slack.client().command(now(), "U1", "/ir help", channel));
    act(slack.client().press_in_channel(now(), "U1", "Open the form", channel));
    act(slack.client().submit(now(), "U1", {}));
    act(slack.client().message_shortcut(now(), "U1", "incident.add_to_timeline", channel, ts));
  }

  std::string prompt_;
};

// Returns "state: reason remedy".
inline std::string outcome_of(const json& run, const std::string& name) {
  for (const json& step : run.at("steps")) {
    if (step.at("name") != name) continue;
    return step.value("state", "") + ": " + slack::string_at(step, "reason") + ' ' +
           slack::string_at(step, "remedy");
  }
  return "no such step";
}

inline std::vector<std::string> steps_in(const json& run, const std::string& state) {
  std::vector<std::string> names;
  for (const json& step : run.at("steps")) {
    if (step.at("state") == state) names.push_back(step.at("name"));
  }
  return names;
}

}  // namespace tests::paging
