// Runs a scenario on real `muster serve` processes, in real time.
#pragma once

#include <map>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <utility>
#include <vector>

#include "node/demo/harness/local_cluster.h"
#include "node/demo/harness/phone.h"
#include "node/demo/prompt/loopback_slack.h"

namespace node::cli {

// Whether the line needs the operator's key, which a cluster of listed peers lacks.
[[nodiscard]] bool changes_roster(const DemoLine& line);

class ProcessBackend final : public LoopbackSlack<ClusterBackend> {
 public:
  // Above the time for which `muster peers remove` waits.
  static constexpr std::chrono::seconds kCommandWithin{60};

  // REQUIRES a relayed cluster. `own_settings` are what the user has added to each configuration.
  ProcessBackend(LocalCluster& cluster, DemoSlack& slack, DemoPhone& phone,
                 const nlohmann::json& own_settings, Pause pause)
      : LoopbackSlack(slack, std::move(pause)),
        cluster_(cluster),
        phone_(phone),
        own_settings_(own_settings) {}

  [[nodiscard]] Done start_all();
  void stop_all();

  std::string signing_secret() override { return cluster_.signing_secret(); }
  Done require_running(int peer) override;
  crdt::Result<HttpReply> send(int peer, HttpRequest request) override;

  Done require_support(const DemoLine& line) override;
  Done control(int peer, PeerAction action) override;
  void set_link(int a, int b, const LinkSituation& there, const LinkSituation& back) override;
  Done set_clock(int peer, std::chrono::seconds ahead) override;
  Done set_disk_full(int peer, bool is_full) override;
  Done set_slack_down(bool is_down) override { return fake_slack().set_down(is_down); }
  Done set_site(const std::string& name, const SiteSituation& site) override;
  Done set_provider(int peer, const std::string& name, const nlohmann::json& form) override;
  Done set_draining(int peer, int member, bool is_draining) override;
  Done join(int peer, int sponsor) override;
  Done remove(const RemovePeerLine& line) override;

  bool is_sending_events() override { return fake_slack().sending_events(); }
  std::string status_page_url() override;
  std::string phones_url() override { return phone_.url(); }
  std::string mail_url() override { return phone_.mail_url(); }
  void with_phones(const std::function<void(PhoneNetwork&)>& action) override {
    phone_.with_network(action);
  }

 private:
  // Sends Slack's events to the current ports of the peers that are not frozen.
  void route_events();
  [[nodiscard]] Done run_command(int peer, const std::vector<std::string>& words);
  [[nodiscard]] Done await_disk_state(int peer);

  LocalCluster& cluster_;
  DemoPhone& phone_;
  const nlohmann::json& own_settings_;
  PeerSet frozen_;
  std::map<int, bool> is_disk_full_;             // By peer.
  std::map<std::uint16_t, HttpClient> clients_;  // By port.
};

}  // namespace node::cli
